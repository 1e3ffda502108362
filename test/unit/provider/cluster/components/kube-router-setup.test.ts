import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { setupScript } from "../../../../../provider/cluster/components/kube-router-setup.js";
import { openWorld } from "../../../../support/harness/open-world.js";

// The script runs in a real shell.
openWorld("processes");

// Prints what iproute2 prints on a node with a public and a private interface, and logs changes.
const fakeIp = String.raw`#!/bin/sh
case "$*" in
  "-o addr show to 10.0.1.5") echo '3: enp7s0    inet 10.0.1.5/32 brd 10.0.1.5 scope global dynamic enp7s0\       valid_lft 86000sec' ;;
  "-o addr show to 203.0.113.9") echo '2: eth0    inet 203.0.113.9/32 scope global eth0\       valid_lft forever' ;;
  "-o addr show to "*) ;;
  "-o link show dev enp7s0") echo '3: enp7s0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1450 qdisc fq_codel state UP qlen 1000' ;;
  "-o link show dev eth0") echo '2: eth0@if9: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 9001 qdisc noqueue state UP' ;;
  "link show dev kube-bridge") grep -qs 'link add' "$IP_LOG" ;;
  *) echo "$*" >> "$IP_LOG" ;;
esac
`;
const portmap = { capabilities: { portMappings: true }, type: "portmap" };
const conflist = (bridge: object) => ({ name: "honest", plugins: [{ bridge: "kube-bridge", ...bridge, type: "bridge" }, portmap] });
const fresh = { ipam: { type: "host-local" } };
const running = { ipam: { ranges: [[{ subnet: "10.244.3.0/24" }]], type: "host-local" } };

let folder: string;
const path = (name: string): string => join(folder, name);
const read = (name: string): string => readFileSync(path(name), "utf8");

function setUp(hostIp: string) {
  const script = setupScript({ template: path("template"), configuration: path("conflist"), routingTables: path("rt_tables") });
  const env = { PATH: `${folder}:${process.env.PATH}`, HOST_IP: hostIp, IP_LOG: path("log") };
  return spawnSync("/bin/sh", ["-c", script], { env, encoding: "utf8" });
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "honest-router-"));
  writeFileSync(path("ip"), fakeIp, { mode: 0o755 });
  writeFileSync(path("template"), JSON.stringify(conflist(fresh), null, 2));
});
afterEach(() => rmSync(folder, { recursive: true }));

describe("kube-router's init script", () => {
  it.each([
    ["10.0.1.5", 1430],
    ["203.0.113.9", 8981],
  ])("gives pods and the bridge the MTU of the interface with %s, minus 20", (address, mtu) => {
    expect(setUp(address)).toMatchObject({ status: 0, stderr: "" });
    expect(JSON.parse(read("conflist"))).toEqual(conflist({ ...fresh, mtu }));
    expect(read("log")).toBe(`link add name kube-bridge type bridge\nlink set dev kube-bridge mtu ${mtu} up\n`);
    expect(read("rt_tables")).toContain("254 main\n");
  });

  it.each([{ mtu: 1450 }, {}])("keeps the subnet in the file of a running node that has %j", (before) => {
    writeFileSync(path("conflist"), JSON.stringify(conflist({ ...running, ...before })));
    expect(setUp("10.0.1.5").status).toBe(0);
    expect(JSON.parse(read("conflist"))).toEqual(conflist({ ...running, mtu: 1430 }));
  });

  it("writes the same file and adds no second bridge after a restart", () => {
    setUp("10.0.1.5");
    const first = read("conflist");
    expect(setUp("10.0.1.5").status).toBe(0);
    expect(read("conflist")).toBe(first);
    expect(read("log").match(/link add/g)).toHaveLength(1);
  });

  it("replaces a file that a crash left empty", () => {
    writeFileSync(path("conflist"), "");
    expect(setUp("10.0.1.5").status).toBe(0);
    expect(JSON.parse(read("conflist"))).toEqual(conflist({ ...fresh, mtu: 1430 }));
  });

  it("fails and writes nothing if no interface has the node's address", () => {
    expect(setUp("10.9.9.9")).toMatchObject({ status: 1, stderr: expect.stringContaining("no interface has the node address '10.9.9.9'") });
    expect(existsSync(path("conflist"))).toBe(false);
  });
});
