// The check before an adoption, shared by `honest-paas adopt check` and honest_adoption.

import type { CallOptions, KubeClient } from "../../../clients/kube/client.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";
import { jwksOf } from "../../access/issuer-documents.js";
import { type Finding, nodeMaskOf, obstacles, settingsOf, warnings } from "./findings.js";
import { sortFlags } from "./flags.js";
import { kubeletNames, sortNames } from "./names.js";
import { type Survey, survey } from "./survey.js";

export interface Checked {
  readonly found: Survey;
  readonly obstacles: readonly Finding[];
  readonly warnings: readonly Finding[];
}

/** `tokenKey`: the public half of the imported service account key, PEM. */
export async function checkAdoption(client: KubeClient, tokenKey: string, call: CallOptions): Promise<Outcome<Checked>> {
  const found = await survey(client, call);
  if (!found.ok) return found;
  const { keys } = JSON.parse(jwksOf(tokenKey)) as { readonly keys: readonly { readonly kid: string }[] };
  return ok({ found: found.value, obstacles: obstacles(found.value, keys[0]?.kid ?? ""), warnings: warnings(found.value) });
}

/** The fields of the spec that follow from the cluster. */
export function suggestedSpec(found: Survey, adopt: { readonly endpoint: string; readonly pki_folder: string }) {
  const { version, service_ipv4_cidr, pod_ipv4_cidr } = settingsOf(found);
  const { carried } = sortFlags(found);
  const mask = nodeMaskOf(found);
  return {
    version,
    kubernetes_network_config: {
      cni: "none",
      service_ipv4_cidr,
      ...(pod_ipv4_cidr === null ? {} : { pod_ipv4_cidr }),
      ...(mask === null ? {} : { node_cidr_mask: mask }),
    },
    control_plane: {
      mode: "hosted",
      replicas: found.nodes.filter(({ controlPlane }) => controlPlane).length > 1 ? 3 : 1,
      move: { from: "adopted" },
      adopt: { ...adopt, endpoint_names: sortNames(found).carried },
      ...(Object.keys(carried).length > 0 ? { component_flags: carried } : {}),
    },
  };
}

export type Claimed = Readonly<Record<keyof ReturnType<typeof settingsOf>, string>> & { readonly cert_names: readonly string[] };

/** Where the spec contradicts the cluster. */
export function mismatches(found: Survey, spec: Claimed): readonly Finding[] {
  const actual = settingsOf(found);
  const differing = (["version", "service_ipv4_cidr", "pod_ipv4_cidr"] as const).filter(
    (field) => ![null, spec[field]].includes(actual[field]),
  );
  const lacking = [...new Set(kubeletNames(found))].filter((name) => !spec.cert_names.includes(name));
  return [
    ...differing.map((field) => ({
      code: "spec.differs",
      message: `${field} is "${spec[field]}", but the cluster has "${actual[field]}".`,
      fix: `Set it to "${actual[field]}".`,
    })),
    ...lacking.map((name) => ({
      code: "spec.names",
      message: `Old kubelets reach the API as ${name}, which the new certificate would lack.`,
      fix: "Add it to control_plane.adopt.endpoint_names.",
    })),
  ];
}
