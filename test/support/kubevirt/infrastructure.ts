// An infrastructure cluster without nodes: a real API server with the CRDs of KubeVirt and Kube-OVN, and HashiCorp's Kubernetes provider.
// Of the controllers, only what the mapping waits for is played here. No machine boots.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { expect, vi } from "vitest";
import type { KubeClient } from "../../../provider/clients/kube/client.js";
import type { KubeObject } from "../../../provider/clients/kube/object.js";
import { cacheRoot } from "../../../provider/clients/mirror/cache.js";
import { onPath } from "../../../provider/terraform/runner/find.js";
import { run } from "../clusters/demo-project.js";
import { must } from "../clusters/user-project.js";
import { startApiServer } from "../programs/api-server.js";
import { cliConfigFor } from "../programs/provider-binary.js";

export const kubernetesProvider = { source: "hashicorp/kubernetes", version: "3.1.0" };

/** A CLI configuration with which init finds the provider: conda-forge's build where micromamba is installed, and else the registry's. */
export async function kubernetesInstallation(): Promise<string> {
  if (!onPath("micromamba", process.env)) return "";
  const { source, version } = kubernetesProvider;
  const prefix = join(cacheRoot(), `terraform-provider-kubernetes-${version}`);
  if (!existsSync(join(prefix, "plugins")))
    await must(run("micromamba", ["create", "-qy", "-p", prefix, "-c", "conda-forge", `terraform-provider-kubernetes=${version}`]));
  return cliConfigFor(source, join(prefix, "plugins"));
}

interface Kind {
  readonly group: string;
  readonly plural: string;
  readonly scope: string;
  readonly spec: object;
}

const { kinds } = JSON.parse(readFileSync(new URL("../schemas/kubevirt-crds.json", import.meta.url), "utf8")) as {
  readonly kinds: Readonly<Record<string, Kind>>;
};

function crdOf([kind, { group, plural, scope, spec }]: readonly [string, Kind]): KubeObject {
  const properties = { apiVersion: { type: "string" }, kind: { type: "string" }, metadata: { type: "object" }, spec };
  const versions = [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema: { type: "object", properties } } }];
  return {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: `${plural}.${group}` },
    spec: { group, scope, names: { kind, plural }, versions },
  };
}

/** Fields that Kube-OVN's controller fills in (pkg/controller/ip.go and ovn_eip.go). */
const assigned = [
  { kind: "IP", field: "v4IpAddress", prefix: "10.98.1." },
  { kind: "OvnEip", field: "v4Ip", prefix: "192.0.2." },
] as const;

async function assignAddresses(client: KubeClient, signal: AbortSignal): Promise<void> {
  for (let next = 10; !signal.aborted; await pause(200))
    for (const { kind, field, prefix } of assigned) {
      const listed = await client.list("kubeovn.io/v1", kind);
      for (const { metadata, spec } of listed.ok ? listed.value : [])
        if (!Object.hasOwn(spec as object, field))
          await client.patch({ apiVersion: "kubeovn.io/v1", kind, name: metadata.name }, { spec: { [field]: `${prefix}${next++}` } });
    }
}

export interface Infrastructure {
  readonly client: KubeClient;
  readonly kubeconfig: string;
  /** The objects of a kind that belong to a cluster. */
  list(kind: string, cluster: string): Promise<readonly KubeObject[]>;
  /** "Kind name" of all objects of a cluster. */
  everything(cluster: string): Promise<readonly string[]>;
  close(): Promise<void>;
}

export async function startInfrastructure(namespace: string): Promise<Infrastructure> {
  // No controller would remove this plugin's finalizer from a claim.
  const server = await startApiServer(["--disable-admission-plugins=StorageObjectInUseProtection"]);
  const { client } = server;
  for (const object of [...Object.entries(kinds).map(crdOf), { apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } }])
    expect(await client.apply(object)).toMatchObject({ ok: true });
  for (const { group, plural } of Object.values(kinds))
    await vi.waitUntil(async () => (await client.raw(`/apis/${group}/v1/${plural}`)).ok, { timeout: 60_000, interval: 200 });
  const stop = new AbortController();
  const controller = assignAddresses(client, stop.signal);
  const list: Infrastructure["list"] = async (kind, cluster) => {
    const group = kinds[kind]?.group;
    const listed = await client.list(group ? `${group}/v1` : "v1", kind, { labelSelector: `honest-paas.dev/cluster=${cluster}` });
    if (!listed.ok) throw new Error(`cannot list ${kind}: ${JSON.stringify(listed.failure)}`);
    return listed.value;
  };
  return {
    client,
    kubeconfig: server.kubeconfig,
    list,
    async everything(cluster) {
      const all = [...Object.keys(kinds), "Secret", "PersistentVolumeClaim"];
      const named = await Promise.all(
        all.map(async (kind) => (await list(kind, cluster)).map(({ metadata }) => `${kind} ${metadata.name}`)),
      );
      return named.flat();
    },
    async close() {
      stop.abort();
      await controller;
      await server.close();
    },
  };
}
