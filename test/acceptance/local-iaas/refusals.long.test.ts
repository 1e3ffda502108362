// What the local cloud rejects, what it adopts after an interruption, and what it does when Docker is unreachable.
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { createMachine } from "../../../provider/clouds/local/machine-create.js";
import { createNetwork } from "../../../provider/clouds/local/network.js";
import { type Lab, noEngine, openLab, until } from "./fixture.js";

const reason = await noEngine();
const flat = (text: string): string => text.replace(/[│╷╵\s]+/g, " ");

describe.skipIf(reason !== null)(`refusals and interruptions${reason ? ` (skipped: ${reason})` : ""}`, () => {
  let lab: Lab;
  const fails = async (config: object): Promise<string> => {
    lab.tf.write({ "main.tf.json": config });
    const { stderr } = await lab.tf.apply([], { expectFail: true });
    return flat(stderr);
  };
  const ids = async (): Promise<readonly string[]> =>
    (await lab.engine.listOwned(lab.cluster)).filter((o) => o.kind === "machine").map((o) => o.id);

  beforeAll(async () => {
    lab = await openLab(3);
  });
  // Foreign objects that a test made; gone before the destroy, also when the test failed.
  const foreign: (() => Promise<unknown>)[] = [];
  const remove = async (): Promise<void> => {
    for (const undo of foreign.splice(0)) await undo();
  };
  afterEach(async () => {
    await remove();
    lab.tf.write({ "main.tf.json": lab.config() });
    await lab.tf.destroy();
    expect(await lab.engine.listOwned(lab.cluster)).toEqual([]);
  });
  afterAll(() => lab?.close());

  it("fails when a foreign container has the name, and leaves it alone", async () => {
    const name = `${lab.cluster}-cp-a`;
    const { Id } = await lab.engine.json<{ Id: string }>("/containers/create", {
      method: "POST",
      query: { name },
      json: { Image: lab.image, Cmd: ["true"] },
    });
    foreign.push(() => lab.engine.drop(`/containers/${Id}`, { force: true }));
    expect(await fails(lab.config({ disks: [] }))).toMatch(
      /Docker container name ".*" is already in use.*no labels of honest-paas.*docker rm -f/,
    );
    expect(await lab.engine.find(`/containers/${Id}/json`)).not.toBeNull();
  });

  it("fails when a foreign volume or network has the name", async () => {
    await lab.engine.json("/volumes/create", { method: "POST", json: { Name: `${lab.cluster}.disk.etcd` } });
    foreign.push(() => lab.engine.drop(`/volumes/${lab.cluster}.disk.etcd`));
    expect(await fails(lab.config({ machine: null }))).toMatch(/Docker volume name ".*" is already in use/);
    await remove();
    await lab.tf.destroy();
    const { Id } = await lab.engine.json<{ Id: string }>("/networks/create", { method: "POST", json: { Name: `${lab.cluster}-net` } });
    foreign.push(() => lab.engine.drop(`/networks/${Id}`));
    expect(await fails(lab.config())).toMatch(/Docker network name ".*" is already in use/);
  });

  it("fails when the range is in use, and names the other network", async () => {
    const { Id } = await lab.engine.json<{ Id: string }>("/networks/create", {
      method: "POST",
      json: { Name: `${lab.cluster}-foreign`, IPAM: { Config: [{ Subnet: "10.212.3.0/25" }] } },
    });
    foreign.push(() => lab.engine.drop(`/networks/${Id}`));
    expect(await fails(lab.config())).toMatch(
      new RegExp(`CIDR range 10.212.3.0/24 is already in use.*"${lab.cluster}-foreign" uses 10.212.3.0/25`),
    );
  });

  it("fails when the address is taken or outside, or the image is not there, and leaves no machine", async () => {
    const address = lab.config({ disks: [], machine: { address: "10.99.0.1" } });
    expect(await fails(address)).toMatch(/10.99.0.1 is outside the network/);
    const taken = lab.config({ disks: [], worker: { address: "10.212.3.11" } });
    expect(await fails(taken)).toMatch(/Address 10.212.3.11 is already in use/);
    await lab.tf.destroy();
    expect(await fails(lab.config({ disks: [], machine: { image: "honest-test/nothing:1" } }))).toMatch(
      /Image "honest-test\/nothing:1" not found/,
    );
    expect(await ids()).toEqual([]);
  });

  it("fails with the console output when the machine exits immediately", async () => {
    const broken = `honest-test/${lab.cluster}:broken`;
    const { packTar } = await import("../../../provider/clouds/local/tar.js");
    await lab.engine.buildImage(
      await packTar([
        {
          path: "/Dockerfile",
          content: `FROM ${lab.image}\nRUN printf '#!/bin/sh\\necho no way up\\nexit 3\\n' > /s && chmod 755 /s && rm /lib/systemd/systemd && mv /s /lib/systemd/systemd\n`,
        },
      ]),
      broken,
    );
    expect(await fails(lab.config({ disks: [], machine: { image: broken } }))).toMatch(/exited immediately.*no way up/);
    expect(await ids()).toEqual([]);
    const { removeImage } = await import("../../../provider/clouds/local/image.js");
    await removeImage(lab.engine, broken);
  });

  it("fails when a second state wants the same cluster", async () => {
    await lab.apply();
    const { workspace } = await import("../../support/programs/terraform.js");
    const { provider } = await import("./fixture.js");
    const other = await workspace({ provider });
    other.write({ "main.tf.json": lab.config() });
    await other.init();
    const { stderr } = await other.apply([], { expectFail: true });
    expect(flat(stderr)).toMatch(/belongs to another Terraform state/);
    await other.destroy();
    await other.close();
    await lab.tf.expectEmptyPlan();
  });

  it("adopts what a killed run created, without duplicates", async () => {
    lab.tf.write({ "main.tf.json": lab.config() });
    // Terraform dies as soon as the machine's container is there: nothing of it is in the state.
    const died = lab.tf.run(["apply", "-no-color", "-auto-approve"], {
      expectFail: true,
      started: (pid) => {
        void until("the container is there", 30, async () => (await ids()).length > 0).then(() => process.kill(pid, "SIGKILL"));
      },
    });
    await died;
    await new Promise((wake) => setTimeout(wake, 3000));
    await lab.apply();
    expect(await ids()).toHaveLength(1);
  });

  it("adopts a complete machine that is in no state, and removes one with other inputs", async () => {
    const network = await createNetwork(lab.engine, {
      cluster: lab.cluster,
      name: "net",
      cidr: "10.212.3.0/24",
      internal: true,
      mtu: null,
    });
    const spec = {
      cluster: lab.cluster,
      name: `${lab.cluster}-cp-a`,
      networkId: network.id,
      address: "10.212.3.11",
      zone: "a",
      image: lab.image,
      shape: { cpus: 1, memoryMib: 512 },
      userData: Buffer.from("#cloud-config\nlocale: false\n# first\n"),
      hostname: null,
      diskIds: [],
      nameFor: (id: string) => id,
    };
    const first = await createMachine(lab.engine, spec);
    expect((await createMachine(lab.engine, spec)).id).toBe(first.id);
    const other = await createMachine(lab.engine, { ...spec, userData: Buffer.from("#cloud-config\n# other\n") });
    expect(other.id).not.toBe(first.id);
    await lab.apply({ disks: [] });
    expect(await ids()).toHaveLength(1);
  });

  it("creates a worker's replacement alongside it", async () => {
    await lab.apply({ disks: [], worker: {} });
    const before = (await lab.resource("honest_local_machine.worker")).values;
    await lab.tf.apply(["-replace=honest_local_machine.worker"]);
    const after = (await lab.resource("honest_local_machine.worker")).values;
    expect(after.id).not.toBe(before.id);
    expect(after.ip_address).not.toBe(before.ip_address);
    await lab.tf.expectEmptyPlan();
    expect(await ids()).toHaveLength(2);
  });

  it("keeps the state with a warning when Docker is unreachable, and fails to apply", async () => {
    await lab.apply();
    const silent = lab.config({ host: "unix:///nowhere/docker.sock" });
    lab.tf.write({ "main.tf.json": silent });
    const plan = await lab.tf.plan();
    expect(plan.exitCode).toBe(0);
    expect(flat(plan.text)).toMatch(/Cannot read the local machines.*its socket does not exist.*no resource is treated as deleted/);
    const change = lab.config({ host: "unix:///nowhere/docker.sock", disks: ["etcd", "log"] });
    lab.tf.write({ "main.tf.json": change });
    const { stderr } = await lab.tf.apply([], { expectFail: true });
    expect(flat(stderr)).toMatch(/Cannot connect to the Docker Engine.*Start the Docker Engine/);
    await lab.apply();
  });

  it("removes a machine whose create was interrupted by ctrl-C", async () => {
    lab.tf.write({ "main.tf.json": lab.config() });
    await lab.tf
      .run(["apply", "-no-color", "-auto-approve"], {
        expectFail: true,
        started: (pid) => {
          void until("the network is there", 30, async () =>
            (await lab.engine.listOwned(lab.cluster)).some((o) => o.type === "volume"),
          ).then(() => process.kill(pid, "SIGINT"));
        },
      })
      .catch((cause: Error) => {
        // It may have been done before the signal came.
        if (!/ended with 0/.test(cause.message)) throw cause;
      });
    await lab.apply();
    expect(await ids()).toHaveLength(1);
  });
});
