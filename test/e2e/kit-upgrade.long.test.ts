// A cluster that the released commit created meets this release: no machine is replaced, the agent brings the fixes that a running
// node can take, and status leads to the rolling update that brings the rest.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { StatusReport } from "../../provider/cluster/health/status/shape.js";
import { eventually, run } from "../support/clusters/demo-project.js";
import { programProject } from "../support/clusters/program-project.js";
import { must } from "../support/clusters/user-project.js";

const released = "7cd4b07";
const name = "e2e-kit";
const root = resolve(import.meta.dirname, "../..");
const checkout = mkdtempSync(join(tmpdir(), "honest-released-"));
const project = programProject(name, "1.36.3");
const props = { iaas: { local: {} }, deletionProtection: false, nodeGroups: { web: { scalingConfig: { desiredSize: 1 } } } };

async function machines(): Promise<readonly string[]> {
  const listed = await must(run("docker", ["ps", "--filter", `label=honest-paas.dev/cluster=${name}`, "--format", "{{.ID}} {{.Names}}"]));
  return listed.stdout
    .split("\n")
    .filter((row) => /-(cp|web)-/.test(row))
    .sort();
}
async function onWorker(script: string): Promise<string> {
  const [id = ""] = ((await machines()).find((row) => row.includes("-web-")) ?? "").split(" ");
  return (await run("docker", ["exec", id, "sh", "-c", script])).stdout.trim();
}
const seen = (script: string, wanted: string) =>
  eventually(`${script} prints ${wanted}`, 240, async () => ((await onWorker(script)) === wanted ? true : undefined));
const status = async () => JSON.parse((await project.tool(["status", "--json"])).stdout) as StatusReport;

beforeAll(async () => {
  await must(run("sh", ["-c", 'git archive "$0" | tar -x -C "$1"', released, checkout], { cwd: root }));
  await must(run(process.execPath, ["scripts/setup.mjs"], { cwd: checkout }));
  await project.synth(props, checkout);
  await project.apply();
}, 1_800_000);

afterAll(async () => {
  await project.destroy();
  rmSync(checkout, { recursive: true, force: true });
}, 300_000);

it("replaces no machine, and the agent repairs guard, DNS and crictl on a running node", async () => {
  // as the released boot stage leaves a stock image: a stub resolver, and no crictl, which its mirror has
  await onWorker(`
    mkdir -p /run/systemd/resolve && echo 'nameserver 192.0.2.53' > /run/systemd/resolve/resolv.conf
    echo 'nameserver 127.0.0.53' > /etc/resolv.conf
    python3 - <<'PY'
import hashlib, json, os, platform, tarfile
version = json.load(open("/etc/honest-paas/image.json"))["crictl"]
arch = {"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()]
path = "/srv/github.com/kubernetes-sigs/cri-tools/releases/download/v%s/crictl-v%s-linux-%s.tar.gz" % (version, version, arch)
os.makedirs(os.path.dirname(path))
with tarfile.open(path, "w:gz", compresslevel=1) as tar:
    tar.add("/usr/local/bin/crictl", "crictl")
open(path + ".sha256", "w").write(hashlib.sha256(open(path, "rb").read()).hexdigest())
doc = json.load(open("/var/lib/honest-paas/boot.json"))
doc["mirror"]["binaries"] = "http://127.0.0.1:8099"
json.dump(doc, open("/var/lib/honest-paas/boot.json", "w"))
PY
    rm /usr/local/bin/crictl /etc/crictl.yaml
    systemd-run --quiet python3 -m http.server 8099 --bind 127.0.0.1 --directory /srv`);
  const guards = "ip -d rule | grep 169.254.169.254 | grep -c 'proto kernel'";
  expect(await onWorker(`${guards}; command -v crictl`)).toBe("0");
  const before = await machines();
  expect(before).toHaveLength(2);

  // the provider of the same version number has other bytes now
  rmSync(join(project.stack, ".terraform"), { recursive: true });
  await project.synth(props);
  expect((await project.apply()).stdout).toMatch(/Resources: 0 added, \d+ changed, 0 destroyed/);
  expect(await machines()).toEqual(before);
  expect((await project.terraform(["plan", "-detailed-exitcode", "-no-color"])).code).toBe(0);

  await seen(guards, "2");
  await seen("cat /etc/honest-paas/resolv.conf", "nameserver 192.0.2.53");
  await seen("crictl version | grep -c RuntimeName", "1");
  await seen("ls /var/lib/honest-paas | grep -c stale-dns", "0");
});

it("names the fixes that wait, and the rolling update that it advises brings them", async () => {
  const waiting = await status();
  expect(waiting.nodes.map(({ pending_fixes }) => pending_fixes.length > 0)).toEqual([true, true]);
  expect(waiting.problems.map(({ text }) => text).join("\n")).toContain("set templateEpoch: 2");
  await project.synth({ ...props, templateEpoch: 2 });
  await must(project.tool(["converge", "--yes"]));
  await eventually("every node has every fix", 120, async () => {
    const { verdict, nodes } = await status();
    return verdict === "healthy" && nodes.length === 2 && nodes.every(({ pending_fixes }) => pending_fixes.length === 0) ? true : undefined;
  });
});
