// honest-paas fleet status: shards and their clusters, as the management clusters see them.

import { table } from "../../cluster/health/status/format.js";
import { roomOf } from "../../cluster/hosted/shard/room.js";
import type { ShardSurvey } from "../../cluster/hosted/shard/survey.js";
import { type Command, type FlagValues, has, type Io } from "../command.js";
import { fleetFlag, readFleet } from "./file.js";
import { shardsIn, surveyShards } from "./shards.js";

/** The output of --json. Fields may be added, but never renamed. */
interface ShardStatus {
  readonly name: string;
  readonly state: string;
  readonly platform_version: string;
  readonly versions: readonly string[];
  readonly capacity: number;
  readonly room: number;
  readonly limited_by: string;
  readonly clusters: readonly Pick<
    ShardSurvey["claims"][number],
    "cluster" | "account" | "version" | "size" | "replicas" | "serving" | "moving"
  >[];
  readonly problems: readonly string[];
}

function statusOf(survey: ShardSurvey): ShardStatus {
  const { name, state, kit_version, versions, capacity } = survey.settings;
  const room = roomOf(survey, { size: "small", replicas: 3, zones: [] });
  const short = survey.claims.filter(({ serving, replicas, moving }) => serving < replicas && !moving);
  return {
    name,
    state,
    platform_version: kit_version,
    versions,
    capacity,
    room: room.clusters,
    limited_by: room.limit,
    clusters: survey.claims
      .map(({ cluster, account, version, size, replicas, serving, moving }) => ({
        cluster,
        account,
        version,
        size,
        replicas,
        serving,
        moving,
      }))
      .sort((a, b) => (a.cluster < b.cluster ? -1 : 1)),
    problems: [
      ...(survey.meterRuns ? [] : [`The meter of shard ${name} is not running: kubectl -n honest-shard-${name} describe deployment meter`]),
      ...short.map(
        ({ cluster, serving, replicas, namespace }) =>
          `${serving} of ${replicas} members of ${cluster} serve: kubectl -n ${namespace} get pods`,
      ),
    ],
  };
}

function versionsRunning({ clusters }: ShardStatus): string {
  const versions = [...new Set(clusters.map(({ version }) => version))].sort();
  return versions.map((version) => `${version} (${clusters.filter((one) => one.version === version).length})`).join(", ") || "-";
}

function statusLines(shards: readonly ShardStatus[], all: boolean): readonly string[] {
  const overview = shards.map((shard) => [
    shard.name,
    shard.state,
    shard.platform_version,
    `${shard.clusters.length}/${shard.capacity}`,
    `${shard.room} (${shard.limited_by})`,
    shard.versions.join(", ") || "any",
    versionsRunning(shard),
  ]);
  const clusters = shards.flatMap(({ name, state, clusters }) =>
    clusters.flatMap(({ cluster, version, size, serving, replicas, moving, account }) => {
      const note = moving ? "migrating" : state === "draining" ? "must migrate" : "";
      return all || note !== ""
        ? [[cluster, name, version, size, `${serving}/${replicas}`, JSON.stringify(account).slice(1, -1), note]]
        : [];
    }),
  );
  return [
    ...table(["SHARD", "STATE", "HONEST-PAAS", "CLUSTERS", "ROOM", "OFFERS", "RUNS"], overview),
    ...(clusters.length > 0 ? ["", ...table(["CLUSTER", "SHARD", "VERSION", "SIZE", "SERVING", "ACCOUNT", "NOTE"], clusters)] : []),
  ];
}

async function run(flags: FlagValues, io: Io): Promise<number> {
  const { read, unread } = await surveyShards(await shardsIn(readFleet(flags, io).shards, io), io.signal);
  const shards = read.map(statusOf);
  const problems = [...unread.map(({ error }) => error), ...shards.flatMap((shard) => shard.problems)];
  const notes = problems.length > 0 ? ["", ...problems.map((problem) => `! ${problem}`)] : [];
  io.out(
    `${has(flags, "json") ? JSON.stringify({ shards, unread }) : [...statusLines(shards, has(flags, "clusters")), ...notes].join("\n")}\n`,
  );
  return unread.length > 0 ? 1 : problems.length > 0 ? 2 : 0;
}

export const fleetStatus: Command = {
  name: "fleet status",
  summary: "Show each shard's state, versions, clusters and room, and the hosted control planes that lack members.",
  details: [
    "Reads the shards' states and management clusters, and changes nothing. Room is in clusters of three small members, with one node lost.",
    "Exit codes: 0 healthy, 1 a shard cannot be read, 2 problems found.",
  ],
  flags: [
    fleetFlag,
    { name: "clusters", help: "List all clusters. Default: only those that migrate, or must because their shard is draining." },
    { name: "json", help: "Print one JSON object." },
  ],
  run,
};
