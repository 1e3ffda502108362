// One control plane node and one worker of the oldest supported version go to the next minor by plain applies. A
// single API server is away while its machine is replaced; what is never away is the order of versions.
import { afterAll, beforeAll, expect, it } from "vitest";
import { imageNames } from "../../provider/clients/mirror/images.js";
import { componentsOf } from "../../provider/clients/mirror/versions.js";
import { ChangedCluster } from "../support/clusters/changed-cluster.js";
import { eventually } from "../support/clusters/demo-project.js";

const from = "1.35.8";
const to = "1.36.3";
const cluster = new ChangedCluster("e2e-minor", 1, 1, from);

/** The image of CoreDNS that the table of versions gives. */
function dnsOf(version: string): string {
  const components = componentsOf(version);
  if (!components) throw new Error(`${version} is not in the table`);
  return imageNames(components).coredns;
}
/** Images of the pods that serve DNS, each once. */
async function dnsThatRuns(): Promise<readonly string[]> {
  const path = "jsonpath={range .items[*]}{.spec.containers[0].image}{'\\n'}{end}";
  const got = await cluster.must(cluster.project.kubectl(["-n", "kube-system", "get", "pods", "-l", "k8s-app=kube-dns", "-o", path]));
  return [...new Set(got.stdout.split("\n").filter(Boolean))];
}

// outside .ci/long, the first run compiles that version
beforeAll(() => cluster.make(), 2_700_000);
afterAll(() => cluster.close(), 300_000);

it("the oldest version passes the smoke test", async () => {
  expect((await cluster.whole()).map((node) => node.version)).toEqual([from, from]);
  await cluster.must(cluster.project.tool(["smoke"]));
  await cluster.emptyPlan();
});

it("one control plane, then its worker, go to the next minor; the skew policy holds at every look", async () => {
  await cluster.speaksWithItself();
  expect(dnsOf(to)).not.toBe(dnsOf(from));
  expect(await dnsThatRuns()).toEqual([dnsOf(from)]);
  await cluster.want(to);
  const { written, skew } = await cluster.during(async () => {
    await cluster.project.apply();
    const half = await cluster.nodes();
    expect(half.map((node) => [node.controlPlane, node.version]).sort()).toEqual([
      [false, from],
      [true, to],
    ]);
    await cluster.project.apply();
  });
  console.log(`${JSON.stringify(written)}\n${skew.moves.join("\n")}`);
  expect((await cluster.whole()).map((node) => node.version)).toEqual([to, to]);
  await cluster.isTheSame();
  // the last pod of before may still be ending
  await eventually(`DNS is served by ${dnsOf(to)} alone`, 60, async () => ((await dnsThatRuns()).join() === dnsOf(to) ? true : undefined));
  expect(written.lost).toEqual([]);
  expect(skew.problems).toEqual([]);
  expect(skew.mixed).toBeGreaterThan(5);
  await cluster.emptyPlan();

  await cluster.want(from);
  const down = await cluster.plan();
  expect(down.code).toBe(1);
  expect(down.stderr.replace(/[│\s]+/g, " ")).toMatch(
    /is older than the 1\.36\.3 that e2e-minor-cp-a runs; Kubernetes does not support downgrades/,
  );
  // the end plans too
  await cluster.want(to);
  await cluster.emptyPlan();
});
