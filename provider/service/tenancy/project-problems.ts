// Checks the network and the quota of a declared project.
import { wordProblem } from "../../../constructs/spec/problem.js";
import { objectAt } from "../core/model.js";
import { isLocal, type ProjectSettings, type Quota } from "../core/project.js";
import { sizeOf } from "../core/quota.js";
import { parseNetwork } from "../network/stack.js";

const ofNetwork = ["cidr", "egress", "subnets", "network_id", "subnet_id", "address_offset"];

export function networkProblems({ cluster, network }: ProjectSettings): readonly string[] {
  if (!network) return [];
  const both = ofNetwork.find((field) => objectAt(cluster, "vpc_config")[field] !== undefined);
  if (both) return [`cluster.vpc_config.${both}: cannot be combined with network, which decides it. Fix: remove it`];
  const { problems = [] } = parseNetwork({ slug: "sample", settings: { cluster, network } });
  return problems.map((one) =>
    wordProblem({ ...one, path: one.path[0] === "vpc_config" ? ["network", ...one.path.slice(1)] : ["cluster", ...one.path] }),
  );
}

/** `quotas`: of the project and of its organization. */
export function sizeProblems(settings: ProjectSettings, quotas: readonly (Quota | undefined)[]): readonly string[] {
  if (isLocal(settings.cluster) || quotas.every((quota) => (quota?.cpus ?? quota?.memory_gib) === undefined)) return [];
  const types = [
    objectAt(settings.cluster, "control_plane").instance_type ?? [],
    settings.node_group?.instance_types ?? [],
    Object.values(settings.instance_types ?? {}),
  ];
  const unknown = [...new Set(types.flat().map(String))].filter((type) => !sizeOf(type, settings));
  return unknown.map((type) => `machine_sizes: lacks "${type}", which a quota of CPUs or memory needs. Fix: add its cpus and memory_gib`);
}
