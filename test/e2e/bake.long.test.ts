// An upstream image whose layers delete files, pulled into a mirror and baked: real containerd on the engine's real overlay.
import { createWriteStream } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { afterAll, beforeAll, expect, it } from "vitest";
import { hostArchitecture } from "../../provider/clients/mirror/artefact.js";
import { buildMirror } from "../../provider/clients/mirror/build.js";
import { createFetcher } from "../../provider/clients/mirror/fetcher.js";
import { imageArchive } from "../../provider/clients/mirror/image-archive.js";
import { writeLayer } from "../../provider/clients/mirror/layer.js";
import { machineFiles } from "../../provider/clients/mirror/machine-files.js";
import { baseImageTag, ensureMachineImage, machineImageTag } from "../../provider/clients/mirror/machine-image.js";
import { type MirroredImage, writeImage } from "../../provider/clients/mirror/oci.js";
import { pullImage } from "../../provider/clients/mirror/registry.js";
import { type FileEntry, tarOf } from "../../provider/clients/mirror/tar.js";
import { componentsOf, defaultVersion } from "../../provider/clients/mirror/versions.js";
import { createEngine } from "../../provider/clouds/local/engine.js";
import { removeImage } from "../../provider/clouds/local/image.js";
import { createMachine } from "../../provider/clouds/local/machine-create.js";
import { createNetwork } from "../../provider/clouds/local/network.js";
import { serveUpstream } from "../support/fakes/clouds/upstream-server.js";

const cluster = "e2e-bake";
const tag = "honest-paas/test-bake:e2e";
const reference = "docker.io/library/deleting:1";
const arch = hostArchitecture();
const engine = createEngine();
const signal = AbortSignal.timeout(3_600_000);
const log = (): void => {};
let work = "";
let container = "";

async function sh(script: string): Promise<string> {
  const { code, stdout, stderr } = await engine.execIn(container, ["/bin/sh", "-ec", script]);
  expect(code, `${stdout}${stderr}`).toBe(0);
  return stdout;
}

async function pullDeletingImage(): Promise<MirroredImage> {
  const empty = (to: string): FileEntry => ({ to, text: "" });
  const contents = [
    ["/data/kept", "/data/deleted", "/data/emptied/old"].map(empty),
    [empty("/data/.wh.deleted")],
    ["/data/emptied/.wh..wh..opq", "/data/emptied/new"].map(empty),
    [empty("/data/last")],
  ];
  const layers = await Promise.all(contents.map((files) => writeLayer(join(work, "layers"), files, () => tarOf(files))));
  await writeImage(join(work, "upstream"), reference, arch, layers, {});
  const upstream = await serveUpstream({ mirrorFolder: join(work, "upstream") });
  const fetcher = createFetcher({ signal });
  try {
    return await pullImage(join(work, "mirror"), reference, arch, fetcher, upstream.url);
  } finally {
    await Promise.all([fetcher.close(), upstream.close()]);
  }
}

beforeAll(async () => {
  const components = componentsOf(defaultVersion);
  if (!components) throw new Error("the default version is not in the table");
  await engine.removeOwned(cluster);
  work = await mkdtemp(join(tmpdir(), "bake-"));
  const { folder } = await buildMirror({ versions: [components], source: "auto", log, signal });
  await ensureMachineImage({ engine, tag: machineImageTag(defaultVersion), log, signal });
  const archive = join(work, "images.tar");
  await pipeline(imageArchive([await pullDeletingImage()]), createWriteStream(archive));
  const files = [
    ...(await machineFiles(work, folder, components, arch)).filter(({ to }) => !/\/(kube|etcd|crictl|cni\/)/.test(to)),
    { from: archive, to: "/bake-input/images.tar" },
  ];
  const command = ["/bin/sh", "/bake-input/bake.sh"];
  const changes = ['CMD ["/lib/systemd/systemd"]'];
  await engine.bakeImage({ from: baseImageTag(), tag, files: () => tarOf(files), command, volume: "/bake", changes, log, signal });
  const network = await createNetwork(engine, { cluster, name: "net", cidr: "10.213.79.0/24", internal: true, mtu: null });
  const machine = await createMachine(engine, {
    cluster,
    name: `${cluster}-a`,
    networkId: network.id,
    address: "10.213.79.11",
    zone: null,
    image: tag,
    hostname: null,
    shape: { cpus: 2, memoryMib: 1024 },
    userData: Buffer.from("#cloud-config\nlocale: false\n"),
    diskIds: [],
    nameFor: (id) => id,
  });
  container = machine.container;
}, 3_600_000);

afterAll(async () => {
  await engine.removeOwned(cluster);
  await removeImage(engine, tag);
  await engine.close();
  await rm(work, { recursive: true, force: true });
}, 60_000);

it("deleted files and the contents of opaque directories stay absent in a container", async () => {
  await sh(`retry() { n=0; until "$@" > /dev/null 2>&1; do n=$((n + 1)); [ $n -lt 300 ] || exit 1; sleep 0.2; done; }
retry systemctl is-active sysinit.target
for m in /sys/fs/cgroup/*; do if mountpoint -q $m; then mount -o remount,bind,rw $m; fi; done
systemd-run -q --unit containerd -p Delegate=yes /usr/local/bin/containerd
retry ctr version`);
  // the image has no programs, so it borrows the machine's
  const mounts = ["/usr", "/lib", "/lib64"].map(
    (path) => `$([ -e ${path} ] && echo --mount type=bind,src=${path},dst=${path},options=rbind:ro)`,
  );
  const found = await sh(`ctr -n k8s.io run --rm ${mounts.join(" ")} ${reference} probe /usr/bin/find /data ! -type d`);
  expect(found.trim().split("\n").sort()).toEqual(["/data/emptied/new", "/data/kept", "/data/last"]);
});

it("no unit writes kernel state that the machine shares with its host", async () => {
  for (const unit of ["systemd-binfmt.service", "systemd-sysctl.service", "systemd-modules-load.service"])
    expect(await sh(`systemctl show --value -p LoadState ${unit}`)).toBe("masked\n");
});
