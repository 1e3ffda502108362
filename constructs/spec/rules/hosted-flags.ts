// The component flags that a hosted control plane accepts. Its pods run in the management cluster, so no flag may name a file, a URL or a
// listener, or change where the components connect to.
import type { Problem } from "../problem.js";

const words = (text: string): readonly string[] => text.split(/\s+/).filter(Boolean);

const common = words("v vmodule logging-format feature-gates tls-min-version tls-cipher-suites");
const elected = words("kube-api-qps kube-api-burst leader-elect-lease-duration leader-elect-renew-deadline leader-elect-retry-period");

/** They are numbers in etcd's configuration file. */
export const numericEtcdFlags = words(
  "quota-backend-bytes heartbeat-interval election-timeout snapshot-count max-request-bytes max-txn-ops",
);

const allowed: Readonly<Record<string, readonly string[]>> = {
  etcd: [...numericEtcdFlags, ...words("auto-compaction-mode auto-compaction-retention log-level")],
  "kube-apiserver": [
    ...common,
    ...words(`api-audiences default-not-ready-toleration-seconds default-unreachable-toleration-seconds delete-collection-workers
      disable-admission-plugins enable-admission-plugins enable-aggregator-routing enable-priority-and-fairness etcd-compaction-interval
      event-ttl goaway-chance max-mutating-requests-inflight max-requests-inflight min-request-timeout request-timeout runtime-config
      service-account-extend-token-expiration service-account-max-token-expiration service-node-port-range watch-cache-sizes`),
  ],
  "kube-controller-manager": [
    ...common,
    ...elected,
    ...words(`concurrent-deployment-syncs concurrent-endpoint-syncs concurrent-gc-syncs concurrent-job-syncs concurrent-namespace-syncs
      concurrent-replicaset-syncs concurrent-statefulset-syncs controllers horizontal-pod-autoscaler-cpu-initialization-period
      horizontal-pod-autoscaler-downscale-stabilization horizontal-pod-autoscaler-initial-readiness-delay
      horizontal-pod-autoscaler-sync-period horizontal-pod-autoscaler-tolerance large-cluster-size-threshold node-cidr-mask-size
      node-eviction-rate node-monitor-grace-period node-monitor-period node-startup-grace-period secondary-node-eviction-rate
      terminated-pod-gc-threshold unhealthy-zone-threshold`),
  ],
  "kube-scheduler": [...common, ...elected],
};

/** `flags`: by "component.flag". A value that is not a string is not known yet. */
export function hostedFlagProblems(flags: Readonly<Record<string, unknown>>, at: Problem["path"]): readonly Problem[] {
  return Object.entries(flags).flatMap(([key, got]): readonly Problem[] => {
    const [component = "", ...rest] = key.split(".");
    const flag = rest.join(".");
    const path = [...at, key];
    const known = Object.hasOwn(allowed, component) ? allowed[component] : undefined;
    if (!known?.includes(flag))
      return [
        {
          code: "hosted.flag",
          path,
          message: "is not available in a hosted control plane",
          allowed: known ? [...known].sort().join(", ") : `flags of ${Object.keys(allowed).join(", ")}`,
          fix: 'remove the flag, or use control_plane.mode = "dedicated"',
        },
      ];
    const isNumeric = component === "etcd" && numericEtcdFlags.includes(flag);
    if (!isNumeric || typeof got !== "string" || /^\d{1,15}$/.test(got.trim())) return [];
    return [{ code: "hosted.flag", path, message: "is not a whole number", got, allowed: 'digits, such as "4294967296"' }];
  });
}
