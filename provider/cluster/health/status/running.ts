// The component versions that are running, read from the pods in kube-system.
import type { KubeClient } from "../../../clients/kube/client.js";
import { specAs, statusAs } from "../../../clients/kube/kinds.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { factsLimitMs } from "../../lifecycle/facts/read.js";

export interface RunningVersions {
  /** By node. */
  readonly apiServers: Readonly<Record<string, string>>;
  readonly proxies: Readonly<Record<string, string>>;
}

const versionOf = (image: string | undefined): string | undefined => /:v?(\d+\.\d+\.\d+[^@:/]*)(@|$)/.exec(image ?? "")?.[1];

export function runningVersions(pods: readonly KubeObject[]): RunningVersions {
  const of = (container: string): Readonly<Record<string, string>> =>
    Object.fromEntries(
      pods.flatMap((pod) => {
        const spec = specAs("Pod", pod);
        const version = versionOf(spec.containers?.find((c) => c.name === container)?.image);
        const runs = statusAs("Pod", pod).phase === "Running" && pod.metadata.deletionTimestamp === undefined;
        return version !== undefined && spec.nodeName !== undefined && runs ? [[spec.nodeName, version]] : [];
      }),
    );
  return { apiServers: of("kube-apiserver"), proxies: of("kube-proxy") };
}

/** A failed list leaves those versions unknown; the rest of the report is still useful. */
export async function readVersions(client: KubeClient, signal: AbortSignal): Promise<RunningVersions> {
  const call = { signal, timeoutMs: factsLimitMs, namespace: "kube-system" };
  const lists = await Promise.all(
    ["component=kube-apiserver", "k8s-app=kube-proxy"].map((labelSelector) => client.list("v1", "Pod", { ...call, labelSelector })),
  );
  return runningVersions(lists.flatMap((list) => (list.ok ? list.value : [])));
}
