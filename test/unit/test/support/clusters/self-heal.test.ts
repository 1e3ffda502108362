import { describe, expect, it } from "vitest";
import { atOnce, turnsIn } from "../../../../support/clusters/self-heal.js";

const journal = (node: string, ...rows: readonly (readonly [at: number, words: string])[]) =>
  turnsIn(
    node,
    rows.map(([at, words]) => `${at}.250000 ${node} python3[7]: ${words}`),
  );

describe("repairs, read from the agents' journals", () => {
  const a = journal("a", [10, "Healing: kubelet was stopped"], [20, "Healing: again"], [30, "Healed: kubelet works again"]);

  it("last from the first try until the part works", () => {
    expect(a).toEqual([{ node: "a", from: 10_250, to: 30_250 }]);
  });

  it("are at once when one begins before the other ends", () => {
    const early = journal("b", [29, "Healing: etcd was stopped"], [40, "Healed: etcd works again"]);
    const late = journal("b", [31, "Healing: etcd was stopped"], [40, "Healed: etcd works again"]);
    expect(atOnce([...a, ...early])).toHaveLength(1);
    expect(atOnce([...a, ...late])).toEqual([]);
  });

  it("are none of a machine that heard no API and went on alone", () => {
    const alone = [12, "cannot acquire the repair lease (refused); repairing without it"] as const;
    expect(journal("c", alone, [12, "Healing: etcd was stopped"], [15, "Healed: etcd works again"])).toEqual([]);
  });
});
