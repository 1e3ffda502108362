// The operator's page: runner groups, versions, rollouts and clusters in trouble.
import { Chips } from "../clusters/tabs.js";
import { type AnswerOf, call, useAction, useApi } from "../kit/api.js";
import { Dialog, Input } from "../kit/dialog.js";
import { actorName, dateTime, words } from "../kit/format.js";
import { Card, Failure, Meter, None, Notice, Page, Show, Table } from "../kit/layout.js";
import { Badge, Sign, Status, type Tone } from "../kit/signs.js";

type Rollout = AnswerOf<"GET /fleet/rollouts/{rollout}">;

const toneOfWave = ({ failed, updating, updated, clusters }: Rollout["waves"][number]): Tone =>
  failed > 0 ? "bad" : updating > 0 ? "busy" : updated === clusters ? "good" : "idle";

function OneRollout({ of, reload }: { readonly of: Rollout; readonly reload: () => void }) {
  const { id: rollout, version, status, message, started_by: actor, created_at: time, waves, problems } = of;
  const action = useAction();
  const name = version ? `Kubernetes ${version}` : of.settings ? "Projects' settings" : "Release of honest-paas";
  const button = (label: string, work: () => Promise<unknown>) => (
    <button type="button" class="small" onClick={() => action.run(() => work().then(reload))}>
      {label}
    </button>
  );
  const resume = (skip_failed: boolean) => () => call("POST /fleet/rollouts/{rollout}/resume", { rollout, body: { skip_failed } });
  return (
    <div class="part">
      <div class="card-head">
        <h3>{name}</h3>
        <Status of={status} />
        <span class="muted">
          {actorName(actor)}, {dateTime(time)}
        </span>
        {status !== "finished" && status !== "cancelled" && (
          <div class="actions">
            {status === "running"
              ? button("Pause", () => call("POST /fleet/rollouts/{rollout}/pause", { rollout }))
              : button("Resume", resume(false))}
            {status === "halted" && button("Resume without the failed", resume(true))}
            <Dialog
              label="End"
              title={`End the rollout of ${name}`}
              style="small danger"
              act={async () => void (await call("POST /fleet/rollouts/{rollout}/cancel", { rollout }))}
              done={reload}
            >
              <p>No more clusters are updated, and none is rolled back.</p>
            </Dialog>
          </div>
        )}
      </div>
      <Failure of={action.error} />
      {message && <p class="muted">{message}</p>}
      <ol class="waves" aria-label="Waves">
        {waves.map((wave) => (
          <li key={wave.shard + wave.stage}>
            <span>
              <Sign tone={toneOfWave(wave)} /> <strong>{words(wave.stage)}</strong> of {wave.shard}
            </span>
            <Meter used={wave.updated} adding={wave.updating} limit={wave.clusters} />
            <span class="muted">
              {wave.updated} of {wave.clusters} updated{wave.failed > 0 && `, ${wave.failed} failed`}
            </span>
          </li>
        ))}
      </ol>
      {problems.length > 0 && (
        <Notice tone="warn">{problems.map((one) => `${one.cluster} (${one.state}): ${one.message}`).join("\n")}</Notice>
      )}
    </div>
  );
}

const RunnerGroups = ({ items }: AnswerOf<"GET /fleet/shards">) => (
  <>
    <Table
      name="Shards"
      rows={items}
      empty="There are no shards."
      columns={[
        ["Shard", ({ name }) => <strong>{name}</strong>],
        ["Runners", ({ runners }) => <Badge tone={runners > 0 ? "good" : "bad"}>{runners > 0 ? `${runners} reporting` : "None"}</Badge>],
        ["Release", ({ release }) => release ?? <None />],
        [
          "Clusters",
          ({ clusters, capacity }) => (
            <span class="stack">
              {clusters} of {capacity} <Meter used={clusters} limit={capacity} />
            </span>
          ),
        ],
        ["Kubernetes versions", ({ versions }) => <Chips of={Object.entries(versions).map(([version, n]) => `${n} × ${version}`)} />],
        ["Changing", ({ pending }) => pending, "number"],
        ["Unhealthy", ({ unhealthy }) => unhealthy, "number"],
        ["Drifted", ({ drifted }) => drifted, "number"],
      ]}
    />
    {items.map(
      ({ name, clusters, candidate }) =>
        candidate && (
          <Notice key={name} tone={candidate.blockers.length > 0 ? "warn" : "busy"}>
            {[
              `Release ${candidate.release} waits for shard ${name}: ${candidate.passed} of ${clusters} clusters plan no change.`,
              ...candidate.blockers.map(({ cluster, changes }) => `${cluster}: ${changes.join(", ")}`),
            ].join("\n")}
          </Notice>
        ),
    )}
  </>
);

export function FleetPage() {
  const every = { every: 3_000 };
  const rollouts = useApi("GET /fleet/rollouts", {}, every);
  const start = async (value: (name: string) => string): Promise<undefined> => {
    const soak = value("soak") ? { soak_seconds: Number(value("soak")) * 60 } : {};
    await call("POST /fleet/rollouts", { body: { version: value("version") || null, ...soak } });
  };
  const starter = (
    <Dialog label="Start rollout" title="Start rollout" submit="Start" style="primary" act={start} done={rollouts.reload}>
      <Input name="version" label="Kubernetes patch" hint="Leave it empty to apply each shard's release of honest-paas." optional />
      <Input name="soak" label="Minutes between waves" hint="Leave it empty for the default." pattern="\d+" optional />
    </Dialog>
  );
  return (
    <Page title="Fleet" actions={starter}>
      <Card title="Shards">
        <Show of={useApi("GET /fleet/shards", {}, every)}>{(data) => <RunnerGroups {...data} />}</Show>
      </Card>
      <Card title="Rollouts">
        <Show of={rollouts}>
          {({ items }) =>
            items.length === 0 ? (
              <p class="empty">No rollout has started.</p>
            ) : (
              items.map((one) => <OneRollout key={one.id} of={one} reload={rollouts.reload} />)
            )
          }
        </Show>
      </Card>
      <Card title="Clusters that need attention">
        <Show of={useApi("GET /fleet/issues", {}, every)}>
          {({ items }) => (
            <Table
              name="Clusters that need attention"
              rows={items}
              empty="No cluster has a failed run, a health issue or drift."
              columns={[
                ["Cluster", ({ name }) => <strong>{name}</strong>],
                ["Shard", ({ shard }) => shard],
                ["Version", ({ version }) => version],
                ["Issues", ({ issues }) => issues.map(({ message }) => message).join(" ") || <None />],
                ["Drift", ({ drift }) => <Chips of={drift} />],
              ]}
            />
          )}
        </Show>
      </Card>
    </Page>
  );
}
