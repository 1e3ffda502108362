// kube-router's pinned version is newer than some Go module proxies serve. A source build then compiles an older version
// under the pinned tag, and reports that wherever the image is listed.
import { imageBuilds } from "./artefact.js";
import { moduleRefusal } from "./go-module.js";
import type { Item } from "./plan.js";
import type { Components } from "./versions.js";

/** Pinned version → substitute. The faults of upstream's 2.1.0 image are in its Alpine base; a source build uses Debian. */
export const substitutes: Readonly<Record<string, string>> = { "2.11.1": "2.1.0" };

export const describeSubstitute = (reference: string, builtFrom: string): string =>
  `${reference} contains a substitute built from ${builtFrom}, because the Go module proxy refused the pinned version; ` +
  '"honest-paas mirror build --source upstream" replaces it';

/** The item to build: the given one, unless it has a substitute and the module proxy refuses its version. */
export async function resolveSubstitute(
  root: string,
  item: Item,
  c: Components,
  log: (line: string) => void,
  signal: AbortSignal,
): Promise<Item> {
  const version = substitutes[c.kubeRouter];
  if (item.kind !== "image" || item.image.name !== "kube-router" || version === undefined) return item;
  const pinned = imageBuilds(c).kubeRouter;
  const refusal = await moduleRefusal(root, pinned, signal);
  if (refusal === undefined) return item;
  const build = imageBuilds({ ...c, kubeRouter: version }).kubeRouter;
  log(`the Go module proxy refuses ${pinned.module} ${pinned.version} (${refusal}); building ${build.version} as a substitute`);
  return { ...item, image: { ...item.image, build }, builtFrom: build.version };
}
