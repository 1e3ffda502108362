// A slow but reliable fake cloud API. Objects live in the test process and outlive every client. A received request is executed even if its
// sender has died. A new object can be read at once but appears in lists later. Names are not unique; addresses, ports and disks are.
import { randomUUID } from "node:crypto";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import type { Dice } from "./seeded.js";

export type Values = Readonly<Record<string, unknown>>;

export interface CloudObject {
  readonly id: string;
  readonly type: string;
  values: Values;
  /** Lists have it from then on, milliseconds as of Date.now. */
  readonly listedAt: number;
  /** "BUILD" until then. */
  readonly readyAt: number;
}

/** What becomes of the vendor's process at the next create of a type. */
export type Fault = "panic" | "hang" | "warn";

export interface SlowCloud {
  readonly url: string;
  readonly objects: Map<string, CloudObject>;
  /** Requests that change something, in the order in which they arrived: "POST openstack_…". */
  readonly changes: readonly string[];
  /** Requests that only look, alike: "GET openstack_…/ID". */
  readonly looks: readonly string[];
  /** By type: how many of it there may be. */
  readonly quota: Map<string, number>;
  readonly faults: Map<string, Fault>;
  /** Called when a request that changes something has arrived, with their number from the start. */
  onChange: (count: number) => void;
  /** Creates and changes are not done before it is. */
  held: Promise<unknown>;
  /** Nothing is on its way any more. */
  idle(): Promise<void>;
  close(): Promise<void>;
}

export interface Slowness {
  /** A change takes up to so long before it is done, and again so long until it is answered. */
  readonly changeMs: number;
  /** A look takes up to so long. */
  readonly lookMs: number;
  /** A new object is in no list for up to so long. */
  readonly listMs: number;
  /** A machine or a balancer is not ready for up to so long. */
  readonly buildMs: number;
}

interface Refusal {
  readonly status: number;
  readonly text: string;
}

const port = "openstack_networking_port_v2";
const rule = "openstack_networking_secgroup_rule_v2";

/** What only one living object may have, by type: nothing is compared where one of them is missing. */
const unique: Readonly<Record<string, readonly (readonly string[])[]>> = {
  [port]: [["network_id", "fixed_ip"]],
  openstack_networking_subnet_v2: [["network_id", "cidr"]],
  openstack_networking_router_interface_v2: [["router_id", "subnet_id"]],
  [rule]: [
    ["security_group_id", "direction", "ethertype", "protocol", "port_range_min", "port_range_max", "remote_group_id", "remote_ip_prefix"],
  ],
  openstack_networking_floatingip_associate_v2: [["floating_ip"]],
  openstack_compute_volume_attach_v2: [["volume_id"]],
  openstack_lb_loadbalancer_v2: [["vip_address"]],
  openstack_lb_listener_v2: [["loadbalancer_id", "protocol_port"]],
  openstack_lb_pool_v2: [["listener_id"]],
  openstack_lb_monitor_v2: [["pool_id"]],
  openstack_lb_member_v2: [["pool_id", "address", "protocol_port"]],
};
const slowToBuild = ["openstack_compute_instance_v2", "openstack_lb_loadbalancer_v2"];

function texts(value: unknown): readonly string[] {
  if (typeof value === "string") return value.split("/");
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(texts) : [];
}

/** Nova knows security groups by their names. */
const uses = ({ values }: CloudObject, { id, type, values: { name } }: CloudObject): boolean =>
  texts({ ...values, name: "" }).includes(id) ||
  (type === "openstack_networking_secgroup_v2" && ((values.security_groups ?? []) as readonly unknown[]).includes(name));

/** Port of a machine, if it was given one. */
export const portOf = ({ values }: CloudObject): string | null => {
  const [network] = (values.network ?? []) as readonly { readonly port?: string }[];
  return network?.port ?? null;
};

export async function slowCloud(dice: Dice, slowness: Slowness): Promise<SlowCloud> {
  const objects = new Map<string, CloudObject>();
  const changes: string[] = [];
  const looks: string[] = [];
  const quota = new Map<string, number>();
  const faults = new Map<string, Fault>();
  let underWay = 0;
  const wait = (most: number): Promise<void> => sleep(dice.between(most / 10, most));

  const refusal = (type: string, values: Values): Refusal | null => {
    const same = [...objects.values()].filter((object) => object.type === type);
    if (same.length >= (quota.get(type) ?? Number.POSITIVE_INFINITY)) return { status: 403, text: `Quota exceeded for ${type}` };
    for (const fields of unique[type] ?? []) {
      if ((values[fields[0] ?? ""] ?? null) === null || (values[fields[1] ?? fields[0] ?? ""] ?? null) === null) continue;
      const key = (of: Values): string => JSON.stringify(fields.map((field) => of[field] ?? null));
      const other = same.find((object) => key(object.values) === key(values));
      if (other)
        return {
          status: 409,
          text:
            type === rule ? `Security group rule already exists. Rule id is ${other.id}.` : `${fields.join(", ")}: in use by ${other.id}`,
        };
    }
    const wanted = type === "openstack_compute_instance_v2" ? portOf({ values } as CloudObject) : null;
    const holder = wanted === null ? undefined : same.find((object) => portOf(object) === wanted);
    if (holder) return { status: 409, text: `Port ${wanted} is in use by ${holder.id}` };
    const missing = texts(values).filter(
      (text) => /^[0-9a-f]{8}-[0-9a-f-]{27}$/.test(text) && !objects.has(text) && !text.startsWith("7f2b8a52"),
    );
    return missing.length > 0 ? { status: 400, text: `${missing.join(", ")} is not there` } : null;
  };

  async function create(type: string, given: Values): Promise<{ readonly status: number; readonly body: unknown }> {
    const { id: wanted, ...values } = given;
    await wait(slowness.changeMs);
    await cloud.held;
    const refused = refusal(type, values);
    if (refused) return { status: refused.status, body: refused.text };
    const now = Date.now();
    const build = slowToBuild.includes(type) ? dice.between(slowness.buildMs / 4, slowness.buildMs) : 0;
    const object: CloudObject = {
      id: typeof wanted === "string" ? wanted : randomUUID(),
      type,
      values,
      listedAt: now + dice.between(0, slowness.listMs),
      readyAt: now + build,
    };
    if (objects.has(object.id)) return { status: 409, body: `${object.id} is there already` };
    objects.set(object.id, object);
    await wait(slowness.changeMs);
    const fault = faults.get(type);
    faults.delete(type);
    return { status: 201, body: { id: object.id, ...(fault ? { fault } : {}) } };
  }

  async function change(object: CloudObject, values: Values): Promise<{ readonly status: number; readonly body: unknown }> {
    await wait(slowness.changeMs);
    await cloud.held;
    object.values = { ...object.values, ...values };
    await wait(slowness.changeMs);
    return { status: 200, body: {} };
  }

  async function remove(object: CloudObject): Promise<{ readonly status: number; readonly body: unknown }> {
    await wait(slowness.changeMs);
    const user = [...objects.values()].find((other) => other !== object && uses(other, object));
    if (user) return { status: 409, body: `${object.id} is in use by ${user.type} ${user.id}` };
    objects.delete(object.id);
    await wait(slowness.changeMs);
    return { status: 204, body: {} };
  }

  const shown = ({ id, values, readyAt }: CloudObject) => ({ id, values, status: Date.now() >= readyAt ? "ACTIVE" : "BUILD" });
  const list = (type: string) => [...objects.values()].filter((object) => object.type === type && Date.now() >= object.listedAt).map(shown);

  async function answer(request: IncomingMessage, text: string): Promise<{ readonly status: number; readonly body: unknown }> {
    const [type = "", id] = (request.url ?? "").slice(1).split("/").map(decodeURIComponent);
    const method = request.method ?? "";
    if (method === "GET") await wait(slowness.lookMs);
    if (method === "GET" && id === undefined) return { status: 200, body: list(type) };
    if (method === "POST") return create(type, JSON.parse(text) as Values);
    const object = objects.get(id ?? "");
    if (!object) return { status: 404, body: `no ${type} ${id}` };
    if (method === "GET") return { status: 200, body: shown(object) };
    return method === "DELETE" ? remove(object) : change(object, JSON.parse(text) as Values);
  }

  const server = createServer((request, response) => {
    const chunks: Buffer[] = [];
    request.on("data", (chunk: Buffer) => chunks.push(chunk));
    request.on("error", () => undefined);
    request.on("end", () => {
      underWay += 1;
      if (request.method === "GET") looks.push(`GET ${(request.url ?? "").slice(1)}`);
      else {
        changes.push(`${request.method} ${(request.url ?? "").slice(1)}`);
        cloud.onChange(changes.length);
      }
      void answer(request, Buffer.concat(chunks).toString())
        .then(({ status, body }) => response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body)))
        .finally(() => {
          underWay -= 1;
        });
    });
  });
  await new Promise<void>((listening) => server.listen(0, "127.0.0.1", listening));
  const cloud: SlowCloud = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    objects,
    changes,
    looks,
    quota,
    faults,
    onChange: () => undefined,
    held: Promise.resolve(),
    async idle() {
      while (underWay > 0) await sleep(50);
    },
    close: () =>
      new Promise<void>((closed) => {
        server.close(() => closed());
        server.closeAllConnections();
      }),
  };
  return cloud;
}
