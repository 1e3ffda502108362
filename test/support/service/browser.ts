// Real Chromium for the console. A visit records each foreign request, script error and violation of the page's security policy.
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import axe from "axe-core";
import { type Browser, type BrowserContextOptions, chromium, type Locator, type Page } from "playwright-core";

function chromiumPath(): string {
  const names = ["chromium", "chromium-browser", "google-chrome"];
  const onPath = (process.env.PATH ?? "").split(delimiter).flatMap((folder) => names.map((name) => join(folder, name)));
  const found = [process.env.HONEST_CHROMIUM ?? "", ...onPath].find((path) => existsSync(path));
  if (found) return found;
  throw new Error(
    "The console's tests need Chromium. On Debian: apt-get install chromium fonts-liberation. Or set HONEST_CHROMIUM to its path.",
  );
}

/**
 * The browser resolves no name, so it reaches nothing but loopback addresses. It drops a connection that is being opened when Docker adds a
 * network interface, and must then load the page again.
 */
export const launchChromium = (): Promise<Browser> =>
  chromium.launch({
    executablePath: chromiumPath(),
    args: ["--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1", "--enable-auto-reload"],
  });

export interface Visit {
  readonly page: Page;
  /** Empty while all is well. */
  readonly problems: readonly string[];
}

export async function visit(browser: Browser, url: string, options: BrowserContextOptions = {}): Promise<Visit> {
  const usual = { viewport: { width: 1_440, height: 900 }, locale: "en-GB", timezoneId: "UTC", reducedMotion: "reduce" } as const;
  const page = await (await browser.newContext({ ...usual, ...options })).newPage();
  page.setDefaultTimeout(120_000);
  const problems: string[] = [];
  page.on(
    "request",
    (request) => new URL(request.url()).origin === new URL(url).origin || problems.push(`foreign request ${request.url()}`),
  );
  page.on("pageerror", (error) => problems.push(`script error ${error.message}`));
  // Chromium also logs each answer with an error status, which is no fault of the page.
  page.on("console", (line) => line.type() === "error" && !line.text().startsWith("Failed to load resource") && problems.push(line.text()));
  await page.goto(url);
  return { page, problems };
}

/** Waits until the page has loaded all its parts. */
export async function settled(page: Page): Promise<void> {
  await page.locator("h1").waitFor();
  await page.locator(".loading, [aria-busy=true]").first().waitFor({ state: "detached" });
}

/** What axe finds by all its rules, and a page that is wider than its window. */
export async function violations(page: Page): Promise<readonly string[]> {
  await settled(page);
  if (await page.evaluate("typeof axe === 'undefined'")) await page.evaluate(axe.source);
  const found: axe.Result[] = await page.evaluate("axe.run({ resultTypes: ['violations'], preload: false }).then((all) => all.violations)");
  const tooWide = await page.evaluate("document.documentElement.scrollWidth > innerWidth");
  const all = [
    ...found.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html.slice(0, 200)}`)),
    ...(tooWide ? ["too wide"] : []),
  ];
  return all.map((text) => `${new URL(page.url()).pathname}: ${text}`);
}

/** Presses Tab until the element has the focus. */
export async function tabTo(target: Locator): Promise<void> {
  await target.waitFor();
  const element = await target.elementHandle();
  for (let presses = 0; presses < 100; presses += 1) {
    if (await element?.evaluate((own) => own.matches(":focus"))) return;
    await target.page().keyboard.press("Tab");
  }
  throw new Error(`Tab does not reach ${target}`);
}
