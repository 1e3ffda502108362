// The error that honest_pki and honest_boot report about the rotation of a key.
import type { KeyKind } from "../../clients/pki/keyring.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";

/** What the key is called, and the field of the spec that rotates it. */
export const keyWords: Readonly<Record<KeyKind, { readonly key: string; readonly field: string }>> = {
  encryption: { key: "encryption key", field: "encryption_config.rotation" },
  service_account: { key: "service account key", field: "certificates.service_account_rotation" },
};

export const keyRotationRefused = (cluster: string, kind: KeyKind, why: string, path: readonly string[]): Diagnostic =>
  error(
    "key-rotation-refused",
    `Cannot continue the rotation of the ${keyWords[kind].key}`,
    `Cluster ${cluster}: ${why}. The keys are unchanged (docs/guides/encryption.md).`,
    path,
  );
