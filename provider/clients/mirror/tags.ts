// Where a mirror keeps tags. Blobs and manifests are named by digest, so registries can share them; a tag means something
// only within its registry. Each tag is stored under its registry, and also at the distribution API's own path, which is what
// a client without `ns`, a static web server and a folder of an earlier release use.
import { join } from "node:path";
import { exists } from "./cache.js";
import { type Contents, readContents } from "./contents.js";

export interface ImageReference {
  readonly registry: string;
  readonly name: string;
  readonly tag: string;
}

/** "registry.k8s.io/coredns/coredns:v1" is registry "registry.k8s.io", name "coredns/coredns", tag "v1". */
export function splitReference(reference: string): ImageReference {
  const colon = reference.lastIndexOf(":");
  const full = reference.slice(0, colon);
  const slash = full.indexOf("/");
  return { registry: full.slice(0, slash), name: full.slice(slash + 1), tag: reference.slice(colon + 1) };
}

// no repository name begins with an underscore
const ownTag = ({ registry, name, tag }: ImageReference): readonly string[] => ["v2", "_registries", registry, ...name.split("/"), tag];
const sharedTag = ({ name, tag }: ImageReference): readonly string[] => ["v2", ...name.split("/"), "manifests", tag];

/** The registries that the mirror has this name and tag from. */
const registriesOf = (contents: Contents, { name, tag }: ImageReference): readonly string[] =>
  Object.keys(contents.images)
    .map(splitReference)
    .filter((other) => other.name === name && other.tag === tag)
    .map((other) => other.registry);

const isContested = (contents: Contents, reference: ImageReference): boolean =>
  registriesOf(contents, reference).some((registry) => registry !== reference.registry);

/** Path segments of the file that answers for a tag of one registry; undefined if only other registries have that tag. */
export async function findTag(mirror: string, reference: ImageReference): Promise<readonly string[] | undefined> {
  if (await exists(join(mirror, ...ownTag(reference)))) return ownTag(reference);
  const known = registriesOf(await readContents(mirror), reference);
  // an image that another tool put here has no recorded registry
  return known.length === 0 || known.includes(reference.registry) ? sharedTag(reference) : undefined;
}

/** The files to write for a tag. The shared one stays with the registry that had it first. */
export async function tagFilesToWrite(mirror: string, reference: ImageReference): Promise<readonly string[]> {
  const contested = isContested(await readContents(mirror), reference);
  return [ownTag(reference), ...(contested ? [] : [sharedTag(reference)])].map((parts) => join(mirror, ...parts));
}

/** The files that must hold a tag's index: as written, except that a folder of an earlier release has only the shared one. */
export async function tagFilesToRead(mirror: string, reference: ImageReference): Promise<readonly string[]> {
  const own = join(mirror, ...ownTag(reference));
  return (await exists(own)) ? tagFilesToWrite(mirror, reference) : [join(mirror, ...sharedTag(reference))];
}
