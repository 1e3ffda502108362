// A project's network and floating addresses.
import { clusterPath } from "../clusters/types.js";
import { call, useApi } from "../kit/api.js";
import { Dialog, Input } from "../kit/dialog.js";
import { Card, Facts, None, Notice, Page, Show, Table } from "../kit/layout.js";
import { Link } from "../kit/router.js";
import { useMay } from "../kit/self.js";
import { Status } from "../kit/signs.js";

export function NetworkPage({ project }: { readonly project: string }) {
  const may = useMay("change-clusters", project);
  const network = useApi("GET /projects/{project}/network", { project });
  const addresses = useApi("GET /projects/{project}/addresses", { project }, { every: 5_000 });
  const reserve = may && (
    <Dialog
      label="Reserve address"
      title="Reserve address"
      submit="Reserve"
      act={async (value) => void (await call("POST /projects/{project}/addresses", { project, body: { name: value("name") } }))}
      done={addresses.reload}
    >
      <Input name="name" label="Name" hint="It is billed until you release it. A new cluster can take it as its endpoint." />
    </Dialog>
  );
  return (
    <Page title="Network">
      <Card title="Shared network">
        {network.error?.status === 404 ? (
          <p class="muted">The service manages no shared network for this project.</p>
        ) : (
          <Show of={network}>
            {({ status, cidr, network_id: id, issues }) => (
              <>
                <Facts
                  of={[
                    ["Status", <Status of={status} />],
                    ["Range", cidr],
                    ["ID", id ? <code class="wraps">{id}</code> : <None />],
                  ]}
                />
                {issues.length > 0 && <Notice tone="bad">{issues.map(({ message }) => message).join("\n")}</Notice>}
              </>
            )}
          </Show>
        )}
      </Card>
      <Card title="Floating addresses" actions={reserve}>
        <Show of={addresses}>
          {({ items }) => (
            <Table
              name="Floating addresses"
              rows={items}
              empty="No address is reserved."
              columns={[
                ["Name", ({ name }) => <strong>{name}</strong>],
                ["Status", ({ status }) => <Status of={status} />],
                ["Address", (one) => [...one.addresses, ...one.issues.map(({ message }) => message)].join(", ")],
                ["Cluster", ({ cluster }) => (cluster ? <Link to={clusterPath({ project, cluster })}>{cluster}</Link> : <None />)],
                [
                  "Actions",
                  ({ name, cluster }) =>
                    may &&
                    cluster === null && (
                      <Dialog
                        label="Release"
                        title={`Release ${name}`}
                        style="small danger"
                        act={async () => void (await call("DELETE /projects/{project}/addresses/{name}", { project, name }))}
                        done={addresses.reload}
                      >
                        <p>You may not get the same address again.</p>
                      </Dialog>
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
