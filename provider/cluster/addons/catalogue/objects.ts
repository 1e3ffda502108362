// The objects of the catalogue's built-in addons. Their manifests are written here, so they need neither Helm nor a download: an air-gapped
// cluster needs only the images.
import { findRelease } from "../../../../constructs/spec/addon-catalogue.js";
import { UserError } from "../../../base/user-error.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { devicePlugin } from "./device-plugin.js";
import { localPath } from "./local-path.js";
import type { AddonInput } from "./manifest.js";
import { metricsServer } from "./metrics-server.js";
import { velero } from "./velero.js";

const builders: ReadonlyMap<string, (input: AddonInput) => readonly KubeObject[]> = new Map([
  ["metrics-server", metricsServer],
  ["local-path", localPath],
  ["nvidia-device-plugin", devicePlugin],
  ["velero", velero],
]);

/** The same input gives the same objects. Some have Helm's hook annotations. Throws a UserError for invalid values. */
export function catalogueObjects(name: string, input: Omit<AddonInput, "images"> & { readonly version: string }): readonly KubeObject[] {
  const found = findRelease(name, input.version, "");
  if (!found.ok) throw new UserError(`${found.message}.`);
  const build = builders.get(name);
  if (!build) throw new TypeError(`${name} is not a built-in addon`);
  return build({ ...input, images: found.release.images });
}
