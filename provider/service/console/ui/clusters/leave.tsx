// Export and detach.
import { useEffect, useMemo } from "preact/hooks";
import { type AnswerOf, call } from "../kit/api.js";
import { Confirm, Dialog } from "../kit/dialog.js";
import { Card } from "../kit/layout.js";
import type { At } from "./types.js";

function Files({ of: { files, notes } }: { readonly of: AnswerOf<"POST /projects/{project}/clusters/{cluster}/export"> }) {
  const links = useMemo(() => Object.entries(files).map(([path, text]) => ({ path, url: URL.createObjectURL(new Blob([text])) })), [files]);
  useEffect(() => () => links.forEach(({ url }) => void URL.revokeObjectURL(url)), [links]);
  return (
    <>
      <p>Save each file under its path. A state holds the cluster's private keys.</p>
      <ul>
        {links.map(({ path, url }) => (
          <li key={path}>
            <a href={url} download={path.split("/").at(-1)}>
              {path}
            </a>
          </li>
        ))}
      </ul>
      {notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
    </>
  );
}

export const Leave = ({ at }: { readonly at: At }) => (
  <Card title="Take it with you">
    <p class="muted">
      An export has the configuration and the Terraform state. After a detach, the service never changes the cluster again.
    </p>
    <div class="inline">
      <Dialog
        label="Export"
        title={`Export ${at.cluster}`}
        act={async () => <Files of={await call("POST /projects/{project}/clusters/{cluster}/export", at)} />}
      >
        <p>The export is recorded in the audit log.</p>
      </Dialog>
      <Dialog
        label="Detach"
        title={`Detach ${at.cluster}`}
        style="danger"
        act={async () => <Files of={await call("POST /projects/{project}/clusters/{cluster}/detach", at)} />}
      >
        <p>The cluster keeps running, and you manage it with Terraform from then on. This cannot be undone.</p>
        <Confirm name={at.cluster} />
      </Dialog>
    </div>
  </Card>
);
