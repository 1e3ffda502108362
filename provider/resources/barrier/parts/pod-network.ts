// Cilium or Calico, from the addon catalogue's charts. kube-router is a core component.
import { type CatalogueRelease, findRelease, keptAddonVersion } from "../../../../constructs/spec/addon-catalogue.js";
import { type ChartCni, isChartCni } from "../../../../constructs/spec/pod-networks.js";
import { UserError } from "../../../base/user-error.js";
import type { Values } from "../../../clients/helm/values.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import type { PodNetworkInput } from "../../../cluster/addons/catalogue/pod-network-values.js";
import { type Diagnostic, error } from "../../../terraform/framework/diagnostic.js";
import type { Context } from "../../../terraform/framework/resource.js";
import { hasUnknown, isUnknown, type ObjectValue, unknown, type Value } from "../../../terraform/framework/value.js";
import { isObject, text } from "../../shared/decode.js";
import type { SystemPart } from "./part.js";

const reads = ["cni", "version", "endpoint_name", "endpoint_port", "pod_ipv4_cidr"] as const;
const inputs = [...reads, "cni_version", "cni_values", "cni_mirror"] as const;

const mirrorOf = ({ cni_mirror: mirror }: ObjectValue): ObjectValue => (isObject(mirror) ? mirror : {});

function releaseOf(barrier: ObjectValue): CatalogueRelease {
  const found = findRelease(
    String(barrier.cni),
    text(barrier.cni_version) ?? undefined,
    String(barrier.version),
    text(mirrorOf(barrier).url),
  );
  if (!found.ok) throw new UserError(`cni_version: ${found.message}.`);
  return found.release;
}

async function valuesOf(barrier: ObjectValue): Promise<Values> {
  const [{ parseValues }, { InvalidManifest }, { podNetworkValues }] = await Promise.all([
    import("../../../clients/helm/values.js"),
    import("../../../clients/kube/manifest.js"),
    import("../../../cluster/addons/catalogue/pod-network-values.js"),
  ]);
  const cluster: PodNetworkInput = {
    endpointName: String(barrier.endpoint_name),
    endpointPort: Number(barrier.endpoint_port ?? 6443),
    podCidr: String(barrier.pod_ipv4_cidr),
  };
  try {
    return podNetworkValues(barrier.cni as ChartCni, cluster, parseValues(text(barrier.cni_values) ?? ""));
  } catch (cause) {
    throw cause instanceof InvalidManifest ? new UserError(`cni_values is not valid YAML or JSON: ${cause.message}.`) : cause;
  }
}

/** Once for each input, because Terraform plans again before it applies. */
function render(barrier: ObjectValue, { once, signal, log }: Context): Promise<readonly KubeObject[]> {
  return once(`pod-network/${JSON.stringify(inputs.map((name) => barrier[name]))}`, async () => {
    const { renderPodNetwork } = await import("../../../cluster/addons/catalogue/pod-network.js");
    const { url, ca } = mirrorOf(barrier);
    const options = { signal, log: (line: string) => log("info", line), mirror: text(url) ?? undefined };
    return renderPodNetwork(releaseOf(barrier), await valuesOf(barrier), String(barrier.version), text(ca) ?? undefined, options);
  });
}

function plannedVersion(prior: ObjectValue | null, config: ObjectValue, { cni, version }: ObjectValue): Value {
  if ((config.cni_version ?? null) !== null) return config.cni_version ?? null;
  if (!isChartCni(cni)) return isUnknown(cni) ? unknown : null;
  if (typeof version !== "string") return unknown;
  const kept = prior?.cni === cni ? text(prior.cni_version) : null;
  return keptAddonVersion(cni, version, kept === null ? null : { version: kept, kubernetes: String(prior?.version) }) ?? null;
}

/** Two pod networks would route the same addresses, and running pods would stay in the old one. */
function directChange(prior: ObjectValue | null, { cni }: ObjectValue): readonly Diagnostic[] {
  const was = prior?.complete === true ? text(prior.cni) : null;
  if (was === null || typeof cni !== "string" || was === cni || [was, cni].includes("none")) return [];
  const detail =
    `cni is "${cni}", but cluster ${prior?.cluster} runs "${was}". Nothing was changed. Set cni back to "${was}". To change the pod network, with an ` +
    `outage of all pods, follow docs/guides/pod-network.md: apply cni = "none" first.`;
  return [error("cni-change-refused", "Cannot change the pod network in one step", detail, ["cni"])];
}

export const podNetwork: SystemPart = {
  name: "pod-network",
  stage: "before-nodes",
  attributes: {
    cni_version: {
      type: "string",
      optional: true,
      computed: true,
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
  },
  reads,
  isOn: ({ cni }) => isChartCni(cni),

  validate: (config) =>
    isChartCni(config.cni) || isUnknown(config.cni)
      ? []
      : ["cni_version", "cni_values"]
          .filter((name) => typeof config[name] === "string")
          .map((name) =>
            error("invalid-value", `Invalid value for ${name}`, `${name} applies only if cni is "cilium" or "calico". Remove it.`, [name]),
          ),

  async plan({ prior, config, proposed }, context) {
    const values = { cni_version: plannedVersion(prior, config, proposed) };
    const wanted: ObjectValue = { ...proposed, ...values };
    const refused = directChange(prior, proposed);
    const of = (barrier: ObjectValue | null): Value => inputs.filter((name) => name !== "version").map((name) => barrier?.[name] ?? null);
    const isNew = !hasUnknown([of(wanted), wanted.version ?? null]) && JSON.stringify(of(wanted)) !== JSON.stringify(of(prior));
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
};
