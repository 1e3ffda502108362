// The operator's commands for runner groups, rollouts and exports, without the flags that name the database.
import type { Command, Flag } from "../command.js";
import type { fleetActions } from "./fleet-actions.js";

const id: Flag = { name: "id", value: "ID", help: "The rollout, as honest-paas serve status lists it. Required." };
const cluster: Flag = { name: "cluster", value: "ORG/PROJECT/NAME", help: "The cluster. Required." };
const leaving: readonly Flag[] = [
  cluster,
  { name: "out", value: "FOLDER", help: "A new or empty folder. The state in it holds private keys. Required." },
];

export const fleetCommands: readonly (Omit<Command, "run"> & { readonly action: keyof typeof fleetActions })[] = [
  {
    name: "serve status",
    summary: "Show the service's shards, unfinished rollouts, and clusters that need attention.",
    flags: [{ name: "json", help: "Print JSON, with finished rollouts too." }],
    action: "status",
  },
  {
    name: "serve rollout start",
    summary: "Update the service's clusters in waves: in each shard one canary, then a tenth, then the rest.",
    details: ["The runners carry it out. Each cluster starts within its maintenance window. See docs/service/fleet.md."],
    flags: [
      { name: "version", value: "PATCH", help: "A Kubernetes patch, for the clusters of its minor version that follow a release channel." },
      { name: "release", help: "Instead, apply each shard's release of honest-paas to all its clusters, which updates their node agents." },
      {
        name: "settings",
        help: "Instead, apply the projects' current settings, such as images and credentials, to the clusters that differ.",
      },
      { name: "shard", value: "NAME", many: true, help: "A shard that goes first. The others follow by name." },
      { name: "soak", value: "DURATION", help: "How long each wave is watched before the next. Default 10m." },
      { name: "max-parallel", value: "N", help: "How many clusters are updated at once. Default 4." },
      { name: "max-failures", value: "N", help: "How many may fail or become unhealthy before it halts. A canary never may. Default 0." },
    ],
    action: "startRollout",
  },
  { name: "serve rollout pause", summary: "Start no more updates of a rollout until it is resumed.", flags: [id], action: "pauseRollout" },
  {
    name: "serve rollout resume",
    summary: "Continue a paused or halted rollout.",
    flags: [id, { name: "skip-failed", help: "Leave out the clusters that halted it. By default they are updated again." }],
    action: "resumeRollout",
  },
  { name: "serve rollout cancel", summary: "End a rollout for good. Nothing is rolled back.", flags: [id], action: "cancelRollout" },
  {
    name: "serve shard accept",
    summary: "Give a shard to the runners of a release of honest-paas, without checking that its plans are empty.",
    flags: [
      { name: "name", value: "NAME", help: "The shard. Required." },
      { name: "release", value: "VERSION", help: "The version of honest-paas. Required." },
    ],
    action: "acceptRelease",
  },
  {
    name: "serve shard move",
    summary: "Move idle clusters to another shard. Nothing changes in the clusters.",
    flags: [
      { name: "from", value: "NAME", help: "The shard that has them. Required." },
      { name: "to", value: "NAME", help: "A shard with the same release of honest-paas. Required." },
      { name: "count", value: "N", help: "At most this many. Default: as many as fit." },
    ],
    action: "moveClusters",
  },
  {
    name: "serve cluster configure",
    summary: "Change any setting of one cluster or its node groups, also to rotate keys or restore a snapshot.",
    details: ["See docs/service/fleet.md."],
    flags: [
      cluster,
      { name: "file", value: "FILE", help: "YAML or JSON with merge patches under cluster and node_groups.NAME. Required." },
    ],
    action: "configureCluster",
  },
  {
    name: "serve cluster refresh",
    summary: "Apply its project's current settings to one cluster and its node groups, at once.",
    flags: [cluster],
    action: "refreshCluster",
  },
  {
    name: "serve cluster delete",
    summary: "Delete a cluster with its node groups, despite its deletion protection.",
    flags: [
      cluster,
      { name: "confirm", value: "NAME", help: "The cluster's name once more. Required." },
      { name: "force", help: "Drain no node, as for a cluster whose API is lost." },
    ],
    action: "removeCluster",
  },
  {
    name: "serve export",
    summary: "Write a cluster's Terraform configuration and state to a folder.",
    details: ["It waits for changes in progress. The service goes on managing the cluster, so plan with the copy but do not apply it."],
    flags: leaving,
    action: "exportCluster",
  },
  {
    name: "serve detach",
    summary: "Export a cluster, and end its management by the service for good.",
    details: ["It waits for changes in progress. See docs/service/leaving.md."],
    flags: leaving,
    action: "detachCluster",
  },
];
