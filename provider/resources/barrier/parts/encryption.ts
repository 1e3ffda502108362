// After a restore, Secrets have the key of their snapshot, or none. This part rewrites them once for each restore.

import { configMap, systemNamespace } from "../../../clients/kube/object.js";
import { ok, withContext } from "../../../clients/kube/outcome.js";
import { managedLabels } from "../../../cluster/components/parts.js";
import { record } from "../../../cluster/lifecycle/facts/node-status.js";
import { decodeValue } from "../../../terraform/framework/decode.js";
import { clusterAttributes } from "../cluster-attributes.js";
import { systemPart } from "./part.js";

const name = "honest-paas-encryption";

export const restoredSecrets = systemPart({
  name: "encryption",
  stage: "after-nodes",
  attributes: {
    rewrite_secrets: {
      type: "bool",
      optional: true,
      description: "Whether to rewrite all Secrets with the current encryption key after each restore. Default: false. Updated in place.",
    },
  },
  reads: ["restore_number"],
  isOn: ({ rewrite_secrets }) => rewrite_secrets === true,
  objects: ({ barrier }) => [
    {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name, namespace: systemNamespace, labels: managedLabels },
      data: { restore: `${decodeValue(clusterAttributes.restore_number, barrier.restore_number)}` },
    },
  ],
  async awaitReady(client, options) {
    const call = { signal: options.signal };
    const marker = await client.get(configMap(name), call);
    if (!marker.ok) return marker;
    const { restore, rewritten } = record(marker.value?.data);
    if (restore === rewritten) return ok(null);
    const { rewriteSecrets } = await import("../../../cluster/lifecycle/keys/secrets.js");
    const outcome = await rewriteSecrets(client, options);
    if (!outcome.ok) return withContext(outcome.failure, "encrypting the restored Secrets with the current key");
    const noted = await client.patch(configMap(name), { data: { rewritten: restore } }, call);
    return noted.ok ? ok(null) : noted;
  },
});
