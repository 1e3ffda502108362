// All machines off for longer than any certificate lives, those of etcd's peers and of the kubelets too: three control planes
// come back by themselves, the worker by an apply that changes nothing else.
import { expect } from "vitest";
import { etcdctl } from "../../support/clusters/control-plane-cluster.js";
import { eventually, run } from "../../support/clusters/demo-project.js";
import { certificatesOn } from "../../support/clusters/served-certificates.js";
import { certificatesOf, isReady, type ShortLived } from "../../support/clusters/short-lived-cluster.js";

/** What the machine has and serves whose end has passed. */
const ended = async (machine: string): Promise<readonly string[]> =>
  [...(await certificatesOn(machine))].filter(([, { notAfter }]) => notAfter < Date.now()).map(([what]) => `${machine} ${what}`);

export async function expectRecoveryFromPowerOff(cluster: ShortLived): Promise<void> {
  const { project, controlPlane, controlPlanes, workers, nodes, plan } = cluster;
  const machines = [...controlPlanes, ...workers];
  const docker = async (...args: readonly string[]): Promise<void> => {
    const done = await run("docker", args);
    expect(done.code, done.stderr).toBe(0);
  };
  await eventually("every agent's report", 60, async () =>
    (await nodes()).every((node) => certificatesOf(node) !== null) ? true : undefined,
  );
  await docker("stop", "-t", "5", ...machines);
  await new Promise((wake) => setTimeout(wake, 190_000));
  const started = Date.now();
  await docker("start", ...machines);
  const since = (): string => `${Math.round((Date.now() - started) / 1000)} s`;
  await eventually("the API", 180, async () => ((await nodes()).length > 0 ? true : undefined));
  console.log(`API back after ${since()}`);
  await eventually("all control planes", 240, async () => {
    const back = (await nodes()).filter((node) => {
      const end = certificatesOf(node)?.items["kubelet-client"]?.not_after;
      return controlPlanes.includes(node.metadata.name) && isReady(node) && Date.parse(end ?? "") > Date.now();
    });
    if (back.length < controlPlanes.length) throw new Error(`only ${back.map((node) => node.metadata.name).join(", ")}`);
    return true;
  });
  console.log(`three control planes back after ${since()}`);
  const health = await etcdctl(controlPlane, "endpoint", "health", "--cluster", "-w", "json");
  expect((JSON.parse(health.stdout) as { health: boolean }[]).map((member) => member.health)).toEqual([true, true, true]);
  expect((await Promise.all(controlPlanes.map(ended))).flat()).toEqual([]);

  const planned = await eventually("the worker locked out", 90, async () => {
    const done = await plan();
    return /"locked out" -> "member"/.test(done.stdout) ? done : undefined;
  });
  expect(planned.code, planned.stdout + planned.stderr).toBe(2);
  const words = planned.stdout.replace(/\s*│?\s*\n│?\s*/g, " ");
  for (const worker of workers) expect(words).toContain(`${worker}: kubelet-client expired`);
  expect(words).toMatch(/Plan: 0 to add, 1 to change, 0 to destroy/);
  await project.apply();
  expect((await nodes()).map((node) => [node.metadata.name, isReady(node)])).toEqual([...machines].sort().map((each) => [each, true]));
  const secrets = await project.kubectl(["-n", "kube-system", "get", "secrets", "-o", "name"]);
  expect(secrets.stdout).not.toMatch(/bootstrap-token/);
  await cluster.same();
  const again = await plan();
  expect(again.code, again.stdout + again.stderr).toBe(0);
}
