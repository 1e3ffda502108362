// The text output of honest-paas snapshot list.
import type { SnapshotList } from "../../cluster/backup/list.js";
import { table } from "../../cluster/health/status/format.js";

export function listText({ disks, target, snapshots }: SnapshotList): string {
  const rows = snapshots.map((one) => [
    one.id,
    one.taken_at,
    one.version ?? "-",
    one.size === null ? "-" : `${(one.size / (1 << 20)).toFixed(1)} MiB`,
    String(one.keys ?? "-"),
    String(one.revision ?? "-"),
    [...(one.on_disk ? ["disk"] : []), ...(one.at_target ? ["target"] : [])].join(", ") +
      (one.problem === null ? "" : ` (NOT USABLE: ${one.problem})`),
  ]);
  const notes = [...(disks === null ? [] : [`! disks: ${disks}`]), ...(target === null ? [] : [`! target: ${target}`])];
  const body = rows.length > 0 ? table(["SNAPSHOT", "TAKEN", "KUBERNETES", "SIZE", "KEYS", "REVISION", "WHERE"], rows) : ["no snapshots"];
  return `${[...body, ...(notes.length > 0 ? ["", ...notes] : [])].join("\n")}\n`;
}
