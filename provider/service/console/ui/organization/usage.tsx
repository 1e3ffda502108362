// Cost by day, quotas and invoices.
import { useMemo, useState } from "preact/hooks";
import { quotaLabels } from "../clusters/difference.js";
import { type AnswerOf, type Loaded, urlOf, useApi } from "../kit/api.js";
import { money, number } from "../kit/format.js";
import { Card, Meter, None, Notice, Page, Show, Table } from "../kit/layout.js";
import { Badge } from "../kit/signs.js";
import { CostPlot, type Series } from "./cost-plot.js";

type Usage = AnswerOf<"GET /organization/usage">;
type Item = Usage["items"][number];

const colours = 6;
const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

/** The dearest first. Those that the colours cannot tell apart become one. */
function seriesOf({ month, items }: Usage, nameOf: (item: Item) => string): readonly Series[] {
  const days = new Date(Date.UTC(Number(month.slice(0, 4)), Number(month.slice(5)), 0)).getUTCDate();
  const byName = new Map<string, number[]>();
  for (const item of items) {
    const costs = byName.get(nameOf(item)) ?? Array<number>(days).fill(0);
    const at = Number(item.day.slice(8)) - 1;
    costs[at] = (costs[at] ?? 0) + Number(item.cost);
    byName.set(nameOf(item), costs);
  }
  const all = [...byName].map(([name, costs]) => ({ name, costs })).sort((a, b) => sum(b.costs) - sum(a.costs));
  if (all.length <= colours) return all;
  const rest = all.slice(colours - 1);
  const costs = Array.from({ length: days }, (_none, at) => sum(rest.map((one) => one.costs[at] ?? 0)));
  return [...all.slice(0, colours - 1), { name: `${rest.length} others`, costs }];
}

function Costs({ usage, nameOf }: { readonly usage: Usage; readonly nameOf: (item: Item) => string }) {
  const series = useMemo(() => seriesOf(usage, nameOf), [usage, nameOf]);
  const { currency, total, unpriced, items } = usage;
  if (currency === null) return <p class="empty">The operator has set no prices for this month.</p>;
  if (items.length === 0) return <p class="empty">Nothing was used in this month.</p>;
  const days = (series[0]?.costs ?? []).map((_cost, at) => at).filter((at) => series.some(({ costs }) => costs[at] !== 0));
  return (
    <>
      <p class="price">
        <strong>{money(total, currency)}</strong> <span class="muted">in total</span>
      </p>
      {unpriced.length > 0 && <Notice tone="warn">Used without a price: {unpriced.join(", ")}.</Notice>}
      <CostPlot series={series} currency={currency} />
      <details>
        <summary>As a table</summary>
        <Table
          name="Cost by day"
          rows={days}
          empty={null}
          columns={[
            ["Day (UTC)", (at) => at + 1],
            ...series.map(({ name, costs }) => [name, (at: number) => money(costs[at] ?? 0, currency), "number"] as const),
          ]}
        />
      </details>
    </>
  );
}

const monthName = (month: string): string =>
  new Date(`${month}-01T00:00Z`).toLocaleString(undefined, { month: "long", year: "numeric", timeZone: "UTC" });

function lastMonths(): readonly string[] {
  const now = new Date();
  return Array.from({ length: 13 }, (_none, n) =>
    new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - n)).toISOString().slice(0, 7),
  );
}

interface CostCardProps {
  readonly title: string;
  readonly usage: Loaded<Usage>;
  readonly nameOf: (item: Item) => string;
  readonly onMonth: (month: string) => void;
}

function CostCard({ title, usage, nameOf, onMonth }: CostCardProps) {
  const months = (
    <select aria-label="Month" onChange={(event) => onMonth(event.currentTarget.value)}>
      {lastMonths().map((month) => (
        <option key={month} value={month}>
          {monthName(month)}
        </option>
      ))}
    </select>
  );
  return (
    <Card title={title} actions={months}>
      <Show of={usage}>{(data) => <Costs usage={data} nameOf={nameOf} />}</Show>
    </Card>
  );
}

export const Quotas = ({ of }: { readonly of: AnswerOf<"GET /projects/{project}/quota">["items"] }) => (
  <dl class="quota">
    {of.map(({ name, used, limit }) => (
      <div key={name}>
        <dt>{quotaLabels[name]}</dt>
        <dd>
          <span>
            {number(used)} <span class="muted">{limit === null ? "without a limit" : `of ${number(limit)}`}</span>
          </span>
          {limit !== null && <Meter used={used} limit={limit} />}
        </dd>
      </div>
    ))}
  </dl>
);

const byCluster = ({ cluster }: Item): string => cluster ?? "Network and addresses";
const byProject = ({ project }: Item): string => project;

export function UsagePage({ project }: { readonly project: string }) {
  const [month, setMonth] = useState<string>();
  const usage = useApi("GET /projects/{project}/usage", { project, query: { month } });
  return (
    <Page title="Usage">
      <CostCard title="Cost by day and cluster" usage={usage} nameOf={byCluster} onMonth={setMonth} />
      <Card title="Quota">
        <Show of={useApi("GET /projects/{project}/quota", { project })}>{({ items }) => <Quotas of={items} />}</Show>
        <p class="hint">A node group counts at its maximum size plus its surge.</p>
      </Card>
    </Page>
  );
}

export function BillingPage() {
  const [month, setMonth] = useState<string>();
  const usage = useApi("GET /organization/usage", { query: { month } });
  return (
    <Page title="Billing">
      <CostCard title="Cost by day and project" usage={usage} nameOf={byProject} onMonth={setMonth} />
      <Card title="Invoices">
        <Show of={useApi("GET /organization/invoices", {})}>
          {({ items }) => (
            <Table
              name="Invoices"
              rows={items}
              empty="There are no invoices yet."
              columns={[
                ["Month", (one) => monthName(one.month)],
                ["Number", (one) => one.number ?? <None />],
                ["State", (one) => (one.closed_at ? <Badge tone="good">Closed</Badge> : <Badge tone="idle">Open</Badge>)],
                ["Amount", (one) => money(one.amount_due, one.currency), "number"],
                [
                  "Export",
                  (one) => (
                    <a href={urlOf("GET /organization/invoices/{month}/focus", { month: one.month })} download>
                      FOCUS CSV<span class="unseen"> of {monthName(one.month)}</span>
                    </a>
                  ),
                  "buttons",
                ],
              ]}
            />
          )}
        </Show>
      </Card>
    </Page>
  );
}
