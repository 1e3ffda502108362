// Cilium or Calico, from the addon catalogue's charts. kube-router is a core component.
import { type CatalogueRelease, findRelease, keptAddonVersion } from "../../../../constructs/spec/addon-catalogue.js";
import { type ChartCni, isChartCni } from "../../../../constructs/spec/pod-networks.js";
import { componentVersion } from "../../../../constructs/spec/spellings.js";
import { UserError } from "../../../base/user-error.js";
import { InvalidDocument } from "../../../base/yaml/error.js";
import type { Values as ChartValues } from "../../../clients/helm/values.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import type { PodNetworkInput } from "../../../cluster/addons/catalogue/pod-network-values.js";
import { decoder, namesOf, only } from "../../../terraform/framework/decode.js";
import { type Diagnostic, error } from "../../../terraform/framework/diagnostic.js";
import type { Context } from "../../../terraform/framework/resource.js";
import type { Attributes } from "../../../terraform/framework/schema.js";
import type { Values } from "../../../terraform/framework/typed.js";
import { hasUnknown, isUnknown, known, unknown, type Value } from "../../../terraform/framework/value.js";
import { invalidValue } from "../../shared/messages.js";
import { clusterAttributes } from "../cluster-attributes.js";
import type { Whole } from "./part.js";
import { systemPart } from "./part.js";

const attributes = {
  cni_version: {
    type: "string",
    optional: true,
    computed: true,
    spelling: componentVersion,
    description:
      "Version of Cilium or Calico. If unset, the addon catalogue's default, which then changes only with the cluster's minor version. Updated in place.",
  },
  cni_values: {
    type: "string",
    optional: true,
    description: "Helm values of Cilium's or Calico's chart as YAML or JSON, merged over the defaults. Default none. Updated in place.",
  },
  cni_mirror: {
    optional: true,
    description: "The mirror that serves Helm and the charts of Cilium or Calico. Default: upstream. Updated in place.",
    nested: {
      mode: "single",
      attributes: {
        url: { type: "string", required: true, description: "Base URL, as in the spec's mirror.binaries." },
        ca: { type: "string", optional: true, description: "PEM certificates of CAs to trust for it. Default: the system's." },
      },
    },
  },
} as const satisfies Attributes;

const reads = ["cni", "version", "endpoint_name", "endpoint_port", "pod_ipv4_cidr"] as const;
const inputAttributes = { ...only(clusterAttributes, reads), ...attributes };
const inputs = namesOf(inputAttributes);

type Inputs = Values<typeof inputAttributes>;
type View = Whole<typeof attributes>;
const decode = decoder(inputAttributes);

function releaseOf(barrier: Inputs): CatalogueRelease {
  const { cni, cni_version, version, cni_mirror } = decode(barrier);
  const found = findRelease(cni, cni_version ?? undefined, version, cni_mirror?.url ?? null);
  if (!found.ok) throw new UserError(`cni_version: ${found.message}.`);
  return found.release;
}

async function valuesOf(barrier: Inputs): Promise<ChartValues> {
  const [{ parseValues }, { podNetworkValues }] = await Promise.all([
    import("../../../clients/helm/values.js"),
    import("../../../cluster/addons/catalogue/pod-network-values.js"),
  ]);
  const { cni, cni_values, endpoint_name, endpoint_port, pod_ipv4_cidr } = decode(barrier);
  const cluster: PodNetworkInput = { endpointName: endpoint_name, endpointPort: endpoint_port, podCidr: pod_ipv4_cidr };
  try {
    return podNetworkValues(cni as ChartCni, cluster, parseValues(cni_values ?? ""));
  } catch (cause) {
    throw cause instanceof InvalidDocument ? new UserError(`cni_values is not valid YAML or JSON: ${cause.message}.`) : cause;
  }
}

/** Once for each input, because Terraform plans again before it applies. */
function render(barrier: Inputs, { once, signal, log }: Context): Promise<readonly KubeObject[]> {
  return once(`pod-network/${JSON.stringify(inputs.map((name) => barrier[name]))}`, async () => {
    const { renderPodNetwork } = await import("../../../cluster/addons/catalogue/pod-network.js");
    const { version, cni_mirror: mirror } = decode(barrier);
    const options = { signal, log: (line: string) => log("info", line), mirror: mirror?.url };
    return renderPodNetwork(releaseOf(barrier), await valuesOf(barrier), version, mirror?.ca ?? undefined, options);
  });
}

function plannedVersion(prior: View | null, config: View, { cni, version }: View): Inputs["cni_version"] {
  if (config.cni_version !== null) return config.cni_version;
  if (!isChartCni(cni)) return isUnknown(cni) ? unknown : null;
  if (typeof version !== "string") return unknown;
  const before = prior?.cni === cni ? decode(prior) : null;
  const kept = before?.cni_version ? { version: before.cni_version, kubernetes: before.version } : null;
  return keptAddonVersion(cni, version, kept) ?? null;
}

/** Two pod networks would route the same addresses, and running pods would stay in the old one. */
function directChange(prior: View | null, { cni }: View): readonly Diagnostic[] {
  const was = prior?.complete === true ? known(prior.cni) : null;
  if (was === null || typeof cni !== "string" || was === cni || [was, cni].includes("none")) return [];
  const detail =
    `cni is "${cni}", but cluster ${prior?.cluster} runs "${was}". Nothing was changed. Set cni back to "${was}". To change the pod network, with an ` +
    `outage of all pods, follow docs/guides/pod-network.md: apply cni = "none" first.`;
  return [error("cni-change-refused", "Cannot change the pod network in one step", detail, ["cni"])];
}

export const podNetwork = systemPart({
  name: "pod-network",
  stage: "before-nodes",
  attributes,
  reads,
  isOn: ({ cni }) => isChartCni(cni),

  validate: (config) =>
    isChartCni(config.cni) || isUnknown(config.cni)
      ? []
      : (["cni_version", "cni_values"] as const)
          .filter((name) => typeof config[name] === "string")
          .map((name) => invalidValue([name], 'applies only if cni is "cilium" or "calico". Remove it')),

  async plan({ prior, config, proposed }, context) {
    const values = { cni_version: plannedVersion(prior, config, proposed) };
    const wanted: View = { ...proposed, ...values };
    const refused = directChange(prior, proposed);
    const of = (barrier: View | null): Value => inputs.filter((name) => name !== "version").map((name) => barrier?.[name] ?? null);
    const isNew = !hasUnknown([of(wanted), wanted.version]) && JSON.stringify(of(wanted)) !== JSON.stringify(of(prior));
    // Wrong values and an unreachable repository fail the plan, before any machine exists. An unchanged pod network needs neither.
    if (refused.length === 0 && isChartCni(wanted.cni) && isNew) await render(wanted, context);
    return { values, diagnostics: refused };
  },

  chart: {
    fingerprint: async ({ barrier }) => [barrier.cni, releaseOf(barrier).version, await valuesOf(barrier)],
    namespace: ({ barrier }) => releaseOf(barrier).namespace,
  },
  objects: ({ barrier, context }) => render(barrier, context),
  beforeRemoval: async (client, options) =>
    (await import("../../../cluster/addons/catalogue/pod-network.js")).releaseCalico(client, options),
});
