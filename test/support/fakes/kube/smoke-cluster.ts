// A fake cluster for smoke tests: objects in memory, and pods whose commands answer as agnhost (test/images/agnhost of Kubernetes),
// iproute2 and getent do. A test injects one fault.

import type { CallOptions, KubeClient } from "../../../../provider/clients/kube/client.js";
import type { Exec, ExecResult } from "../../../../provider/clients/kube/exec.js";
import { type KubeObject, keyOf, type ObjectKey } from "../../../../provider/clients/kube/object.js";
import { type Failure, failed, type Outcome, ok, stopped } from "../../../../provider/clients/kube/outcome.js";
import { type Limits, limitsOf } from "../../../../provider/cluster/health/smoke/limits.js";
import type { SmokeOptions } from "../../../../provider/cluster/health/smoke/run.js";
import { controlPlaneLabel, poolLabel, record } from "../../../../provider/cluster/lifecycle/facts/node-status.js";
import { kubeNode, type NodeLook } from "../../fixtures/kube-node.js";
import { testClock } from "../../harness/clock.js";

export interface Packet {
  /** Node names; `to` may also be "service" or "api". */
  readonly from: string;
  readonly to: string;
  readonly protocol: string;
  readonly port: number;
  readonly bytes: number;
}

export interface Faults {
  /** Called before every request, with a line such as "apply Pod probe-0". */
  readonly api?: (request: string) => Failure | undefined;
  readonly podStatus?: (pod: string) => object | undefined;
  readonly log?: (node: string) => Failure | undefined;
  readonly exec?: (node: string, command: readonly string[]) => Failure | undefined;
  /** What agnhost prints for a packet that gets no answer. */
  readonly drop?: (packet: Packet) => string | undefined;
  /** The end of the route to another node's pods. */
  readonly route?: (from: string, to: string) => string | undefined;
  /** The end of Go's error for a name that a pod cannot resolve. */
  readonly lookup?: (node: string, name: string) => string | undefined;
  readonly nodesResolve?: boolean;
  /** The kernel's answer for the metadata address, where it is not "prohibit". */
  readonly metadataRoute?: (node: string, forwarded: boolean) => ExecResult | undefined;
  /** What the agent reports in answer to a request for a snapshot. */
  readonly snapshot?: (at: string) => object;
  readonly stuckNamespaces?: boolean;
}

export const refused = (status: number, message: string): Failure => ({ kind: "status", status, reason: "", message });
export const printed = (stdout: string): ExecResult => ({ code: 0, stdout, stderr: "" });
export const exited = (code: number, stderr: string): ExecResult => ({ code, stdout: "", stderr });

export function smokeNode(name: string, zone: string, group: string, look: NodeLook = {}): KubeObject {
  const role = group === "cp" ? { [controlPlaneLabel]: "" } : { [poolLabel]: group };
  const node = kubeNode(name, { agentAt: Date.now(), ...look, labels: { "topology.kubernetes.io/zone": zone, ...role } });
  return { ...node, status: { ...record(node.status), addresses: [{ type: "InternalIP", address: `address-of-${name}` }] } };
}

const idOf = ({ kind, namespace, name }: ObjectKey): string => `${kind} ${namespace ?? ""} ${name}`;
const serviceIps: Readonly<Record<string, string>> = { "10.96.0.1": "api", "10.96.0.7": "service" };

/** Waits that only a fault runs into are short; the others are long enough for a busy computer. */
export const testLimits: Limits = { ...limitsOf(600_000), retryMs: 0, pauseMs: 1, startMs: 5 };

export class SmokeCluster {
  readonly objects = new Map<string, KubeObject>();
  readonly created: KubeObject[] = [];
  readonly packets: Packet[] = [];
  readonly commands: (readonly string[])[] = [];
  private readonly nodeOfIp = new Map<string, string>();

  constructor(
    readonly faults: Faults = {},
    nodes = [smokeNode("cp-a", "a", "cp"), smokeNode("w-a", "a", "general"), smokeNode("w-b", "b", "general")],
  ) {
    for (const node of nodes) this.put(node);
    this.add("Service", "default", "kubernetes", { spec: { clusterIP: "10.96.0.1" } });
    this.add("DaemonSet", "kube-system", "kube-router", { spec: { template: { spec: { containers: [{ image: "kube-router:old" }] } } } });
    const backup = JSON.stringify({ target: faults.snapshot ? { bucket: "backups" } : null });
    this.add("ConfigMap", "kube-system", "honest-paas-policy", { data: { backup } });
    this.report({});
  }

  put(object: KubeObject): KubeObject {
    this.objects.set(idOf(keyOf(object)), object);
    return object;
  }
  add(kind: string, namespace: string, name: string, fields: object): void {
    this.put({ apiVersion: "v1", kind, metadata: { name, namespace }, ...fields });
  }
  all(kind: string): readonly KubeObject[] {
    return [...this.objects.values()].filter((object) => object.kind === kind);
  }
  options(extra: Partial<SmokeOptions> = {}): SmokeOptions {
    return { client: this.client, exec: this.exec, limits: testLimits, clock: testClock(), signal: new AbortController().signal, ...extra };
  }

  private report(snapshots: object): void {
    for (const node of this.all("Node").filter(({ metadata }) => metadata.labels?.[controlPlaneLabel] !== undefined)) {
      const annotations = { ...node.metadata.annotations, "honest-paas.dev/snapshots": JSON.stringify(snapshots) };
      this.put({ ...node, metadata: { ...node.metadata, annotations } });
    }
  }

  private write(object: KubeObject): KubeObject {
    const request = record(object.data)._snapshot;
    if (typeof request === "string") this.report(this.faults.snapshot?.(String(record(JSON.parse(request)).at)) ?? {});
    if (object.kind === "Service") return this.put({ ...object, spec: { ...record(object.spec), clusterIP: "10.96.0.7" } });
    if (object.kind !== "Pod") return this.put(object);
    const podIP = `10.244.${this.nodeOfIp.size}.2`;
    this.nodeOfIp.set(podIP, String(record(object.spec).nodeName));
    const ready = { phase: "Running", podIP, conditions: [{ type: "Ready", status: "True" }] };
    return this.put({ ...object, status: this.faults.podStatus?.(object.metadata.name) ?? ready });
  }

  private async answer<T>(request: string, call: CallOptions | undefined, work: () => Outcome<T>): Promise<Outcome<T>> {
    const failure = this.faults.api?.(request);
    if (call?.signal?.aborted) return stopped("talking to the Kubernetes API");
    return failure ? failed(failure) : work();
  }

  private nodeOfPod(namespace: string, name: string): string {
    return String(record(this.objects.get(idOf({ apiVersion: "v1", kind: "Pod", namespace, name }))?.spec).nodeName);
  }

  /** A deleted namespace is seen terminating once, and takes its objects with it. */
  private read(key: ObjectKey): KubeObject | undefined {
    const found = this.objects.get(idOf(key));
    if (found?.metadata.deletionTimestamp && !this.faults.stuckNamespaces)
      for (const [id, object] of this.objects) if (object === found || object.metadata.namespace === key.name) this.objects.delete(id);
    return found;
  }

  private readonly store = (object: KubeObject, call?: CallOptions): Promise<Outcome<KubeObject>> =>
    this.answer(`apply ${object.kind} ${object.metadata.name}`, call, () => {
      this.created.push(object);
      return ok(this.write(object));
    });

  readonly client: KubeClient = {
    endpoint: "https://fake",
    now: () => Date.now(),
    get: (key, call) => this.answer(`get ${key.kind} ${key.name}`, call, () => ok(this.read(key))),
    list: (_apiVersion, kind, call) =>
      this.answer(`list ${kind}`, call, () => {
        const [label, value = ""] = (call?.labelSelector ?? "").split("=");
        return ok(this.all(kind).filter(({ metadata }) => !label || metadata.labels?.[label] === value));
      }),
    apply: this.store,
    create: this.store,
    replace: this.store,
    patch: (key, patch, call) =>
      this.answer(`patch ${key.kind} ${key.name}`, call, () => {
        const found = this.read(key);
        if (!found) return failed(refused(404, "not found"));
        const data = Object.entries({ ...record(found.data), ...record(record(patch).data) }).filter(([, value]) => value !== null);
        return ok(this.write({ ...found, data: Object.fromEntries(data) }));
      }),
    delete: (key, call) =>
      this.answer(`delete ${key.kind} ${key.name}`, call, () => {
        const found = this.read(key);
        if (found) this.put({ ...found, metadata: { ...found.metadata, deletionTimestamp: new Date().toISOString() } });
        return ok(found !== undefined);
      }),
    post: async () => failed(refused(405, "method not allowed")),
    raw: (path, call) =>
      this.answer(`get ${path}`, call, () => {
        const [, namespace = "", pod = ""] = /namespaces\/([^/]+)\/pods\/([^/]+)\/log/.exec(path) ?? [];
        const failure = this.faults.log?.(this.nodeOfPod(namespace, pod));
        return failure ? failed(failure) : ok("I0101 00:00:00.000000 1 log.go:245] Started HTTP server on port 8080\n");
      }),
    close: async () => undefined,
  };

  readonly exec: Exec = ({ namespace, pod, command }, call) =>
    this.answer(`exec ${command.slice(0, 2).join(" ")}`, call, () => {
      this.commands.push(command);
      const node = this.nodeOfPod(namespace, pod);
      const failure = this.faults.exec?.(node, command);
      return failure ? failed(failure) : ok(this.execute(node, command));
    });

  private execute(node: string, command: readonly string[]): ExecResult {
    if (command[0] === "getent") return this.faults.nodesResolve === false ? exited(2, "") : printed(`192.0.2.1 ${command[2]}\n`);
    if (command[0] === "ip") return this.routeGet(node, command[4] ?? "", command.includes("iif"));
    if (command[1] === "mounttest") return printed('content of file "/sys/class/net/eth0/mtu": 1450\n\n');
    const flag = (name: string): string | undefined => command.find((word) => word.startsWith(`--${name}=`))?.split("=")[1];
    const [host = "", port] = (command.at(-1) ?? "").split(":");
    if (host.endsWith(".")) {
      const error = this.faults.lookup?.(node, host);
      return exited(1, error ? `DNS: lookup ${host} on 10.96.0.10:53: ${error}\n` : "TIMEOUT\n");
    }
    const data = flag("udp-data");
    const to = serviceIps[host] ?? this.nodeOfIp.get(host) ?? host;
    const bytes = data === undefined ? 60 : 20 + 8 + `${data}\n`.length;
    const packet = { from: node, to, protocol: flag("protocol") ?? "tcp", port: Number(port), bytes };
    this.packets.push(packet);
    const error = this.faults.drop?.(packet);
    return error ? exited(1, `${error}\n`) : printed("");
  }

  private routeGet(node: string, address: string, forwarded: boolean): ExecResult {
    const to = this.nodeOfIp.get(address);
    if (to === undefined) return this.faults.metadataRoute?.(node, forwarded) ?? exited(2, "RTNETLINK answers: Permission denied\n");
    const route = to === node ? "dev kube-bridge" : (this.faults.route?.(node, to) ?? `via address-of-${to} dev eth0`);
    return printed(`${address} ${route} src address-of-${node} uid 65534 \\    cache \n`);
  }
}
