// AWS's real load balancer controller and EBS driver, as the manifests configure and authorize them, in a VPC that the real Terraform
// provider created. The API is moto and the Kubernetes API server has no nodes: no packet is balanced and no disk is mounted. The steps
// build on each other.
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import type { Policy } from "../../../constructs/iaas/aws/policies.js";
import { applySet } from "../../../provider/clients/kube/apply-set.js";
import { type KubeObject, keyOf } from "../../../provider/clients/kube/object.js";
import { cloudControllers } from "../../../provider/resources/barrier/parts/cloud-controllers.js";
import type { ObjectValue } from "../../../provider/terraform/framework/value.js";
import { awsControllers } from "../../support/aws/controllers.js";
import { callCsi, message, mountCapability } from "../../support/aws/csi-client.js";
import { type Emulator, startEmulator } from "../../support/aws/emulator.js";
import { denials } from "../../support/aws/iam.js";
import { objectsOf } from "../../support/aws/objects.js";
import { awsInstallation } from "../../support/aws/provider.js";
import { fakeHonest } from "../../support/fakes/providers/honest.js";
import { must, objectsOfPart } from "../../support/fixtures/barrier-parts.js";
import { ec2Stack, zonesOf } from "../../support/fixtures/ec2-cluster.js";
import { type ApiServer, startApiServer } from "../../support/programs/api-server.js";
import { kubectlFolder } from "../../support/programs/kubectl.js";
import { type Containers, type PodProcesses, startPod } from "../../support/programs/pod-processes.js";
import { type Workspace, workspace } from "../../support/programs/terraform.js";

const region = "eu-central-1";
const zone = zonesOf.aws[0];
const driver = "ebs.csi.aws.com";
const issuer = "https://issuer.s3.eu-central-1.amazonaws.com/clusters/demo";
const classic = { Version: "2012-06-01" };
const elb = "elasticloadbalancing";
const parallel = ["-parallelism=30"];
const eventually = <T>(check: () => Promise<T>) => vi.waitFor(check, { timeout: 120_000, interval: 500 });
const where = (name: string, value: string) => ({ "Filter.1.Name": name, "Filter.1.Value.1": value });

describe("AWS's controllers against an emulator", { timeout: 900_000 }, () => {
  const plugins = mkdtempSync(join(tmpdir(), "hp-aws-controllers-"));
  const calls: URLSearchParams[] = [];
  const tags = new Map<string, Readonly<Record<string, string>>>();
  const pods: PodProcesses[] = [];
  let api: Emulator;
  let w: Workspace;
  let server: ApiServer;
  let programs: Awaited<ReturnType<typeof awsControllers>>;
  let given: readonly string[] = [];
  let workers: readonly string[] = [];
  let objects: readonly KubeObject[] = [];
  let state: Awaited<ReturnType<Workspace["resources"]>> = [];

  const valuesOf = (type: string) => state.filter((one) => one.type === type).map(({ values }) => values);
  const named = (type: string, name: RegExp) =>
    valuesOf(type)
      .filter((one) => name.test(String((one.tags as ObjectValue).Name)))
      .map(({ id }) => String(id));
  const rulesOf = async (group: string) => {
    const [id = ""] = named("aws_security_group", new RegExp(`^demo-${group}$`));
    return (await api.ask("ec2", { Action: "DescribeSecurityGroupRules", ...where("group-id", id) }, "securityGroupRuleId")).toSorted();
  };

  async function start(daemonSet: string, containers: Containers["programs"], more = {}): Promise<PodProcesses> {
    // Without the manifests' own endpoints, requests would go to this path, where they are lost.
    const env = { ...api.environment, AWS_ENDPOINT_URL: `${api.environment.AWS_ENDPOINT_URL}/unconfigured`, ...more };
    pods.push(await startPod(server, objects, daemonSet, { programs: containers, env }));
    return pods.at(-1) as PodProcesses;
  }

  /** Notes the tags of all that exists, for the check of the policies at the end. */
  async function noteTags(): Promise<void> {
    const note = async (
      id: string,
      service: "ec2" | typeof elb,
      request: Record<string, string>,
      [key, value]: readonly [string, string],
    ) => {
      const ask = (element: string) => api.ask(service, { Action: "DescribeTags", ...request }, element);
      const keys = await ask(key);
      const values = await ask(value);
      tags.set(id, Object.fromEntries(keys.map((one, index) => [one, values[index] ?? ""])));
    };
    for (const id of new Set(await api.ask("ec2", { Action: "DescribeTags" }, "resourceId")))
      if (/^(i|vol|sg)-/.test(id)) await note(id, "ec2", where("resource-id", id), ["key", "value"]);
    for (const name of await api.ask(elb, { Action: "DescribeLoadBalancers", ...classic }, "LoadBalancerName"))
      await note(name, elb, { ...classic, "LoadBalancerNames.member.1": name }, ["Key", "Value"]);
    const balancers = await api.ask(elb, { Action: "DescribeLoadBalancers" }, "LoadBalancerArn");
    const arns = [...balancers, ...(await api.ask(elb, { Action: "DescribeTargetGroups" }, "TargetGroupArn"))];
    for (const LoadBalancerArn of balancers)
      arns.push(...(await api.ask(elb, { Action: "DescribeListeners", LoadBalancerArn }, "ListenerArn")));
    for (const arn of arns) await note(arn, elb, { "ResourceArns.member.1": arn }, ["Key", "Value"]);
  }

  beforeAll(async () => {
    programs = await awsControllers();
    api = await startEmulator(region);
    given = await objectsOf(api);
    w = await workspace({ provider: (await fakeHonest()).provider, cliConfig: await awsInstallation(plugins), env: api.environment });
  }, 3_600_000);
  afterEach(({ task }) => {
    if (task.result?.state === "fail") for (const pod of pods) console.log(pod.log().slice(-4000));
  });
  afterAll(async () => {
    await Promise.all(pods.map((pod) => pod.stop()));
    await Promise.all([server?.close(), w?.close()]);
    await api?.close();
    rmSync(plugins, { recursive: true, force: true });
  });

  it("creates the cluster, publishes its issuer and has an empty second plan", async () => {
    const [image] = await api.ask("ec2", { Action: "DescribeImages" }, "imageId");
    const url = api.environment.AWS_ENDPOINT_URL;
    await api.s3(
      "PUT",
      "issuer",
      `<CreateBucketConfiguration><LocationConstraint>${region}</LocationConstraint></CreateBucketConfiguration>`,
    );
    const cluster = {
      tags: { team: "web shop" },
      vpc_config: { subnets: { [zone]: { cidr: "10.98.0.0/20", public_cidr: "10.98.240.0/24" } }, egress: "nat" },
      control_plane: { replicas: 1, zones: [zone], image },
      node_groups: { web: { instance_types: ["c7i.large"], image, zones: [zone], scaling_config: { desired_size: 2 } } },
      cloud_integration: { endpoints: { ec2: url, elb: url } },
      workload_identity: { issuer_url: issuer, bucket: "issuer" },
    };
    w.write({ "cdk.tf.json": ec2Stack("aws", cluster) });
    await w.init();
    await w.apply(parallel);
    await w.expectEmptyPlan();
    state = await w.resources();
    const [pki] = valuesOf("honest_pki");
    expect(await api.s3("GET", "issuer/clusters/demo/openid/v1/jwks")).toBe(pki?.jwks);
    expect(await api.s3("GET", "issuer/clusters/demo/.well-known/openid-configuration")).toBe(pki?.openid_configuration);
    expect(await api.ask("iam", { Action: "ListOpenIDConnectProviders" }, "Arn")).toEqual([expect.stringContaining(issuer.slice(8))]);
  });

  it("starts both controllers with their service accounts", async () => {
    server = await startApiServer();
    objects = await objectsOfPart(cloudControllers, valuesOf("honest_barrier")[0] as ObjectValue);
    await must(applySet(server.client, { inventory: "controllers", objects }));
    workers = named("aws_instance", /web/);
    const labels = {
      "topology.kubernetes.io/region": region,
      "topology.kubernetes.io/zone": zone,
      "node.kubernetes.io/instance-type": "c7i.large",
    };
    const node = (name: string, providerID: string, more = {}) => ({
      apiVersion: "v1",
      kind: "Node",
      metadata: { name, labels: { ...labels, ...more } },
      spec: { providerID },
    });
    const excluded = { "node.kubernetes.io/exclude-from-external-load-balancers": "" };
    // "old" is a worker that the rolling update has not replaced yet.
    for (const one of [
      node("new", `aws:///${zone}/${workers[0]}`),
      node("old", `honest://${workers[1]}`),
      node("cp", `honest://${named("aws_instance", /cp/)[0]}`, excluded),
    ])
      await must(server.client.create(one));
    api.fate = (request, { url, headers }) => {
      if (headers["user-agent"]?.includes("Terraform")) return "answered";
      calls.push(request);
      return url === "/" ? "answered" : "request lost";
    };
    await start("cloud-controller-manager", { "cloud-controller-manager": [programs.controller] });
    await start("csi-controller", {
      driver: [programs.driver],
      provisioner: [programs.provisioner, "--leader-election-namespace=kube-system"],
    });
    await eventually(async () => {
      const leases = await must(server.client.list("coordination.k8s.io/v1", "Lease", { namespace: "kube-system" }));
      expect(leases.map(({ metadata }) => metadata.name)).toEqual(expect.arrayContaining(["cloud-controller-manager", "ebs-csi-aws-com"]));
    });
  });

  const classicTargets = () => api.ask(elb, { Action: "DescribeLoadBalancers", ...classic }, "InstanceId");
  async function networkTargets(): Promise<readonly string[]> {
    const groups = (await api.ask(elb, { Action: "DescribeTargetGroups" }, "TargetGroupArn")).filter((arn) => arn.includes("/k8s-"));
    return (
      await Promise.all(groups.map((TargetGroupArn) => api.ask(elb, { Action: "DescribeTargetHealth", TargetGroupArn }, "Id")))
    ).flat();
  }

  it.each([
    ["classic", { "service.beta.kubernetes.io/aws-load-balancer-additional-resource-tags": "app=shop" }, classicTargets],
    ["network", { "service.beta.kubernetes.io/aws-load-balancer-type": "nlb" }, networkTargets],
  ])("creates and deletes a %s load balancer for workers of both provider IDs", async (name, annotations, targets) => {
    const rules = async () => Promise.all(["workers", "nodes", "control-plane"].map(rulesOf));
    const groups = () => api.ask("ec2", { Action: "DescribeSecurityGroups" }, "groupName");
    const before = { objects: await objectsOf(api), rules: await rules(), groups: await groups() };
    const spec = { type: "LoadBalancer", ports: [{ port: 80 }] };
    const service = { apiVersion: "v1", kind: "Service", metadata: { name, namespace: "default", annotations }, spec };
    await must(server.client.create(service));
    await eventually(async () =>
      expect(JSON.stringify((await must(server.client.get(keyOf(service))))?.status)).toContain("amazonaws.com"),
    );
    expect((await targets()).toSorted()).toEqual(workers.toSorted());
    await noteTags();
    const [ofWorkers = [], ...ofControlPlane] = await rules();
    expect(ofWorkers.length).toBeGreaterThan(before.rules[0]?.length ?? 0);
    expect(ofControlPlane).toEqual(before.rules.slice(1));

    // what a drain does first
    const exclude = (value: string | null) =>
      must(
        server.client.patch(
          { apiVersion: "v1", kind: "Node", name: "old" },
          { metadata: { labels: { "node.kubernetes.io/exclude-from-external-load-balancers": value } } },
        ),
      );
    await exclude("");
    await eventually(async () => expect(await targets()).toEqual([workers[0]]));
    await exclude(null);
    await eventually(async () => expect(await targets()).toHaveLength(2));

    await must(server.client.delete(keyOf(service)));
    await eventually(async () => expect(await must(server.client.get(keyOf(service)))).toBeUndefined());
    expect(await targets()).toEqual([]);
    expect({ objects: await objectsOf(api), rules: await rules(), groups: await groups() }).toEqual(before);
  });

  it("identifies workers of both provider IDs without the metadata service", async () => {
    for (const [index, CSI_NODE_NAME] of ["new", "old"].entries()) {
      const pod = await start("csi-node", { driver: [programs.driver] }, { CSI_NODE_NAME });
      const info = await eventually(() => callCsi(join(pod.folderOf("socket"), "csi.sock"), "Node/NodeGetInfo", {}));
      expect(info).toMatch(new RegExp(`${workers[index]}.*${zone}`, "s"));
    }
  });

  it("creates a volume for a claim, moves it between workers, grows it and deletes it", async () => {
    const drivers = [{ name: driver, nodeID: workers[0], topologyKeys: ["topology.kubernetes.io/zone"] }];
    await must(server.client.create({ apiVersion: "storage.k8s.io/v1", kind: "CSINode", metadata: { name: "new" }, spec: { drivers } }));
    // as the scheduler and the volume controller annotate it
    const annotations = { "volume.kubernetes.io/selected-node": "new", "volume.kubernetes.io/storage-provisioner": driver };
    const spec = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "4Gi" } } };
    await must(
      server.client.create({
        apiVersion: "v1",
        kind: "PersistentVolumeClaim",
        metadata: { name: "data", namespace: "default", annotations },
        spec,
      }),
    );
    const volumes = () => must(server.client.list("v1", "PersistentVolume"));
    await eventually(async () => expect(await volumes()).toHaveLength(1));
    const [volume] = (await volumes()) as [KubeObject];
    const id = (volume.spec as { csi: { volumeHandle: string } }).csi.volumeHandle;
    const about = async (element: string) => (await api.ask("ec2", { Action: "DescribeVolumes", "VolumeId.1": id }, element))[0];
    expect(await Promise.all(["volumeType", "encrypted", "size", "availabilityZone"].map(about))).toEqual(["gp3", "true", "4", zone]);
    await noteTags();
    expect(tags.get(id)).toMatchObject({ team: "web shop", "honest-paas.dev/cluster": "demo", "kubernetes.io/cluster/demo": "owned" });

    const socket = join(pods[1]?.folderOf("socket") ?? "", "csi.sock");
    for (const worker of workers) {
      await callCsi(socket, "Controller/ControllerPublishVolume", { 1: id, 2: worker, 3: mountCapability });
      expect(await about("instanceId")).toBe(worker);
      if (worker === workers[0]) await w.expectEmptyPlan();
      await callCsi(socket, "Controller/ControllerUnpublishVolume", { 1: id, 2: worker });
    }
    await callCsi(socket, "Controller/ControllerExpandVolume", { 1: id, 2: message({ 1: 8 * 2 ** 30 }) });
    expect(await about("size")).toBe("8");

    // what the volume controller does once the claim is gone
    const release = ["patch", "pv", volume.metadata.name, "--subresource=status", '--patch={"status":{"phase":"Released"}}'];
    await promisify(execFile)(join(await kubectlFolder(), "kubectl"), release, {
      env: { KUBECONFIG: server.kubeconfig, HOME: server.folder },
    });
    await eventually(async () => expect(await api.ask("ec2", { Action: "DescribeVolumes" }, "volumeId")).not.toContain(id));
  });

  it("made only calls that the IAM policies and the RBAC rules allow", () => {
    const policies = valuesOf("aws_iam_role_policy").map(({ policy }) => JSON.parse(String(policy)) as Policy);
    const actions = new Set(calls.map((call) => call.get("Action")));
    expect([...actions]).toEqual(
      expect.arrayContaining(["CreateLoadBalancer", "CreateTargetGroup", "AttachVolume", "ModifyVolume", "DeleteVolume"]),
    );
    // The driver learns IOPS limits from the error of an untagged dry run, and uses built-in ones when that is denied.
    const real = calls.filter((call) => !(call.get("Action") === "CreateVolume" && call.get("DryRun") === "true"));
    expect([...new Set(real.flatMap((call) => denials(policies, call, tags)))]).toEqual([]);
    expect(pods.flatMap((pod) => pod.log().match(/.*forbidden.*/gi) ?? [])).toEqual([]);

    const [etcd = ""] = named("aws_ebs_volume", /etcd/);
    const [endpoint = ""] = named("aws_lb", /./);
    const foreign = [
      { Version: "2016-11-15", Action: "DeleteVolume", VolumeId: etcd },
      { Version: "2016-11-15", Action: "AuthorizeSecurityGroupIngress", GroupId: named("aws_security_group", /nodes/)[0] ?? "" },
      { Action: "AddTags", LoadBalancerArn: endpoint, "Tags.member.1.Key": "kubernetes.io/cluster/demo", "Tags.member.1.Value": "owned" },
    ] as Record<string, string>[];
    expect(foreign.flatMap((call) => denials(policies, new URLSearchParams(call), tags))).toHaveLength(3);
  });

  it("leaves nothing after a destroy", async () => {
    await Promise.all(pods.map((pod) => pod.stop()));
    api.fate = () => "answered";
    await w.destroy(parallel);
    expect(await objectsOf(api)).toEqual(given);
    expect(await api.ask("iam", { Action: "ListOpenIDConnectProviders" }, "Arn")).toEqual([]);
    expect(await api.s3("GET", "issuer")).not.toContain("<Key>");
  });
});
