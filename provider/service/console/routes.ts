// Serves the console's files and the sign-in link. The console itself uses only /api/v1.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import type { HttpBindings } from "@hono/node-server";
import { Hono } from "hono";
import { setCookie } from "hono/cookie";
import type { Service } from "../clusters/service.js";
import { cookieOptions, redeemLink, sessionCookie } from "../tenancy/sessions.js";

/** With Trusted Types and no policy, the browser refuses to turn any text into markup or code. */
const policy = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self'",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
  "require-trusted-types-for 'script'",
  "trusted-types 'none'",
].join("; ");

const headers = {
  "content-security-policy": policy,
  "referrer-policy": "same-origin",
  "x-content-type-options": "nosniff",
  "cross-origin-opener-policy": "same-origin",
  "cache-control": "no-cache",
};

const page = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>honest-paas</title>
<link rel="icon" href="/console/assets/icon.svg">
<link rel="stylesheet" href="/console/assets/main.css">
<script type="module" src="/console/assets/main.js"></script>
<noscript>The console needs JavaScript.</noscript>
<div id="app"></div>
</html>
`;

const icon = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 16 16" fill="#2f66c9"><path d="M5 1h6v6H5zM1 9h6v6H1zM9 9h6v6H9z"/></svg>`;

/** The build puts these beside the service's bundle. */
const built = (name: string): Buffer => readFileSync(new URL(`console/${name}`, import.meta.url));

const assets: readonly (readonly [name: string, type: string, read: () => Buffer])[] = [
  ["main.js", "text/javascript", () => built("main.js")],
  ["main.css", "text/css", () => built("main.css")],
  ["icon.svg", "image/svg+xml", () => Buffer.from(icon)],
];

export function consoleRoutes({ db }: Service, secure: boolean): Hono<{ Bindings: HttpBindings }> {
  const app = new Hono<{ Bindings: HttpBindings }>();
  app.get("/sign-in/:token", async (http) => {
    const session = await redeemLink(db, http.req.param("token"));
    if (session) setCookie(http, sessionCookie, session, cookieOptions(secure));
    http.header("cache-control", "no-store");
    return http.redirect(session ? "/console" : "/console?link=used", 303);
  });
  for (const [name, type, read] of assets) {
    let file: { readonly plain: Buffer; readonly packed: Buffer; readonly etag: string } | undefined;
    app.get(`/assets/${name}`, (http) => {
      const plain = file?.plain ?? read();
      file ??= { plain, packed: gzipSync(plain), etag: `W/"${createHash("sha256").update(plain).digest("base64url")}"` };
      const own = { ...headers, "content-type": `${type}; charset=utf-8`, etag: file.etag, vary: "accept-encoding" };
      if (http.req.header("if-none-match") === file.etag) return http.body(null, 304, own);
      const packs = /\bgzip\b/.test(http.req.header("accept-encoding") ?? "");
      return http.body(new Uint8Array(packs ? file.packed : plain), 200, packs ? { ...own, "content-encoding": "gzip" } : own);
    });
  }
  return app.get("*", (http) => http.html(page, 200, headers));
}
