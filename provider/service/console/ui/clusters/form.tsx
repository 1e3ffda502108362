// The form that creates or changes a cluster, with a live picture and price.
import { useState } from "preact/hooks";
import { withValue } from "../../../core/paths.js";
import { call, useAction, useApi } from "../kit/api.js";
import { Card, Failure, Labelled, Page, Show } from "../kit/layout.js";
import { navigate } from "../kit/router.js";
import { Difference } from "./difference.js";
import { dropDraft, storeDraft, storedDraft } from "./drafts.js";
import { Fields } from "./fields.js";
import { AddonsForm, GroupsForm, newGroup } from "./form-parts.js";
import { Picture } from "./picture.js";
import { type At, type Choices, type Cluster, clusterPath, clustersPath, type Draft } from "./types.js";

const isName = (text: string): boolean => /^[0-9A-Za-z][\w-]{0,99}$/.test(text);

interface Props {
  readonly project: string;
  readonly choices: Choices;
  /** null for a new one. */
  readonly cluster: Cluster | null;
}

interface Editing {
  readonly draft: Draft;
  readonly onChange: (draft: Draft) => void;
}

/** What only a new cluster can choose. The offering and the address are tags, as in the EKS API. */
function Identity({ project, choices, draft, onChange }: Props & Editing) {
  const addresses = useApi("GET /projects/{project}/addresses", { project }).data?.items ?? [];
  const free = addresses.filter(({ status, cluster }) => status === "ACTIVE" && cluster === null).map(({ name }) => name);
  const tag = (key: string, label: string, options: readonly string[], none: string, hint: string | undefined) => {
    const set = ({ currentTarget }: Event): void =>
      onChange(withValue(draft, ["tags", key], (currentTarget as HTMLSelectElement).value || undefined) as Draft);
    return (
      options.length > 0 && (
        <Labelled label={label} hint={hint ?? ""}>
          {(id) => (
            <select id={id} value={draft.tags?.[key] ?? ""} onChange={set}>
              <option value="">{none}</option>
              {options.map((name) => (
                <option key={name}>{name}</option>
              ))}
            </select>
          )}
        </Labelled>
      )
    );
  };
  const chosen = choices.offerings.find(({ name }) => name === draft.tags?.["honest-paas/offering"]);
  return (
    <div class="fields">
      <Labelled label="Name" hint="Letters, digits, - and _.">
        {(id) => (
          <input
            id={id}
            required
            autocomplete="off"
            pattern="[0-9A-Za-z][\w\-]{0,99}"
            value={draft.name}
            onInput={(event) => onChange({ ...draft, name: event.currentTarget.value.trim() })}
          />
        )}
      </Labelled>
      {tag(
        "honest-paas/offering",
        "Offering",
        choices.offerings.map(({ name }) => name),
        "The project's default",
        chosen?.description,
      )}
      {tag("honest-paas/address", "Floating address", free, "None", "A reserved address for the API, which outlives the cluster.")}
    </div>
  );
}

function Form(props: Props) {
  const { project, choices, cluster } = props;
  const fresh: Draft = cluster ? { name: cluster.name } : { name: "", create: true, node_groups: { workers: newGroup(choices) } };
  const [draft, setDraft] = useState(() => storedDraft(project, cluster?.name ?? null) ?? fresh);
  const onChange = (next: Draft): void => {
    storeDraft(project, next);
    setDraft(next);
  };
  // The picture appears before a name is typed.
  const body = isName(draft.name) ? draft : { ...draft, name: "not-named-yet" };
  const preview = useApi("POST /projects/{project}/previews", { project, body }, { debounce: 250 });
  const action = useAction();
  const [sent, setSent] = useState<Draft | null>(null);
  const plan = (event: SubmitEvent): void => {
    event.preventDefault();
    setSent(draft);
    action.run(async () =>
      navigate(["projects", project, "plans", (await call("POST /projects/{project}/plans", { project, body: draft })).id]),
    );
  };
  const discard = (): void => {
    dropDraft(project, draft);
    navigate(cluster ? clusterPath({ project, cluster: cluster.name }) : clustersPath(project));
  };

  const hosted = preview.data?.picture.blocks.some(({ kind }) => kind === "hosted-member");
  const fields = choices.cluster.filter(({ path }) => !hosted || path.at(-1) !== "instance_type");
  const isMain = ({ path }: (typeof fields)[number]): boolean => path[0] === "version" || path[0] === "control_plane";
  const base = cluster?.spec ?? preview.data?.spec ?? {};
  const setSpec = (spec: NonNullable<Draft["spec"]>): void => {
    const { replicas = 1, zones } = spec.control_plane ?? {};
    const offered = fields.find(({ path }) => path.at(-1) === "zones")?.options?.map(String) ?? [];
    // More replicas in one zone are rarely what is meant.
    const spreads = replicas > 1 && replicas !== draft.spec?.control_plane?.replicas && !zones && base.control_plane?.zones?.length === 1;
    const all = [...new Set([...(base.control_plane?.zones ?? []), ...offered])].slice(0, replicas);
    onChange({
      ...draft,
      spec: spreads && (!cluster || base.control_plane?.replicas === 1) ? withValue(spec, ["control_plane", "zones"], all) : spec,
    });
  };
  const shared = { base, edits: draft.spec ?? {}, exists: cluster !== null, onChange: setSpec, problems: preview.error?.body.problems };
  const parts = { choices, cluster, draft, onChange };
  return (
    <form class="columns" onSubmit={plan}>
      <div>
        <Card title="Cluster">
          {!cluster && <Identity {...props} draft={draft} onChange={onChange} />}
          <Fields fields={fields.filter(isMain)} {...shared} />
          <details>
            <summary>Network, backups and upgrades</summary>
            <Fields fields={fields.filter((field) => !isMain(field))} {...shared} />
          </details>
        </Card>
        <GroupsForm {...parts} />
        <AddonsForm {...parts} />
      </div>
      <div class="sticky">
        <Card title="Preview">
          <div class={preview.error ? "outdated" : undefined} aria-busy={!preview.current}>
            <Show of={{ ...preview, error: undefined, data: preview.data ?? (preview.error && null) }}>
              {(data) =>
                data && (
                  <>
                    <Picture of={data.picture} />
                    <Difference of={data} />
                  </>
                )
              }
            </Show>
          </div>
          <Failure of={(sent === draft ? action.error : undefined) ?? preview.error} />
          <div class="actions submit">
            <button type="button" onClick={discard}>
              Discard
            </button>
            <button type="submit" class="primary" aria-busy={action.busy}>
              Review plan
            </button>
          </div>
        </Card>
      </div>
    </form>
  );
}

const explanation = (
  <p class="lead">
    Each field shows what a change of it does: it applies in place, starts a rolling update, or needs a replacement cluster.
  </p>
);

export const CreatePage = ({ project }: { readonly project: string }) => (
  <Page title="Create cluster" above={[["Clusters", clustersPath(project)]]}>
    {explanation}
    <Show of={useApi("GET /projects/{project}/choices", { project })}>
      {(choices) => <Form project={project} choices={choices} cluster={null} />}
    </Show>
  </Page>
);

export function ChangePage({ at }: { readonly at: At }) {
  const { project } = at;
  const cluster = useApi("GET /projects/{project}/clusters/{cluster}", at);
  const choices = useApi(
    "GET /projects/{project}/choices",
    cluster.data ? { project, query: { version: cluster.data.spec.version } } : null,
  );
  const above = [["Clusters", clustersPath(project)] as const, [at.cluster, clusterPath(at)] as const];
  return (
    <Page title={`Change ${at.cluster}`} above={above}>
      {explanation}
      <Show of={cluster}>
        {(data) => <Show of={choices}>{(offered) => <Form project={project} choices={offered} cluster={data} />}</Show>}
      </Show>
    </Page>
  );
}
