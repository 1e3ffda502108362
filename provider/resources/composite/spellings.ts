import { baseUrl } from "../../../constructs/spec/spellings.js";
import type { Resource } from "../../terraform/framework/resource.js";
import { isUnknown, known } from "../../terraform/framework/value.js";
import { respelled } from "../shared/respell.js";
import { declaredSpellings, respelling } from "../shared/spellings.js";
import type { Managed } from "./outcome-attributes.js";
import { managedTimeouts } from "./outcome-attributes.js";

export interface Spelled<V> {
  /** Rewrites the spec's fields to their canonical spellings. */
  readonly normalize: (value: V) => V;
  /** The Kubernetes version of a value with canonical spellings. */
  readonly version: (value: V) => Managed["resolved_version"];
}

const withTimeouts = declaredSpellings({ timeouts: managedTimeouts });

/** A mirror's URL is hashed as written, so the state keeps its spelling. */
const comparable = respelling({ mirror: { binaries: baseUrl, images: baseUrl } });

function withResolvedVersion<V extends Managed>(resource: Resource<V>, versionOf: Spelled<V>["version"]): Resource<V> {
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
      if (state === null || known(state.resolved_version) !== null) return response;
      return { ...response, state: { ...state, resolved_version: known(versionOf(state)) } };
    },
  };
}

export const withSpecSpellings = <V extends Managed>(resource: Resource<V>, { normalize, version }: Spelled<V>): Resource<V> =>
  respelled(withResolvedVersion(resource, version), {
    canonical: (value) => withTimeouts(normalize(value)),
    comparable,
    validatesAsWritten: true,
  });
