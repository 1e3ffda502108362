// mirror build --addon, --cloud and --image: the charts and images of catalogue entries and of the clouds' controllers, and any other image.

import { type CatalogueRelease, catalogueNames, findRelease, mirrorPathOf } from "../../constructs/spec/addon-catalogue.js";
import { cloudImages, controllerClouds, isControllerCloud } from "../../constructs/spec/cloud-images.js";
import { imageReference } from "../../constructs/spec/component-images.js";
import { choice } from "../../constructs/spec/spellings.js";
import { UserError } from "../base/user-error.js";
import { mirrorChart, mirrorHelm } from "../clients/helm/mirror.js";
import { hostArchitecture } from "../clients/mirror/artefact.js";
import { withMirrorLock } from "../clients/mirror/build.js";
import { type ExtraImageOptions, mirrorExtraImages } from "../clients/mirror/extra-images.js";
import type { Flag, FlagValues } from "./command.js";

export const addonFlags: readonly Flag[] = [
  {
    name: "addon",
    value: "NAME[@VERSION]",
    many: true,
    help: `Also adds the images and charts of this entry of the addon catalogue (${catalogueNames.join(", ")}); may be repeated. Default version: that of each --version.`,
  },
  {
    name: "cloud",
    value: "NAME",
    many: true,
    help: `Also adds the images of cloud_integration on this cloud (${controllerClouds.join(", ")}); may be repeated.`,
  },
  { name: "image", value: "IMAGE", many: true, help: 'Also adds this container image, such as "nginx:1.29"; may be repeated.' },
];

export interface Extras {
  readonly releases: readonly CatalogueRelease[];
  readonly images: readonly string[];
}

/** `kubernetes`: the versions of the mirror. @throws UserError */
export function extrasFrom(flags: FlagValues, kubernetes: readonly string[]): Extras {
  const releases = (flags.addon ?? [])
    .flatMap((list) => list.split(","))
    .flatMap((given) => {
      const [, name = "", version] = /^([^@]*)(?:@(.*))?$/s.exec(given) ?? [];
      return kubernetes.map((one) => {
        const found = findRelease(choice(catalogueNames)(name), version, one);
        if (!found.ok) throw new UserError(`--addon: ${found.message}.`);
        return found.release;
      });
    });
  const images = (flags.image ?? []).map((given) => {
    const reference = imageReference(given.trim());
    if (/^[\w.-]+(:\d+)?(\/[a-z0-9]+([._-]+[a-z0-9]+)*)+:\w[\w.-]{0,127}$/.test(reference)) return reference;
    throw new UserError(`--image is ${JSON.stringify(given)}. Allowed: [REGISTRY/]NAME[:TAG], without a digest.`);
  });
  const controllers = (flags.cloud ?? [])
    .flatMap((list) => list.split(","))
    .flatMap((given) => {
      const cloud = choice(controllerClouds)(given);
      if (!isControllerCloud(cloud)) throw new UserError(`--cloud is ${JSON.stringify(given)}. Allowed: ${controllerClouds.join(", ")}.`);
      return kubernetes.flatMap((one) => Object.values(cloudImages(cloud, one)));
    });
  return { releases, images: [...new Set([...controllers, ...releases.flatMap((release) => Object.values(release.images)), ...images])] };
}

export async function mirrorExtras({ releases, images }: Extras, options: ExtraImageOptions & { readonly folder: string }): Promise<void> {
  const { folder, signal, upstreamBase, arch = hostArchitecture() } = options;
  const log = (note: string): void => options.log({ stage: "files", item: "charts", done: 0, total: 1, note });
  const charts = releases.flatMap((release) => release.charts);
  const helm = { signal, log, upstreamBase };
  if (charts.length > 0)
    await withMirrorLock(options, async () => {
      for (const { repository, ...chart } of charts) await mirrorChart(folder, { ...chart, folder: mirrorPathOf(repository) }, helm);
      // Terraform may run on a machine like the nodes, or on one like this.
      for (const platform of new Set([`linux-${arch}`, `${process.platform}-${hostArchitecture()}`]))
        await mirrorHelm(folder, platform, helm);
    });
  await mirrorExtraImages(images, options);
  for (const name of new Set(releases.filter((release) => Object.keys(release.images).length === 0).map((release) => release.name)))
    log(`the images of ${name} depend on its values and the nodes' operating system; add each with --image`);
}
