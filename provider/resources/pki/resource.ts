// honest_pki: a cluster's CAs and service account keys, which are created once, and whether the cluster has bootstrapped.

import { toSeconds } from "../../../constructs/spec/duration.js";
import { formatRotation, nextRotation } from "../../clients/pki/rotation.js";
import { pick } from "../../terraform/framework/decode.js";
import { defineResource } from "../../terraform/framework/define.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { Resource } from "../../terraform/framework/resource.js";
import { hasUnknown, isUnknown, known, unknown } from "../../terraform/framework/value.js";
import { deadlineExpiredWarning, detectBootstrap } from "./bootstrap.js";
import { fixedDeadlineWarning, replacementDiagnostics, replacingChanges } from "./changes.js";
import { importProblems, readFolder } from "./imported.js";
import { withIssuer } from "./issuer.js";
import { originalKeyProblems } from "./key-steps.js";
import { withKeyring } from "./keyring.js";
import { guardCas } from "./replacement.js";
import { createNewCas, documentsGetNewCas, newClusterProblem, rotateState, stepProblems } from "./rotation.js";
import { readTrust, trustSeen } from "./rotation-progress.js";
import type { PkiValues } from "./schema.js";
import { decodePki, pkiSchema } from "./schema.js";

const warnDays = 90;
const dayMs = 86_400_000;

const kept = [
  "uid",
  "ca_cert",
  "client_ca_cert",
  "client_ca_key",
  "etcd_ca_cert",
  "front_proxy_ca_cert",
  "sa_pub",
  "token_seed",
  "ticket_not_after",
  "expires_at",
  "born",
  "imported",
] as const;

const leafSeconds = (pki: PkiValues): number => toSeconds(decodePki(pki).leaf_lifetime) ?? 0;

/** Deterministic, so that the applied bundle equals the planned one. */
const withLifetime = (bundle: Readonly<Record<string, unknown>>, pki: PkiValues): string =>
  JSON.stringify({ ...bundle, leaf_seconds: leafSeconds(pki) });

function expiryWarning(prior: PkiValues, now: number): readonly Diagnostic[] {
  const { cluster, expires_at: expiry, rotation } = decodePki(prior);
  const left = Math.floor((Date.parse(expiry ?? "") - now) / dayMs);
  if (!(left < warnDays)) return [];
  const when = left < 0 ? "have expired" : `expire in ${left} days`;
  const how = `${rotation === null || rotation.state === "retire" ? "Rotate them: set" : "Continue the rotation: set"} certificates.rotation = ${formatRotation(nextRotation(rotation))} (docs/guides/ca-rotation.md)`;
  return [
    warning(
      "ca-expiring",
      "Certificate authority expires soon",
      `The CAs of cluster ${cluster} ${when} (${expiry}). After that, nodes cannot join, certificates cannot be renewed, and clients reject the API server's certificate. ${how}.`,
    ),
  ];
}

const rotationUnknown = (cluster: string): Diagnostic =>
  error(
    "ca-rotation-unknown",
    "CA rotation is unknown until apply",
    `Cluster ${cluster}: rotation must be known at plan time. Set its number and state to literal values.`,
    ["rotation"],
  );

const authorities: Resource<PkiValues> = {
  name: "honest_pki",
  schema: pkiSchema,
  importRefused: "its keys exist only in the Terraform state. Keep the state, or create a new cluster.",

  validate: async ({ config }) => originalKeyProblems(config),

  async plan({ prior, proposed, private: held }, { clock }) {
    if (proposed === null) return { planned: proposed };
    const { cluster, rotation: wanted } = decodePki(proposed);
    if (hasUnknown(proposed.rotation)) return { planned: prior ?? proposed, diagnostics: [rotationUnknown(cluster)] };
    if (prior === null || replacingChanges(prior, proposed).length > 0) {
      const replacement = prior === null ? [] : replacementDiagnostics(prior, proposed);
      if (replacement.some(({ severity }) => severity === "error")) return { planned: prior, diagnostics: replacement };
      const imported = proposed.import_folder === null ? null : true;
      const planned: PkiValues = { ...proposed, generation: wanted?.number ?? 0, next: null, rotation_set: null, imported };
      const unreadable = await importProblems(null, proposed, clock.now());
      return { planned, diagnostics: [...newClusterProblem(cluster, wanted), ...unreadable, ...replacement] };
    }
    const problems = [...stepProblems(prior, wanted, trustSeen(held)), ...(await importProblems(prior, proposed, clock.now()))];
    if (problems.length > 0) return { planned: prior, diagnostics: problems };
    const generation = documentsGetNewCas(prior, wanted, held) && wanted ? wanted.number : decodePki(prior).generation;
    const { attributes, bundle } = rotateState(prior, wanted, generation);
    const documents = isUnknown(proposed.leaf_lifetime) ? unknown : withLifetime(bundle, proposed);
    return {
      planned: { ...proposed, ...pick(prior, kept), ...attributes, bundle: documents },
      private: held,
      diagnostics: [
        ...deadlineExpiredWarning(prior, clock.now()),
        ...fixedDeadlineWarning(prior, proposed),
        ...expiryWarning(prior, clock.now()),
      ],
    };
  },

  async create({ planned }, { clock }) {
    const { createPki } = await import("../../clients/pki/create.js");
    const { expiryOf } = await import("../../clients/pki/certificate.js");
    const { bundleOf } = await import("../../clients/pki/bundle.js");
    const { cluster, ca_hours, ticket_minutes, rotation, import_folder: folder } = decodePki(planned);
    const generation = rotation?.number ?? 0;
    const imported = folder !== null;
    const made = imported ? await readFolder(folder, clock.now()) : createPki(cluster, ca_hours, generation);
    if ("severity" in made) return { state: null, diagnostics: [made] };
    // Imported CAs belong to a running cluster, so nothing may ever bootstrap with them.
    const deadline = new Date(imported ? 0 : clock.now() + ticket_minutes * 60_000).toISOString().replace(/\.\d+Z$/, "Z");
    const expiries = [made.ca, made.clientCa, made.etcdCa, made.frontProxyCa].map((ca) => expiryOf(ca.cert).getTime());
    const bundle = bundleOf(made, { leafSeconds: leafSeconds(planned), ticketNotAfter: deadline, generation });
    return {
      state: {
        ...planned,
        uid: made.uid,
        ca_cert: bundle.ca_cert,
        ca_bundle: bundle.ca_cert,
        client_ca_cert: bundle.client_ca_cert,
        client_ca_key: bundle.client_ca_key,
        etcd_ca_cert: bundle.etcd_ca_cert,
        front_proxy_ca_cert: bundle.front_proxy_ca_cert,
        sa_pub: bundle.sa_pub,
        token_seed: bundle.token_seed,
        bundle: JSON.stringify(bundle),
        generation,
        next: null,
        rotation_set: null,
        ticket_not_after: deadline,
        expires_at: new Date(Math.min(...expiries)).toISOString(),
        born: imported,
      },
    };
  },

  async read({ state, private: held }, context) {
    const { endpoint, ca_cert: ca, rotation } = decodePki(state);
    // States from before CA rotation existed have neither attribute.
    const whole: PkiValues = { ...state, ca_bundle: state.ca_bundle ?? state.ca_cert, generation: state.generation ?? 0 };
    if (state.born !== true && endpoint)
      return { state: { ...whole, born: await detectBootstrap(context, endpoint, ca ?? "") }, private: held };
    return { state: whole, private: await readTrust(whole, rotation, context) };
  },

  async update({ prior, planned, private: held }) {
    if (prior === null) throw new Error("update called without a prior state");
    const { rotation: wanted, generation, ca_hours } = decodePki(planned);
    const { attributes, bundle } = rotateState(prior, wanted, generation);
    const fresh = isUnknown(attributes.next) && wanted ? createNewCas(prior, wanted, ca_hours) : {};
    return { state: { ...planned, ...attributes, ...fresh, bundle: withLifetime(bundle, planned) }, private: held };
  },

  async delete() {
    return { state: null };
  },
};

const guarded = guardCas(withIssuer(withKeyring(authorities)), {
  holderOf: ({ cluster, endpoint, born }) => ({ cluster: known(cluster) || null, place: known(endpoint) || null, running: born === true }),
  namedByAddress: true,
});

export const honestPki: Resource = defineResource({ ...guarded, schema: pkiSchema });
