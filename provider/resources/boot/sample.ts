// Sample values for inputs that do not exist yet, used to check the size of user-data at plan time. The keys and certificates are
// real ones for a throwaway cluster, because placeholders would compress differently.

import { createHash } from "node:crypto";
import type { MachineSpec } from "../../../constructs/blueprint/machine-spec.js";
import { bundleOf } from "../../clients/pki/bundle.js";
import { createPki } from "../../clients/pki/create.js";
import { newKeyPair, privateKeyPem } from "../../clients/pki/key.js";
import { keysInUse } from "../../clients/pki/keyring.js";
import { mostCarriedKeys } from "../../cluster/lifecycle/boot/api-server/encryption.js";
import type { LateInputs, RestoreSource } from "../../cluster/lifecycle/boot/document.js";

/** The sizes of signatures and keys vary by a few bytes. */
export const sampleMarginBytes = 64;

const bundles = new Map<string, string>();
function sampleBundle(cluster: string): string {
  const terms = { leafSeconds: 31_536_000, ticketNotAfter: "2000-01-01T00:00:00Z" };
  const bundle = bundles.get(cluster) ?? JSON.stringify(bundleOf(createPki(cluster, 87_600), terms));
  bundles.set(cluster, bundle);
  return bundle;
}

function sampleKeyring({ api_server: wanted }: MachineSpec): string {
  const set = (numbers: readonly number[], key: (n: number) => string) => ({ keys: Object.fromEntries(numbers.map((n) => [n, key(n)])) });
  const last = wanted?.encryption?.number ?? -1;
  const carried = Array.from({ length: last + 1 }, (_, n) => n).slice(-mostCarriedKeys);
  return JSON.stringify({
    encryption: set(carried, (n) => createHash("sha256").update(String(n)).digest("base64")),
    service_account: set(wanted?.service_account ? keysInUse(wanted.service_account) : [], () => privateKeyPem(newKeyPair().privateKey)),
  });
}

export function sampleLate(spec: MachineSpec, replicas = 3): LateInputs {
  const controlPlane = spec.role === "control-plane";
  const members = Object.fromEntries(
    [..."abcde".slice(0, replicas)].map((letter, n) => [`${spec.cluster}-cp-${letter}`, `10.98.133.1${n}`]),
  );
  return {
    endpoint_address: "10.98.133.10",
    address: controlPlane ? "10.98.133.11" : null,
    etcd_disk: controlPlane ? "honest-disk-0123456789" : null,
    pki: sampleBundle(spec.cluster),
    ...(spec.api_server ? { keyring: sampleKeyring(spec) } : {}),
    members: controlPlane ? members : {},
  };
}

/** Incompressible base64 text. */
const noise = (length: number): string =>
  createHash("shake256", { outputLength: length }).update(String(length)).digest("base64url").slice(0, length);

/** The worst case: five members restore from a URL presigned with temporary credentials (a 1 kB token). */
export function largestInputs(spec: MachineSpec): { spec: MachineSpec; late: LateInputs; restore: RestoreSource } {
  const query = `X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential=${noise(50)}&X-Amz-Security-Token=${noise(1024)}&X-Amz-Signature=${noise(48)}`;
  return {
    spec: { ...spec, authorities: 1, restore: { number: 1, sha256: createHash("sha256").digest("hex") } },
    late: sampleLate(spec, 5),
    restore: {
      url: `https://s3.eu-central-1.amazonaws.com/${noise(120)}/etcd.sealed?${query}`,
      passphrase: noise(64),
      not_after: "2000-01-01T00:00:00Z",
    },
  };
}
