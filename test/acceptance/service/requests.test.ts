// What the API does with bad, repeated and concurrent requests, and how failures show.
import { createHash } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { Json } from "../../../provider/base/json.js";
import { createKey } from "../../../provider/service/tenancy/keys.js";
import { findAccount } from "../../../provider/service/tenancy/operator.js";
import { createToken } from "../../../provider/service/tenancy/sessions.js";
import { type Eks, eksClient, newCluster, newGroup, type OperationName, send, signed, until } from "../../support/service/client.js";
import { type Lab, type ServiceProcess, startLab, type TestProject } from "../../support/service/lab.js";

let lab: Lab;
let service: ServiceProcess;
let project: TestProject;
let eks: Eks;
let cluster: Json;

beforeAll(async () => {
  lab = await startLab();
  service = await lab.start();
  project = await lab.project("acme/web");
  eks = eksClient(service.url, project.keys.admin);
  cluster = await eks.cluster("prod");
  await eks.group("prod", "workers");
});
afterAll(() => lab?.close());

const admin = async () => (await findAccount(lab.db, "acme/web/admin")) ?? expect.unreachable();

describe("bad input", () => {
  const group = (more: Json): Json => newGroup("prod", "new", more);
  const entry = (more: Json): Json => ({ clusterName: "prod", principalArn: `arn:aws:iam::${project.id}:role/viewer`, ...more });
  const addon = (more: Json): Json => ({ clusterName: "prod", addonName: "metrics-server", ...more });
  const oidc = { identityProviderConfigName: "x", clientId: "x", issuerUrl: "https://login.example.org" };

  it.each<readonly [OperationName, () => Json, RegExp]>([
    ["CreateCluster", () => newCluster("a b"), /^name: must match/],
    ["CreateCluster", () => newCluster("a", { roleArn: undefined }), /^roleArn: is required/],
    ["CreateCluster", () => newCluster("a", { iaas: {} }), /^iaas: unknown field\. Allowed: name, /],
    ["CreateCluster", () => newCluster("a", { version: "1.20" }), /^version: got "1.20"\. Allowed: 1\.35, 1\.36/],
    ["CreateCluster", () => newCluster("a", { tags: { a: "\0" } }), /^tags\.a: must be valid Unicode/],
    ["CreateCluster", () => newCluster("a", { tags: { "aws:x": "" } }), /reserved/],
    [
      "CreateCluster",
      () => newCluster("a", { computeConfig: { enabled: true } }),
      /^computeConfig: is not supported\. There is no EKS Auto/,
    ],
    ["CreateCluster", () => newCluster("a", { resourcesVpcConfig: { subnetIds: ["subnet-1"] } }), /Allowed: subnet-a, subnet-b, subnet-c/],
    ["CreateCluster", () => newCluster("a", { resourcesVpcConfig: { publicAccessCidrs: ["192.0.2.0/24"] } }), /has no firewall/],
    ["CreateCluster", () => newCluster("a", { kubernetesNetworkConfig: { ipFamily: "ipv6" } }), /Allowed: ipv4/],
    [
      "CreateCluster",
      () => newCluster("a", { kubernetesNetworkConfig: { serviceIpv4Cidr: "x" } }),
      /^kubernetesNetworkConfig\.serviceIpv4Cidr: /,
    ],
    ["UpdateClusterVersion", () => ({ name: "prod", version: "1.35" }), /^version: .*downgrades/],
    ["UpdateClusterVersion", () => ({ name: "prod", version: "1.37", force: true }), /^force: is not supported/],
    ["CreateNodegroup", () => group({ scalingConfig: { minSize: 3, maxSize: 4, desiredSize: 1 } }), /^scalingConfig\.\w+Size: /],
    ["CreateNodegroup", () => group({ labels: { a_b: "${x}" } }), /^labels\.a_b: /],
    ["CreateNodegroup", () => group({ instanceTypes: ["constructor"] }), /^instanceTypes: got "constructor"\. Allowed: .*t3\.small/],
    ["CreateNodegroup", () => group({ version: "1.37" }), /newer than the control plane's 1\.36\.3/],
    ["CreateNodegroup", () => group({ capacityType: "SPOT" }), /^capacityType: /],
    ["CreateNodegroup", () => group({ launchTemplate: { name: "x" } }), /^launchTemplate: is not supported/],
    ["CreateAddon", () => addon({ addonName: "vpc-cni" }), /^addonName: got "vpc-cni"\. Allowed: coredns, /],
    ["CreateAddon", () => addon({ configurationValues: "[1" }), /^configurationValues: must be a JSON or YAML object/],
    ["CreateAccessEntry", () => entry({ kubernetesGroups: ["system:masters"] }), /^kubernetesGroups: got "system:masters"/],
    ["CreateAccessEntry", () => entry({ username: "system:kube-scheduler" }), /^username: /],
    ["CreateAccessEntry", () => entry({ principalArn: "arn:aws:iam::111111111111:role/admin" }), /no principal of this project/],
    ["AssociateIdentityProviderConfig", () => ({ clusterName: "prod", oidc }), /^oidc\.issuerUrl: is not among the operator's/],
    ["ListClusters", () => ({ maxResults: 101 }), /^maxResults: must be <= 100; got 101/],
    ["ListClusters", () => ({ nextToken: "x" }), /^nextToken: /],
    ["DescribeCluster", () => ({ name: "a\0" }), /^name: must be valid Unicode/],
  ])("%s names the field and what is allowed (%#)", async (operation, input, message) => {
    const refusal = { status: 400, type: "InvalidParameterException", message: expect.stringMatching(message) };
    expect(await eks.attempt(operation, input())).toMatchObject(refusal);
  });

  it("has left nothing of those requests but their audit records", async () => {
    expect(await eks.call("ListClusters")).toEqual({ clusters: ["prod"] });
    expect(await eks.call("ListNodegroups", { clusterName: "prod" })).toEqual({ nodegroups: ["workers"] });
    const refused = await lab.db.selectFrom("audit").selectAll().where("operation", "=", "UpdateClusterVersion").execute();
    expect(refused.map(({ outcome, target }) => `${outcome} ${target}`)).toEqual(["invalid-parameter prod", "invalid-parameter prod"]);
    await expect(lab.db.deleteFrom("audit").execute()).rejects.toThrow("append-only");
  });

  it.each([
    [400, "{"],
    [400, "null"],
    [400, `{"tags":${"[".repeat(100_000)}${"]".repeat(100_000)}}`],
    [413, " ".repeat(300_000)],
  ])("answers %i to a body that is no request (%#)", async (status, body) => {
    expect((await send(await signed(service.url, project.keys.admin, "CreateCluster", {}, { body }))).status).toBe(status);
  });

  it("keeps a tenant's text as text in SQL and JSON", async () => {
    const tags = JSON.parse('{"\'; drop table audit; --": "<b>${x}</b>", "__proto__": "😀"}') as Json;
    await eks.call("TagResource", { resourceArn: cluster.arn, tags });
    expect(Object.entries(await eks.call("ListTagsForResource", { resourceArn: cluster.arn })).sort()).toEqual(Object.entries(tags).sort());
  });

  it("signs a browser in by a link, once", async () => {
    const link = `${service.url}/console/sign-in/${await createToken(lab.db, "link", (await admin()).id)}`;
    const cookie = String((await fetch(link, { redirect: "manual" })).headers.get("set-cookie"));
    expect(cookie).toMatch(/HttpOnly; SameSite=Lax/);
    expect((await fetch(`${service.url}/api/v1/self`, { headers: { cookie: String(cookie.split(";")[0]) } })).status).toBe(200);
    expect((await fetch(link, { redirect: "manual" })).headers.get("set-cookie")).toBeNull();
  });
});

describe("signatures", () => {
  const create = (options = {}, key = project.keys.admin) => signed(service.url, key, "CreateCluster", newCluster("never"), options);
  const at = (minutes: number) => ({ datetime: new Date(Date.now() + minutes * 60_000).toISOString().replace(/[-:]|\.\d+/g, "") });
  const changed = JSON.stringify(newCluster("other"));
  const headers = {
    "x-amz-content-sha256": createHash("sha256")
      .update(JSON.stringify(newCluster("never")))
      .digest("hex"),
  };

  it.each([
    ["a wrong secret", () => create({ secretAccessKey: "x" }), /does not match/],
    ["an unknown key", () => create({ accessKeyId: "HPAKUNKNOWN" }), /unknown, or was revoked/],
    ["an old date", () => create(at(-16)), /Signature expired/],
    ["a date ahead", () => create(at(16)), /Signature expired/],
    ["another region", () => create({ region: "eu-west-1" }), /Use us-east-1/],
    ["another service", () => create({ service: "lambda" }), /signed for lambda/],
    ["a changed body", async () => ({ ...(await create()), body: changed }), /does not match/],
    ["a changed body with its old digest", async () => ({ ...(await create({ headers })), body: changed }), /SHA-256/],
    ["no signature", async () => ({ ...(await create()), headers: new Headers() }), /not signed/],
    ["an expired key", async () => create({}, await createKey(lab.db, lab.vault, await admin(), new Date(0))), /expired at 1970/],
  ])("refuses %s", async (_what, request, message) => {
    expect(await send(await request())).toMatchObject({ status: 403, message: expect.stringMatching(message) });
  });

  it("throttles a flood of failures, and still serves the address's valid requests", async () => {
    const request = await create({ secretAccessKey: "x" });
    const statuses = await Promise.all(Array.from({ length: 45 }, async () => (await send(request)).status));
    expect(statuses).toContain(429);
    expect((await eks.attempt("ListClusters")).status).toBe(200);
  });

  it("throttles one project's flood, and not another's requests", async () => {
    const slow = eksClient(service.url, (await lab.project("acme/slow", { rate: { reads: 1 } })).keys.admin);
    const types = await Promise.all(Array.from({ length: 45 }, async () => (await slow.attempt("ListClusters")).type));
    expect(new Set(types)).toEqual(new Set(["ok", "ThrottlingException"]));
    expect((await eks.attempt("ListClusters")).status).toBe(200);
  });
});

describe("tenants", () => {
  it("holds a quota against ten creates at once", async () => {
    const own = eksClient(service.url, (await lab.project("acme/small", { quota: { clusters: 3, machines: 6 } })).keys.admin);
    const answers = await Promise.all(Array.from({ length: 10 }, (_, n) => own.attempt("CreateCluster", newCluster(`q${n}`))));
    expect(answers.map(({ type }) => type).sort()).toEqual([...Array(7).fill("ResourceLimitExceededException"), "ok", "ok", "ok"]);
    const name = String(answers.find(({ type }) => type === "ok")?.value.name);
    await own.reaches("ACTIVE", "DescribeCluster", { name });
    await own.group(name, "fits");
    const bigger = { clusterName: name, nodegroupName: "fits", scalingConfig: { maxSize: 3 } };
    expect((await own.attempt("UpdateNodegroupConfig", bigger)).message).toContain("would have 7 machines, and may have 6");
  });

  it("answers a repeated token as it did the first time, and refuses it with other input", async () => {
    const input = newCluster("once", { clientRequestToken: "t" });
    const [first, ...rest] = await Promise.all([1, 2, 3].map(() => eks.call("CreateCluster", input)));
    await eks.reaches("ACTIVE", "DescribeCluster", { name: "once" });
    expect([...rest, await eks.call("CreateCluster", input)]).toEqual([first, first, first]);
    expect((await eks.attempt("CreateCluster", { ...input, version: "1.35" })).message).toMatch(/^clientRequestToken: was already used/);
  });
});

describe("statuses", () => {
  it("shows a failed create, and deletes the cluster only without protection", async () => {
    const repair = lab.set("fail", "broken");
    await eks.call("CreateCluster", newCluster("broken", { deletionProtection: true }));
    const failed = await eks.reaches("FAILED", "DescribeCluster", { name: "broken" });
    expect(failed.health).toMatchObject({ issues: [{ message: "Cannot create it (fake-failure)" }] });
    expect((await eks.attempt("CreateNodegroup", newGroup("broken", "a"))).type).toBe("InvalidRequestException");
    expect((await eks.attempt("DeleteCluster", { name: "broken" })).message).toContain("deletion protection");
    repair();
    await eks.call("UpdateClusterConfig", { name: "broken", deletionProtection: false });
    await eks.call("DeleteCluster", { name: "broken" });
    await eks.reaches("GONE", "DescribeCluster", { name: "broken" });
  });

  it("accepts other resources' changes during an update, refuses a second one, and cancels it on delete", async () => {
    const group = { clusterName: "prod", nodegroupName: "busy" };
    await eks.group("prod", "busy");
    const release = lab.set("hold", "busy");
    const { id: updateId } = await eks.call("UpdateNodegroupConfig", { ...group, scalingConfig: { desiredSize: 1 } });
    expect(await eks.attempt("UpdateNodegroupVersion", group)).toMatchObject({
      status: 409,
      message: expect.stringContaining("in progress"),
    });
    expect(await eks.call("DescribeNodegroup", group)).toMatchObject({ status: "UPDATING", scalingConfig: { desiredSize: 2 } });
    await until("the run", () => lab.cloudCalls("prod").includes("update honest_node_group.busy"));
    await eks.call("CreateNodegroup", newGroup("prod", "behind"));
    await eks.call("DeleteNodegroup", group);
    expect((await eks.call("DescribeUpdate", { name: "prod", nodegroupName: "busy", updateId })).status).toBe("Cancelled");
    release();
    await eks.reaches("GONE", "DescribeNodegroup", group);
    await eks.reaches("ACTIVE", "DescribeNodegroup", { ...group, nodegroupName: "behind" });
  });

  it("withdraws a failed update, and keeps a failed node group from blocking the others", async () => {
    const group = { clusterName: "prod", nodegroupName: "flaky" };
    await eks.group("prod", "flaky");
    const repair = lab.set("fail", "flaky");
    const { id: updateId } = await eks.call("UpdateNodegroupConfig", { ...group, labels: { addOrUpdateLabels: { a: "b" } } });
    const update = await eks.reaches("Failed", "DescribeUpdate", { name: "prod", nodegroupName: "flaky", updateId });
    expect(update.errors).toMatchObject([{ errorMessage: "Cannot update it (fake-failure)" }]);
    expect(await eks.call("DescribeNodegroup", group)).toEqual(expect.objectContaining({ status: "DEGRADED", labels: {} }));
    await eks.group("prod", "other");
    await eks.call("DeleteNodegroup", group);
    await eks.reaches("DELETE_FAILED", "DescribeNodegroup", group);
    repair();
    await eks.call("DeleteNodegroup", group);
    await eks.reaches("GONE", "DescribeNodegroup", group);
  });

  it("interrupts a create for a delete, and deletes what the create had made", async () => {
    const release = lab.set("hold", "hasty");
    await eks.call("CreateCluster", newCluster("hasty"));
    await until("the run", () => lab.cloudCalls("hasty").length > 0);
    await eks.call("DeleteCluster", { name: "hasty" });
    await until("the destroy", () => lab.cloudCalls("hasty").length > 1);
    release();
    await eks.reaches("GONE", "DescribeCluster", { name: "hasty" });
    expect(lab.cloudCalls("hasty")).toEqual(["create honest_cluster.this", "delete honest_cluster.this"]);
  });

  it("continues a blocked rolling update by itself", async () => {
    await eks.cluster("blocked");
    const unblock = lab.set("pending", "blocked");
    const { id: updateId } = await eks.call("UpdateClusterVersion", { name: "blocked", version: "1.37" });
    await until("a second run", () => lab.cloudCalls("blocked").length > 2);
    expect(await eks.call("DescribeCluster", { name: "blocked" })).toMatchObject({ status: "UPDATING", version: "1.36" });
    unblock();
    await eks.reaches("Successful", "DescribeUpdate", { name: "blocked", updateId });
  });

  it("has answered none of all this with an internal error", () => {
    expect(service.log().match(/^.*"level":"error".*$/gm)).toBeNull();
  });
});
