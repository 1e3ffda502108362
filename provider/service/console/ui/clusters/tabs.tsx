// The tabs of a cluster, besides its overview.
import { useApi } from "../kit/api.js";
import { actorName, count, dateTime, number, words } from "../kit/format.js";
import { Card, Code, Facts, None, Show, Table } from "../kit/layout.js";
import { Status } from "../kit/signs.js";
import type { At, Cluster } from "./types.js";

export interface TabProps {
  readonly at: At;
  readonly cluster: Cluster;
}

export const Chips = ({ of }: { readonly of: readonly string[] }) =>
  of.length === 0 ? (
    <None />
  ) : (
    <span class="chips">
      {of.map((text) => (
        <code key={text}>{text}</code>
      ))}
    </span>
  );

export const Groups = ({ cluster }: TabProps) => (
  <Card title="Node groups">
    <Table
      name="Node groups"
      rows={cluster.node_groups}
      empty="The cluster has no node groups, so it runs no workloads."
      columns={[
        ["Name", ({ name }) => <strong>{name}</strong>],
        ["Status", ({ status }) => <Status of={status} />],
        ["Ready", ({ ready_nodes: ready, spec }) => `${ready ?? "?"} of ${spec.scaling_config?.desired_size}`, "number"],
        ["Range", ({ spec }) => `${spec.scaling_config?.min_size} to ${spec.scaling_config?.max_size}`, "number"],
        ["Instance type", ({ spec }) => spec.instance_type],
        ["Version", ({ spec }) => spec.version],
        ["Zones", ({ spec }) => spec.zones?.join(", ")],
        ["Labels", ({ spec }) => <Chips of={Object.entries(spec.labels ?? {}).map((pair) => pair.join("="))} />],
        ["Taints", ({ spec }) => <Chips of={(spec.taint ?? []).map(({ key, effect }) => `${key}:${effect}`)} />],
      ]}
    />
  </Card>
);

export const Addons = ({ cluster }: TabProps) => (
  <Card title="Addons">
    <Table
      name="Addons"
      rows={cluster.addons}
      empty="No addons are installed. CoreDNS and kube-proxy are part of every cluster."
      columns={[
        ["Name", ({ name }) => <strong>{name}</strong>],
        ["Status", ({ status }) => <Status of={status} />],
        ["Version", ({ spec }) => spec.addon_version],
        ["Values", ({ spec }) => (spec.configuration_values ? <pre class="wraps">{spec.configuration_values}</pre> : <None />)],
      ]}
    />
  </Card>
);

export const Backups = ({ at }: TabProps) => (
  <Card title="etcd snapshots">
    <Show of={useApi("GET /projects/{project}/clusters/{cluster}/backups", at, { every: 60_000 })}>
      {({ schedule, keep, drill_every: drill, uploaded, items }) => (
        <>
          <Facts
            of={[
              ["Taken every", schedule],
              ["Kept on each node", count(keep, "snapshot")],
              ["Restore tested every", drill],
              ["Copied to object storage", uploaded ? "Yes" : "No"],
            ]}
          />
          <Table
            name="Snapshots"
            rows={items}
            empty="The last health check saw no snapshot."
            columns={[
              ["Taken", ({ taken_at: time }) => dateTime(time)],
              ["Node", ({ node }) => node],
              ["Size", ({ size }) => (size === null ? <None /> : `${number(size / 2 ** 20)} MiB`), "number"],
              ["ID", ({ id }) => <code>{id}</code>],
            ]}
          />
        </>
      )}
    </Show>
  </Card>
);

export const Access = ({ at }: TabProps) => (
  <Show of={useApi("GET /projects/{project}/clusters/{cluster}/access", at)}>
    {({ region, entries, identity_providers: providers }) => (
      <>
        <Card title="Connect">
          <p>
            With a key of this project, or after <code>honest-paas login</code>:
          </p>
          <Code
            name="Commands"
            text={`aws eks update-kubeconfig --name ${at.cluster} --region ${region} --endpoint-url ${location.origin}\nkubectl get nodes`}
          />
        </Card>
        <Card title="Access entries">
          <p class="muted">A role in the project applies here too: admin is cluster-admin, developer is edit, and viewer is view.</p>
          <Table
            name="Access entries"
            rows={entries}
            empty="The cluster has no access entries."
            columns={[
              ["Principal", ({ principal }) => <code class="wraps">{principal}</code>],
              [
                "Roles",
                ({ roles }) => (
                  <Chips
                    of={roles.map(({ cluster_role: role, namespaces }) => (namespaces ? `${role} in ${namespaces.join(", ")}` : role))}
                  />
                ),
              ],
              ["Groups", ({ groups }) => <Chips of={groups} />],
            ]}
          />
        </Card>
        <Card title="Identity providers">
          <Table
            name="Identity providers"
            rows={providers}
            empty="The cluster has no OIDC identity provider of its own."
            columns={[
              ["Name", ({ name }) => name],
              ["Status", ({ status }) => <Status of={status} />],
              ["Issuer", ({ issuer }) => issuer],
            ]}
          />
        </Card>
      </>
    )}
  </Show>
);

export const History = ({ at }: TabProps) => (
  <Card title="History">
    <Show of={useApi("GET /projects/{project}/clusters/{cluster}/history", at, { every: 10_000 })}>
      {({ items }) => (
        <Table
          name="History"
          rows={items}
          empty="Nothing has changed yet."
          columns={[
            ["When", ({ at: time }) => dateTime(time)],
            ["Who", ({ actor }) => actorName(actor)],
            ["Request", ({ operation, target }) => `${words(operation)} ${target.split("/").slice(1).join("/")}`],
            [
              "Updates",
              ({ updates }) =>
                updates.map(({ resource, status, values, issues }) => (
                  <p key={resource}>
                    <Status of={status} /> {resource} <Chips of={values} /> {issues.map(({ message }) => message).join(" ")}
                  </p>
                )),
            ],
          ]}
        />
      )}
    </Show>
  </Card>
);

export const Hcl = ({ at }: TabProps) => (
  <Card title="main.tf">
    <p class="muted">The service runs exactly this configuration. The operator's secrets are hidden here.</p>
    <Show of={useApi("GET /projects/{project}/clusters/{cluster}/hcl", at)}>{({ hcl }) => <Code name="HCL" text={hcl} />}</Show>
  </Card>
);
