import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type Server, statusAs, whoIs } from "../../support/clusters/bearer.js";
import { etcdctl, on } from "../../support/clusters/control-plane-cluster.js";
import { eventually, run } from "../../support/clusters/demo-project.js";
import { kubectlFolder } from "../../support/programs/kubectl.js";
import { clientId, type Issuer, startIssuer } from "../../support/programs/oidc-issuer.js";
import type { Scenario } from "./cluster.js";

const entry = (name: string, { url, ca }: Issuer) => ({ name, issuerUrl: url, audiences: [clientId], ca });
const roleBindings = [{ group: "corp:dev", clusterRole: "view", namespaces: ["access-dev"] }];

export const access: Scenario = {
  props: { accessConfig: { oidc: [] }, encryptionConfig: {}, enabledClusterLogTypes: ["audit"], audit: { level: "request_response" } },
  tests(cluster) {
    const machine = `${cluster.name}-cp-a`;
    const apiServerId = () => on(machine, "crictl", "ps", "-q", "--name", "^kube-apiserver$");
    let corp: Issuer, partner: Issuer, third: Issuer;
    let server: Server;
    let started: string;

    beforeAll(async () => {
      const gateway = (
        await run("docker", ["inspect", "-f", "{{range .NetworkSettings.Networks}}{{.Gateway}}{{end}}", machine])
      ).stdout.trim();
      const start = () => startIssuer(gateway, { ann: ["dev"], eve: ["system:masters"] });
      corp = await start();
      partner = await start();
      third = await start();
      server = JSON.parse((await cluster.project.terraform(["output", "-json", "honest_access"])).stdout);
      started = await apiServerId();
    });

    afterAll(async () => {
      await Promise.all([corp, partner, third].map((issuer) => issuer.stop()));
    });

    it("accepts two issuers at once, and gives a group its role and no more", async () => {
      await cluster.change({ accessConfig: { oidc: [entry("corp", corp), entry("partner", partner)], roleBindings } });
      const ann = await corp.token("ann");
      const namesake = await partner.token("ann");
      const eve = await corp.token("eve");
      expect(await whoIs(server, ann)).toEqual(["corp:ann", "corp:dev"]);
      expect(await whoIs(server, namesake)).toEqual(["partner:ann", "partner:dev"]);
      expect(await whoIs(server, await third.token("ann"))).toBe(401);
      const own = "/api/v1/namespaces/access-dev";
      expect({
        pods: await statusAs(server, ann, `${own}/pods`),
        secrets: await statusAs(server, ann, `${own}/secrets`),
        write: await statusAs(server, ann, `${own}/configmaps`, { metadata: { name: "a" } }),
        elsewhere: await statusAs(server, ann, "/api/v1/namespaces/default/pods"),
        namesake: await statusAs(server, namesake, `${own}/pods`),
        masters: await statusAs(server, eve, `${own}/pods`),
      }).toEqual({ pods: 200, secrets: 403, write: 403, elsewhere: 403, namesake: 403, masters: 403 });
    });

    it("signs a person in through kubeconfig --oidc and kubectl", async () => {
      const made = await cluster.project.tool(["kubeconfig", "--oidc", "--oidc-issuer", "corp", "--oidc-redirect", corp.redirect]);
      const file = join(cluster.project.dir, "oidc.kubeconfig");
      writeFileSync(file, made.stdout);
      const env = { KUBECACHEDIR: join(cluster.project.dir, "oidc-cache"), BROWSER: "true" };
      const done = await run(join(await kubectlFolder(), "kubectl"), ["--kubeconfig", file, "auth", "whoami"], {
        env,
        started: (child) => child.stderr?.on("data", (text) => /https:\S+/.exec(`${text}`)?.map((url) => corp.browse(url, "ann"))),
      });
      expect(done.stdout, made.stderr + done.stderr).toMatch(/Username\s+corp:ann/);
    });

    it("adds and removes an issuer while another is down, without a restart, and reports that one", async () => {
      const removed = await corp.token("bob");
      const waiting = await partner.token("bob");
      await partner.stop();
      const output = await cluster.change({ accessConfig: { oidc: [entry("partner", partner), entry("third", third)] } });
      expect(output.replace(/\s+/g, " ")).toContain("OIDC issuer partner is unreachable");
      expect(await whoIs(server, await third.token("ann"))).toEqual(["third:ann", "third:dev"]);
      expect(await whoIs(server, removed)).toBe(401);
      expect((await cluster.project.tool(["doctor"])).stdout).toContain("OIDC issuer partner is unreachable");
      await partner.start();
      await eventually("the issuer is back", 90, async () => ((await whoIs(server, waiting)) === 401 ? undefined : true));
      expect(await apiServerId()).toBe(started);
      await cluster.change({ accessConfig: { oidc: [] } });
      await cluster.expectEmptyPlan();
    });

    it("keeps a Secret's value out of etcd and out of the audit log", async () => {
      const name = `canary-${Date.now()}`;
      const canary = randomUUID();
      await cluster.create({ apiVersion: "v1", kind: "Secret", metadata: { name }, stringData: { value: canary } });
      const encoded = await cluster.kubectl("get", "secret", name, "-o", "jsonpath={.data.value}");
      expect(atob(encoded)).toBe(canary);
      const stored = (await etcdctl(machine, "get", `/registry/secrets/default/${name}`, "--print-value-only")).stdout;
      expect(stored).toMatch(/^k8s:enc:secretbox:v1:honest-paas-0:/);
      const count = async (text: string) =>
        Number(await on(machine, "sh", "-c", `cat /var/log/kubernetes/audit/*.log | grep -cF '${text}' || true`));
      expect(await count(name)).toBeGreaterThan(0);
      expect([stored.includes(canary), await count(canary), await count(encoded)]).toEqual([false, 0, 0]);
      expect((await cluster.project.tool(["status"])).stdout).toMatch(/-cp-a +none +key 0 +key 0 +request_response/);
    });
  },
};
