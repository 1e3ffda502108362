// honest_pki: a cluster's CAs and service account keys, which are created once, and whether the cluster has bootstrapped.

import { toSeconds } from "../../../constructs/spec/duration.js";
import { longestBootstrapMinutes, minLifetimeSeconds } from "../../../constructs/spec/rules/certificates.js";
import { formatRotation, nextRotation } from "../../clients/pki/rotation.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { Resource } from "../../terraform/framework/resource.js";
import type { Attribute } from "../../terraform/framework/schema.js";
import { hasUnknown, isUnknown, type ObjectValue, unknown, type Value } from "../../terraform/framework/value.js";
import { deadlineExpiredWarning, detectBootstrap } from "./bootstrap.js";
import { fixedDeadlineWarning, replacementDiagnostics, replacingChanges } from "./changes.js";
import { importAttributes, importProblems, readFolder } from "./imported.js";
import { withIssuer } from "./issuer.js";
import { withKeyring } from "./keyring.js";
import { guardCas } from "./replacement.js";
import {
  createNewCas,
  documentsGetNewCas,
  newClusterProblem,
  rotateState,
  rotationOf,
  rotationProblems,
  stepProblems,
} from "./rotation.js";
import { readTrust, trustSeen } from "./rotation-progress.js";

const computed = (description: string, sensitive = false): Attribute => ({ type: "string", computed: true, sensitive, description });
const text = (value: unknown): string => (typeof value === "string" ? value : "");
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
];

/** Minimum, maximum and the reason. 100 years is well within X.509's date range, and longer than any cluster runs. */
const limits: Readonly<Record<string, readonly [least: number, most: number, why: string]>> = {
  ca_hours: [24, 876_000, " (100 years)"],
  ticket_minutes: [5, longestBootstrapMinutes, " (a week): until the deadline, old user-data could bootstrap a second cluster"],
};

function endpointProblem(endpoint: Value | undefined): readonly Diagnostic[] {
  if (typeof endpoint !== "string") return [];
  const url = URL.canParse(endpoint) ? new URL(endpoint) : undefined;
  if (url?.protocol === "https:" && url.hostname !== "") return [];
  return [
    error(
      "invalid-endpoint",
      "Invalid API endpoint",
      `endpoint is ${JSON.stringify(endpoint)}; it must be an HTTPS URL, such as "https://203.0.113.10:6443".`,
      ["endpoint"],
    ),
  ];
}

const leafSeconds = (lifetime: Value): number => toSeconds(text(lifetime)) ?? 0;

function lifetimeProblem(lifetime: Value | undefined): readonly Diagnostic[] {
  if (typeof lifetime !== "string" || leafSeconds(lifetime) >= minLifetimeSeconds) return [];
  const got = JSON.stringify(lifetime);
  return [
    error(
      "invalid-certificate-lifetime",
      "Invalid certificate lifetime",
      `leaf_lifetime is ${got}; it must be a duration of at least "3m", such as "8760h".`,
      ["leaf_lifetime"],
    ),
  ];
}

/** Deterministic, so that the applied bundle equals the planned one. */
const withLifetime = (bundle: Readonly<Record<string, unknown>>, lifetime: Value): string =>
  JSON.stringify({ ...bundle, leaf_seconds: leafSeconds(lifetime) });

function expiryWarning(prior: ObjectValue, now: number): readonly Diagnostic[] {
  const left = Math.floor((Date.parse(text(prior.expires_at)) - now) / dayMs);
  if (!(left < warnDays)) return [];
  const when = left < 0 ? "have expired" : `expire in ${left} days`;
  const rotation = rotationOf(prior.rotation);
  const how = `${rotation === null || rotation.state === "retire" ? "Rotate them: set" : "Continue the rotation: set"} certificates.rotation = ${formatRotation(nextRotation(rotation))} (docs/guides/ca-rotation.md)`;
  return [
    warning(
      "ca-expiring",
      "Certificate authority expires soon",
      `The CAs of cluster ${text(prior.cluster)} ${when} (${text(prior.expires_at)}). After that, nodes cannot join, certificates cannot be renewed, and clients reject the API server's certificate. ${how}.`,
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

const unguarded: Resource = {
  name: "honest_pki",
  schema: {
    version: 0,
    description:
      "A cluster's certificate authorities (CAs) and service account keys. They are created (EC P-256) or imported once, and stored in the Terraform state. Destroying the resource discards them. Once the cluster has bootstrapped, a plan that replaces the resource is refused.",
    attributes: {
      cluster: {
        type: "string",
        required: true,
        change: "replace",
        description: "Name of the cluster, used in the subject of each CA. A change is refused once the cluster has bootstrapped.",
      },
      endpoint: {
        type: "string",
        optional: true,
        description:
          "URL of the API endpoint, as reached from the host that runs Terraform. Used to detect that the cluster has bootstrapped, after which new machines cannot bootstrap it again, and to read the progress of a CA rotation.",
      },
      server_name: {
        type: "string",
        optional: true,
        description:
          "Name to verify the API server's certificate against, if the certificate does not include the endpoint's host. Default: that host.",
      },
      ca_hours: {
        type: "number",
        default: 87_600,
        change: "replace",
        description: "Validity period of the CAs in hours. A change is refused once the cluster has bootstrapped.",
      },
      leaf_lifetime: {
        type: "string",
        default: "8760h",
        description:
          'Validity period of the certificates that a control plane node issues for itself at first boot, such as "90m". Default: "8760h" (one year). New boot documents get a change; running machines get it from `honest_barrier.certificate_lifetime`.',
      },
      ticket_minutes: {
        type: "number",
        default: 180,
        description:
          "Minutes from the creation of this resource to the bootstrap deadline. A later change is in place and does not move the deadline.",
      },
      rotation: {
        optional: true,
        description:
          "CA rotation, in three states that must be applied in order. Keep it in the configuration after the rotation. Updated in place.",
        nested: {
          mode: "single",
          attributes: {
            number: {
              type: "number",
              required: true,
              description: "1 for the cluster's first rotation. Increase it by one for each further rotation.",
            },
            state: {
              type: "string",
              required: true,
              description:
                '"create" generates new CAs and trusts them alongside the old ones. "promote" signs with the new CAs. "retire" removes the old ones.',
            },
          },
        },
      },
      ...importAttributes,
      uid: computed("Unique ID of the cluster."),
      ca_cert: computed("Cluster CA, PEM."),
      ca_bundle: computed(
        "PEM CA bundle for verifying the API server's certificate. During a rotation it has both the old and the new CA.",
      ),
      client_ca_cert: computed(
        "CA for the client certificates of users and the provider, PEM. During a rotation it is followed by its cross-certificate, signed by the previous CA.",
      ),
      client_ca_key: computed("Private key of the client CA, PEM.", true),
      etcd_ca_cert: computed("etcd CA, PEM."),
      front_proxy_ca_cert: computed("Front-proxy CA, PEM."),
      sa_pub: computed("Public key for service account tokens, PEM. During a rotation it has both keys, the signing one first."),
      token_seed: computed("Secret from which bootstrap tokens are derived, in hex.", true),
      bundle: computed("All certificates and private keys as JSON, for `honest_boot`.", true),
      generation: {
        type: "number",
        computed: true,
        description: "Number of the rotation whose CAs the boot documents contain; 0 for the original CAs.",
      },
      next: computed("The new CAs and their keys as JSON, from the create state of a rotation until retire.", true),
      rotation_set: computed(
        "The CAs that nodes must trust and sign with, as JSON, for `honest_barrier`. Null before the first rotation.",
        true,
      ),
      ticket_not_after: computed("The bootstrap deadline, RFC 3339."),
      expires_at: computed("When the first of the CAs expires, RFC 3339."),
      born: {
        type: "bool",
        computed: true,
        description: "Whether the cluster has bootstrapped: its API server has been reached at least once. Never changes back to false.",
      },
    },
  },
  importRefused: "its keys exist only in the Terraform state. Keep the state, or create a new cluster.",

  async validate({ config }) {
    return [
      ...Object.entries(limits).flatMap(([name, [least, most, why]]) => {
        const given = config[name];
        return typeof given === "number" && !(given >= least && given <= most)
          ? [
              error(
                "invalid-value",
                `${name} is out of range`,
                `${name} is ${given}; it must be a number from ${least} to ${most}${why}.`,
                [name],
              ),
            ]
          : [];
      }),
      ...lifetimeProblem(config.leaf_lifetime),
      ...endpointProblem(config.endpoint),
      ...rotationProblems(config.rotation),
    ];
  },

  async plan({ prior, proposed, private: held }, { clock }) {
    if (proposed === null) return { planned: proposed };
    const cluster = text(proposed.cluster);
    const wanted = rotationOf(proposed.rotation);
    if (hasUnknown(proposed.rotation ?? null)) return { planned: prior ?? proposed, diagnostics: [rotationUnknown(cluster)] };
    if (prior === null || replacingChanges(prior, proposed).length > 0) {
      const replacement = prior === null ? [] : replacementDiagnostics(prior, proposed);
      if (replacement.some(({ severity }) => severity === "error")) return { planned: prior, diagnostics: replacement };
      const imported = (proposed.import_folder ?? null) === null ? null : true;
      const planned = { ...proposed, generation: wanted?.number ?? 0, next: null, rotation_set: null, imported };
      const unreadable = await importProblems(null, proposed, clock.now());
      return { planned, diagnostics: [...newClusterProblem(cluster, wanted), ...unreadable, ...replacement] };
    }
    const problems = [...stepProblems(prior, wanted, trustSeen(held)), ...(await importProblems(prior, proposed, clock.now()))];
    if (problems.length > 0) return { planned: prior, diagnostics: problems };
    const same = Object.fromEntries(kept.map((name) => [name, prior[name] ?? null]));
    const generation = documentsGetNewCas(prior, wanted, held) && wanted ? wanted.number : Number(prior.generation ?? 0);
    const { attributes, bundle } = rotateState(prior, wanted, generation);
    const lifetime = proposed.leaf_lifetime ?? null;
    const documents = isUnknown(lifetime) ? unknown : withLifetime(bundle, lifetime);
    return {
      planned: { ...proposed, ...same, ...attributes, bundle: documents },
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
    const generation = rotationOf(planned.rotation)?.number ?? 0;
    const imported = typeof planned.import_folder === "string";
    const made = imported
      ? await readFolder(text(planned.import_folder), clock.now())
      : createPki(text(planned.cluster), Number(planned.ca_hours), generation);
    if ("severity" in made) return { state: null, diagnostics: [made] };
    // Imported CAs belong to a running cluster, so nothing may ever bootstrap with them.
    const deadline = new Date(imported ? 0 : clock.now() + Number(planned.ticket_minutes) * 60_000).toISOString().replace(/\.\d+Z$/, "Z");
    const expiries = [made.ca, made.clientCa, made.etcdCa, made.frontProxyCa].map((ca) => expiryOf(ca.cert).getTime());
    const bundle = bundleOf(made, { leafSeconds: leafSeconds(planned.leaf_lifetime ?? null), ticketNotAfter: deadline, generation });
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
    const endpoint = text(state.endpoint);
    // States from before CA rotation existed have neither attribute.
    const whole = { ...state, ca_bundle: state.ca_bundle ?? state.ca_cert ?? null, generation: state.generation ?? 0 };
    if (state.born !== true && endpoint !== "")
      return { state: { ...whole, born: await detectBootstrap(context, endpoint, text(state.ca_cert)) }, private: held };
    return { state: whole, private: await readTrust(whole, rotationOf(state.rotation), context) };
  },

  async update({ prior, planned, private: held }) {
    if (prior === null) throw new Error("update called without a prior state");
    const wanted = rotationOf(planned.rotation);
    const { attributes, bundle } = rotateState(prior, wanted, Number(planned.generation));
    const fresh = isUnknown(attributes.next) && wanted ? createNewCas(prior, wanted, Number(planned.ca_hours)) : {};
    return { state: { ...planned, ...attributes, ...fresh, bundle: withLifetime(bundle, planned.leaf_lifetime ?? null) }, private: held };
  },

  async delete() {
    return { state: null };
  },
};

export const honestPki: Resource = guardCas(withIssuer(withKeyring(unguarded)), {
  holderOf: ({ cluster, endpoint, born }) => ({ cluster: text(cluster) || null, place: text(endpoint) || null, running: born === true }),
  namedByAddress: true,
});
