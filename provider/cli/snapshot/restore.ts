// honest-paas snapshot restore: prints the spec's `restore` block for a snapshot and warns about the data loss.
// It changes nothing: the restore itself is a Terraform plan and apply.
import { stat } from "node:fs/promises";
import { resolve } from "node:path";
import { UserError } from "../../base/user-error.js";
import { fileSource, nextNumber, type RestoreSource, targetSource } from "../../cluster/backup/restore.js";
import { type ClusterSource, passphraseVariable } from "../../cluster/backup/target.js";
import { timeOf } from "../../cluster/health/status/format.js";
import type { State } from "../../terraform/runner/state.js";
import { type Command, durationIn, type FlagValues, first, type Io, wholeNumber } from "../command.js";
import { clusterFrom, credentialsHelp, requireTarget, stateFrom, targetFlags } from "./target-flags.js";

/** The longest validity of a presigned S3 URL. */
const maxHours = 7 * 24;

interface Snapshot extends RestoreSource {
  /** For the warning. */
  readonly description: string;
}

export const snapshotRestore: Command = {
  name: "snapshot restore",
  summary: "Print the spec's restore block for a snapshot, and explain which data a restore loses.",
  details: [
    "For a snapshot at the backup target, pass --id; the printed URL is presigned for --hours. For a local file, pass --file and the --url from which the control plane nodes will download it.",
    "The command changes nothing. Add the block to the spec, review the plan, and apply it.",
    credentialsHelp,
    "  honest-paas snapshot restore --id 20261130T120000Z-prod-cp-a\n  honest-paas snapshot restore --file snapshot.db --url http://10.0.0.1:8000/snapshot.db",
  ],
  flags: [
    ...targetFlags,
    { name: "id", value: "ID", help: 'ID of a snapshot at the target, from "snapshot list".' },
    { name: "file", value: "FILE", help: "Local copy of the snapshot, instead of --id. Requires --url." },
    { name: "url", value: "URL", help: "URL from which the control plane nodes download that file." },
    {
      name: "hours",
      value: "HOURS",
      help: `How long control plane nodes may restore from the snapshot: 1 to ${maxHours}, or a duration such as 2d. Default 3.`,
    },
    { name: "number", value: "NUMBER", help: "The restore number. Default: one more than the number in the state." },
  ],
  async run(flags, io) {
    const hours = durationIn("h", flags, "hours", { min: 1, max: maxHours, otherwise: 3 });
    const id = first(flags, "id");
    const fileFlags = ["file", "url"].filter((name) => first(flags, name) !== undefined).map((name) => `--${name}`);
    if (id !== undefined && fileFlags.length > 0)
      throw new UserError(
        `--id cannot be combined with ${fileFlags.join(" and ")}. Pass --id for a snapshot at the target, or --file and --url for a local file.`,
      );
    const stored = id === undefined ? null : { id, source: await clusterFrom(flags, io) };
    const number = await numberFrom(flags, io, stored?.source.state ?? null);
    const now = new Date();
    const snapshot = stored === null ? await fromFile(flags, io) : await fromTarget(flags, io, stored, Math.round(hours * 3600), now);
    const notAfter = timeOf(now.getTime() + hours * 3_600_000);
    io.out(restoreBlock(snapshot, number, notAfter));
    io.say(dataLossWarning(snapshot, number, notAfter));
    return 0;
  },
};

function restoreBlock({ sha256, url, encrypted }: Snapshot, number: number, notAfter: string): string {
  const lines = [
    `number: ${number},`,
    `sha256: ${JSON.stringify(sha256)},`,
    `url: ${JSON.stringify(url)},`,
    ...(encrypted ? [`passphrase: process.env.${passphraseVariable},`] : []),
    `notAfter: ${JSON.stringify(notAfter)},`,
  ];
  return `restore: {\n${lines.map((line) => `  ${line}\n`).join("")}},\n`;
}

const dataLossWarning = ({ description }: Snapshot, number: number, notAfter: string): string =>
  [
    `Restore ${number} resets the cluster to ${description}.`,
    "All control plane machines are replaced at once. Everything that was written to the cluster after this snapshot is lost: newer objects disappear and deleted objects return.",
    `Control plane nodes may restore from it until ${notAfter}. After the restore, keep only number and sha256 in the spec.`,
  ].join("\n");

async function numberFrom(flags: FlagValues, io: Io, state: State | null): Promise<number> {
  if (first(flags, "number") !== undefined) return wholeNumber(flags, "number", { min: 1, max: 1_000_000, otherwise: 1 });
  return nextNumber(state ?? (await stateFrom(flags, io)).state);
}

async function fromFile(flags: FlagValues, io: Io): Promise<Snapshot> {
  const file = first(flags, "file");
  const url = first(flags, "url");
  if (file === undefined || url === undefined)
    throw new UserError("No snapshot specified. Pass --file FILE and --url URL, or --id ID for a snapshot at the target.");
  if (!/^https?:\/\/[^\s/]+\/\S+$/.test(url)) throw new UserError(`--url is "${url}". Allowed: the http or https URL of the file.`);
  const path = resolve(io.cwd, file);
  const { size, mtime } = await stat(path).catch((cause: Error) => {
    throw new UserError(`--file ${file} cannot be read: ${cause.message}`);
  });
  const source = await fileSource(path, url);
  return { ...source, description: `${file} (${size} bytes, dated ${source.takenAt ?? `${mtime.toISOString().slice(0, 19)}Z`})` };
}

interface StoredSnapshot {
  readonly id: string;
  readonly source: ClusterSource;
}

async function fromTarget(flags: FlagValues, io: Io, { id, source }: StoredSnapshot, seconds: number, now: Date): Promise<Snapshot> {
  const target = requireTarget(flags, io, source, "Pass a local snapshot with --file and --url");
  const { proof, ...found } = await targetSource(target, id, { seconds, now, signal: io.signal });
  if (target.s3.sessionToken)
    io.say("The URL is signed with temporary credentials: it stops working when they expire, even if that is before notAfter.");
  return {
    ...found,
    description: `the snapshot of ${proof.name} (Kubernetes ${proof.version}, revision ${proof.revision}, ${proof.keys} keys)`,
  };
}
