// The organization's members, role bindings, issuers and quota.
import { Chips } from "../clusters/tabs.js";
import { type BodyOf, call, useApi } from "../kit/api.js";
import { Dialog, Input } from "../kit/dialog.js";
import { dateTime } from "../kit/format.js";
import { Card, Page, Show, Table } from "../kit/layout.js";
import { useMay } from "../kit/self.js";
import { Quotas } from "./usage.js";

const roleName = ({ role, project }: { readonly role: string; readonly project: string | null }): string =>
  project === null ? role : `${role} of ${project}`;

const declared = <span class="muted">Set by the operator</span>;

export function MembersPage() {
  const may = useMay("change-organization");
  const organization = useApi("GET /organization", {});
  const members = useApi("GET /organization/members", {});
  const bindings = useApi("GET /organization/bindings", {});
  const issuers = useApi("GET /organization/issuers", {});
  const reload = (): void => [members, bindings, issuers].forEach((one) => void one.reload());
  const remover = (label: string, name: string, effect: string, remove: () => Promise<unknown>) =>
    may && (
      <Dialog label={label} title={`${label} ${name}`} style="small danger" act={async () => void (await remove())} done={reload}>
        <p>{effect}</p>
      </Dialog>
    );

  const issuerNames = issuers.data?.items.map(({ name }) => name) ?? [];
  const inProjects = (organization.data?.projects ?? []).flatMap(({ name }) =>
    ["viewer", "developer", "admin"].map((role) => `${role} of ${name}`),
  );
  const bind = async (value: (name: string) => string): Promise<undefined> => {
    const [role, project] = value("role").split(" of ") as [BodyOf<"POST /organization/bindings">["role"], string?];
    await call("POST /organization/bindings", {
      body: { issuer: value("issuer"), group: value("group"), role, ...(project ? { project } : {}) },
    });
  };
  const binder = may && issuerNames.length > 0 && (
    <Dialog label="Add role binding" title="Add role binding" submit="Add" act={bind} done={reload}>
      <Input name="issuer" label="Issuer" options={issuerNames} />
      <Input name="group" label="Group" />
      <Input name="role" label="Role" options={[...inProjects, "auditor", "billing", "owner"]} />
    </Dialog>
  );

  const hosts = organization.data?.issuer_hosts ?? [];
  const putIssuer = async (value: (name: string) => string): Promise<undefined> => {
    const secret = value("secret") ? { client_secret: value("secret") } : {};
    await call("PUT /organization/issuers/{name}", {
      name: value("name"),
      body: { url: value("url"), client_id: value("client"), ...secret },
    });
  };
  const issuerAdder = may && hosts.length > 0 && (
    <Dialog label="Add issuer" title="Add issuer" submit="Add" act={putIssuer} done={reload}>
      <Input name="name" label="Name" />
      <Input name="url" label="URL" hint={`The operator allows ${hosts.join(", ")}.`} />
      <Input name="client" label="Client ID" />
      <Input name="secret" label="Client secret" hint="Leave it empty for a public client." optional secret />
    </Dialog>
  );

  return (
    <Page title="Members">
      <p class="lead">People sign in at an issuer, and get the roles that are bound to their groups.</p>
      <Card title="People">
        <Show of={members}>
          {({ items }) => (
            <Table
              name="People"
              rows={items}
              empty="No person has signed in yet."
              columns={[
                ["Name", ({ name }) => <strong>{name}</strong>],
                ["Identity", ({ principal }) => <code class="wraps">{principal}</code>],
                ["Roles", ({ roles }) => <Chips of={roles.map(roleName)} />],
                ["Last sign-in", ({ signed_in_at: time }) => dateTime(time)],
                [
                  "Actions",
                  ({ id, name }) =>
                    remover(
                      "Sign out",
                      name,
                      "Their sessions and keys end. They can sign in again while a group of theirs has a role.",
                      () => call("DELETE /organization/members/{id}", { id }),
                    ),
                  "buttons",
                ],
              ]}
            />
          )}
        </Show>
      </Card>
      <Card title="Role bindings" actions={binder}>
        <Show of={bindings}>
          {({ items }) => (
            <Table
              name="Role bindings"
              rows={items}
              empty="No group has a role."
              columns={[
                ["Group", ({ group }) => <strong>{group}</strong>],
                ["Issuer", ({ issuer }) => issuer],
                ["Role", roleName],
                [
                  "Actions",
                  (one) =>
                    one.declared
                      ? declared
                      : remover("Remove", `${roleName(one)} from ${one.group}`, "Its members lose the role at once.", () =>
                          call("DELETE /organization/bindings/{id}", { id: one.id }),
                        ),
                  "buttons",
                ],
              ]}
            />
          )}
        </Show>
      </Card>
      <Card title="Issuers" actions={issuerAdder}>
        <Show of={issuers}>
          {({ items }) => (
            <Table
              name="Issuers"
              rows={items}
              empty={
                hosts.length > 0
                  ? "The organization has no OpenID Connect issuer."
                  : "The operator has not set up an OpenID Connect issuer."
              }
              columns={[
                ["Name", ({ name }) => <strong>{name}</strong>],
                ["URL", ({ url }) => url],
                [
                  "Redirect URI",
                  (one) => (one.sign_in ? <code class="wraps">{location.origin + one.redirect_path}</code> : "For workloads only"),
                ],
                [
                  "Actions",
                  (one) =>
                    one.declared
                      ? declared
                      : remover("Delete", one.name, "Its role bindings, and the sessions and keys of its people, are deleted too.", () =>
                          call("DELETE /organization/issuers/{name}", { name: one.name }),
                        ),
                  "buttons",
                ],
              ]}
            />
          )}
        </Show>
      </Card>
      <Card title="Quota of the organization">
        <Show of={organization}>{({ quota }) => <Quotas of={quota} />}</Show>
      </Card>
    </Page>
  );
}
