// Credentials of the backup target. Only control plane agents and cluster admins can read Secrets in this namespace.
import { type KubeObject, systemNamespace } from "../../clients/kube/object.js";
import { type BackupKeys, managedLabels } from "./parts.js";

export const backupSecret = "honest-paas-backup";

export const backupKeysObject = (keys: BackupKeys): KubeObject => ({
  apiVersion: "v1",
  kind: "Secret",
  metadata: { name: backupSecret, namespace: systemNamespace, labels: managedLabels },
  type: "Opaque",
  data: Object.fromEntries(Object.entries(keys).map(([name, text]) => [name, Buffer.from(text).toString("base64")])),
});
