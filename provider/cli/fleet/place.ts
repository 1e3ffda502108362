// honest-paas fleet place: chooses the shard for a new cluster.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { type HostedSize, memberSizes } from "../../../constructs/spec/hosted-names.js";
import { defaultVersion, isSupported, latestOf, supportedVersionsText } from "../../../constructs/spec/version.js";
import { UserError } from "../../base/user-error.js";
import { writeAtomic } from "../../clients/mirror/cache.js";
import { table } from "../../cluster/health/status/format.js";
import { type Request, rankShards } from "../../cluster/hosted/shard/room.js";
import { version as kitVersion } from "../../version.js";
import { type Command, type FlagValues, first, has, type Io } from "../command.js";
import { fleetFlag, readFleet } from "./file.js";
import { shardsIn, surveyShards } from "./shards.js";

function requestOf(flags: FlagValues): Request {
  const given = first(flags, "version")?.trim().replace(/^v/i, "") ?? defaultVersion;
  const version = latestOf(given) ?? given;
  if (!isSupported(version)) throw new UserError(`--version is "${given}". Allowed: ${supportedVersionsText}.`);
  const size = first(flags, "size")?.trim().toLowerCase() ?? "small";
  if (!Object.hasOwn(memberSizes, size)) throw new UserError(`--size is "${size}". Allowed: ${Object.keys(memberSizes).join(", ")}.`);
  const replicas = first(flags, "replicas")?.trim() ?? "3";
  if (!["1", "3", "5"].includes(replicas)) throw new UserError(`--replicas is "${replicas}". Allowed: 1, 3, 5.`);
  const zones = (flags.zone ?? []).flatMap((names) => names.split(",").map((name) => name.trim())).filter(Boolean);
  return { version, kitVersion, size: size as HostedSize, replicas: Number(replicas), zones };
}

async function run(flags: FlagValues, io: Io): Promise<number> {
  const request = requestOf(flags);
  const out = first(flags, "out");
  if (out !== undefined && existsSync(resolve(io.cwd, out)) && !has(flags, "replace")) {
    throw new UserError(`${out} exists, so the cluster may already run in a shard. To choose another for a migration, add --replace.`);
  }
  const shards = await shardsIn(readFleet(flags, io).shards, io);
  const { read, unread } = await surveyShards(shards, io.signal);
  const ranked = rankShards(read, request);
  const chosen = shards.find(({ name }) => name === ranked.find(({ refusal }) => refusal === null)?.shard);
  if (chosen && out !== undefined) {
    const shard = { name: chosen.name, gateway: chosen.attributes.gateway };
    await writeAtomic(resolve(io.cwd, out), `${JSON.stringify({ shard }, null, 2)}\n`);
  }
  if (has(flags, "json")) {
    const candidates = ranked.map(({ shard, clusters, limit, refusal }) => ({ shard, room: clusters, limited_by: limit, refusal }));
    io.out(`${JSON.stringify({ shard: chosen?.name ?? null, candidates, unread })}\n`);
    return chosen ? 0 : 2;
  }
  const rows = ranked.map(({ shard, clusters, limit, refusal }) => [shard, String(clusters), limit, refusal ?? ""]);
  for (const line of [...table(["SHARD", "ROOM", "LIMITED BY", "NOT CHOSEN BECAUSE"], rows), ...unread.map(({ error }) => `! ${error}`)])
    io.say(line);
  if (chosen) io.out(`${chosen.name}\n`);
  else io.say("No shard can take the cluster. Add a shard, or add nodes to a management cluster.");
  return chosen ? 0 : 2;
}

export const fleetPlace: Command = {
  name: "fleet place",
  summary: "Choose the shard for a new hosted control plane: the open one with the version, the zones and the most room.",
  details: [
    "Prints the shard's name on standard output, and the comparison on standard error. Room is the number of such clusters that still fit with one node lost, by slots, node ports, memory, CPU, pods and volume attachments.",
    "Nothing is reserved: the cluster's first apply claims a slot, and fails if none is left.",
    "Exit codes: 0 placed, 1 error, 2 no shard can take the cluster.",
  ],
  flags: [
    fleetFlag,
    { name: "version", value: "VERSION", help: `Kubernetes version of the cluster. Default: ${defaultVersion}.` },
    { name: "size", value: "SIZE", help: "control_plane.hosted.size: small, medium or large. Default: small." },
    { name: "replicas", value: "N", help: "control_plane.replicas: 1, 3 or 5. Default: 3." },
    { name: "zone", value: "NAME", many: true, help: "A zone of the management cluster that members must run in. Can be repeated." },
    { name: "out", value: "FILE", help: "Write the shard's name and gateway as JSON, for example to shard.auto.tfvars.json." },
    { name: "replace", help: "Overwrite the file of --out." },
    { name: "json", help: "Print the choice and all candidates as one JSON object." },
  ],
  run,
};
