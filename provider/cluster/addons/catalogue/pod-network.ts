// Renders the charts of Cilium or Calico, and lets Calico's operator clean up before it is removed.
import type { CatalogueRelease } from "../../../../constructs/spec/addon-catalogue.js";
import { pullChart } from "../../../clients/helm/chart.js";
import type { HelmOptions } from "../../../clients/helm/program.js";
import { renderChart } from "../../../clients/helm/render.js";
import type { Values } from "../../../clients/helm/values.js";
import type { KubeClient } from "../../../clients/kube/client.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { isNotFound, type Outcome, ok } from "../../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../../clients/kube/poll.js";
import { type OperationOptions, waitOptions } from "../../lifecycle/membership/operation.js";
import { privilegedNamespace } from "./manifest.js";

/**
 * The charts' hooks are dropped: nothing can run before the pod network does.
 * @throws HelmFailed
 */
export async function renderPodNetwork(
  { name, namespace, charts }: CatalogueRelease,
  values: Values,
  kubeVersion: string,
  ca: string | undefined,
  options: HelmOptions,
): Promise<readonly KubeObject[]> {
  const objects: KubeObject[] = [...privilegedNamespace(namespace)];
  for (const source of charts.map((chart) => ({ ...chart, ca }))) {
    const rendered = await renderChart(await pullChart(source, options), { name, namespace, values, kubeVersion }, options);
    objects.push(...rendered.objects);
  }
  return objects;
}

const installation = { apiVersion: "operator.tigera.io/v1", kind: "Installation", name: "default" } as const;

/** The operator deletes what it created and then removes the Installation's finalizers. Without Calico, there is nothing to do. */
export function releaseCalico(client: KubeClient, options: OperationOptions): Promise<Outcome<void>> {
  const look = async () => {
    const existed = await client.delete(installation, { signal: options.signal });
    if (!existed.ok) return isNotFound(existed.failure) ? ok(done(undefined)) : existed;
    return ok(existed.value ? notYet("the Installation default still exists") : done(undefined));
  };
  return poll(look, waitOptions(options, "waiting for the operator to remove Calico"));
}
