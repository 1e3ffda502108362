// The unmodified AWS clients against the service: the JavaScript SDK for every supported operation, boto3, and the CLI with its token.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { EKS, paginateListClusters } from "@aws-sdk/client-eks";
import { Agent, fetch } from "undici";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { operations } from "../../../provider/service/aws/eks/operations.js";
import { webhookAuthority } from "../../../provider/service/server/webhook.js";
import type { AccessKey } from "../../../provider/service/tenancy/keys.js";
import { revokeKey } from "../../../provider/service/tenancy/operator.js";
import { awsClients } from "../../support/aws/clients.js";
import { run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import { awsEnvironment, checkAnswer, credentialsOf, type Eks, eksClient, newCluster, until } from "../../support/service/client.js";
import { inCloud, type Lab, type ServiceProcess, startLab, type TestProject } from "../../support/service/lab.js";

const issuerUrl = "https://login.example.org";
const policyArn = "arn:aws:eks::aws:cluster-access-policy/AmazonEKSEditPolicy";
let lab: Lab;
let service: ServiceProcess;
let project: TestProject;
let eks: Eks;

beforeAll(async () => {
  lab = await startLab();
  service = await lab.start("--lease", "60s");
  project = await lab.project("acme/web", { cluster_issuers: [{ url: issuerUrl }] });
  eks = eksClient(service.url, project.keys.admin);
});
afterAll(() => lab?.close());

const called = new Set<string>();

function sdkFor(key: AccessKey): EKS {
  const sdk = new EKS({ endpoint: service.url, region: "us-east-1", credentials: credentialsOf(key), defaultsMode: "standard" });
  // The SDK drops what it does not know, so the check reads the answer before it does.
  sdk.middlewareStack.add(
    (next, { commandName = "" }) =>
      async (args) => {
        const result = await next(args);
        const response = result.response as { statusCode: number; body: unknown };
        const body = Buffer.from(await new Response(response.body as ReadableStream).arrayBuffer());
        response.body = body;
        if (response.statusCode === 200) {
          checkAnswer(commandName.replace(/Command$/, ""), JSON.parse(body.toString()));
          called.add(commandName.replace(/Command$/, ""));
        }
        return result;
      },
    { step: "deserialize", priority: "low" },
  );
  return sdk;
}

describe("the JavaScript SDK", () => {
  const name = "My_Cluster";
  const clusterName = "My_Cluster";
  const nodegroupName = "Workers_1";
  const addonName = "metrics-server";
  let sdk: EKS;
  const updated = async (started: Promise<{ update?: { id?: string | undefined } | undefined }>, of: object = {}): Promise<void> => {
    const updateId = (await started).update?.id;
    await until("the update", async () => (await sdk.describeUpdate({ name, updateId, ...of })).update?.status === "Successful");
  };

  it("creates, upgrades and configures a cluster", async () => {
    sdk = sdkFor(project.keys.admin);
    const { clusterVersions = [] } = await sdk.describeClusterVersions({ defaultOnly: true });
    expect(clusterVersions.map((one) => one.clusterVersion)).toEqual(["1.36"]);
    const wanted = { name, version: "1.35", roleArn: "arn:aws:iam::1:role/x", resourcesVpcConfig: { subnetIds: ["subnet-b"] } };
    expect((await sdk.createCluster(wanted)).cluster).toMatchObject({ ...wanted, status: "CREATING" });
    await eks.reaches("ACTIVE", "DescribeCluster", { name });
    await updated(sdk.updateClusterVersion({ name, version: "1.36" }));
    await updated(sdk.updateClusterConfig({ name, logging: { clusterLogging: [{ types: ["audit"], enabled: true }] } }));
    const { cluster } = await sdk.describeCluster({ name });
    expect(cluster).toMatchObject({ status: "ACTIVE", version: "1.36", arn: `arn:aws:eks:us-east-1:${project.id}:cluster/${name}` });
    expect(cluster?.endpoint).toMatch(/^https:\/\/my-cluster-/);
    expect(cluster?.logging?.clusterLogging?.[0]).toEqual({ enabled: true, types: ["audit"] });
    expect(lab.configuration("my-cluster")).toMatch(/version = "1\.36\.3"[\s\S]*enabled_cluster_log_types = \["audit"\]/);
    expect((await sdk.listUpdates({ name })).updateIds).toHaveLength(2);
  });

  it("creates, changes and upgrades a node group", async () => {
    const group = { clusterName, nodegroupName };
    const taints = [{ key: "gpu", effect: "NO_SCHEDULE" as const }];
    const more = { version: "1.35", instanceTypes: ["t3.large", "t3.small"], labels: { a: "1", b: "2" }, taints };
    const created = await sdk.createNodegroup({
      ...group,
      ...more,
      subnets: ["subnet-b", "subnet-a"],
      nodeRole: "arn:aws:iam::1:role/n",
    });
    expect(created.nodegroup?.health?.issues).toMatchObject([{ message: expect.stringContaining("the first of instanceTypes, t3.large") }]);
    await eks.reaches("ACTIVE", "DescribeNodegroup", group);
    const labels = { addOrUpdateLabels: { c: "3" }, removeLabels: ["a"] };
    const change = { labels, taints: { removeTaints: taints }, scalingConfig: { desiredSize: 5, maxSize: 5 } };
    await updated(sdk.updateNodegroupConfig({ ...group, ...change }), { nodegroupName });
    await updated(sdk.updateNodegroupVersion(group), { nodegroupName });
    const { nodegroup } = await sdk.describeNodegroup(group);
    expect(nodegroup).toMatchObject({ version: "1.36", taints: [], instanceTypes: more.instanceTypes, subnets: ["subnet-b", "subnet-a"] });
    expect([nodegroup?.labels, nodegroup?.scalingConfig]).toEqual([
      { b: "2", c: "3" },
      { minSize: 1, maxSize: 5, desiredSize: 5 },
    ]);
    for (const line of ['zones = ["a", "b"]', 'instance_types = ["local.cpu2.mem8192"]', "desired_size = 5"])
      expect(lab.configuration("my-cluster")).toContain(line);
    expect((await sdk.listNodegroups({ clusterName })).nodegroups).toEqual([nodegroupName]);

    const resourceArn = nodegroup?.nodegroupArn;
    await sdk.tagResource({ resourceArn, tags: { "a b": "1", "c&d": "2", e: "3" } });
    await sdk.untagResource({ resourceArn, tagKeys: ["a b", "c&d"] });
    expect((await sdk.listTagsForResource({ resourceArn })).tags).toEqual({ e: "3" });
  });

  it("installs, changes and deletes addons", async () => {
    const { addons = [] } = await sdk.describeAddonVersions({ kubernetesVersion: "1.36" });
    expect(addons.map((one) => one.addonName)).toEqual(expect.arrayContaining(["coredns", "kube-proxy", addonName]));
    const addonVersion = addons.find((one) => one.addonName === addonName)?.addonVersions?.[0]?.addonVersion;
    expect((await sdk.describeAddonConfiguration({ addonName, addonVersion })).configurationSchema).toContain("object");
    expect((await sdk.createAddon({ clusterName, addonName: "coredns" })).addon?.status).toBe("ACTIVE");
    await sdk.createAddon({ clusterName, addonName });
    await eks.reaches("ACTIVE", "DescribeAddon", { clusterName, addonName });
    await updated(sdk.updateAddon({ clusterName, addonName, configurationValues: 'args: ["${file(x)}"]' }), { addonName });
    expect(lab.configuration("my-cluster")).toContain('configuration_values = "args: [\\"$${file(x)}\\"]"');
    expect((await sdk.describeAddon({ clusterName, addonName })).addon).toMatchObject({ addonVersion, status: "ACTIVE" });
    await sdk.deleteAddon({ clusterName, addonName, preserve: true });
    await eks.reaches("GONE", "DescribeAddon", { clusterName, addonName });
    const calls = lab.cloudCalls("my-cluster").filter((call) => call.includes("addon"));
    expect(calls.map((call) => call.split(" ")[0])).toEqual(["create", "update", "update", "delete"]);
    expect((await sdk.listAddons({ clusterName })).addons).toEqual(["coredns"]);
  });

  it("manages access entries and identity providers", async () => {
    const entry = { clusterName, principalArn: `arn:aws:iam::${project.id}:role/viewer` };
    await sdk.createAccessEntry({ ...entry, kubernetesGroups: ["a"] });
    await sdk.updateAccessEntry({ ...entry, username: "vera" });
    expect((await sdk.describeAccessEntry(entry)).accessEntry).toMatchObject({ username: "vera", kubernetesGroups: ["a"] });
    expect((await sdk.listAccessPolicies({})).accessPolicies?.map(({ arn }) => arn)).toContain(policyArn);
    await sdk.associateAccessPolicy({ ...entry, policyArn, accessScope: { type: "namespace", namespaces: ["shop"] } });
    await until("the binding", () => lab.configuration("my-cluster").includes('namespaces = ["shop"]'));
    expect((await sdk.listAssociatedAccessPolicies(entry)).associatedAccessPolicies).toMatchObject([{ policyArn }]);
    expect((await sdk.listAccessEntries({ clusterName, associatedPolicyArn: policyArn })).accessEntries).toEqual([entry.principalArn]);
    await sdk.disassociateAccessPolicy({ ...entry, policyArn });
    await sdk.deleteAccessEntry(entry);
    expect((await sdk.listAccessEntries({ clusterName })).accessEntries).toEqual([`arn:aws:iam::${project.id}:role/admin`]);

    const oidc = { identityProviderConfigName: "Staff", issuerUrl, clientId: "kubectl", groupsClaim: "groups" };
    const provider = { clusterName, identityProviderConfig: { type: "oidc", name: "Staff" } };
    const associated = sdk.associateIdentityProviderConfig({ clusterName, oidc });
    expect((await associated).update?.errors).toMatchObject([{ errorMessage: expect.stringContaining(`get the prefix "${issuerUrl}#"`) }]);
    await updated(associated);
    expect((await sdk.describeIdentityProviderConfig(provider)).identityProviderConfig?.oidc).toMatchObject({ ...oidc, status: "ACTIVE" });
    expect(lab.configuration("my-cluster")).toContain(`issuer_url = "${issuerUrl}"`);
    await updated(sdk.disassociateIdentityProviderConfig(provider));
    expect((await sdk.listIdentityProviderConfigs({ clusterName })).identityProviderConfigs).toEqual([]);
    expect(lab.configuration("my-cluster")).toContain("oidc = []");
  });

  it("finds the lists of missing features empty, and deletes the cluster after its node group", async () => {
    expect([
      (await sdk.listFargateProfiles({ clusterName })).fargateProfileNames,
      (await sdk.listPodIdentityAssociations({ clusterName })).associations,
      (await sdk.listInsights({ clusterName })).insights,
      (await sdk.listCapabilities({ clusterName })).capabilities,
      (await sdk.listEksAnywhereSubscriptions({})).subscriptions,
    ]).toEqual([[], [], [], [], []]);
    await expect(sdk.deleteCluster({ name })).rejects.toMatchObject({ name: "ResourceInUseException" });
    await sdk.deleteNodegroup({ clusterName, nodegroupName });
    await eks.reaches("GONE", "DescribeNodegroup", { clusterName, nodegroupName });
    expect((await sdk.deleteCluster({ name })).cluster?.status).toBe("DELETING");
    await eks.reaches("GONE", "DescribeCluster", { name });
    await expect(sdk.describeCluster({ name })).rejects.toMatchObject({ name: "ResourceNotFoundException" });
  });

  it("pages through 250 clusters", async () => {
    await lab.db.insertInto("shards").values({ name: "without-runner", capacity: 250 }).execute();
    await lab.db.updateTable("shards").set({ capacity: 0 }).where("name", "=", "default").execute();
    const { keys } = await lab.project("acme/many", inCloud);
    const many = eksClient(service.url, keys.admin);
    const names = Array.from({ length: 250 }, (_, n) => `${n % 2 ? "c" : "C"}${n}`);
    for (const one of names) await many.call("CreateCluster", newCluster(one));
    expect((await many.attempt("CreateCluster", newCluster("more"))).message).toContain("add a shard");
    await lab.db.updateTable("shards").set({ capacity: 500 }).where("name", "=", "default").execute();
    const pages = [];
    for await (const page of paginateListClusters({ client: sdkFor(keys.viewer) }, {})) pages.push(page);
    expect(pages.map(({ clusters }) => clusters?.length)).toEqual([100, 100, 50]);
    expect(pages.flatMap(({ clusters }) => clusters)).toEqual(names.toSorted());
    expect((await eks.attempt("ListClusters", { nextToken: pages[0]?.nextToken })).type).toBe("InvalidParameterException");
  });

  it("has had an answer that fits the model from every supported operation", () => {
    const supported = Object.entries(operations).flatMap(([operation, one]) => ("unsupported" in one ? [] : [operation]));
    expect(supported.filter((operation) => !called.has(operation))).toEqual([]);
  });
});

describe("botocore", () => {
  const aws = async (key: AccessKey, ...args: readonly string[]): Promise<string> =>
    (await must(run(join(awsClients().bin, "aws"), args, { env: awsEnvironment(service.url, key) }))).stdout;

  it("is the source of the generated model", async () => {
    expect(await run(process.execPath, ["--import", "tsx", "test/tools/generate-eks-model.ts", "--check"])).toMatchObject({ code: 0 });
  });

  it("runs a cluster's life with boto3's waiters, and the calls of STS, IAM and EC2", async () => {
    const script = join(import.meta.dirname, "../../support/aws/eks_with_boto3.py");
    const { stdout } = await must(
      run(join(awsClients().bin, "python"), [script], { env: awsEnvironment(service.url, project.keys.admin) }),
    );
    const role = (name: string): string => `arn:aws:iam::${project.id}:role/${name}`;
    expect(JSON.parse(stdout)).toEqual({
      caller: role("admin"),
      assumed: role("viewer"),
      roles: ["admin", "developer", "viewer"],
      role: role("developer"),
      subnets: ["subnet-b"],
      zones: ["a", "b", "c"],
      groups: ["workers"],
      tags: { team: "web" },
      left: [],
      errors: ["AccessDeniedException", "ResourceInUseException", "InvalidRequestException", "NoSuchEntity"],
    });
  });

  it("gives a token that is good for one cluster of one project, until its key is revoked", async () => {
    const other = await lab.project("rival/web");
    await Promise.all([eks.cluster("one"), eks.cluster("two"), eksClient(service.url, other.keys.admin).cluster("one")]);
    const dispatcher = new Agent({ connect: { ca: (await webhookAuthority(lab.db, lab.vault)).cert } });
    const review = async (projectId: string, name: string, token: string): Promise<unknown> => {
      const cluster = lab.db.selectFrom("resources").select("id").where("project_id", "=", projectId).where("name", "=", name);
      const url = `${service.authenticator}/authenticate/${(await cluster.executeTakeFirstOrThrow()).id}`;
      const answer = await fetch(url, { method: "POST", body: JSON.stringify({ spec: { token } }), dispatcher });
      return ((await answer.json()) as { status: unknown }).status;
    };
    const printed = await aws(project.keys.viewer, "eks", "get-token", "--cluster-name", "one");
    const { token } = (JSON.parse(printed) as { status: { token: string } }).status;
    const username = `arn:aws:iam::${project.id}:role/viewer`;
    expect(await review(project.id, "one", token)).toMatchObject({
      authenticated: true,
      user: { username, groups: ["honest-service:view"] },
    });

    const entry = { clusterName: "one", principalArn: username };
    await eks.call("CreateAccessEntry", { ...entry, kubernetesGroups: ["shop"] });
    await eks.call("AssociateAccessPolicy", { ...entry, policyArn, accessScope: { type: "cluster" } });
    expect(await review(project.id, "one", token)).toMatchObject({
      user: { groups: ["honest-service:view", "honest-service:edit", "shop"] },
    });
    expect(await review(project.id, "two", token)).toMatchObject({ authenticated: false });
    expect(await review(other.id, "one", token)).toEqual({ authenticated: false, error: "The access key belongs to another project." });
    await revokeKey(lab.db, project.keys.viewer.id);
    await until("the refusal", async () => !((await review(project.id, "one", token)) as { authenticated: boolean }).authenticated);

    const kubeconfig = join(lab.root, "kubeconfig");
    await aws(project.keys.admin, "eks", "update-kubeconfig", "--name", "two", "--kubeconfig", kubeconfig);
    expect(readFileSync(kubeconfig, "utf8")).toMatch(/server: https:\/\/two-[\s\S]*get-token/);
  });
});
