// /auth: people sign in at one of their organization's issuers, for the console or for `honest-paas login`.
import { randomUUID } from "node:crypto";
import type { HttpBindings } from "@hono/node-server";
import { type Context, Hono } from "hono";
import { deleteCookie, getCookie, setCookie } from "hono/cookie";
import { html } from "hono/html";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import { messageOf } from "../../base/error-message.js";
import type { IssuerClients } from "../auth/issuer-client.js";
import { beginSignIn, finishSignIn, type Pending, pendingSeconds, type Terminal } from "../auth/sign-in.js";
import { type CodeExchange, createCode, redeemCode } from "../auth/terminal.js";
import { readBody } from "../aws/body.js";
import type { Limits } from "../clusters/limits.js";
import type { Service } from "../clusters/service.js";
import { invalid, Refusal } from "../core/errors.js";
import { audit } from "../store/audit.js";
import { namePattern } from "../tenancy/declaration-schema.js";
import { userName } from "../tenancy/identity.js";
import { type Issuer, issuersOf } from "../tenancy/issuers.js";
import { admitPerson } from "../tenancy/members.js";
import { cookieOptions, createToken, sessionCookie } from "../tenancy/sessions.js";
import { apiErrorOf } from "./errors.js";

type Env = { Bindings: HttpBindings; Variables: { requestId: string; issuer?: Issuer; actor?: string; terminal?: Terminal | undefined } };
type Http = Context<Env>;

const pendingCookie = "honest-paas-sign-in";
const isName = (text: string): boolean => new RegExp(namePattern).test(text);
const isRandom = (text: unknown): text is string => typeof text === "string" && /^[\w-]{43}$/.test(text);

function terminalOf({ port, state, challenge }: Readonly<Record<string, string>>): Terminal | undefined {
  if (port === undefined) return undefined;
  if (/^[1-9]\d{3,4}$/.test(port) && Number(port) <= 65_535 && isRandom(state) && isRandom(challenge))
    return { port: Number(port), state, challenge };
  throw invalid("port, state and challenge", "are not valid. Open the whole link that honest-paas login prints.");
}

/** The host is fixed, so that a link cannot send a code to anyone else. */
const toTerminal = ({ port, state }: Terminal, answer: Readonly<Record<string, string>>): string =>
  `http://127.0.0.1:${port}/?${new URLSearchParams({ state, ...answer })}`;

function exchangeOf(body: Buffer): CodeExchange {
  const { code, verifier, project } = Object.fromEntries(new URLSearchParams(body.toString()));
  if (isRandom(code) && isRandom(verifier)) return { code, verifier, ...(project ? { project } : {}) };
  throw invalid("The body", "must be a form with code and verifier.");
}

export function authRoutes(service: Service, clients: IssuerClients, limits: Limits, secure: boolean): Hono<Env> {
  const { db, vault, log } = service;
  const signInIssuers = async (organization = ""): Promise<readonly Issuer[]> =>
    isName(organization) ? issuersOf(db).where("o.name", "=", organization).where("i.sign_in", "=", true).execute() : [];

  async function issuerOf(http: Http) {
    const { organization, issuer: name } = http.req.param() as Readonly<Record<string, string>>;
    const issuer = (await signInIssuers(organization)).find((one) => one.name === name);
    if (!issuer) throw new Refusal("not-found", "This organization does not exist, or has no such issuer.");
    // Each issuer has a redirect URI and a cookie of its own, so that one cannot answer for another.
    const path = `/auth/callback/${issuer.organization}/${issuer.name}`;
    const redirect = `${secure ? "https" : "http"}://${new URL(http.req.url).host}${path}`;
    return { issuer, redirect, place: `sign-in/${issuer.id}`, cookie: { ...cookieOptions(secure), path, maxAge: pendingSeconds } };
  }

  async function pendingOf(http: Http, place: string): Promise<Pending> {
    const cipher = await vault.open(db);
    try {
      const pending = JSON.parse(
        cipher.decrypt(place, Buffer.from(getCookie(http, pendingCookie) ?? "", "base64url")).toString(),
      ) as Pending;
      if (pending.until > Date.now() && pending.state === http.req.query("state")) return pending;
    } catch {
      // absent, or not written by this service
    }
    throw new Refusal("unauthenticated", "This sign-in has expired, or was started in another browser. Start it again.");
  }

  const app = new Hono<Env>();
  app.use(async (http, next) => {
    http.set("requestId", randomUUID());
    http.header("cache-control", "no-store");
    http.header("referrer-policy", "no-referrer");
    http.header("content-security-policy", "default-src 'none'; frame-ancestors 'none'");
    await next();
  });

  app.get("/issuers", async (http) =>
    http.json({ issuers: (await signInIssuers(http.req.query("organization"))).map(({ name }) => ({ name })) }),
  );

  app.get("/sign-in/:organization/:issuer", async (http) => {
    http.set("terminal", terminalOf(http.req.query()));
    const { issuer, redirect, place, cookie } = await issuerOf(http);
    const { url, pending } = await beginSignIn(clients, issuer, redirect, http.var.terminal);
    setCookie(http, pendingCookie, (await vault.open(db)).encrypt(place, JSON.stringify(pending)).toString("base64url"), cookie);
    return http.redirect(url.href, 303);
  });

  app.get("/callback/:organization/:issuer", async (http) => {
    const { issuer, redirect, place, cookie } = await issuerOf(http);
    const pending = await pendingOf(http, place);
    const { terminal } = pending;
    http.set("issuer", issuer);
    http.set("terminal", terminal);
    deleteCookie(http, pendingCookie, cookie);
    const person = await finishSignIn(service, clients, issuer, new URL(redirect + new URL(http.req.url).search), pending);
    const actor = `user/${userName(issuer.name, person.subject)}`;
    http.set("actor", actor);
    // It commits also without a role, because that ends the person's earlier sessions and keys.
    const token = await db.transaction().execute(async (tx) => {
      const userId = await admitPerson(tx, issuer, person);
      if (!userId) return undefined;
      const event = { operation: "SignIn", target: terminal ? "login" : "console", requestId: http.var.requestId };
      await audit(tx, { projectId: null, organizationId: issuer.organization_id, actor, ...event });
      return terminal ? createCode(tx, userId, terminal.challenge) : createToken(tx, "cookie", { userId });
    });
    if (token === undefined) {
      const groups = person.groups.slice(0, 20).join(", ").slice(0, 1_000) || `none in the claim ${issuer.groups_claim}`;
      throw new Refusal(
        "forbidden",
        `None of your groups has a role in ${issuer.organization}. Ask an owner for one. Your groups: ${groups}.`,
      );
    }
    if (terminal) return http.redirect(toTerminal(terminal, { code: token }), 303);
    setCookie(http, sessionCookie, token, cookieOptions(secure));
    return http.redirect("/console", 303);
  });

  app.post("/keys", async (http) =>
    http.json(await redeemCode(service, exchangeOf(await readBody(http.env.incoming, 4_096)), http.var.requestId)),
  );

  return app.onError(async (thrown, http) => {
    const { requestId, issuer, actor, terminal } = http.var;
    const address = http.env.incoming.socket.remoteAddress ?? "";
    const cause = thrown instanceof Refusal ? await limits.counted(address, thrown) : thrown;
    // A flood is throttled before it reaches the audit log.
    if (issuer && cause instanceof Refusal && cause.kind !== "throttled") {
      const event = { actor: actor ?? `address/${address}`, operation: "SignIn", target: issuer.name, outcome: cause.kind, requestId };
      await audit(db, { projectId: null, organizationId: issuer.organization_id, ...event });
    }
    const { status, code, message } = apiErrorOf(cause, requestId);
    if (status >= 500) log("error", "sign-in failed", { request_id: requestId, error: messageOf(cause) });
    if (terminal) return http.redirect(toTerminal(terminal, { error: message }), 303);
    if (!/^\/auth\/(sign-in|callback)\//.test(http.req.path)) return http.json({ code, message }, status as ContentfulStatusCode);
    const body = html`<h1>Not signed in</h1><p>${message}</p><p><a href="/console">Back to the console</a></p>`;
    return http.html(
      html`<!doctype html><html lang="en"><title>Not signed in</title><main>${body}</main></html>`,
      status as ContentfulStatusCode,
    );
  });
}
