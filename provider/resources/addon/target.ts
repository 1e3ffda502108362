// The cluster of a honest_addon, from the handle of a honest_cluster or from `access`.

import { build } from "../../../constructs/blueprint/build.js";
import { pkiName } from "../../../constructs/iaas/honest-resources.js";
import { clusterUrl } from "../../../constructs/iaas/map.js";
import { mappingOf } from "../../../constructs/iaas/registry.js";
import type { Access } from "../../clients/kube/access.js";
import { attributeAt, resolve } from "../../composite/resolve.js";
import { parseStoredSpec } from "../../composite/stored-spec.js";
import type { Context } from "../../terraform/framework/resource.js";
import { hasUnknown, isObject, known, unknown } from "../../terraform/framework/value.js";
import { readHandle } from "../composite/handle.js";
import type { PkiValues } from "../pki/schema.js";
import { accessFrom, isWholeAccess } from "../shared/access.js";
import type { Addon } from "./schema.js";

/** A null stands for a value that is unknown until apply. */
export interface Target {
  readonly name: string | null;
  readonly version: string | null;
  readonly access: Access | null;
  readonly mirror: { readonly binaries: string | null; readonly ca: string | null };
}

const accessIn = (value: Pick<Addon, "access">): Access | null =>
  isWholeAccess(value.access) && !hasUnknown(value.access) ? accessFrom(value) : null;

/** Undefined if the value is not the handle of a cluster. */
function ofHandle(cluster: Addon["cluster"]): Target | undefined {
  const handle = readHandle(cluster);
  const spec = handle && parseStoredSpec(handle.spec).spec;
  if (!spec) return undefined;
  const blueprint = build(spec);
  const lookUp = (name: string) => handle.outside(name) ?? unknown;
  const names: readonly (keyof PkiValues)[] = ["ca_bundle", "client_ca_cert", "client_ca_key"];
  const keys = names.map((name) => [name, attributeAt(lookUp(pkiName), name)]);
  const endpoint = resolve(clusterUrl(spec, blueprint, mappingOf(spec)), lookUp);
  const access = accessIn({ access: { endpoint, server_name: blueprint.endpoint.serverName, ...Object.fromEntries(keys) } });
  return handle.known && access === null ? undefined : { name: spec.name, version: spec.version, access, mirror: spec.mirror };
}

const unknownTarget: Target = { name: null, version: null, access: null, mirror: { binaries: null, ca: null } };

/** Undefined if `cluster` is known and not the handle of a cluster. */
export function targetOf(value: Addon, context: Context): Target | undefined {
  const { cluster = null, mirror } = value;
  const own = isObject(mirror) ? { mirror: { binaries: known(mirror.binaries), ca: known(mirror.ca) } } : {};
  if (cluster === null)
    return { ...unknownTarget, name: known(value.cluster_name), version: known(value.kubernetes_version), access: accessIn(value), ...own };
  if (!isObject(cluster) || typeof cluster.spec !== "string") return unknownTarget;
  const target = context.once(`addon/target/${cluster.spec}/${known(cluster.trust)}`, () => ofHandle(cluster));
  return target && { ...target, ...own };
}
