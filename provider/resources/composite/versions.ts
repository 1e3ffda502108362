// Reads the nodes' Kubernetes versions from the cluster.

import type { InventoryWriter } from "../../composite/instance.js";
import { nodeType } from "../../composite/resource-types.js";
import type { Context } from "../../terraform/framework/resource.js";
import { isObject, known } from "../../terraform/framework/value.js";
import type { NodeValues } from "../node/schema.js";
import { accessFrom } from "../shared/access.js";
import { clusterFacts } from "../shared/session.js";
import type { Outcomes } from "./outcome-attributes.js";

/** Versions of the nodes in the inventory. Returns `before` if the cluster is unreachable. */
export async function versionsOf(writer: InventoryWriter, before: Outcomes["versions"], context: Context): Promise<Outcomes["versions"]> {
  const nodes = writer.names().flatMap((name) => {
    const held = writer.current(name);
    return held?.type === nodeType ? [held.attributes as NodeValues] : [];
  });
  const [first] = nodes;
  if (first === undefined) return {};
  const facts = isObject(first.access) ? await clusterFacts(context, accessFrom(first)) : undefined;
  if (!facts?.ok) return before ?? {};
  const seen = facts.value.nodes;
  return Object.fromEntries(
    nodes
      .map(({ node_name }) => known(node_name) ?? "")
      .sort()
      .flatMap((name) => (seen[name]?.version ? [[name, seen[name].version] as const] : [])),
  );
}
