// A project's service accounts and access keys.
import { call, useApi } from "../kit/api.js";
import { Dialog, Input } from "../kit/dialog.js";
import { dateTime } from "../kit/format.js";
import { Card, Code, Page, Show, Table } from "../kit/layout.js";
import { useMay } from "../kit/self.js";

const roles = ["viewer", "developer", "admin"] as const;

const Secret = ({ id, secret }: { readonly id: string; readonly secret: string }) => (
  <>
    <p>Copy the secret now. It is not shown again.</p>
    <Code
      name="Key"
      text={`export AWS_ENDPOINT_URL=${location.origin}\nexport AWS_ACCESS_KEY_ID=${id}\nexport AWS_SECRET_ACCESS_KEY=${secret}`}
    />
  </>
);

export function KeysPage({ project }: { readonly project: string }) {
  const may = useMay("change-keys", project);
  const accounts = useApi("GET /projects/{project}/service-accounts", { project });
  const keys = useApi("GET /projects/{project}/keys", may ? { project } : null);
  const reload = (): void => [accounts, keys].forEach((one) => void one.reload());
  const add = async (value: (name: string) => string): Promise<undefined> => {
    const name = value("name");
    const role = value("role") as (typeof roles)[number];
    // The route would change the role of an existing account.
    if (accounts.data?.items.some((one) => one.name === name)) throw new Error(`The service account ${name} already exists.`);
    await call("PUT /projects/{project}/service-accounts/{name}", { project, name, body: { role } });
  };
  const buttonsOf = ({ name }: { readonly name: string }) =>
    may && (
      <>
        <Dialog
          label="Create key"
          title={`Create key for ${name}`}
          style="small"
          act={async () => <Secret {...(await call("POST /projects/{project}/service-accounts/{name}/keys", { project, name }))} />}
          done={reload}
        >
          <p>The key does not expire.</p>
        </Dialog>
        <Dialog
          label="Delete"
          title={`Delete ${name}`}
          style="small danger"
          act={async () => void (await call("DELETE /projects/{project}/service-accounts/{name}", { project, name }))}
          done={reload}
        >
          <p>Its keys stop working.</p>
        </Dialog>
      </>
    );
  const adder = may && (
    <Dialog label="Add service account" title="Add service account" submit="Add" style="primary" act={add} done={reload}>
      <Input name="name" label="Name" />
      <Input name="role" label="Role" options={roles} />
    </Dialog>
  );
  return (
    <Page title="Keys" actions={adder}>
      <p class="lead">
        Service accounts are for programs. People get 12-hour keys from <code>honest-paas login</code>.
      </p>
      <Card title="Service accounts">
        <Show of={accounts}>
          {({ items }) => (
            <Table
              name="Service accounts"
              rows={items}
              empty="The project has no service accounts."
              columns={[
                ["Name", ({ name }) => <strong>{name}</strong>],
                ["Roles", ({ role, other_roles: others }) => [role, ...others].join(", ")],
                ["ARN", ({ arn }) => <code>{arn}</code>],
                ["Actions", buttonsOf, "buttons"],
              ]}
            />
          )}
        </Show>
      </Card>
      {may && (
        <Card title="Access keys">
          <Show of={keys}>
            {({ items }) => (
              <Table
                name="Access keys"
                rows={items}
                empty="The project has no valid keys."
                columns={[
                  ["ID", ({ id }) => <code>{id}</code>],
                  ["Of", ({ principal }) => principal],
                  ["Created", ({ created_at: time }) => dateTime(time)],
                  ["Expires", ({ expires_at: time }) => (time ? dateTime(time) : "Never")],
                  [
                    "Actions",
                    ({ id }) => (
                      <Dialog
                        label="Revoke"
                        title={`Revoke ${id}`}
                        style="small danger"
                        act={async () => void (await call("DELETE /projects/{project}/keys/{id}", { project, id }))}
                        done={reload}
                      >
                        <p>It stops working within two seconds.</p>
                      </Dialog>
                    ),
                    "buttons",
                  ],
                ]}
              />
            )}
          </Show>
        </Card>
      )}
    </Page>
  );
}
