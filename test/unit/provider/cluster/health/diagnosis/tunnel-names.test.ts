import { expect, it } from "vitest";
import { diagnose } from "../../../../../../provider/cluster/health/diagnosis/diagnose.js";
import { record } from "../../../../../../provider/cluster/lifecycle/facts/node-status.js";
import { evidence, node } from "./evidence.js";

const at = (...addresses: readonly string[]) =>
  addresses.map((address, n) => {
    const worker = node(`demo-w-${n}`);
    return { ...worker, status: { ...record(worker.status), addresses: [{ type: "InternalIP", address }] } };
  });
const found = (...args: Parameters<typeof evidence>) => diagnose(evidence(...args)).filter(({ text }) => text.includes("tunnels"));

it("names the nodes whose addresses differ only in the place of a dot", () => {
  expect(found({ nodes: at("10.98.1.23", "10.98.1.24", "10.98.12.3") })).toMatchObject([
    { sureness: "likely", evidence: ["demo-w-0 (10.98.1.23), demo-w-2 (10.98.12.3)"] },
  ]);
});

it("ignores other addresses, a replacement at the same address, and other pod networks", () => {
  expect(found({ nodes: at("10.98.1.23", "10.98.1.32", "10.98.1.23") })).toEqual([]);
  expect(found({ nodes: at("10.98.1.23", "10.98.12.3"), cni: "cilium" })).toEqual([]);
});
