// The token webhook of the clusters' API servers.
import type { HttpBindings } from "@hono/node-server";
import { Hono } from "hono";
import { messageOf } from "../../base/error-message.js";
import { Scope } from "../clusters/scope.js";
import type { Service } from "../clusters/service.js";
import { type KubernetesUser, kubernetesUser } from "../core/access.js";
import { Refusal } from "../core/errors.js";
import { principalArn } from "../core/permissions.js";
import { isUnavailable } from "../store/database.js";
import { nameHeldSince } from "../tenancy/identity.js";
import { readBody } from "./body.js";
import type { Verifier } from "./signature.js";
import { verifyToken } from "./token.js";

async function review({ db }: Service, verifier: Verifier, clusterId: string, token: string): Promise<KubernetesUser> {
  const cluster = await db.selectFrom("resources").selectAll().where("id", "=", clusterId).where("kind", "=", "cluster").executeTakeFirst();
  if (!cluster) throw new Refusal("unauthenticated", "The service does not know this cluster.");
  const key = await verifyToken(token, cluster.name, verifier);
  if (key.project.id !== cluster.project_id) throw new Refusal("unauthenticated", "The access key belongs to another project.");
  const entry = await new Scope(db, key).findPart(cluster, "access-entry", principalArn(key.principal));
  const isOwn = entry !== undefined && entry.created_at >= (await nameHeldSince(db, key.principal));
  return kubernetesUser(key, cluster, isOwn ? entry : undefined);
}

function tokenIn(body: Buffer): string | undefined {
  try {
    const { token } = (JSON.parse(body.toString()) as { readonly spec: { readonly token?: unknown } }).spec;
    return typeof token === "string" ? token : undefined;
  } catch {
    // no JSON, or no spec in it
    return undefined;
  }
}

export function authenticatorRoutes(service: Service, verifier: Verifier): Hono<{ Bindings: HttpBindings }> {
  const app = new Hono<{ Bindings: HttpBindings }>();
  app.post("/authenticate/:id{[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}}", async (http) => {
    const token = tokenIn(await readBody(http.env.incoming, 64 * 1_024));
    if (token === undefined) return http.text("The body must be a TokenReview with spec.token.\n", 400);
    const status = await review(service, verifier, http.req.param("id"), token).then(
      (user) => ({ authenticated: true, user }),
      // The API server logs the reason.
      (cause: unknown) => (cause instanceof Refusal ? { authenticated: false, error: cause.message } : Promise.reject(cause)),
    );
    service.metrics.tokenReviews.inc({ authenticated: String(status.authenticated) });
    return http.json({ apiVersion: "authentication.k8s.io/v1", kind: "TokenReview", status });
  });
  // Unlike a refusal, the API server does not cache an error.
  return app.onError((cause, http) => {
    if (cause instanceof Refusal) return http.text(`${cause.message}\n`, cause.kind === "too-large" ? 413 : 400);
    service.log("error", "token review failed", { error: messageOf(cause) });
    return http.text("The token could not be checked.\n", isUnavailable(cause) ? 503 : 500);
  });
}
