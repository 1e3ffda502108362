// Adds the encryption key and the rotation of the service account key to honest_pki.
import { randomBytes } from "node:crypto";
import type { KeyStage } from "../../../constructs/blueprint/api-server.js";
import { toSeconds } from "../../../constructs/spec/duration.js";
import { newKeyPair, privateKeyPem } from "../../clients/pki/key.js";
import { type KeyKind, type Keyring, keyKinds, parseKeyring, publicKeyOf, serviceAccountKeys } from "../../clients/pki/keyring.js";
import { pick } from "../../terraform/framework/decode.js";
import type { Context, Resource } from "../../terraform/framework/resource.js";
import { unknown } from "../../terraform/framework/value.js";
import { keyRotationRefused } from "../shared/key-rotation.js";
import { clusterClient, operationOptions } from "../shared/session.js";
import { replacingChanges } from "./changes.js";
import { keyAttribute, orderProblems, stageIn, stepOf } from "./key-steps.js";
import type { PkiValues } from "./schema.js";
import { clusterAccess, decodePki } from "./schema.js";

const rewriteLimitMs = 3_600_000;

const newKey: Readonly<Record<KeyKind, () => string>> = {
  encryption: () => randomBytes(32).toString("base64"),
  service_account: () => privateKeyPem(newKeyPair().privateKey),
};

function withNewKey(keyring: Keyring, kind: KeyKind, { number, state }: KeyStage): Keyring {
  const before = keyring[kind] ?? { keys: {}, retired: state === "retire" ? number : 0, ...(kind === "encryption" ? { restore: 0 } : {}) };
  return { ...keyring, [kind]: { ...before, keys: { ...before.keys, [number]: newKey[kind]() } } };
}

/** The keyring after "create", or why not. With an outdated state, a second key of the same number would replace the one in use. */
async function withNextKey(keyring: Keyring, kind: KeyKind, step: KeyStage, state: PkiValues, context: Context): Promise<Keyring | string> {
  const { nodesWithKey } = await import("../../cluster/lifecycle/keys/retire.js");
  const access = clusterAccess(state);
  const client = access && clusterClient(context, access);
  const [node] = client ? await nodesWithKey(client, kind, step.number, context.signal) : [];
  if (node === undefined) return withNewKey(keyring, kind, step);
  return `${node} already uses a key of this rotation, which the Terraform state lacks. Get the current state from your backend`;
}

/** The keyring after "retire", or why the cluster still needs the old key. */
async function withoutOldKey(
  keyring: Keyring,
  kind: KeyKind,
  { number }: KeyStage,
  state: PkiValues,
  context: Context,
): Promise<Keyring | string> {
  const { cluster, service_account_rotation: rotation } = decodePki(state);
  const access = clusterAccess(state);
  if (access === null) return "the cluster cannot be checked, because honest_pki has no endpoint. Set it";
  const { checkServiceAccountKey, retireEncryptionKey } = await import("../../cluster/lifecycle/keys/retire.js");
  const client = clusterClient(context, access);
  const options = operationOptions(context, rewriteLimitMs, { cluster });
  const keys = keyring[kind]?.keys ?? {};
  if (kind === "encryption") {
    const done = await retireEncryptionKey(client, number, options);
    return typeof done === "string" ? done : { ...keyring, encryption: { keys, retired: number, restore: done.restoreNumber } };
  }
  const key = keys[number] ?? "";
  const retirement = { number, publicKey: publicKeyOf(key), afterSeconds: toSeconds(rotation?.retire_after ?? "") ?? 0 };
  return (
    (await checkServiceAccountKey(client, retirement, options)) ?? { ...keyring, [kind]: { keys: { [number]: key }, retired: number } }
  );
}

function outputs(state: PkiValues, keyring: Keyring): Partial<PkiValues> {
  const rotation = stageIn(state, "service_account");
  const original = (): string => (JSON.parse(decodePki(state).bundle ?? "") as { readonly sa_key: string }).sa_key;
  return {
    keyring: Object.keys(keyring).length > 0 ? JSON.stringify(keyring) : null,
    ...(rotation ? { sa_pub: serviceAccountKeys(rotation, keyring, original()).map(publicKeyOf).join("") } : {}),
  };
}

export const withKeyring = (resource: Resource<PkiValues>): Resource<PkiValues> => ({
  ...resource,

  async plan(request, context) {
    const response = (await resource.plan?.(request, context)) ?? { planned: request.proposed };
    const { planned, diagnostics = [] } = response;
    if (planned === null || diagnostics.some(({ severity }) => severity === "error")) return response;
    const prior = request.prior && replacingChanges(request.prior, planned).length === 0 ? request.prior : null;
    const problems = keyKinds.flatMap((kind) => orderProblems(prior, planned, kind));
    if (problems.length > 0) return { planned: request.prior ?? planned, diagnostics: problems };
    const changes = keyKinds.some((kind) => ["create", "retire"].includes(stepOf(prior, planned, kind)?.state ?? ""));
    const published = stepOf(prior, planned, "service_account") ? { sa_pub: unknown } : {};
    return { ...response, planned: { ...planned, ...published, keyring: changes ? unknown : (prior?.keyring ?? null) } };
  },

  async create(request, context) {
    const response = await resource.create(request, context);
    const { state } = response;
    if (state === null) return response;
    const keyring = keyKinds.reduce<Keyring>((ring, kind) => {
      const wanted = stageIn(state, kind);
      return wanted ? withNewKey(ring, kind, wanted) : ring;
    }, {});
    return { ...response, state: { ...state, ...outputs(state, keyring) } };
  },

  async update(request, context) {
    const { prior, planned } = request;
    let keyring = parseKeyring(prior?.keyring);
    // The nodes do not know the CAs of this apply yet, so the cluster is reached with the prior ones.
    const reached = { ...(prior ?? planned), ...pick(planned, ["endpoint", "server_name", "service_account_rotation"]) };
    // The service account key comes first, because its check is quick and often says no.
    for (const kind of keyKinds.toReversed()) {
      const step = stepOf(prior, planned, kind);
      if (step === null || step.state === "promote") continue;
      const next = await (step.state === "create" ? withNextKey : withoutOldKey)(keyring, kind, step, reached, context);
      if (typeof next === "string")
        return { state: prior, diagnostics: [keyRotationRefused(decodePki(planned).cluster, kind, next, [keyAttribute[kind]])] };
      keyring = next;
    }
    const response = (await resource.update?.(request, context)) ?? { state: planned };
    return response.state === null ? response : { ...response, state: { ...response.state, ...outputs(response.state, keyring) } };
  },
});
