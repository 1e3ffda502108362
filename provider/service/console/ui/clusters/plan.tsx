// Terraform's plan for a draft, and its apply.
import { useState } from "preact/hooks";
import { type AnswerOf, call, useAction, useApi } from "../kit/api.js";
import { count, words } from "../kit/format.js";
import { Card, Failure, Notice, Page, Show, Table } from "../kit/layout.js";
import { Link, navigate } from "../kit/router.js";
import { useMay } from "../kit/self.js";
import { Status } from "../kit/signs.js";
import { Difference } from "./difference.js";
import { dropDraft, storeDraft } from "./drafts.js";
import { Picture } from "./picture.js";
import { clusterPath, clustersPath } from "./types.js";

type Plan = AnswerOf<"GET /projects/{project}/plans/{plan}">;

const Change = ({ of: { resource, address, action, steps, blocks } }: { readonly of: Plan["changes"][number] }) => (
  <div class="part">
    <div class="card-head">
      <h3>{resource.charAt(0).toUpperCase() + resource.slice(1)}</h3>
      <Status of={action} />
    </div>
    {steps.length > 0 && (
      <ul class="steps">
        {steps.map((step) => (
          <li key={step}>{step}</li>
        ))}
      </ul>
    )}
    {blocks.length > 0 && (
      <details>
        <summary>
          {count(blocks.length, "object")} in <code>{address}</code>
        </summary>
        <Table
          name={`Objects in ${address}`}
          rows={blocks}
          empty={null}
          columns={[
            ["Action", (block) => <Status of={block.action} />],
            ["Object", ({ name }) => name],
            ["Terraform type", ({ type }) => <code>{type}</code>],
          ]}
        />
      </details>
    )}
  </div>
);

function Verdict({ plan: { status, waiting, errors, changes, picture } }: { readonly plan: Plan }) {
  if (status === "planning") return <Notice tone="busy">{waiting ?? "Terraform is planning. Nothing changes until you apply."}</Notice>;
  if (status === "failed") return <Notice tone="bad">{`The plan failed. ${errors.map(({ message }) => message).join("\n")}`}</Notice>;
  if (status === "expired") return <Notice tone="warn">This plan has expired.</Notice>;
  if (status === "applied") return <Notice tone="good">This plan was applied.</Notice>;
  if (changes.length === 0)
    return <Notice tone="good">Terraform has nothing to change. An apply saves only settings of the service.</Notice>;
  const machines = (["create", "update", "replace", "delete"] as const).flatMap((action) => {
    const n = picture.blocks.filter((block) => block.kind === "machine" && block.action === action).length;
    return n === 0 ? [] : [`${words(action)} ${count(n, "machine")}.`];
  });
  const destroys = picture.blocks.some(({ action }) => action === "replace" || action === "delete");
  return <Notice tone={destroys ? "warn" : "good"}>{`The plan is ready. ${machines.join(" ") || "No machine changes."}`}</Notice>;
}

function Review({ project, plan }: { readonly project: string; readonly plan: Plan }) {
  const { id, draft, status, digest } = plan;
  const action = useAction();
  const may = useMay("change-clusters", project);
  const at = { project, cluster: draft.name };
  const stale = action.error?.body.code === "stale-plan" || status === "expired" || status === "failed";
  const apply = async (): Promise<void> => {
    await call("POST /projects/{project}/plans/{plan}/apply", { project, plan: id, body: { digest: digest ?? "" } });
    dropDraft(project, draft);
    navigate(clusterPath(at));
  };
  const again = async (): Promise<void> =>
    navigate(["projects", project, "plans", (await call("POST /projects/{project}/plans", { project, body: draft })).id], "replaceState");
  const edit = (): void => {
    storeDraft(project, draft);
    navigate(draft.create ? ["projects", project, "new"] : clusterPath(at, "change"));
  };
  const actions =
    status === "applied" || !may ? (
      <Link class="button" to={clusterPath(at)}>
        Open cluster
      </Link>
    ) : (
      <>
        <button type="button" onClick={edit}>
          Edit
        </button>
        <button
          type="button"
          class="primary"
          disabled={status === "planning"}
          aria-busy={action.busy}
          onClick={() => action.run(stale ? again : apply)}
        >
          {stale ? "Plan again" : "Apply"}
        </button>
      </>
    );
  return (
    <Page title={`Plan for ${draft.name}`} above={[["Clusters", clustersPath(project)]]} actions={actions}>
      {action.error ? <Failure of={action.error} /> : <Verdict plan={plan} />}
      <div class="columns wide-first">
        <Card title={digest ? "Blocks" : "Blocks, as forecast"}>
          <Picture of={plan.picture} />
        </Card>
        <div>
          <Card title="Price and quota">
            <Difference of={plan} />
          </Card>
          {plan.changes.length > 0 && (
            <Card title="Changes">
              {plan.changes.map((change) => (
                <Change key={change.address} of={change} />
              ))}
              <p class="hint">
                Digest <code>{digest?.slice(0, 12)}</code>. The apply is refused if the cluster changes first.
              </p>
            </Card>
          )}
        </div>
      </div>
    </Page>
  );
}

export function PlanPage({ project, id }: { readonly project: string; readonly id: string }) {
  const [planning, setPlanning] = useState(true);
  const plan = useApi("GET /projects/{project}/plans/{plan}", { project, plan: id }, { every: planning && 700 });
  if (planning && (plan.error?.status === 404 || (plan.data && plan.data.status !== "planning"))) setPlanning(false);
  const shown = <Show of={plan}>{(data) => <Review project={project} plan={data} />}</Show>;
  return plan.data ? shown : <Page title="Plan">{shown}</Page>;
}
