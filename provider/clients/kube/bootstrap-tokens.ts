// Bootstrap tokens, each valid for one machine and one hour, and the addresses allowed in kubelet serving certificates. Only the provider
// writes them; nodes have no permission to.
import type { CallOptions, KubeClient } from "./client.js";
import { configMap, type KubeObject, prefix, secret, systemNamespace } from "./object.js";
import { type Outcome, ok } from "./outcome.js";

export interface BootstrapToken {
  readonly nodeName: string;
  readonly machineId: string;
  readonly tokenId: string;
  readonly tokenSecret: string;
}
export const bootstrapGroup = "system:bootstrappers:honest-paas";
export const addressesKey = configMap("honest-paas-addresses");
const hourMs = 3_600_000;

export const bootstrapTokenKey = (tokenId: string) => secret(`bootstrap-token-${tokenId}`);

const base64 = (text: string): string => Buffer.from(text).toString("base64");

export function bootstrapTokenSecret(grant: BootstrapToken, now: number): KubeObject {
  const data = {
    "token-id": grant.tokenId,
    "token-secret": grant.tokenSecret,
    expiration: new Date(now + hourMs).toISOString().replace(/\.\d+Z$/, "Z"),
    "usage-bootstrap-authentication": "true",
    "auth-extra-groups": bootstrapGroup,
    description: `lets machine ${grant.machineId} join as ${grant.nodeName}`,
  };
  return {
    apiVersion: "v1",
    kind: "Secret",
    metadata: {
      name: bootstrapTokenKey(grant.tokenId).name,
      namespace: systemNamespace,
      annotations: { [`${prefix}node`]: grant.nodeName, [`${prefix}machine-id`]: grant.machineId },
    },
    type: "bootstrap.kubernetes.io/token",
    // `data`, not `stringData`: server-side apply keeps no track of the latter.
    data: Object.fromEntries(Object.entries(data).map(([k, v]) => [k, base64(v)])),
  };
}

/** Creates the token's Secret, or extends it to one hour from now. */
export function writeBootstrapToken(client: KubeClient, grant: BootstrapToken, options?: CallOptions): Promise<Outcome<KubeObject>> {
  return client.apply(bootstrapTokenSecret(grant, client.now()), options);
}

export function revokeBootstrapToken(client: KubeClient, tokenId: string, options?: CallOptions): Promise<Outcome<boolean>> {
  return client.delete(bootstrapTokenKey(tokenId), options);
}

/** Sets the addresses of the given nodes; null removes a node. Other entries stay, because several resources write this ConfigMap. */
export async function writeAddresses(
  client: KubeClient,
  addresses: Readonly<Record<string, readonly string[] | null>>,
  options?: CallOptions,
): Promise<Outcome<unknown>> {
  const data = Object.fromEntries(Object.entries(addresses).map(([name, list]) => [name, list === null ? null : JSON.stringify(list)]));
  if (Object.keys(data).length === 0) return ok(undefined);
  const patched = await client.patch(addressesKey, { data }, options);
  if (patched.ok || patched.failure.kind !== "status" || patched.failure.status !== 404) return patched;
  const present = Object.fromEntries(Object.entries(data).filter((entry): entry is [string, string] => entry[1] !== null));
  const made = await client.create(
    { apiVersion: "v1", kind: "ConfigMap", metadata: { name: addressesKey.name, namespace: systemNamespace }, data: present },
    options,
  );
  // Another writer created it in the meantime, so the patch works now.
  return made.ok || made.failure.kind !== "status" || made.failure.status !== 409 ? made : client.patch(addressesKey, { data }, options);
}
