// The local cloud without Docker: the same four resources and schemas, backed by machines of the fake cluster. A machine reads its
// user-data as a real one does, and the first control plane node starts the API with the keys in it. A whole stack applies in seconds.

import { gunzipSync } from "node:zlib";
import { systemClock } from "../../../../provider/base/clock.js";
import { loadProvider } from "../../../../provider/provider.js";
import { honestCluster } from "../../../../provider/resources/cluster/resource.js";
import { createVendorFactory, type VendorFactory } from "../../../../provider/resources/composite/session.js";
import { honestNodeGroup } from "../../../../provider/resources/node-group/resource.js";
import { machinePool } from "../../../../provider/resources/pool/resource.js";
import { diskIsGone, machineIsGone } from "../../../../provider/resources/shared/gone.js";
import type { Provider, Resource } from "../../../../provider/terraform/framework/resource.js";
import { isUnknown, type ObjectValue, unknown } from "../../../../provider/terraform/framework/value.js";
import { FakeCloud } from "../../autoscaling/fake-cloud.js";
import { createFakeCluster, type FakeCluster } from "./cluster.js";
import type { Machine, Timing } from "./machines.js";

export interface BootDocument {
  readonly cluster: { readonly name: string };
  readonly node: { readonly name: string; readonly role: "control-plane" | "worker"; readonly release: string };
  readonly version: string;
  readonly members: Readonly<Record<string, string>>;
  readonly pki: Readonly<Record<string, string>>;
  readonly etcd: { readonly number: number; readonly disk: string } | null;
  readonly restore?: { readonly url: string };
}

export interface FakeLocalCloud {
  readonly provider: Provider;
  readonly cluster: FakeCluster;
  /** The machines of every honest_machine_pool. They do not boot. */
  readonly elastic: FakeCloud;
  /** Machines of these names (workers: first part) never come up. */
  readonly broken: Set<string>;
  /** Machines that are made now find no snapshot that they can read. */
  stuck: boolean;
  /** Like a cloud's Terraform provider, it does not report deleted objects: they only vanish from the state. */
  speechless: boolean;
  /** Terraform's objects by type and id. */
  readonly objects: Map<string, string>;
  /** Somebody turns a machine off: it is still there, with its disks, and runs again when it is told to. */
  turnOff(id: string): void;
  close(): Promise<void>;
}

export interface CloudOptions {
  /** Port that the balancer publishes. */
  readonly port: number;
  readonly timing?: Partial<Timing>;
}

export async function fakeLocalCloud(options: CloudOptions): Promise<FakeLocalCloud> {
  const cluster = createFakeCluster({ initialMembers: [], ...(options.timing ? { timing: options.timing } : {}) });
  const elastic = new FakeCloud(systemClock);
  const broken = new Set<string>();
  const objects = new Map<string, string>();
  const off = new Map<string, Machine>();
  let serving: Promise<void> | undefined;
  let count = 0;

  const simple = (real: Resource, prefix: string, extra: (value: ObjectValue, id: string) => ObjectValue): Resource => ({
    ...plain(real),
    // what the cloud gave stays while nothing is replaced
    plan: async ({ prior, proposed }) => ({
      planned:
        prior && proposed
          ? Object.fromEntries(Object.entries(proposed).map(([name, value]) => [name, isUnknown(value) ? (prior[name] ?? null) : value]))
          : proposed,
    }),
    async create({ planned }) {
      const id = `${prefix}-${++count}`;
      objects.set(id, real.name);
      return { state: { ...planned, id, ...extra(planned, id) } };
    },
    async read({ state }, context) {
      if (objects.has(String(state.id))) return { state };
      if (real.name === "honest_local_disk" && !localCloud.speechless) diskIsGone(context, String(state.device_id));
      return { state: null };
    },
    update: async ({ planned, prior }) => ({ state: { ...planned, id: prior?.id ?? null, ...extra(planned, String(prior?.id)) } }),
    async delete({ prior }) {
      objects.delete(String(prior.id));
      return { state: null };
    },
  });

  const machine = (real: Resource): Resource => ({
    ...plain(real),
    async plan({ prior, proposed }) {
      if (!proposed) return { planned: null };
      const address = proposed.address ?? prior?.ip_address ?? unknown;
      return { planned: { ...proposed, id: prior?.id ?? unknown, ip_address: address, running: true } };
    },
    async create({ planned }) {
      const document = bootDocument(String(planned.user_data_base64));
      const { name, role, release } = document.node;
      // as the local IaaS does: what an earlier run made and did not write down is taken up, and an address is given once
      const there = role === "control-plane" ? cluster.machines.on(name) : undefined;
      if (there) {
        if (there.release !== release) throw new Error(`the address of ${name} is in use by machine ${there.id}`);
        return { state: { ...planned, id: there.id, ip_address: planned.address ?? null, running: true } };
      }
      if (role === "control-plane") {
        cluster.machines.found(Object.keys(document.members));
        const { ca_cert = "", ca_key = "", client_ca_cert = "", client_ca_key = "" } = document.pki;
        serving ??= cluster.serve({
          ca: { cert: ca_cert, key: ca_key },
          clientCa: { cert: client_ca_cert, key: client_ca_key },
          port: options.port,
        });
        await serving;
      }
      const made = cluster.start({
        name,
        role,
        release,
        version: document.version,
        broken: broken.has(name),
        authority: document.pki.ca_cert ?? "",
        number: document.etcd?.number ?? 0,
        ...(document.etcd ? { disk: diskOf(document.etcd.disk) } : {}),
        restores: document.restore !== undefined && !localCloud.stuck,
      });
      return { state: { ...planned, id: made.id, ip_address: planned.address ?? `10.98.0.${128 + (++count % 120)}`, running: true } };
    },
    async read({ state }, context) {
      const id = String(state.id);
      if (off.has(id)) return { state: { ...state, running: false } };
      if (cluster.machines.living.has(id)) return { state };
      if (!localCloud.speechless) machineIsGone(context, id);
      return { state: null };
    },
    async update({ planned }) {
      const id = String(planned.id);
      const machine = off.get(id);
      if (machine && off.delete(id)) cluster.machines.startAgain(machine);
      return { state: planned };
    },
    async delete({ prior }) {
      off.delete(String(prior.id));
      cluster.stop(String(prior.id));
      return { state: null };
    },
  });

  /** A machine sees the disks of its cloud by their links; the document has the last part of one. */
  const diskOf = (link: string): string | null => [...objects.keys()].find((id) => link === `honest-${id}`) ?? null;

  const real = await loadProvider();
  const fakes: Readonly<Record<string, (r: Resource) => Resource>> = {
    honest_local_network: (r) => simple(r, "net", () => ({ gateway: "10.98.0.1" })),
    honest_local_disk: (r) => simple(r, "disk", (_, id) => ({ device_id: `/dev/disk/by-id/honest-${id}` })),
    honest_local_balancer: (r) =>
      simple(r, "lb", () => ({ published_port: options.port, running: true, endpoint: `https://127.0.0.1:${options.port}` })),
    honest_local_machine: machine,
    honest_machine_pool: () => machinePool(() => ({ machines: elastic, allow: async () => undefined })),
    honest_local_api: (r) => ({
      ...r,
      create: async ({ planned }) => ({ state: { ...planned, url: "http://192.0.2.254:8480", token: `api-token-${++count}` } }),
      read: async ({ state }) => ({ state }),
      update: async ({ planned }) => ({ state: planned }),
      delete: async () => ({ state: null }),
    }),
    honest_local_images: (r) => ({
      ...plain(r),
      create: async ({ planned }) => ({ state: planned }),
      read: async ({ state }) => ({ state }),
      update: async ({ planned }) => ({ state: planned }),
      delete: async () => ({ state: null }),
    }),
  };
  const localCloud: FakeLocalCloud = {
    provider: { ...real, resources: managedOver(real.resources.map((r) => fakes[r.name]?.(r) ?? r)) },
    cluster,
    elastic,
    broken,
    stuck: false,
    speechless: false,
    objects,
    turnOff(id) {
      const machine = cluster.machines.living.get(id);
      if (!machine) throw new Error(`no machine ${id} runs`);
      cluster.stop(id);
      off.set(id, machine);
    },
    close: () => cluster.close(),
  };
  return localCloud;
}

/** The managed resources make what the fake makes. */
function managedOver(resources: readonly Resource[]): readonly Resource[] {
  const managed: Readonly<Record<string, (vendorFactory: VendorFactory) => Resource>> = {
    honest_cluster: honestCluster,
    honest_node_group: honestNodeGroup,
  };
  const vendorFactory = createVendorFactory(resources.filter(({ name }) => managed[name] === undefined));
  return resources.map((resource) => managed[resource.name]?.(vendorFactory) ?? resource);
}

/** Schema and name of the real one, and tags as most clouds have them, changed in place; its behaviour is replaced whole. */
const plain = ({ name, schema }: Resource): Pick<Resource, "name" | "schema"> => ({
  name,
  schema: { ...schema, attributes: { ...schema.attributes, tags: { type: { map: "string" }, optional: true, description: "Tags." } } },
});

/** What a machine reads in its user-data (gzip, base64). */
export function bootDocument(userData: string): BootDocument {
  const mime = gunzipSync(Buffer.from(userData, "base64")).toString();
  const boundary = /boundary="?([^"\s;]+)"?/.exec(mime)?.[1] ?? "";
  const part = mime.split(`--${boundary}`).find((p) => /^\s*content-type: text\/x-honest-boot/i.test(p)) ?? "";
  const body = part.slice(part.search(/\r?\n\r?\n/)).trim();
  const text = /content-transfer-encoding:\s*base64/i.test(part) ? Buffer.from(body, "base64").toString() : body;
  return JSON.parse(text) as BootDocument;
}
