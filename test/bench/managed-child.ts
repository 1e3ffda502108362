// Measures one number of managed clusters in a separate process, to isolate its memory. Terraform is real. The provider and a fake
// Hetzner provider built from the real schema run in this process, so the plugin protocol is fully encoded and decoded.
import { managedHcloud } from "../support/fixtures/managed-hcloud.js";
import type { ManagedRun, Spent } from "./managed.js";
import { timeNotes } from "./notes.js";

const clusters = Number(process.argv[2]);
const image = "debian-12";
const names = Array.from({ length: clusters }, (_, n) => `c${n}`);
const resources = {
  honest_cluster: Object.fromEntries(
    names.map((name) => [
      name,
      {
        name,
        version: "1.36.3",
        iaas: { hcloud: { public_endpoint: "control_planes" } },
        access: { endpoint: "https://127.0.0.1:1" },
        vpc_config: { public_access_cidrs: ["203.0.113.0/24"] },
        control_plane: { replicas: 3, zones: ["fsn1"], instance_type: "cpx32", image, etcd_volume: { size_gib: 10 } },
        deletion_protection: false,
      },
    ]),
  ),
  honest_node_group: Object.fromEntries(
    names.map((name) => [
      name,
      {
        cluster: `\${honest_cluster.${name}.handle}`,
        name: "web",
        instance_types: ["cpx42"],
        image,
        zones: ["fsn1"],
        scaling_config: { desired_size: 2 },
      },
    ]),
  ),
};

const notes = timeNotes();
let started = 0;
const { w, world, close } = await managedHcloud(() => {
  started += 1;
});

const starts: number[] = [];
async function timed(command: () => Promise<unknown>): Promise<Spent> {
  started = 0;
  const begun = performance.now();
  const before = process.cpuUsage();
  await command();
  starts.push(started);
  const { user, system } = process.cpuUsage(before);
  return { seconds: (performance.now() - begun) / 1000, cpu: (user + system) / 1e6 };
}
try {
  w.write({ "main.tf.json": { terraform: { required_providers: { honest: { source: "honest-paas/honest" } } }, resource: resources } });
  const plan = await timed(() => w.run(["plan", "-no-color", "-input=false"]));
  notes();
  const apply = await timed(() => w.apply());
  const noted = notes();
  const again = await timed(() => w.run(["plan", "-no-color", "-input=false", "-detailed-exitcode"]));
  const run: ManagedRun = {
    clusters,
    objects: world.objects.size,
    plan,
    apply,
    again,
    noted,
    mostStarts: Math.max(...starts),
    rssMib: process.resourceUsage().maxRSS / 1024,
  };
  process.stdout.write(`${JSON.stringify(run)}\n`);
} finally {
  await close();
}
process.exit(0);
