// The agents' settings. A change takes effect in place within a minute and replaces no machine.
import { type KubeObject, systemNamespace } from "../../clients/kube/object.js";
import { type BackupPolicy, type CertificatePolicy, managedLabels } from "./parts.js";

export const policyConfigMap = "honest-paas-policy";

/** `selfHeal`: whether agents repair failed components, or only report them. `tunnels`: from `tunnelsOf`. */
export const policyObject = (certificates: CertificatePolicy, selfHeal: boolean, backup?: BackupPolicy, tunnels?: object): KubeObject => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: policyConfigMap, namespace: systemNamespace, labels: managedLabels },
  data: {
    certificates: JSON.stringify({
      lifetime_seconds: certificates.lifetimeSeconds,
      renew_before_seconds: certificates.renewBeforeSeconds,
    }),
    ...(backup ? { backup: JSON.stringify(backup) } : {}),
    ...(tunnels ? { konnectivity: JSON.stringify(tunnels) } : {}),
    self_heal: JSON.stringify({ enabled: selfHeal }),
  },
});
