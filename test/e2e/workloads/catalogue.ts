import { expect, it } from "vitest";
import { componentImages } from "../../../constructs/spec/component-images.js";
import type { Scenario } from "./cluster.js";

export const catalogue: Scenario = {
  props: { addons: { "metrics-server": {}, "local-path": {} } },
  tests(cluster) {
    it("answers kubectl top for the nodes, with verified kubelet certificates", async () => {
      const args = await cluster.kubectl("-n", "kube-system", "get", "deployment/metrics-server", "-o", "jsonpath={..containers[0].args}");
      expect(args).toContain("--kubelet-preferred-address-types");
      expect(args).not.toContain("insecure");
      // Another scenario may have just replaced a worker.
      const top = () => cluster.kubectl("top", "nodes", "--no-headers").catch(String);
      await expect.poll(top, { timeout: 120_000, interval: 2_000 }).toMatch(/-cp-a\s+\d+m\s+\d+%\s+\d+Mi[\s\S]*-general-a-\S+\s+\d+m\s/);
    });

    it("gives a claim of the class local-path a directory, and deletes it with the claim", async () => {
      const name = "local-path";
      const claim = { storageClassName: name, accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Mi" } } };
      const container = {
        name,
        image: componentImages.debian,
        command: ["sh", "-c", "echo kept > /data/file && cat /data/file"],
        securityContext: { runAsUser: 1234 },
        volumeMounts: [{ name, mountPath: "/data" }],
      };
      const pod = { restartPolicy: "Never", containers: [container], volumes: [{ name, persistentVolumeClaim: { claimName: name } }] };
      await cluster.create(
        { apiVersion: "v1", kind: "PersistentVolumeClaim", metadata: { name }, spec: claim },
        { apiVersion: "v1", kind: "Pod", metadata: { name }, spec: pod },
      );
      await cluster.kubectl("wait", "--for=jsonpath={.status.phase}=Succeeded", `pod/${name}`, "--timeout=180s");
      expect(await cluster.kubectl("logs", name)).toBe("kept\n");
      const volume = await cluster.kubectl("get", `pvc/${name}`, "-o", "jsonpath={.spec.volumeName}");
      await cluster.kubectl("delete", `pod/${name}`, `pvc/${name}`);
      await cluster.kubectl("wait", "--for=delete", `pv/${volume}`, "--timeout=120s");
    });
  },
};
