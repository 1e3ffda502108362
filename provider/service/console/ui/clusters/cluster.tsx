// The page of one cluster.
import { call, useApi } from "../kit/api.js";
import { Confirm, Dialog } from "../kit/dialog.js";
import { count, dateTime, percent } from "../kit/format.js";
import { Card, Empty, Facts, None, Notice, Page, Show } from "../kit/layout.js";
import { Link } from "../kit/router.js";
import { useMay } from "../kit/self.js";
import { Status } from "../kit/signs.js";
import { Leave } from "./leave.js";
import { Monthly } from "./list.js";
import { Picture } from "./picture.js";
import { Progress, type Stream, useStream } from "./progress.js";
import { Access, Addons, Backups, Groups, Hcl, History, type TabProps } from "./tabs.js";
import { type At, clusterPath, clustersPath, concernsOf, everythingIn, isBusy, workersOf } from "./types.js";

function Overview({ at, cluster, stream }: TabProps & { readonly stream: Stream }) {
  const busy = everythingIn(cluster).some(isBusy);
  const blocks = useApi("GET /projects/{project}/clusters/{cluster}/blocks", at, { every: busy ? 2_000 : 30_000, after: stream.changes });
  const { spec, mode, availability, cost, endpoint, created_at: created } = cluster;
  return (
    <>
      <div class="card">
        <Facts
          of={[
            ["Kubernetes", spec.version],
            ["Control plane", `${spec.control_plane?.replicas ?? 1} ${mode}`],
            ["Workers", workersOf(cluster)],
            ["Availability, 30 days", availability === null ? <None /> : percent(availability)],
            ["Per month", <Monthly of={cost} />],
            ["Created", dateTime(created)],
            ["Endpoint", endpoint ? <code class="wraps">{endpoint}</code> : <None />],
          ]}
        />
      </div>
      <div class="columns wide-first">
        <Card title="Blocks">
          <Show of={blocks}>{(data) => <Picture of={data} />}</Show>
        </Card>
        <Progress at={at} stream={stream} busy={busy} />
      </div>
    </>
  );
}

const Configuration = (props: TabProps) => (
  <>
    <Hcl {...props} />
    {useMay("export-clusters", props.at.project) && <Leave at={props.at} />}
  </>
);

const tabs = [
  ["", "Overview", Overview],
  ["node-groups", "Node groups", Groups],
  ["addons", "Addons", Addons],
  ["backups", "Backups", Backups],
  ["access", "Access", Access],
  ["history", "History", History],
  ["hcl", "HCL", Configuration],
] as const;

export function ClusterPage({ at, tab }: { readonly at: At; readonly tab: string }) {
  const stream = useStream(at);
  const loaded = useApi("GET /projects/{project}/clusters/{cluster}", at, { every: 30_000, after: stream.changes });
  const may = useMay("change-clusters", at.project);
  const { data: cluster } = loaded;
  const above = [["Clusters", clustersPath(at.project)]] as const;
  if (stream.deleted || loaded.error?.status === 404)
    return (
      <Page title={at.cluster} above={above}>
        <div class="card" role="status">
          <Empty title={cluster ? "The cluster was deleted" : "The project has no such cluster"} />
        </div>
      </Page>
    );
  const [, , Tab] = tabs.find(([name]) => name === tab) ?? tabs[0];
  const actions = may && cluster && cluster.status !== "DELETING" && (
    <>
      <Dialog
        label="Delete"
        title={`Delete ${at.cluster}`}
        style="danger"
        act={async () => void (await call("DELETE /projects/{project}/clusters/{cluster}", { ...at, query: { cascade: true } }))}
        done={loaded.reload}
      >
        <p>This deletes the control plane, {count(workersOf(cluster), "worker")} and all data in etcd. It cannot be undone.</p>
        <Confirm name={at.cluster} />
      </Dialog>
      <Link class="button primary" to={clusterPath(at, "change")}>
        Change
      </Link>
    </>
  );
  return (
    <Page
      title={at.cluster}
      above={above}
      beside={<span role="status">{cluster && <Status of={cluster.status} />}</span>}
      actions={actions}
    >
      <nav class="tabs" aria-label="Cluster">
        {tabs.map(([name, title, own]) => (
          <Link key={name} to={clusterPath(at, ...(name ? [name] : []))} current={own === Tab}>
            {title}
          </Link>
        ))}
      </nav>
      <Show of={loaded}>
        {(data) => (
          <>
            {concernsOf(data).map(({ tone, text }) => (
              <Notice key={text} tone={tone}>
                {text}
              </Notice>
            ))}
            <Tab at={at} cluster={data} stream={stream} />
          </>
        )}
      </Show>
    </Page>
  );
}
