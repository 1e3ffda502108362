// Finds nodes to which kube-router gives one tunnel. Pure.
import { internalAddress } from "../../lifecycle/facts/node-status.js";
import { tunnelDigits } from "../../lifecycle/facts/tunnel-name.js";
import type { Evidence, Finding } from "./evidence.js";

export function ofTunnelNames({ cni, nodes }: Evidence): readonly Finding[] {
  if (cni !== "kube-router") return [];
  const byDigits = new Map<string, { readonly name: string; readonly address: string }[]>();
  for (const node of nodes) {
    const address = internalAddress(node) ?? "";
    const digits = tunnelDigits(address);
    byDigits.set(digits, [...(byDigits.get(digits) ?? []), { name: node.metadata.name, address }]);
  }
  return [...byDigits.values()]
    .filter((group) => new Set(group.map(({ address }) => address)).size > 1)
    .map((group) => ({
      cause: "cni",
      sureness: "likely",
      text: "kube-router gives the tunnels to several nodes the same name, so encapsulated pod traffic reaches only one of them.",
      evidence: [group.map(({ name, address }) => `${name} (${address})`).join(", ")],
      fix: ["Replace one of these workers, so that it gets another address. Addresses must differ in more than the place of a dot."],
    }));
}
