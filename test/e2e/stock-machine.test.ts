// A control plane node that boots from a stock image and has no mirror: it downloads everything over TLS from a server with
// upstream's layout, under systemd-networkd and systemd-resolved. Its worker boots the baked image.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { buildMirror } from "../../provider/clients/mirror/build.js";
import { componentsOf, defaultVersion } from "../../provider/clients/mirror/versions.js";
import { createEngine } from "../../provider/clouds/local/engine.js";
import { journal, on } from "../support/clusters/control-plane-cluster.js";
import { eventually, type KubeNode, leftovers, run, summaryOf } from "../support/clusters/demo-project.js";
import { programProject } from "../support/clusters/program-project.js";
import { buildStockImage } from "../support/clusters/stock-image.js";
import { createUpstreamCertificate, type ServedUpstream, serveUpstream } from "../support/fakes/clouds/upstream-server.js";

const name = "e2e-stock";
const machine = `${name}-cp-a`;
const image = "honest-paas/test-stock:e2e";
const gateway = "10.213.78.1";
const project = programProject(name, defaultVersion);
const engine = createEngine();
let upstream: ServedUpstream | undefined;

const sh = (script: string): Promise<string> => on(machine, "sh", "-ec", script);

beforeAll(async () => {
  const components = componentsOf(defaultVersion);
  if (!components) throw new Error("the default version is not in the table");
  const signal = AbortSignal.timeout(3_600_000);
  await engine.removeOwned(name);
  const { folder } = await buildMirror({ versions: [components], source: "auto", log: () => {}, signal });
  const tls = await createUpstreamCertificate();
  await buildStockImage(engine, { tag: image, gateway, ca: tls.cert, signal });
  await project.synth({
    iaas: { local: {} },
    deletionProtection: false,
    vpcConfig: { cidr: "10.213.78.0/24" },
    controlPlane: { image },
    nodeGroups: { w: { scalingConfig: { desiredSize: 1 } } },
  });
  const serve = async (): Promise<void> => {
    const faults = [{ match: /\/kubelet$/, times: 1, status: 503 }];
    // the address exists once the apply has created the network
    upstream = await eventually("upstream listens", 300, () =>
      serveUpstream({ mirrorFolder: folder, tls, address: gateway, port: 443, faults }),
    );
  };
  const apply = async (): Promise<void> => {
    const done = await project.terraform(["apply", "-auto-approve", "-no-color", "-input=false"], { timeoutMs: 900_000 });
    if (done.code !== 0) throw new Error(`${done.stdout}\n${done.stderr}\n${await journal(machine, "honest*")}`);
  };
  await Promise.all([serve(), apply()]);
}, 3_600_000);

afterAll(async () => {
  await upstream?.close();
  await project.destroy();
  await run("docker", ["image", "rm", image]);
  await engine.close();
  expect(await leftovers(name)).toEqual([]);
}, 300_000);

describe("a machine of a stock image", () => {
  it("becomes a Ready node with what it downloads from upstream's layout", async () => {
    const node = await project.kubectl(["get", "node", machine, "-o", "json"]);
    expect(summaryOf(JSON.parse(node.stdout) as KubeNode)).toMatchObject({ ready: true, version: `v${defaultVersion}` });
    const requests = upstream?.requests.join("\n");
    for (const expected of [/\/kubelet 503/, /\/kubelet 200/, /SHA256SUMS 200/, /runc\.sha256sum 200/, /kube-router\/blobs\S+ 200/])
      expect(requests).toMatch(expected);
  });

  it("has a crictl that lists its containers", async () => {
    expect(await sh("crictl ps")).toContain("kube-apiserver");
  });

  it("gives pods the DNS server behind systemd-resolved", async () => {
    expect(await sh("grep ^nameserver /etc/resolv.conf")).toBe("nameserver 127.0.0.53\n");
    expect(await sh("grep ^nameserver /etc/honest-paas/resolv.conf")).toBe(`nameserver ${gateway}\n`);
  });

  it("keeps the metadata guard when systemd-networkd restarts", async () => {
    const configured = "/lib/systemd/systemd-networkd-wait-online --interface=eth0 --timeout=60";
    const guard = "ip rule show to 169.254.169.254";
    const rules = await sh(`${configured}; ${guard}`);
    expect(rules.trim().split("\n")).toHaveLength(2);
    // reconfigure makes the wait cover the new process: the state file of the old one already says "configured"
    await sh(`systemctl restart systemd-networkd; networkctl reconfigure eth0; ${configured}`);
    expect(await sh(guard)).toBe(rules);
  });
});
