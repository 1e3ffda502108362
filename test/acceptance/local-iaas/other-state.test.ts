// Two states with one cluster name, directly after the first one's apply: no refresh has marked its objects yet.
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { type Workspace, workspace } from "../../support/programs/terraform.js";
import { type Lab, noEngine, openLab, provider } from "./fixture.js";

const reason = await noEngine();

describe.skipIf(reason !== null)("a second state", () => {
  let lab: Lab;
  let second: Workspace;
  let before: readonly string[];
  const whole = { worker: {}, balancer: {} };
  const objects = async () =>
    (await lab.engine.listOwned(lab.cluster))
      .filter(({ kind }) => kind !== "mark")
      .map(({ type, id }) => `${type} ${id}`)
      .sort();
  const refusal = async (config: object): Promise<string> => {
    second.write({ "main.tf.json": config });
    await second.init();
    return (await second.apply([], { expectFail: true })).stderr.replace(/[│╷╵\s]+/g, " ");
  };

  beforeAll(async () => {
    lab = await openLab(31);
    // One process serves both, so they cannot differ by its working directory.
    vi.stubEnv("HONEST_PAAS_STATE", "the first folder");
    lab.tf.write({ "main.tf.json": lab.config(whole) });
    await lab.tf.apply();
    before = await objects();
    vi.stubEnv("HONEST_PAAS_STATE", "the second folder");
    second = await workspace({ provider });
  });

  afterAll(async () => {
    vi.unstubAllEnvs();
    await second?.close();
    await lab?.close();
  });

  it("is refused the network and the disk, with the owner and the ways out", async () => {
    const told = await refusal(lab.config(whole));
    for (const object of ['network "net"', 'disk "etcd"']) expect(told).toContain(`Its ${object} was created from the first folder`);
    expect(told).toContain("HONEST_PAAS_STATE='the first folder' to take it over");
    expect(await objects()).toEqual(before);
    expect((await second.attempt(["plan", "-no-color"])).stderr).toContain("belongs to another Terraform state");
  });

  it("does not keep the first from replacing its objects after it has moved", async () => {
    expect((await lab.tf.plan(["-replace=honest_local_balancer.api"])).text).toContain("will be replaced");
  });

  it("in the same network is refused the machine and the load balancer, and gets a worker of its own", async () => {
    const { id } = (await lab.resource("honest_local_network.net")).values;
    const config = JSON.parse(JSON.stringify(lab.config({ ...whole, disks: [] })).replace(/\$\{honest_local_network.net.id\}/g, `${id}`));
    config.resource.honest_local_network = undefined;
    expect(await refusal(config)).toContain('Its balancer "api" was created from');
    config.resource.honest_local_balancer = undefined;
    expect(await refusal(config)).toContain(`Its machine "${lab.cluster}-cp-a" was created from`);
    const worker = (await second.resources()).find(({ address }) => address === "honest_local_machine.worker");
    expect(worker?.values.id).toMatch(/^i-/);
    expect(worker?.values.id).not.toBe((await lab.resource("honest_local_machine.worker")).values.id);
  });

  it("destroys only its own", async () => {
    await second.destroy();
    expect(await objects()).toEqual(before);
    await lab.tf.expectEmptyPlan();
  });
});
