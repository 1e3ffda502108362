// Findings about the manager, and about Services and claims that the cloud's controllers do not serve. Pure.
import { managerLabel } from "../../../clients/kube/manager.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { waitingReasons } from "../../components/await-manager.js";
import { record } from "../../lifecycle/facts/node-status.js";
import { type ManagerStatus, noCloudStatus } from "../status/integration.js";
import { type Evidence, type Finding, reinstallAdvice } from "./evidence.js";

function ofManager({ name, leader, problems }: ManagerStatus, pods: readonly KubeObject[]): readonly Finding[] {
  const logs = `Read its log: kubectl -n kube-system logs -l ${managerLabel}=${name} --all-containers`;
  const finding = (text: string, evidence: readonly string[], ...fix: readonly string[]): readonly Finding[] => [
    { cause: "cloud-controller", sureness: "certain", text, evidence, fix },
  ];
  if (leader !== null) return problems.length === 0 ? [] : finding(`${name} cannot do some of its work.`, problems, logs);
  const own = pods.filter(({ metadata }) => metadata.labels?.[managerLabel] === name);
  const evidence = own.length === 0 ? ["it has no pod"] : waitingReasons(own);
  return finding(
    `No replica of ${name} holds its Lease, so its controllers do not run.`,
    evidence,
    own.length === 0 ? reinstallAdvice : logs,
  );
}

/** `name` is "namespace/name". */
function ofWaiting(kind: string, name: string, lacks: string, events: readonly KubeObject[]): Finding {
  const about = ({ involvedObject }: KubeObject): boolean => {
    const object = record(involvedObject);
    return object.kind === kind && `${object.namespace}/${object.name}` === name;
  };
  const evidence = [...new Set(events.filter(about).map(({ message }) => `${name}: ${String(message)}`))];
  const [namespace, short] = name.split("/");
  return {
    cause: "cloud-controller",
    sureness: evidence.length > 0 ? "certain" : "possible",
    text: `${kind} ${name} has no ${lacks}.`,
    evidence,
    fix: [
      evidence.length > 0
        ? `Correct what its events report: kubectl -n ${namespace} describe ${kind.toLowerCase()} ${short}`
        : "A cloud may need a few minutes. If nothing changes, check the pods of the cloud's controllers: kubectl -n kube-system get pods",
    ],
  };
}

export function ofIntegration({
  cloud: { managers, cloud_integration: found } = noCloudStatus,
  pods,
  events,
}: Evidence): readonly Finding[] {
  const services = (found?.load_balancers ?? []).filter(({ address }) => address === null);
  return [
    ...managers.flatMap((manager) => ofManager(manager, pods)),
    ...services.map(({ service }) => ofWaiting("Service", service, "address", events)),
    ...(found?.pending_claims ?? []).map((claim) => ofWaiting("PersistentVolumeClaim", claim, "volume", events)),
  ];
}
