import { describe, expect, it } from "vitest";
import { type ControllerCloud, cloudImages, controllerClouds } from "../../../../../../constructs/spec/cloud-images.js";
import type { KubeObject } from "../../../../../../provider/clients/kube/object.js";
import { cloudControllers } from "../../../../../../provider/resources/barrier/parts/cloud-controllers.js";
import { barrierOn, objectsOfPart, type PodSpec, podOf } from "../../../../../support/fixtures/barrier-parts.js";
import { integrationOn } from "../../../../../support/fixtures/cloud-integration.js";
import { clusterOn, type Want } from "../../../../../support/fixtures/cloud-specs.js";

const wanting = (cloud: ControllerCloud, integration: object = {}, { more, ...want }: Want = {}): Want => ({
  ...want,
  more: { ...more, cloud_integration: { ...integrationOn(cloud), load_balancers: true, ...integration } },
});
const objectsOn = (...args: Parameters<typeof wanting>) => objectsOfPart(cloudControllers, barrierOn(args[0], wanting(...args)));
const ofKind = (objects: readonly KubeObject[], kind: string) => objects.filter((object) => object.kind === kind);
const daemonSets = ["cloud-controller-manager", "csi-controller", "csi-node"];
const envOf = (pod: PodSpec) => Object.fromEntries((pod.containers[0]?.env ?? []).map(({ name, value }) => [name, value]));

function cloudConf(objects: readonly KubeObject[]): string {
  const [plain, secret] = ["ConfigMap", "Secret"].map(
    (kind) => (ofKind(objects, kind)[0]?.data as Record<string, string> | undefined)?.["cloud.conf"],
  );
  return plain ?? Buffer.from(secret ?? "", "base64").toString();
}

/** The pods whose programs ask the metadata service, by upstream's source. */
const askMetadata = {
  aws: ["cloud-controller-manager", "csi-controller"],
  k2: ["csi-node"],
  openstack: ["csi-node"],
  hcloud: ["csi-node"],
};

describe.each(controllerClouds)("on %s", (cloud) => {
  it("passes the metadata guard only where a program needs it", async () => {
    const objects = await objectsOn(cloud);
    const passes = (pod: PodSpec) => pod.hostNetwork && pod.securityContext.runAsUser === 0;
    expect(daemonSets.filter((name) => passes(podOf(objects, name)))).toEqual(askMetadata[cloud]);
  });

  it("keeps the credentials in the barrier and in one Secret, away from user-data and workers", async () => {
    const holders = clusterOn(cloud, wanting(cloud)).resources.filter((resource) => JSON.stringify(resource).includes("canary"));
    expect(holders.map(({ type }) => type)).toEqual(cloud === "aws" ? [] : ["honest_barrier"]);
    const objects = await objectsOn(cloud);
    expect(JSON.stringify(objects)).not.toContain("canary");
    const stored = ofKind(objects, "Secret").map(({ data }) =>
      Object.values(data as object)
        .map((value) => Buffer.from(value, "base64"))
        .join(),
    );
    expect(stored).toEqual(cloud === "aws" ? [] : [expect.stringContaining("canary-secret")]);
    expect(JSON.stringify(podOf(objects, "csi-node"))).not.toMatch(/secret/i);
    expect(JSON.stringify(ofKind(objects, "ClusterRole"))).not.toMatch(/secrets|"\*"/);
    for (const name of daemonSets.slice(0, 2))
      expect(podOf(objects, name).nodeSelector).toEqual({ "node-role.kubernetes.io/control-plane": "" });
  });

  it("runs the pinned images, or the user's", async () => {
    const imagesIn = (objects: readonly KubeObject[]) =>
      new Set(daemonSets.flatMap((name) => podOf(objects, name).containers.map(({ image }) => image)));
    const pinned = cloudImages(cloud, "1.36.3");
    expect(imagesIn(await objectsOn(cloud))).toEqual(new Set(Object.values(pinned)));
    const images = Object.fromEntries(Object.keys(pinned).map((name) => [name, `registry.example.com/${name}:v1`]));
    expect(imagesIn(await objectsOn(cloud, { images }))).toEqual(new Set(Object.values(images)));
  });

  it("installs only what is turned on", async () => {
    const names = async (integration: object) =>
      ofKind(await objectsOn(cloud, integration), "DaemonSet").map(({ metadata }) => metadata.name);
    expect(await names({ load_balancers: false })).toEqual(daemonSets.slice(1));
    expect(await names({ volumes: { enabled: false } })).toEqual(daemonSets.slice(0, 1));
    const [other] = ofKind(await objectsOn(cloud, { volumes: { default_class: false } }), "StorageClass");
    expect(other?.metadata.annotations).toEqual({ "storageclass.kubernetes.io/is-default-class": "false" });
  });
});

// Running clusters restart their controllers if one of these changes.
it.each([
  ["1.34.1", "v1.35.2", "v1.35.0"],
  ["1.35.8", "v1.35.2", "v1.35.0"],
  ["1.36.3", "v1.36.1", "v1.36.0"],
  ["1.37.2", "v1.37.0", "v1.36.0"],
])("pins the controllers of Kubernetes %s", (version, aws, openstack) => {
  const tags = (cloud: ControllerCloud) => Object.values(cloudImages(cloud, version)).map((image) => image.split(":")[1]);
  expect(tags("aws")).toEqual([aws, "v1.63.1", "v6.3.0", "v4.12.0", "v2.2.1", "v2.17.0"]);
  expect([...tags("openstack").slice(0, 2), ...tags("hcloud").slice(0, 2)]).toEqual([openstack, openstack, "v1.35.0", "v2.22.1"]);
});

it("leaves out the tags that the EBS driver would misread or refuse", async () => {
  const objects = await objectsOn("aws", {}, { tags: { team: "a=b", "x=y": "z", CSIVolumeName: "mine" } });
  expect(podOf(objects, "csi-controller").containers[0]?.args).toContain("--extra-tags=team=a=b,honest-paas.dev/cluster=demo");
});

it("points AWS's programs at K2, which has no rule descriptions", async () => {
  const objects = await objectsOn("k2");
  expect(cloudConf(objects)).toContain('Service = "Elastic Load Balancing v2"\nRegion = "ru-msk"\nURL = "https://elb.ru-msk.k2.cloud"');
  expect(cloudConf(objects)).toContain('DisableSecurityGroupIngress = "true"');
  expect(envOf(podOf(objects, "csi-controller"))).toMatchObject({ AWS_EC2_ENDPOINT: "https://ec2.ru-msk.k2.cloud" });
});

it("puts Hetzner's load balancers among the workers' addresses", async () => {
  expect(envOf(podOf(await objectsOn("hcloud"), "cloud-controller-manager"))).toMatchObject({
    HCLOUD_NETWORK: "id-of-network",
    HCLOUD_LOAD_BALANCERS_PRIVATE_SUBNET_IP_RANGE: "10.98.128.0/17",
  });
});

it("gives Services the Octavia provider of the spec", async () => {
  const iaas = { openstack: { external_network: "public", load_balancer_provider: "amphorav2" } };
  expect(cloudConf(await objectsOn("openstack", {}, { more: { iaas } }))).toMatch(/\[LoadBalancer\][^[]*lb-provider = "amphorav2"/);
  expect(cloudConf(await objectsOn("openstack"))).not.toContain("lb-provider");
});

it("quotes an OpenStack secret", async () => {
  const credentials = { application_credential_id: "id", application_credential_secret: 'a"b\\c;d#e' };
  expect(cloudConf(await objectsOn("openstack", { credentials }))).toContain('application-credential-secret = "a\\"b\\\\c;d#e"\n');
});

it.each([
  ["the compute zones' names", {}, true, {}, undefined],
  ["one Cinder zone", { nova: "ceph", AZ2: "ceph", "az.3": "ceph" }, false, { availability: "ceph" }, undefined],
  ["Cinder's choice", { nova: "none", AZ2: "none", "az.3": "none" }, false, {}, undefined],
  ["several Cinder zones", { AZ2: "east", nova: "east" }, true, { availability: "east" }, ["AZ2", "nova"]],
])("places OpenStack volumes by %s", async (_, volume_zones, topology, parameters, only) => {
  const objects = await objectsOn("openstack", {}, { more: { iaas: { openstack: { external_network: "public", volume_zones } } } });
  for (const name of daemonSets.slice(1)) expect(podOf(objects, name).containers[0]?.args).toContain(`--with-topology=${topology}`);
  const [storageClass] = ofKind(objects, "StorageClass");
  expect(storageClass?.parameters).toEqual(parameters);
  expect(storageClass?.allowedTopologies).toEqual(only && [{ matchLabelExpressions: [expect.objectContaining({ values: only })] }]);
  expect(cloudConf(objects)).toContain(`ignore-volume-az = "${only !== undefined}"`);
});
