// The first day: the example as it is shipped, and the cloud's network rules as packets meet them.
import { once } from "node:events";
import { connect } from "node:net";
import { expect, it } from "vitest";
import { must } from "../../support/clusters/user-project.js";
import { controlPlaneNodes, expectHealthy, expectSmokePasses, soon } from "../../support/openstack/cloud/checks.js";
import { addressOf, gateway, stranger } from "../../support/openstack/cloud/control.js";
import type { Stage } from "./stage.js";

const worker = "prod-web-a-0";
const [first, second] = controlPlaneNodes;

export function firstApply(stage: Stage): void {
  it("creates three control plane nodes behind Octavia and two workers", async () => {
    await stage.project.apply();
    await expectHealthy(stage.cloud, stage.project);
  });
}

export function mainJob(stage: Stage): void {
  /** Whether a TCP connection from the server opens. A refusal is an error: only a dropped packet counts as blocked. */
  async function opens(server: string, target: string, port: number, source = ""): Promise<boolean> {
    const program = `
import socket
try: print(bool(socket.create_connection(("${target}", ${port}), 5, ("${source}", 0))))
except OSError as error:
    if isinstance(error, ConnectionRefusedError): raise
    print(False)`;
    return (await must(stage.cloud.sh(server, `python3 -c '${program}'`))).stdout.trim() === "True";
  }

  it("has an empty second plan", () => stage.project.expectEmptyPlan());

  it("passes the smoke test", () => expectSmokePasses(stage.project));

  it("opens etcd to control plane nodes and not to workers", async () => {
    const target = addressOf(await stage.cloud.server(first));
    expect(await opens(second, target, 2379)).toBe(true);
    expect(await opens(worker, target, 6443)).toBe(true);
    expect(await opens(worker, target, 2379)).toBe(false);
  });

  it("drops packets whose source address is not the port's", async () => {
    const { cloud } = stage;
    // the API's port admits the whole subnet, so only port security stands in the way
    const target = addressOf(await cloud.server(first));
    const foreign = "10.98.0.250";
    const [port] = await cloud.member.list("network", `/ports?device_id=${(await cloud.server(worker)).id}`, "ports");
    const allow = (...addresses: readonly string[]) =>
      cloud.member.send("PUT", "network", `/ports/${port?.id}`, {
        port: { allowed_address_pairs: addresses.map((address) => ({ ip_address: address })) },
      });
    await must(cloud.sh(worker, `ip address add ${foreign}/32 dev eth0`));
    try {
      expect(await opens(worker, target, 6443, foreign)).toBe(false);
      await allow(foreign);
      await soon(async () => expect(await opens(worker, target, 6443, foreign)).toBe(true));
    } finally {
      await allow();
      await must(cloud.sh(worker, `ip address delete ${foreign}/32 dev eth0`));
    }
  });

  it("opens the public endpoint only to public_access_cidrs", async () => {
    const [address] = await stage.cloud.member.list("network", "/floatingips", "floatingips");
    const from = async (localAddress: string): Promise<string> => {
      const socket = connect({ host: String(address?.floating_ip_address), port: 6443, localAddress, timeout: 5_000 });
      const outcomes = ["connect", "timeout"].map((event) => once(socket, event).then(() => event));
      return Promise.race(outcomes).finally(() => socket.destroy());
    };
    expect([await from(gateway), await from(stranger)]).toEqual(["connect", "timeout"]);
  });
}
