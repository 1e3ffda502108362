// The manager's autoscaling code on a cluster and a cloud in memory. Machines join as real ones do: only with a token whose Secret names
// their Node, which the join spends.
import { workerNodeName } from "../../../constructs/blueprint/machine-spec.js";
import { clientOver, type KubeClient } from "../../../provider/clients/kube/client.js";
import type { KubeObject } from "../../../provider/clients/kube/object.js";
import { failed, ok } from "../../../provider/clients/kube/outcome.js";
import type { MachineCloud } from "../../../provider/clouds/shared/machines.js";
import type { PoolDocument, PoolRevision } from "../../../provider/cluster/autoscaling/document.js";
import type { Ledger } from "../../../provider/cluster/autoscaling/ledger.js";
import { publishPool } from "../../../provider/cluster/autoscaling/publish.js";
import { poolFrom, poolNamespace } from "../../../provider/cluster/autoscaling/store.js";
import { isElasticNode } from "../../../provider/cluster/lifecycle/facts/elastic-nodes.js";
import { controlPlaneLabel } from "../../../provider/cluster/lifecycle/facts/node-status.js";
import { Clouds } from "../../../provider/manager/autoscaling/clouds.js";
import { autoscalerHandlers, type Handlers } from "../../../provider/manager/autoscaling/groups.js";
import { Reconciler } from "../../../provider/manager/autoscaling/reconciler.js";
import { answer } from "../fakes/kube/cluster.js";
import { parsePath, Store, type StoredObject, type Target } from "../fakes/kube/store.js";
import { Workloads } from "../fakes/kube/workloads.js";
import { testClock } from "../harness/clock.js";
import { FakeCloud, type FakeMachine } from "./fake-cloud.js";

export const revisionOf = (id: string, over: Partial<PoolRevision> = {}): PoolRevision => ({
  id,
  version: "1.36.3",
  instanceTypes: ["2x4096"],
  image: "image",
  rootDiskGib: 20,
  extraDisks: [],
  maxPods: 110,
  boot: {
    before: "",
    after: "",
    encoding: "plain",
    documents: { a: { version: over.version ?? "1.36.3" }, b: { version: over.version ?? "1.36.3" } },
  },
  ...over,
});

export const poolDocument = (over: Partial<PoolDocument> = {}): PoolDocument => ({
  group: "web",
  cloud: { cloud: "fake", cluster: "demo", clusterUid: "uid", settings: {}, credentials: {} },
  maxSize: 6,
  zones: { a: { labels: { tier: "web" }, template: {} }, b: { labels: { tier: "web" }, template: {} } },
  revision: revisionOf("r1"),
  spot: false,
  tags: {},
  taints: [],
  accelerator: null,
  repairAfterMinutes: null,
  drainTimeoutSec: 600,
  window: null,
  maxSurge: 1,
  maxUnavailable: 1,
  maxUnavailablePercentage: null,
  ...over,
});

const at = (path: string): Target => parsePath(`/api/v1/${path}`) as Target;
const systemSecret = (name: string): Target => at(`namespaces/kube-system/secrets/${name}`);

export interface Manager extends Handlers {
  readonly reconciler: Reconciler;
  readonly signal: AbortSignal;
  /** Kills it during its n-th next call of the API or the cloud, before or after that call takes effect. */
  killAt(call: number, when: "before" | "after"): void;
}

export class Simulation {
  /** A Wednesday, at noon UTC. */
  readonly clock = testClock(Date.parse("2030-01-02T12:00:00Z"));
  readonly store = new Store();
  readonly workloads = new Workloads(this.store);
  readonly cloud = new FakeCloud(this.clock);
  /** The provider's. */
  readonly client = this.connect((call) => call());
  manager = this.startManager();
  apiDown = false;
  /** Of the last pass. */
  problems: readonly string[] = [];
  /** Called after every round. */
  watch: () => void = () => undefined;
  private readonly joined = new Set<string>();

  constructor(cni = "kube-router") {
    this.store.put(at("namespaces/kube-system/configmaps/honest-paas"), { metadata: {}, data: { complete: "true", cni } });
    this.store.put(at("namespaces/kube-system/configmaps/honest-paas-addresses"), { metadata: {}, data: {} });
    this.addNode("demo-cp-a", "1.36.3", { labels: { [controlPlaneLabel]: "" } }, { unschedulable: true });
  }

  get options() {
    return { clock: this.clock, signal: new AbortController().signal, deadline: this.clock.now() + 3_600_000, log: () => undefined };
  }

  get nodes(): readonly StoredObject[] {
    return this.store.list("api/v1/nodes").filter(({ metadata }) => isElasticNode(metadata.name));
  }

  get tokens(): readonly StoredObject[] {
    return this.store.list("api/v1/secrets", "kube-system");
  }

  get addresses(): readonly string[] {
    return Object.keys(this.store.get(at("namespaces/kube-system/configmaps/honest-paas-addresses"))?.data ?? {}).sort();
  }

  get ledger(): Ledger {
    return poolFrom(this.store.get(at(`namespaces/${poolNamespace}/secrets/web`)) as KubeObject | undefined)?.ledger ?? { machines: [] };
  }

  async publish(over: Partial<PoolDocument> = {}): Promise<void> {
    const published = await publishPool(
      this.client,
      { document: poolDocument(over), stage: null, prepare: async () => undefined },
      this.options,
    );
    if (!published.ok) throw new Error(published.failure.message);
  }

  /** Publishes the pool and lets `size` machines join in zone a. */
  async start(size: number, over: Partial<PoolDocument> = {}): Promise<this> {
    await this.publish(over);
    await this.run(1);
    if (size > 0) await this.manager.NodeGroupIncreaseSize({ id: "web/a", delta: size });
    await this.run(4);
    return this;
  }

  /** Rounds of five seconds by default. A killed manager is replaced. */
  async run(rounds: number, everyMs = 5_000): Promise<void> {
    for (let round = 0; round < rounds; round++) {
      if (this.manager.signal.aborted) this.manager = this.startManager();
      for (const machine of this.cloud.created) this.boot(machine);
      this.workloads.tick(this.clock.now());
      this.problems = await this.manager.reconciler.pass(this.manager.signal);
      await this.manager.reconciler.idle();
      this.watch();
      this.clock.advance(everyMs);
    }
  }

  addNode(name: string, version: string, metadata: object = {}, spec: object = {}): void {
    const status = { nodeInfo: { kubeletVersion: `v${version}` }, conditions: [{ type: "Ready", status: "True" }] };
    this.store.put(at(`nodes/${name}`), { metadata, spec, status });
  }

  patchNode(name: string, patch: object): void {
    this.store.write(at(`nodes/${name}`), "merge", patch);
  }

  setNotReady(name: string): void {
    this.patchNode(name, {
      status: { conditions: [{ type: "Ready", status: "Unknown", lastTransitionTime: new Date(this.clock.now()).toISOString() }] },
    });
  }

  private boot({ id, state, userData, image }: FakeMachine): void {
    const { node, join, version } = JSON.parse(userData) as { node: { name: string }; join: { token: string }; version: string };
    const name = workerNodeName(node.name, id);
    if (state !== "running" || image === "broken") return;
    if (!this.joined.has(id)) {
      const [tokenId, secret = ""] = join.token.split(".");
      const found = this.store.get(systemSecret(`bootstrap-token-${tokenId}`));
      const isValid = (found?.data as Record<string, string> | undefined)?.["token-secret"] === Buffer.from(secret).toString("base64");
      if (!isValid || found?.metadata.annotations?.["honest-paas.dev/node"] !== name) return;
      this.store.remove(systemSecret(`bootstrap-token-${tokenId}`));
      this.joined.add(id);
    }
    // With its certificate, a running machine registers again after its Node was lost.
    if (!this.store.get(at(`nodes/${name}`))) this.addNode(name, version, {}, { providerID: `honest://${id}` });
  }

  /** `through` may let a call fail by returning undefined. */
  private connect(through: <T>(call: () => Promise<T>) => Promise<T | undefined>): KubeClient {
    const send: Parameters<typeof clientOver>[0]["send"] = async ({ method, path, body = "", contentType }) => {
      const request = { method, url: path, headers: { "content-type": contentType } };
      const reply = this.apiDown ? undefined : await through(async () => answer(this, request, body, this.clock.now()));
      return reply ? ok({ status: reply.status, text: JSON.stringify(reply.body) }) : failed({ kind: "unreachable", message: "no answer" });
    };
    return { ...clientOver({ send, close: async () => undefined }, "https://simulation"), now: this.clock.now };
  }

  private startManager(): Manager {
    const life = new AbortController();
    let doom: { calls: number; readonly when: "before" | "after" } | undefined;
    const through = async <T>(call: () => Promise<T>): Promise<T | undefined> => {
      if (life.signal.aborted) return undefined;
      if (doom === undefined || --doom.calls > 0) return call();
      life.abort();
      if (doom.when === "after") await call();
      return undefined;
    };
    const lost = { ok: false, failure: { kind: "unavailable", message: "killed" } } as const;
    const cloud: MachineCloud = {
      create: async (...args) => (await through(() => this.cloud.create(...args))) ?? lost,
      list: async (...args) => (await through(() => this.cloud.list(...args))) ?? lost,
      delete: async (...args) => (await through(() => this.cloud.delete(...args))) ?? lost,
      describeType: this.cloud.describeType,
    };
    const log = (): void => undefined;
    const reconciler = new Reconciler({ client: this.connect(through), clock: this.clock, log }, new Clouds(() => cloud));
    const killAt: Manager["killAt"] = (calls, when) => {
      doom = { calls, when };
    };
    return { ...autoscalerHandlers(reconciler, this.clock.now, log), reconciler, signal: life.signal, killAt };
  }
}

export const nodeNameOfMachine = ({ name, id }: FakeMachine): string => workerNodeName(name, id);
