// honest-paas snapshot list and verify.
import { UserError } from "../../base/user-error.js";
import { listSnapshots } from "../../cluster/backup/read-list.js";
import { selectSnapshot } from "../../cluster/backup/select.js";
import { passphraseVariable } from "../../cluster/backup/target.js";
import { downloadAndVerify } from "../../cluster/backup/verify.js";
import { type Command, type Flag, type FlagValues, first, has, type Io } from "../command.js";
import { listText } from "./render.js";
import { clusterFrom, credentialsHelp, requireTarget, targetFlags, targetFrom } from "./target-flags.js";

const jsonFlag: Flag = { name: "json", help: "Print one JSON object instead of text." };

async function list(flags: FlagValues, io: Io): Promise<number> {
  const source = await clusterFrom(flags, io);
  const target = targetFrom(flags, io, source);
  const found = await listSnapshots(source, target, io.signal);
  io.out(has(flags, "json") ? `${JSON.stringify(found)}\n` : listText(found));
  if ((target === undefined ? found.disks : found.target) !== null) return 1;
  return found.snapshots.some(({ problem }) => problem !== null) ? 2 : 0;
}

export const snapshotList: Command = {
  name: "snapshot list",
  summary: "List the etcd snapshots on the control plane nodes' disks and at the backup target.",
  details: [
    "Snapshots on disks are listed through the Kubernetes API. The target is read directly, so the command also works when the cluster is gone. With --endpoint and --bucket it needs no Terraform state either.",
    credentialsHelp,
    "Exit codes: 0 success; 1 the target cannot be read (or the cluster, if there is no target); 2 a snapshot at the target is unusable.",
    "  honest-paas snapshot list\n  honest-paas snapshot list --endpoint https://s3.example.com --bucket backups --prefix clusters",
  ],
  flags: [...targetFlags, jsonFlag],
  run: list,
};

/** For the values of `read_by`, which are part of the JSON output. */
const checkNames: Readonly<Record<string, string>> = { sums: "checksums", seal: "MAC" };

async function verify(flags: FlagValues, io: Io): Promise<number> {
  const source = await clusterFrom(flags, io);
  const target = requireTarget(flags, io, source, 'The node agents verify the snapshots on their disks; see "honest-paas status"');
  const { passphrase } = target;
  if (!passphrase) throw new UserError(`Missing backup passphrase. Set ${passphraseVariable}.`);
  const stored = await selectSnapshot(target, first(flags, "id"), io.signal);
  const result = await downloadAndVerify(target.s3, stored, { passphrase, env: io.env, log: io.say, signal: io.signal });
  const checks = result.read_by.map((check) => checkNames[check] ?? check).join(", ");
  io.out(
    has(flags, "json")
      ? `${JSON.stringify({ format: 1, ...result })}\n`
      : `${result.id} is good: ${result.keys} keys at revision ${result.revision}, Kubernetes ${result.version}, taken by ${result.node}; verified with ${checks}\n`,
  );
  return 0;
}

export const snapshotVerify: Command = {
  name: "snapshot verify",
  summary: "Download a snapshot from the backup target and verify its checksums and MAC. Also runs etcdutl if it is available.",
  details: [
    "The command changes nothing. It downloads into a temporary folder that only you can read, and deletes that folder when it exits.",
    credentialsHelp,
    "etcdutl comes from PATH or from the cached mirror. Without it, the file is verified against the authenticated checksums that were recorded after etcd had read the snapshot on the node.",
    "  honest-paas snapshot verify\n  honest-paas snapshot verify --id 20261130T120000Z-prod-cp-a",
  ],
  flags: [
    ...targetFlags,
    { name: "id", value: "ID", help: 'Snapshot ID from "snapshot list". Default: the newest at the target.' },
    jsonFlag,
  ],
  run: verify,
};
