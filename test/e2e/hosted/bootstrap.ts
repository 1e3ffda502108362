// What needs the API server to reach nodes and pods, which a hosted one does only through konnectivity.
import type { ChildProcess } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { componentImages } from "../../../constructs/spec/component-images.js";
import { run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import { freePort } from "../../support/harness/free-port.js";
import type { HostedScenario } from "./scenario.js";

const patiently = { timeout: 180_000, interval: 1_000 };
const name = "probe";

/** Logs a line, answers HTTP, and is an admission webhook that denies everything. */
const server = `
console.log("probe started");
require("http").createServer((_, response) => response.end("from the pod")).listen(8080);
require("https").createServer({ cert: process.env.CERT, key: process.env.KEY }, async (request, response) => {
  const { apiVersion, kind, request: { uid } } = await require("stream/consumers").json(request);
  response.setHeader("content-type", "application/json");
  response.end(JSON.stringify({ apiVersion, kind, response: { uid, allowed: false, status: { message: "denied by the probe" } } }));
}).listen(8443);`;

const askApi = `
const read = (file) => require("fs").readFileSync("/var/run/secrets/kubernetes.io/serviceaccount/" + file, "utf8");
const options = { ca: read("ca.crt"), headers: { authorization: "Bearer " + read("token") } };
require("https").get("https://kubernetes.default.svc/api", options, (response) => console.log(response.statusCode) + response.resume());`;

async function servingCertificate(dir: string): Promise<{ cert: string; key: string }> {
  const subject = ["-subj", `/CN=${name}`, "-addext", `subjectAltName=DNS:${name}.default.svc`];
  const key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", "probe.key"];
  await must(run("openssl", ["req", "-x509", "-days", "1", ...key, ...subject, "-out", "probe.crt"], { cwd: dir }));
  return { cert: readFileSync(join(dir, "probe.crt"), "utf8"), key: readFileSync(join(dir, "probe.key"), "utf8") };
}

export const bootstrap: HostedScenario = {
  props: { iaas: { local: { images: ["node"] } }, addons: { "metrics-server": {} } },
  tests({ tenant }) {
    const { kubectl, project } = tenant;
    let caBundle = "";

    it("has a Ready worker and no control plane node, and plans no change", async () => {
      expect(await kubectl("get", "nodes", "--no-headers")).toMatch(new RegExp(`^${tenant.name}-general-a-0-\\w+ +Ready .*\\n$`));
      await tenant.expectEmptyPlan();
    });

    it("serves a pod's logs and exec, and the pod reaches the API through its Service", async () => {
      const { cert, key } = await servingCertificate(project.dir);
      caBundle = Buffer.from(cert).toString("base64");
      const env = Object.entries({ CERT: cert, KEY: key }).map(([name, value]) => ({ name, value }));
      const container = {
        name,
        image: componentImages.node,
        command: ["node", "-e", server],
        env,
        readinessProbe: { tcpSocket: { port: 8443 }, periodSeconds: 1 },
      };
      await tenant.create(
        {
          apiVersion: "v1",
          kind: "Pod",
          metadata: { name, labels: { name } },
          spec: { terminationGracePeriodSeconds: 0, containers: [container] },
        },
        { apiVersion: "v1", kind: "Service", metadata: { name }, spec: { selector: { name }, ports: [{ port: 443, targetPort: 8443 }] } },
      );
      await kubectl("wait", "--for=condition=Ready", `pod/${name}`, "--timeout=180s");
      await expect.poll(() => kubectl("logs", name).catch(String), patiently).toBe("probe started\n");
      expect(await kubectl("exec", name, "--", "node", "-e", askApi)).toBe("200\n");
    });

    it("forwards a port", async () => {
      const port = await freePort();
      let child: ChildProcess | undefined;
      const forwarding = project.kubectl(["port-forward", name, `${port}:8080`], { started: (started) => (child = started) });
      try {
        await expect
          .poll(() => fetch(`http://127.0.0.1:${port}`).then((response) => response.text(), String), patiently)
          .toBe("from the pod");
      } finally {
        child?.kill();
        await forwarding;
      }
    });

    it("calls an admission webhook in the cluster", async () => {
      const webhook = {
        name: "probe.example.org",
        admissionReviewVersions: ["v1"],
        sideEffects: "None",
        objectSelector: { matchLabels: { name } },
        clientConfig: { caBundle, service: { name, namespace: "default" } },
        rules: [{ apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE"], resources: ["configmaps"] }],
      };
      const kind = "ValidatingWebhookConfiguration";
      await tenant.create({ apiVersion: "admissionregistration.k8s.io/v1", kind, metadata: { name }, webhooks: [webhook] });
      const input = JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name, labels: { name } } });
      const attempt = async () => (await project.kubectl(["create", "--dry-run=server", "-f", "-"], { input })).stderr;
      await expect.poll(attempt, patiently).toContain("denied by the probe");
      await kubectl("delete", `${kind}/${name}`, `pod/${name}`, `service/${name}`);
    });

    it("serves the metrics API", async () => {
      await expect.poll(() => kubectl("top", "nodes", "--no-headers").catch(String), patiently).toMatch(/-general-a-\S+\s+\d+m\s/);
    });

    it("shows the member in status, and doctor finds nothing", async () => {
      const status = async () => JSON.parse((await project.tool(["status", "--json"])).stdout);
      await expect.poll(status, patiently).toMatchObject({
        verdict: "healthy",
        hosted: [{ shard: tenant.name }],
        members: [{ name: `${tenant.name}-${tenant.name}-a`, state: "answers" }],
      });
      expect(JSON.parse((await project.tool(["doctor", "--json"])).stdout).findings).toEqual([]);
    });
  },
};
