// A project's clusters.
import { useState } from "preact/hooks";
import { call, useLoad } from "../kit/api.js";
import { count, money, number, percent } from "../kit/format.js";
import { Empty, None, Page, Show, Table } from "../kit/layout.js";
import { Link } from "../kit/router.js";
import { useMay } from "../kit/self.js";
import { Sign, Status } from "../kit/signs.js";
import { type Cluster, clusterPath, concernsOf, workersOf } from "./types.js";

async function allClusters(project: string): Promise<readonly Cluster[]> {
  const all: Cluster[] = [];
  for (let after: string | undefined = ""; after !== undefined; ) {
    const page: { items: Cluster[]; next?: string } = await call("GET /projects/{project}/clusters", {
      project,
      query: { after, limit: 100 },
    });
    all.push(...page.items);
    after = page.next;
  }
  return all;
}

export const Monthly = ({ of: cost }: { readonly of: Cluster["cost"] }) =>
  cost?.monthly == null ? <None /> : `${cost.unpriced.length > 0 ? "≥ " : ""}${money(cost.monthly, cost.currency)}`;

function Attention({ cluster }: { readonly cluster: Cluster }) {
  const [first, ...others] = concernsOf(cluster);
  if (!first) return <None />;
  return (
    <span class="concern">
      <Sign tone={first.tone} />
      <span>{others.length > 0 ? `${first.text} (and ${others.length} more)` : first.text}</span>
    </span>
  );
}

export function ClusterList({ project }: { readonly project: string }) {
  const clusters = useLoad(project, () => allClusters(project), { every: 10_000 });
  const [filter, setFilter] = useState("");
  const create = useMay("change-clusters", project) && (
    <Link class="button primary" to={["projects", project, "new"]}>
      Create cluster
    </Link>
  );
  return (
    <Page title="Clusters" actions={clusters.data?.length !== 0 && create}>
      <Show of={clusters}>
        {(all) =>
          all.length === 0 ? (
            <div class="card">
              <Empty title="No clusters yet">
                <p>You see Terraform's plan and the price before anything is created.</p>
                {create}
              </Empty>
            </div>
          ) : (
            <div class="card">
              <div class="card-head">
                <p class="muted">
                  {count(all.length, "cluster")} ·{" "}
                  {count(
                    all.reduce((sum, one) => sum + workersOf(one), 0),
                    "worker",
                  )}{" "}
                  · {all.filter((one) => concernsOf(one).length > 0).length} to look at
                </p>
                <input
                  type="search"
                  aria-label="Filter by name"
                  placeholder="Filter by name"
                  onInput={(event) => setFilter(event.currentTarget.value)}
                />
              </div>
              <Table
                name="Clusters"
                rows={all.filter(({ name }) => name.toLowerCase().includes(filter.trim().toLowerCase()))}
                empty="No cluster has such a name."
                columns={[
                  [
                    "Name",
                    ({ name }) => (
                      <Link class="name" to={clusterPath({ project, cluster: name })}>
                        {name}
                      </Link>
                    ),
                  ],
                  ["Status", ({ status }) => <Status of={status} />],
                  ["Version", ({ spec }) => spec.version],
                  ["Control plane", ({ spec, mode }) => `${spec.control_plane?.replicas ?? 1} ${mode}`],
                  ["Workers", (one) => number(workersOf(one)), "number"],
                  ["Availability", ({ availability }) => (availability === null ? <None /> : percent(availability)), "number"],
                  ["Per month", ({ cost }) => <Monthly of={cost} />, "number"],
                  ["Needs attention", (one) => <Attention cluster={one} />],
                ]}
              />
            </div>
          )
        }
      </Show>
    </Page>
  );
}
