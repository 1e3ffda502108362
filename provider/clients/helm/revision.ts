// `helm template` always renders revision 1, and has no flag for another. All templates share one .Release map and the deepest one runs
// first, so a copy of the chart gets a template that changes the map.
import { mkdir, readdir, readFile, stat, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { gunzipSync, gzipSync } from "node:zlib";
import { extract, pack } from "tar-stream";

const templatePath = `templates/honest-paas-revision/${"d/".repeat(40)}revision.yaml`;
const templateFor = (revision: number): string => `{{- $_ := set .Release "Revision" ${revision} -}}`;

/** Not unpacked, because Helm would then apply the chart's .helmignore a second time. */
async function archiveWith(archive: Buffer, template: string): Promise<Buffer> {
  const entries = extract();
  const copy = pack();
  const bytes = buffer(Readable.from(copy));
  entries.end(gunzipSync(archive));
  let top = "";
  for await (const entry of entries) {
    const content = await buffer(Readable.from(entry));
    if (entry.header.type !== "file") continue;
    top = entry.header.name.split(/[/\\]/)[0] ?? "";
    copy.entry({ name: entry.header.name }, content);
  }
  copy.entry({ name: `${top}/${templatePath}` }, template);
  copy.finalize();
  return gzipSync(await bytes);
}

/** The path of a chart that renders as the one at `path` does, with this `.Release.Revision`. A copy is written into `folder`. */
export async function chartAtRevision(path: string, revision: number, folder: string): Promise<string> {
  if (revision === 1) return path;
  if (!(await stat(path)).isDirectory()) {
    await writeFile(join(folder, "chart.tgz"), await archiveWith(await readFile(path), templateFor(revision)));
    return join(folder, "chart.tgz");
  }
  const copy = join(folder, "chart");
  await mkdir(dirname(join(copy, templatePath)), { recursive: true });
  await writeFile(join(copy, templatePath), templateFor(revision));
  // Helm follows links. Real copies would keep the modes of a read-only chart, and could not be removed.
  const names = await readdir(path);
  const templates = names.includes("templates") ? await readdir(join(path, "templates")) : [];
  for (const name of [...names.filter((one) => one !== "templates"), ...templates.map((one) => join("templates", one))])
    await symlink(join(path, name), join(copy, name));
  return copy;
}
