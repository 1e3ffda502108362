// A fake Kubernetes API with the controllers that decide when storage goes: in-use protection of claims, reclaim of volumes, workloads
// that recreate their pods, and admission policies that take effect late. The controllers take one step before each request.
import type { KubeClient } from "../../../../provider/clients/kube/client.js";
import { describeKey, type KubeObject, keyOf, type ObjectKey } from "../../../../provider/clients/kube/object.js";
import { failed, ok } from "../../../../provider/clients/kube/outcome.js";

interface Workload {
  readonly name: string;
  /** A StatefulSet creates the claim of a pod that it recreates. */
  readonly stateful: boolean;
}
type Spec = { readonly volumes?: readonly { persistentVolumeClaim?: { claimName: string } }[]; readonly [field: string]: unknown };

const object = (kind: string, name: string, more: object = {}): KubeObject => ({
  apiVersion: "v1",
  kind,
  metadata: kind === "PersistentVolume" ? { name } : { name, namespace: "apps" },
  ...more,
});
const specOf = (of: KubeObject): Spec => (of.spec ?? {}) as Spec;
const claimsOf = (pod: KubeObject): readonly string[] =>
  (specOf(pod).volumes ?? []).flatMap((v) => v.persistentVolumeClaim?.claimName ?? []);

export class FakeStorageApi {
  readonly objects = new Map<string, KubeObject>();
  /** How many disks the driver has ever created. */
  provisioned = 0;
  driverWorks = true;
  private readonly workloads: Workload[] = [];
  private policyAge = 0;
  private readonly releasedFor = new Map<string, number>();

  put(one: KubeObject): KubeObject {
    this.objects.set(describeKey(keyOf(one)), one);
    return one;
  }
  all = (kind: string): readonly KubeObject[] => [...this.objects.values()].filter((one) => one.kind === kind);
  names = (kind: string): readonly string[] => this.all(kind).map(({ metadata }) => metadata.name);

  addClaim(name: string, persistentVolumeReclaimPolicy = "Delete"): void {
    const uid = `pv-${++this.provisioned}`;
    this.put(object("PersistentVolumeClaim", name, { spec: { volumeName: uid } }));
    const metadata = { name: uid, annotations: { "pv.kubernetes.io/provisioned-by": "csi.test" } };
    this.put(object("PersistentVolume", uid, { metadata, spec: { persistentVolumeReclaimPolicy, claimRef: { uid } } }));
  }
  addPod(name: string, claimName?: string): void {
    this.put(object("Pod", name, { spec: { volumes: [claimName ? { persistentVolumeClaim: { claimName } } : { emptyDir: {} }] } }));
  }
  /** One pod with a claim of the same name. */
  addWorkload(workload: Workload): void {
    this.workloads.push(workload);
    this.addClaim(workload.name);
    this.addPod(workload.name, workload.name);
  }

  private get denies(): boolean {
    return this.policyAge > 12;
  }

  private step(): void {
    const remove = (one: KubeObject) => this.objects.delete(describeKey(keyOf(one)));
    const terminating = (kind: string) => this.all(kind).filter(({ metadata }) => metadata.deletionTimestamp);
    if (this.all("ValidatingAdmissionPolicy").length > 0 && this.all("ValidatingAdmissionPolicyBinding").length > 0) this.policyAge++;
    for (const pod of terminating("Pod")) remove(pod);
    for (const claim of terminating("PersistentVolumeClaim"))
      if (!this.all("Pod").flatMap(claimsOf).includes(claim.metadata.name)) remove(claim);
    for (const { name, stateful } of this.denies ? [] : this.workloads.filter(({ name }) => !this.names("Pod").includes(name))) {
      if (stateful && !this.names("PersistentVolumeClaim").includes(name)) this.addClaim(name);
      this.addPod(name, name);
    }
    const bound = this.all("PersistentVolumeClaim").map((claim) => specOf(claim).volumeName);
    for (const volume of this.all("PersistentVolume").filter(({ metadata }) => metadata.annotations && !bound.includes(metadata.name))) {
      const steps = (this.releasedFor.get(volume.metadata.name) ?? 0) + 1;
      this.releasedFor.set(volume.metadata.name, steps);
      if (this.driverWorks && steps > 8 && specOf(volume).persistentVolumeReclaimPolicy === "Delete") remove(volume);
    }
  }

  private readonly calls: Pick<KubeClient, "get" | "list" | "apply" | "create" | "delete"> = {
    get: async (key) => ok(this.objects.get(describeKey(key))),
    list: async (_, kind, options) =>
      ok(this.all(kind).filter((one) => !options?.namespace || one.metadata.namespace === options.namespace)),
    apply: async (one) => ok(this.put(one)),
    create: async (one) => {
      const [policy] = this.names("ValidatingAdmissionPolicy");
      const message = `is forbidden: ValidatingAdmissionPolicy '${policy}' with binding '${policy}' denied request`;
      return this.denies ? failed({ kind: "status", status: 403, reason: "Forbidden", message }) : ok(this.put(one));
    },
    delete: async (key: ObjectKey) => {
      const found = this.objects.get(describeKey(key));
      if (found) this.put({ ...found, metadata: { ...found.metadata, deletionTimestamp: "2026-01-01T00:00:00Z" } });
      return ok(found !== undefined);
    },
  };
  readonly client = new Proxy(this.calls, {
    get: (calls, verb) => {
      this.step();
      return Reflect.get(calls, verb);
    },
  }) as KubeClient;
}
