// The last cluster of a full shard against the first, on kwok's simulated nodes.
import { maxSlots } from "../../constructs/spec/hosted-names.js";
import { type FullShard, fillShard } from "../support/hosted/full-shard.js";
import { figures, ratios, word } from "./figures.js";
import type { Section } from "./section.js";
import { table } from "./table.js";

export type ShardFigures = Pick<FullShard, "first" | "last" | "etcdBytes" | "meter">;

const steps = ["apply", "plan"] as const;

export const fullShard: Section<ShardFigures> = {
  title: "A full shard",

  async measure({ rounds = 3, say, signal }) {
    const { first, last, etcdBytes, meter } = await fillShard({ capacity: maxSlots, timed: rounds, say, signal });
    return { first, last, etcdBytes, meter };
  },

  limits: ({ first, last, meter }) => [
    ...steps.map((step) => {
      const ratio = ratios(last[step], first[step]);
      return {
        what: `${step} of the 500th hosted cluster against the first`,
        figure: word(ratio, 2, "×"),
        value: ratio.median,
        most: 1.5,
        unit: "×",
      };
    }),
    { what: "the meter's round over 500 clusters", figure: `${meter.write.toFixed(1)} s`, value: meter.write, most: 30, unit: " s" },
  ],

  page: ({ first, last, etcdBytes, meter }) =>
    `Kubernetes' API server, controller manager and scheduler run with 100 nodes that kwok simulates, so no member really starts. Terraform applies
the CAs, the slot and the three members of the first and of the last ${first.apply.length} of ${maxSlots} clusters. The provider's own functions create those between.

${table(
  ["Step", "First clusters", "Last clusters"],
  steps.map((step) => [step, word(figures(first[step]), 1, " s"), word(figures(last[step]), 1, " s")]),
)}

The management cluster's etcd then holds ${(etcdBytes / 2 ** 20).toFixed(0)} MiB. A round of the meter over fake kubelets takes ${meter.observe.toFixed(1)} s, and
${meter.write.toFixed(1)} s when it also writes every record.`,
};
