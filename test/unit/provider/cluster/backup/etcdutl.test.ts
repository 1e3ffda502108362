import { createWriteStream } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { createGzip } from "node:zlib";
import { expect, it } from "vitest";
import { hostArchitecture } from "../../../../../provider/clients/mirror/artefact.js";
import { tarOf } from "../../../../../provider/clients/mirror/tar.js";
import { findEtcdutl } from "../../../../../provider/cluster/backup/etcdutl.js";
import { put, scratch } from "../../clients/mirror/fixture.js";

async function mirrored(cache: string, version: string): Promise<void> {
  const name = `etcd-${version}-linux-${hostArchitecture()}`;
  const archive = join(cache, "mirror/github.com/etcd-io/etcd/releases/download", version, `${name}.tar.gz`);
  await put(archive, "");
  const files = [{ to: `${name}/etcdutl`, text: version }];
  await pipeline(tarOf(files, [{ path: `${name}/`, mode: 0o755 }]), createGzip(), createWriteStream(archive));
}

it.skipIf(process.platform !== "linux")(
  "comes from the newest etcd of the mirror when it is not on PATH; what runs there is Linux's",
  async () => {
    const cache = await scratch();
    const env = { PATH: "", HONEST_PAAS_CACHE: cache };
    expect(await findEtcdutl(env, await scratch())).toBeUndefined();
    await mirrored(cache, "v3.6.9");
    await mirrored(cache, "v3.6.16");
    const folder = await scratch();
    const program = await findEtcdutl(env, folder);
    expect(program).toBe(join(folder, "etcdutl"));
    expect(await readFile(String(program), "utf8")).toBe("v3.6.16");
  },
);
