// Spellings of the managed resources' inputs, and the version that they resolve to.
import { normalize } from "../../../constructs/spec/normalize.js";
import { baseUrl } from "../../../constructs/spec/spellings.js";
import { nodeGroupSchema } from "../../composite/attributes.js";
import { nodeGroupType } from "../../composite/resource-types.js";
import type { Resource } from "../../terraform/framework/resource.js";
import { isUnknown, type ObjectValue, unknown, type Value } from "../../terraform/framework/value.js";
import { isObject, text } from "../shared/decode.js";
import { type Respelling, respelled } from "../shared/respell.js";
import { respelling, timeouts } from "../shared/spellings.js";

/** The cluster's spec in a node group's handle. Unlike `readHandle`, it does not parse the keys. */
function clusterOf({ cluster }: ObjectValue): ObjectValue {
  const spec = isObject(cluster) ? text(cluster.spec) : null;
  try {
    const parsed = JSON.parse(spec ?? "{}") as Value;
    return isObject(parsed) ? normalize(parsed) : {};
  } catch {
    // The plan reports a handle that is not one.
    return {};
  }
}

const withTimeouts = respelling({ timeouts });
const ofCluster: Respelling = (value) => withTimeouts(normalize(value));
const ofGroup: Respelling = (value) => withTimeouts(normalize(value, nodeGroupSchema, clusterOf(value).iaas ?? null));

/** A mirror's URL is hashed as written, so the state keeps its spelling. */
const comparable = respelling({ mirror: { binaries: baseUrl, images: baseUrl } });

/** `value` has canonical spellings. A node group without a version has the cluster's. */
const versionOf = (value: ObjectValue): Value => value.version ?? clusterOf(value).version ?? unknown;

function withResolvedVersion(resource: Resource): Resource {
  return {
    ...resource,
    async plan(request, context) {
      const response = (await resource.plan?.(request, context)) ?? { planned: request.proposed };
      const { planned } = response;
      if (planned === null || !isUnknown(planned.resolved_version)) return response;
      return { ...response, planned: { ...planned, resolved_version: versionOf(planned) } };
    },
    // An imported state, or one of an older release, lacks the attribute.
    async read(request, context) {
      const response = await resource.read(request, context);
      const { state } = response;
      if (state === null || text(state.resolved_version) !== null) return response;
      return { ...response, state: { ...state, resolved_version: text(versionOf(state)) } };
    },
  };
}

export const withSpecSpellings = (resource: Resource): Resource =>
  respelled(withResolvedVersion(resource), {
    canonical: resource.name === nodeGroupType ? ofGroup : ofCluster,
    comparable,
    validatesAsWritten: true,
  });
