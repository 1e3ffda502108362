// A browser without scripts, enough for the sign-in pages of OpenID Connect issuers.
import { Agent, fetch } from "undici";

export interface LastPage {
  readonly url: string;
  readonly status: number;
  readonly html: string;
  /** "NAME=VALUE" by name, from all sites. */
  readonly cookies: ReadonlyMap<string, string>;
}

/** Follows redirects and submits the first form of each page with its hidden fields and `typed`, until a page has none. */
export async function browse(start: string, typed: Readonly<Record<string, string>>, ca: string): Promise<LastPage> {
  const dispatcher = new Agent({ connect: { ca } });
  const cookies = new Map<string, string>();
  let url = start;
  let body = undefined as URLSearchParams | undefined;
  for (let pages = 0; pages < 20; pages += 1) {
    const headers = { cookie: [...cookies.values()].join("; ") };
    const response = await fetch(url, { dispatcher, headers, redirect: "manual", ...(body ? { method: "POST", body } : {}) });
    for (const cookie of response.headers.getSetCookie()) cookies.set(cookie.replace(/=.*/, ""), cookie.replace(/;.*/, ""));
    const html = await response.text();
    const action = /<form[^>]* action="([^"]+)"/.exec(html)?.[1]?.replaceAll("&amp;", "&");
    const next = response.headers.get("location") ?? action;
    if (!next) return dispatcher.close().then(() => ({ url, status: response.status, html, cookies }));
    const hidden = [...html.matchAll(/<input type="hidden" name="(\w+)" value="([^"]*)"/g)].map(([, name, value]) => [name, value]);
    url = new URL(next, url).href;
    body = action ? new URLSearchParams({ ...Object.fromEntries(hidden), ...typed }) : undefined;
  }
  throw new Error(`the sign-in does not end: ${url}`);
}
