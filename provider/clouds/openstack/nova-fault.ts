// Asks Nova why a server is in state ERROR. The OpenStack provider reports only the state, and none of its attributes has the fault.

import type { Environment } from "../../base/environment.js";
import { readInput } from "../../base/read-input.js";
import type { Vendor } from "../../terraform/shim/vendor.js";
import { objects, text } from "../shared/arguments.js";
import { jsonOf, send } from "../shared/http.js";

interface ServerDocument {
  readonly server?: { readonly fault?: { readonly message?: string } };
}

/**
 * Uses the provider's own token, so it works with every way of signing in. null: the server has no fault.
 * @throws if Nova's public endpoint cannot be reached
 */
export async function novaFault(vendor: Vendor, id: string, env: Environment = process.env): Promise<string | null> {
  const { state } = await vendor.readData("openstack_identity_auth_scope_v3", { name: "honest-paas", set_token_id: true });
  const token = text(state?.token_id);
  const region = text(state?.region);
  const endpoint = objects(state?.service_catalog)
    .filter(({ type }) => type === "compute")
    .flatMap(({ endpoints }) => objects(endpoints))
    .find((one) => one.interface === "public" && (region === null || one.region === region || one.region_id === region));
  const url = text(endpoint?.url);
  if (token === null || url === null) return null;
  const response = await send(`${url.replace(/\/$/, "")}/servers/${encodeURIComponent(id)}`, {
    method: "GET",
    headers: { accept: "application/json", "x-auth-token": token },
    ca: env.OS_CACERT ? readInput(env.OS_CACERT, "certificates").toString() : undefined,
    env,
    signal: AbortSignal.timeout(10_000),
  });
  return jsonOf<ServerDocument>(response)?.server?.fault?.message?.slice(0, 600) ?? null;
}
