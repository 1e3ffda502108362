// What a draft does to the price and to the quota.
import { money, number } from "../kit/format.js";
import { Meter, Notice } from "../kit/layout.js";
import { Monthly } from "./list.js";
import type { Preview } from "./types.js";

export const quotaLabels: Readonly<Record<Preview["quota"][number]["name"], string>> = {
  clusters: "Clusters",
  machines: "Machines",
  cpus: "CPUs",
  memory_gib: "Memory, GiB",
  disk_gib: "Disks, GiB",
  addresses: "Addresses",
};

function Price({ before, after }: Preview["cost"]) {
  if (after?.monthly == null) return <p class="muted">The operator has set no prices for this.</p>;
  const difference = before?.monthly == null ? 0 : after.monthly - before.monthly;
  return (
    <>
      <p class="price">
        <strong>
          <Monthly of={after} />
        </strong>{" "}
        <span class="muted">
          a month{before && `, ${difference === 0 ? "as before" : `a change of ${money(difference, after.currency, true)}`}`}
        </span>
      </p>
      {after.unpriced.length > 0 && <p class="hint">Without a price: {after.unpriced.join(", ")}.</p>}
    </>
  );
}

export function Difference({ of: { cost, quota, over_quota: refusal } }: { readonly of: Preview }) {
  const shown = quota.filter(({ before, after, limit }) => before !== after || (limit !== null && after > 0));
  return (
    <>
      <Price {...cost} />
      {shown.length > 0 && (
        <dl class="quota" aria-label="Quota of the project">
          {shown.map(({ name, before, after, limit }) => (
            <div key={name}>
              <dt>{quotaLabels[name]}</dt>
              <dd>
                <span>
                  {before === after ? number(after) : `${number(before)} → ${number(after)}`}
                  <span class="muted">{limit === null ? "" : ` of ${number(limit)}`}</span>
                </span>
                {limit !== null && <Meter used={Math.min(before, after)} adding={Math.max(0, after - before)} limit={limit} />}
              </dd>
            </div>
          ))}
        </dl>
      )}
      {refusal && <Notice tone="bad">{refusal}</Notice>}
    </>
  );
}
