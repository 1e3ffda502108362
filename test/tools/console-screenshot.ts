// Writes docs/service/console.png: Terraform's real plan for a new cluster on the local cloud. Nothing is applied. Run npm run build first.
import { execFileSync } from "node:child_process";
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { localSettings } from "../../provider/service/core/project.js";
import { launchChromium, visit } from "../support/service/browser.js";
import { until } from "../support/service/client.js";
import { billing, generous } from "../support/service/console-data.js";
import { builtCli, serve } from "../support/service/served.js";

const folder = mkdtempSync(join(tmpdir(), "hp-screenshot-"));
// PostgreSQL may run as another user.
chmodSync(folder, 0o711);
const file = join(folder, "projects.json");
const data = ["--data-dir", join(folder, "data")];
const browser = await launchChromium();
const service = await serve(data);
try {
  const link = await until("the greeting", () => /Sign in: +(\S+)/.exec(service.stdout())?.[1]);
  writeFileSync(file, JSON.stringify({ billing, organizations: { default: { projects: { local: { ...localSettings, ...generous } } } } }));
  execFileSync(process.execPath, [builtCli, "serve", "apply", "--file", file, ...data]);
  const { page } = await visit(browser, link, { viewport: { width: 1_360, height: 760 } });
  await page.getByRole("link", { name: "Create cluster" }).click();
  await page.getByLabel("Name", { exact: true }).fill("shop");
  await page.getByRole("option", { name: /^Control plane a/ }).waitFor();
  await page.getByLabel("Control plane replicas").selectOption("3");
  await page.getByLabel("Workers", { exact: true }).fill("5");
  await page.getByLabel("Maximum").fill("6");
  await page.getByRole("button", { name: "Review plan" }).click();
  await page.getByText(/^The plan is ready/).waitFor({ timeout: 600_000 });
  await page.mouse.move(0, 0);
  await page.screenshot({ path: resolve(import.meta.dirname, "../../docs/service/console.png") });
} finally {
  await Promise.all([browser.close(), service.end()]);
  rmSync(folder, { recursive: true, force: true });
}
