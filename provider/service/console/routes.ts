// The sign-in link and a read-only overview of the project's clusters.
import { createHash } from "node:crypto";
import type { HttpBindings } from "@hono/node-server";
import { Hono } from "hono";
import { getCookie, setCookie } from "hono/cookie";
import { html, raw } from "hono/html";
import { Scope } from "../clusters/scope.js";
import type { Service } from "../clusters/service.js";
import { currentConfig, kindNames, objectAt, type Resource } from "../core/model.js";
import { authorize } from "../core/permissions.js";
import { findCaller } from "../tenancy/keys.js";
import { cookieOptions, findSession, redeemLink, sessionCookie } from "../tenancy/sessions.js";

const shown = 100;

const style = `:root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif }
body { max-width: 64rem; margin: 2rem auto; padding: 0 1rem }
table { border-collapse: collapse; width: 100% }
th, td { text-align: left; padding: 0.3rem 1rem 0.3rem 0; border-bottom: 1px solid #8886; vertical-align: top }`;

const headers = {
  "content-security-policy": `default-src 'none'; style-src 'sha256-${createHash("sha256").update(style).digest("base64")}'; frame-ancestors 'none'`,
  "referrer-policy": "no-referrer",
  "cache-control": "no-store",
};

const page = (title: string, body: unknown) =>
  html`<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${title}</title><style>${raw(style)}</style><main><h1>${title}</h1>${body}</main></html>`;

const signedOut = page(
  "Not signed in",
  html`<p>A sign-in link works once, within 12 hours. <code>honest-paas serve</code> prints a new one at each start.</p>`,
);

function row(resource: Resource) {
  const { spec } = currentConfig(resource);
  const details = [
    resource.outputs.endpoint,
    resource.kind === "node-group" && `workers: ${objectAt(spec, "scaling_config").desired_size}`,
  ];
  const notes = [...details, ...resource.issues.map(({ message }) => message)].filter(Boolean).join(" ");
  return html`<tr><th scope="row">${resource.name}</th><td>${kindNames[resource.kind]}</td><td>${resource.status}</td><td>${spec.version ?? spec.addon_version}</td><td>${notes}</td></tr>`;
}

async function section(scope: Scope, name: string) {
  const cluster = await scope.findCluster(name);
  if (!cluster) return "";
  const parts = (await scope.parts(cluster)).filter(({ kind }) => kind === "node-group" || kind === "addon");
  return html`<h2>${name}</h2><table><tr><th>Name</th><th>Kind</th><th>Status</th><th>Version</th><th>Details</th></tr>${[cluster, ...parts].map(row)}</table>`;
}

export function consoleRoutes({ db }: Service, secure: boolean): Hono<{ Bindings: HttpBindings }> {
  const app = new Hono<{ Bindings: HttpBindings }>();
  app.get("/sign-in/:token", async (http) => {
    const session = await redeemLink(db, http.req.param("token"));
    if (!session) return http.html(signedOut, 401, headers);
    setCookie(http, sessionCookie, session, cookieOptions(secure));
    return http.redirect("/console", 303);
  });
  return app.get("/", async (http) => {
    const session = await findSession(db, getCookie(http, sessionCookie) ?? "");
    const caller = session?.principal_id && (await findCaller(db, session.principal_id));
    if (!caller) return http.html(signedOut, 401, headers);
    authorize(caller.principal, "read");
    const scope = new Scope(db, caller);
    const names = await scope.names(null, "cluster", { after: "", limit: shown + 1 });
    const sections = [];
    for (const name of names.slice(0, shown)) sections.push(await section(scope, name));
    const note =
      names.length === 0
        ? "No clusters yet. Create one with aws eks create-cluster."
        : names.length > shown && `Only the first ${shown} clusters are shown.`;
    const body = html`<p>Signed in as ${caller.principal.name} (${caller.principal.role}), account ${caller.project.id}. ${note}</p>${sections}`;
    return http.html(page(`Project ${caller.project.name}`, body), 200, headers);
  });
}
