// GPU node groups and Velero on real clusters. The steps of each build on each other, in order.

import { once } from "node:events";
import { existsSync } from "node:fs";
import { type AddressInfo, connect, createServer, type Server } from "node:net";
import { pipeline } from "node:stream";
import { afterAll, describe, expect, it } from "vitest";
import { componentImages } from "../../constructs/spec/component-images.js";
import { connectAutoscaler } from "../support/autoscaling/local-cluster.js";
import { run } from "../support/clusters/demo-project.js";
import { gpuGroup, runtimeLog, sampleResource } from "../support/clusters/gpu-group.js";
import { type HclProject, hclProject } from "../support/clusters/hcl-project.js";
import { type S3Server, s3Program, startS3 } from "../support/programs/s3-server.js";
import { type WorkloadCluster, workloadCluster } from "./workloads/cluster.js";

const base = { deletionProtection: false, controlPlane: { replicas: 1 } };
const long = { timeout: 240_000, interval: 2_000 };
const pod = (name: string, container: object, spec: object = {}, namespace = "default") => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name, namespace },
  spec: {
    terminationGracePeriodSeconds: 0,
    containers: [{ name, image: componentImages.debian, command: ["sleep", "3600"], ...container }],
    ...spec,
  },
});
const gpuPod = pod(
  "train",
  { resources: { limits: { [sampleResource]: 1 } } },
  { tolerations: [{ key: "nvidia.com/gpu", operator: "Exists" }] },
);
const devices = `jsonpath={.items[*].status.allocatable.${sampleResource.replace(".", "\\.")}}`;
const gpuNodes = ["get", "nodes", "-l", "nvidia.com/gpu.present=true", "-o"] as const;

describe("a GPU node group of the constructs", () => {
  const cluster = workloadCluster("e2e-gpu");
  afterAll(() => cluster.destroy(), 600_000);

  it("has allocatable devices when the first apply ends", async () => {
    const nodeGroups = { gpu: { ...gpuGroup, scalingConfig: { desiredSize: 1 } } };
    await cluster.change({ ...base, iaas: { local: { images: ["sample-device-plugin", "debian"] } }, nodeGroups });
    expect(await cluster.kubectl(...gpuNodes, devices)).toBe("2");
    await cluster.expectEmptyPlan();
  });

  it("runs a pod that tolerates the taint with the GPU runtime, and no other", async () => {
    await cluster.create(pod("plain", {}), gpuPod);
    await cluster.kubectl("wait", "--for=condition=Ready", "pod/train", "--timeout=180s");
    await cluster.kubectl("wait", "--for=condition=PodScheduled=false", "pod/plain");
    const id = (await cluster.kubectl("get", "pod/train", "-o", "jsonpath={.status.containerStatuses[0].containerID}")).split("//")[1];
    const machines = await run("docker", [
      "ps",
      "-q",
      "--filter",
      `label=honest-paas.dev/cluster=${cluster.name}`,
      "--filter",
      "name=-gpu-a-",
    ]);
    expect((await run("docker", ["exec", machines.stdout.trim(), "cat", runtimeLog])).stdout).toContain(`start ${id}`);
    await cluster.kubectl("delete", "pod/plain", "pod/train");
  });

  it("waits for the devices of a replacement, and shows them in status", async () => {
    const before = await cluster.kubectl(...gpuNodes, "name");
    await cluster.change({ nodeGroups: { gpu: { componentFlags: { "kubelet.max-pods": "50" } } } });
    expect(await cluster.kubectl(...gpuNodes, devices)).toBe("2");
    expect(await cluster.kubectl(...gpuNodes, "name")).not.toBe(before);
    expect((await cluster.project.tool(["status"])).stdout).toMatch(/GPU NODE\s+ALLOCATABLE\n\S+\s+2 example\.com\/resource/);
    await cluster.expectEmptyPlan();
  });
});

describe("an autoscaled GPU node group", () => {
  const cluster = workloadCluster("e2e-gpu-zero");
  afterAll(() => cluster.destroy(), 600_000);

  it("scales from zero for a pod that asks for a device", async () => {
    const nodeGroups = { gpu: { ...gpuGroup, autoscaling: { enabled: true }, scalingConfig: { desiredSize: 0, maxSize: 1 } } };
    await cluster.change({ ...base, iaas: { local: { images: ["sample-device-plugin", "debian"] } }, nodeGroups });
    expect(await cluster.kubectl(...gpuNodes, "name")).toBe("");
    await cluster.create(gpuPod);
    const autoscaler = await connectAutoscaler(cluster);
    const runs = async () => (await cluster.kubectl("get", "pod/train", "-o", "jsonpath={.status.phase}")) === "Running";
    await autoscaler.until("the pod runs", runs).finally(() => autoscaler.close());
    expect(await cluster.kubectl(...gpuNodes, devices)).toBe("2");
    await cluster.expectEmptyPlan();
  });
});

describe("a GPU node group in HCL", () => {
  let project: HclProject;
  afterAll(() => project?.close(), 600_000);
  const { gpu, userDataParts } = gpuGroup;
  const hcl = (value: unknown): string => JSON.stringify(value).replaceAll("${", "$${");
  const fields = [
    `gpu = ${hcl({ resource_name: gpu.resourceName, plugin_image: gpu.pluginImage, plugin_env: gpu.pluginEnv })}`,
    `user_data_parts = ${hcl({ nvidia: { content_type: "text/cloud-config", content: userDataParts.nvidia.content } })}`,
  ].join("\n");
  const plugins = () => project.kubectl("get", "daemonsets", "-A", "-l", "honest-paas.dev/device-plugin", "-o", "name");

  it("is created without GPUs", async () => {
    project = await hclProject("e2e-gpu-hcl");
    project.change("local = {}", 'local = { images = ["sample-device-plugin"] }');
    project.change('"batch"\n  scaling_config = { desired_size = 1 }', '"batch"\n  scaling_config = { desired_size = 0 }');
    await project.go();
    expect(await plugins()).toBe("");
  });

  it("gets them by a rolling update", async () => {
    project.change('name           = "workers"', `name = "workers"\n${fields}`);
    await project.go();
    expect(await project.kubectl(...gpuNodes, devices)).toBe("2");
  });

  it("takes its device plugin with it when it is removed", async () => {
    project.change('resource "honest_node_group" "workers" {', 'resource "honest_node_group" "workers" {\ncount = 0');
    expect((await project.terraform("apply", "-auto-approve", "-input=false")).code).toBe(0);
    expect(await plugins()).toBe("");
    await project.emptyPlan();
  });
});

describe("Velero", () => {
  const source = workloadCluster("e2e-velero-a");
  const target = workloadCluster("e2e-velero-b");
  const passphrase = "canary of the volumes' files";
  let s3: S3Server;
  const relays: Server[] = [];
  afterAll(async () => {
    await Promise.all([source, target].filter(({ project }) => existsSync(project.stack)).map((cluster) => cluster.destroy()));
    for (const relay of relays) relay.close();
    await s3?.close();
  }, 600_000);

  /** A cluster reaches only its own network's gateway. Returns the endpoint there. */
  async function relayAt(gateway: string): Promise<string> {
    const { hostname, port } = new URL(s3.endpoint);
    const relay = createServer((socket) => pipeline(socket, connect(Number(port), hostname), socket, () => undefined));
    relays.push(relay);
    await once(relay.listen(0, gateway), "listening");
    return `http://${gateway}:${(relay.address() as AddressInfo).port}`;
  }

  const velero = (endpoint: string, more: object) => ({
    configurationValues: JSON.stringify({ target: { s3: { endpoint, bucket: s3.bucket, prefix: "velero/" } }, ...more }),
    sensitiveValues: JSON.stringify({
      target: { s3: { access_key_id: s3.accessKeyId, secret_access_key: s3.secretAccessKey }, passphrase },
    }),
  });
  const request = async (cluster: WorkloadCluster, kind: "Backup" | "Restore", spec: object): Promise<void> => {
    await cluster.create({ apiVersion: "velero.io/v1", kind, metadata: { name: "shop", namespace: "velero" }, spec });
    const status = () => cluster.kubectl("-n", "velero", "get", `${kind}.velero.io/shop`, "-o", "jsonpath={.status}");
    await expect.poll(status, long).toContain("completionTimestamp");
    expect(JSON.parse(await status())).toMatchObject({ phase: "Completed" });
  };
  const props = (cidr: string) => ({
    ...base,
    iaas: { local: { images: ["velero", "velero-plugin-for-aws"] } },
    vpcConfig: { cidr },
    addons: { "local-path": {} },
  });

  it("backs up a namespace with a volume, and shows no key", async () => {
    await source.change(props("10.213.171.0/24"));
    s3 = await startS3((await s3Program(console.log)).path);
    const endpoint = await relayAt("10.213.171.1");
    const output = await source.change({ addons: { velero: velero(endpoint, { schedule: "0 3 * * *" }) } });
    for (const secret of [passphrase, s3.secretAccessKey]) expect(output).not.toContain(secret);
    await source.expectEmptyPlan();

    const claim = { storageClassName: "local-path", accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Mi" } } };
    const spec = { tolerations: [{ operator: "Exists" }], volumes: [{ name: "data", persistentVolumeClaim: { claimName: "data" } }] };
    await source.create(
      { apiVersion: "v1", kind: "Namespace", metadata: { name: "shop" } },
      { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "prices", namespace: "shop" }, data: { tea: "3" } },
      { apiVersion: "v1", kind: "PersistentVolumeClaim", metadata: { name: "data", namespace: "shop" }, spec: claim },
    );
    await source.kubectl("-n", "shop", "wait", "--for=create", "serviceaccount/default");
    await source.create(pod("till", { volumeMounts: [{ name: "data", mountPath: "/data" }] }, spec, "shop"));
    await source.kubectl("-n", "shop", "wait", "--for=condition=Ready", "pod/till", "--timeout=180s");
    await source.kubectl("-n", "shop", "exec", "till", "--", "sh", "-c", "echo 42 orders > /data/orders");
    await request(source, "Backup", { includedNamespaces: ["shop"] });
  });

  it("restores it into a second cluster, when the first is gone", async () => {
    await source.destroy();
    await target.change(props("10.213.172.0/24"));
    const endpoint = await relayAt("10.213.172.1");
    await target.change({ addons: { velero: velero(endpoint, { read_only: true }) } });
    await target.kubectl("-n", "velero", "wait", "--for=create", "backup.velero.io/shop", "--timeout=180s");
    await request(target, "Restore", { backupName: "shop" });
    await target.kubectl("-n", "shop", "wait", "--for=condition=Ready", "pod/till", "--timeout=180s");
    expect(await target.kubectl("-n", "shop", "exec", "till", "-c", "till", "--", "cat", "/data/orders")).toBe("42 orders\n");
    expect(await target.kubectl("-n", "shop", "get", "configmap/prices", "-o", "jsonpath={.data.tea}")).toBe("3");
    await target.expectEmptyPlan();
  });
});
