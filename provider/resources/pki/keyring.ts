// Adds the encryption key and the rotation of the service account key to honest_pki.
import { randomBytes } from "node:crypto";
import type { KeyStage } from "../../../constructs/blueprint/api-server.js";
import { toSeconds } from "../../../constructs/spec/duration.js";
import { newKeyPair, privateKeyPem } from "../../clients/pki/key.js";
import { type KeyKind, type Keyring, keyKinds, parseKeyring, publicKeyOf, serviceAccountKeys } from "../../clients/pki/keyring.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Context, Resource } from "../../terraform/framework/resource.js";
import type { Attribute } from "../../terraform/framework/schema.js";
import { type ObjectValue, unknown } from "../../terraform/framework/value.js";
import { accessFrom, isWholeAccess } from "../shared/access.js";
import { isObject, text } from "../shared/decode.js";
import { keyRotationRefused } from "../shared/key-rotation.js";
import { clusterClient, operationOptions } from "../shared/session.js";
import { replacingChanges } from "./changes.js";
import { keyAttribute, orderProblems, stageIn, stageProblems, stepOf } from "./key-steps.js";

const retireAfter = "24h";
const rewriteLimitMs = 3_600_000;

const stage = (number: string, state: string): Readonly<Record<string, Attribute>> => ({
  number: { type: "number", required: true, description: number },
  state: { type: "string", required: true, description: state },
});

const attributes: Readonly<Record<string, Attribute>> = {
  encryption: {
    optional: true,
    description:
      'Creates the key that encrypts Secrets, and rotates it. A new cluster begins with `{ number = 0, state = "retire" }`, an existing one with `{ number = 1, state = "create" }`. It cannot be removed. Default: no key. Updated in place.',
    nested: {
      mode: "single",
      attributes: stage(
        "Number of the rotation, increased by one for each; 0 for the key of a new cluster.",
        '"create" generates the key. "promote" changes nothing here. "retire" rewrites every Secret through `endpoint`.',
      ),
    },
  },
  service_account_rotation: {
    optional: true,
    description: "Rotation of the service account key. Keep it afterwards. Default: the original key. Updated in place.",
    nested: {
      mode: "single",
      attributes: {
        ...stage(
          "1 for the first rotation. Increase it by one for each further rotation.",
          '"create" generates the key. "promote" puts it first in `sa_pub`. "retire" checks the cluster for old tokens and removes the old key.',
        ),
        retire_after: {
          type: "string",
          optional: true,
          description: `How long after the last promoted control plane node has booted "retire" is refused. Default: "${retireAfter}".`,
        },
      },
    },
  },
  keyring: {
    type: "string",
    computed: true,
    sensitive: true,
    description:
      "The encryption keys, retired ones included, and rotated service account keys as JSON, for `honest_boot`. Null if there are none.",
  },
};

const newKey: Readonly<Record<KeyKind, () => string>> = {
  encryption: () => randomBytes(32).toString("base64"),
  service_account: () => privateKeyPem(newKeyPair().privateKey),
};

const waitOf = ({ service_account_rotation: given }: ObjectValue): string =>
  (isObject(given) ? text(given.retire_after) : null) ?? retireAfter;

function withNewKey(keyring: Keyring, kind: KeyKind, { number, state }: KeyStage): Keyring {
  const before = keyring[kind] ?? { keys: {}, retired: state === "retire" ? number : 0, ...(kind === "encryption" ? { restore: 0 } : {}) };
  return { ...keyring, [kind]: { ...before, keys: { ...before.keys, [number]: newKey[kind]() } } };
}

/** The keyring after "create", or why not. With an outdated state, a second key of the same number would replace the one in use. */
async function withNextKey(
  keyring: Keyring,
  kind: KeyKind,
  step: KeyStage,
  state: ObjectValue,
  context: Context,
): Promise<Keyring | string> {
  const { nodesWithKey } = await import("../../cluster/lifecycle/keys/retire.js");
  const client = isWholeAccess(state) ? clusterClient(context, accessFrom({ access: state })) : null;
  const [node] = client ? await nodesWithKey(client, kind, step.number, context.signal) : [];
  if (node === undefined) return withNewKey(keyring, kind, step);
  return `${node} already uses a key of this rotation, which the Terraform state lacks. Get the current state from your backend`;
}

/** The keyring after "retire", or why the cluster still needs the old key. */
async function withoutOldKey(
  keyring: Keyring,
  kind: KeyKind,
  { number }: KeyStage,
  state: ObjectValue,
  context: Context,
): Promise<Keyring | string> {
  if (!isWholeAccess(state)) return "the cluster cannot be checked, because honest_pki has no endpoint. Set it";
  const { checkServiceAccountKey, retireEncryptionKey } = await import("../../cluster/lifecycle/keys/retire.js");
  const client = clusterClient(context, accessFrom({ access: state }));
  const options = operationOptions(context, rewriteLimitMs, { cluster: String(state.cluster) });
  const keys = keyring[kind]?.keys ?? {};
  if (kind === "encryption") {
    const done = await retireEncryptionKey(client, number, options);
    return typeof done === "string" ? done : { ...keyring, encryption: { keys, retired: number, restore: done.restoreNumber } };
  }
  const key = keys[number] ?? "";
  const retirement = { number, publicKey: publicKeyOf(key), afterSeconds: toSeconds(waitOf(state)) ?? 0 };
  return (
    (await checkServiceAccountKey(client, retirement, options)) ?? { ...keyring, [kind]: { keys: { [number]: key }, retired: number } }
  );
}

function outputs(state: ObjectValue, keyring: Keyring): ObjectValue {
  const rotation = stageIn(state, "service_account");
  const original = (): string => (JSON.parse(String(state.bundle)) as { readonly sa_key: string }).sa_key;
  return {
    keyring: Object.keys(keyring).length > 0 ? JSON.stringify(keyring) : null,
    ...(rotation ? { sa_pub: serviceAccountKeys(rotation, keyring, original()).map(publicKeyOf).join("") } : {}),
  };
}

function waitProblems(config: ObjectValue): readonly Diagnostic[] {
  const got = waitOf(config);
  if (toSeconds(got) !== undefined) return [];
  const detail = `service_account_rotation.retire_after is ${JSON.stringify(got)}; it must be a duration, such as "24h" or "0s".`;
  return [error("invalid-value", "Invalid value for retire_after", detail, ["service_account_rotation", "retire_after"])];
}

export const withKeyring = (resource: Resource): Resource => ({
  ...resource,
  schema: { ...resource.schema, attributes: { ...resource.schema.attributes, ...attributes } },

  validate: async (request, context) => [
    ...((await resource.validate?.(request, context)) ?? []),
    ...keyKinds.flatMap((kind) => stageProblems(request.config, kind)),
    ...waitProblems(request.config),
  ],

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
    const { endpoint = null, server_name = null, service_account_rotation = null } = planned;
    const reached = { ...prior, endpoint, server_name, service_account_rotation };
    // The service account key comes first, because its check is quick and often says no.
    for (const kind of keyKinds.toReversed()) {
      const step = stepOf(prior, planned, kind);
      if (step === null || step.state === "promote") continue;
      const next = await (step.state === "create" ? withNextKey : withoutOldKey)(keyring, kind, step, reached, context);
      if (typeof next === "string")
        return { state: prior, diagnostics: [keyRotationRefused(String(planned.cluster), kind, next, [keyAttribute[kind]])] };
      keyring = next;
    }
    const response = (await resource.update?.(request, context)) ?? { state: planned };
    return response.state === null ? response : { ...response, state: { ...response.state, ...outputs(response.state, keyring) } };
  },
});
