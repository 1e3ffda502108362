// The audit log, newest first.
import { useState } from "preact/hooks";
import { urlOf, useApi } from "../kit/api.js";
import { actorName, dateTime, words } from "../kit/format.js";
import { None, Page, Show, Table } from "../kit/layout.js";
import { Badge } from "../kit/signs.js";

export function AuditPage() {
  const [cursors, setCursors] = useState<readonly string[]>([]);
  const [project, setProject] = useState<string>();
  const records = useApi("GET /organization/audit", { query: { cursor: cursors.at(-1), project, limit: 50 } });
  const projects = useApi("GET /organization", {}).data?.projects ?? [];
  const filter = ({ currentTarget }: Event): void => {
    setProject((currentTarget as HTMLSelectElement).value || undefined);
    setCursors([]);
  };
  const next = records.current ? records.data?.next : undefined;
  const download = (
    <a class="button" href={urlOf("GET /organization/audit/export", { query: { project } })} download="audit.jsonl">
      Export the first 10,000
    </a>
  );
  return (
    <Page title="Audit log" actions={download}>
      <div class="card">
        <div class="card-head">
          <select aria-label="Show the records of" onChange={filter}>
            <option value="">All projects</option>
            {projects.map(({ name }) => (
              <option key={name}>{name}</option>
            ))}
          </select>
          <div class="actions">
            <button type="button" disabled={cursors.length === 0} onClick={() => setCursors(cursors.slice(0, -1))}>
              Newer
            </button>
            <button type="button" disabled={!records.data?.next} onClick={() => next && setCursors([...cursors, next])}>
              Older
            </button>
          </div>
        </div>
        <Show of={records}>
          {({ items }) => (
            <Table
              name="Audit records"
              rows={items}
              empty="Nothing is recorded yet."
              columns={[
                ["When", ({ at }) => dateTime(at)],
                ["Who", ({ actor }) => actorName(actor)],
                ["Operation", ({ operation }) => operation],
                ["Project", (one) => one.project ?? <None />],
                ["Target", ({ target }) => <span class="wraps">{target}</span>],
                ["Outcome", ({ outcome }) => <Badge tone={outcome === "accepted" ? "good" : "bad"}>{words(outcome)}</Badge>],
              ]}
            />
          )}
        </Show>
      </div>
    </Page>
  );
}
