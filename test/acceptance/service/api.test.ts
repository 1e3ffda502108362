// The clusters of /api/v1: drafts, previews, plans and progress, with two API processes and a runner with a fake Terraform.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { Json } from "../../../provider/base/json.js";
import { declare } from "../../../provider/service/tenancy/operator.js";
import { eksClient, until } from "../../support/service/client.js";
import { billing, generous, hostedOffering, patient, signInLink } from "../../support/service/console-data.js";
import { type Lab, type ServiceProcess, startLab, type TestProject } from "../../support/service/lab.js";
import { type V1, v1Client } from "../../support/service/v1.js";

let lab: Lab;
let first: ServiceProcess;
let second: ServiceProcess;
let project: TestProject;
let api: V1;
const base = "/projects/web";
const clusters = "/projects/web/clusters";
const passphrase = "a passphrase of the operator";

beforeAll(async () => {
  lab = await startLab();
  await declare(lab.db, lab.vault, { billing }, {});
  const s3 = { endpoint: "https://s3.invalid", bucket: "backups", access_key_id: "the-id", secret_access_key: passphrase };
  const cluster = { iaas: { local: {} }, backup: { target: { s3, passphrase } } };
  project = await lab.project("acme/web", { ...generous, ...(await hostedOffering(lab)), cluster });
  [first, second] = await Promise.all([lab.start(...patient), lab.start("--role", "api")]);
  api = v1Client(second.url, project.keys.admin);
});
afterAll(() => lab?.close());

const workers = (desired_size: number, more: Json = {}) => ({ scaling_config: { desired_size, max_size: 4 }, ...more });
const marks = ({ picture }: Json): readonly string[] =>
  (picture as { blocks: readonly Json[] }).blocks.flatMap(({ action, kind, group, zone }) =>
    action ? [[action, kind, group, zone].filter(Boolean).join(" ")] : [],
  );

async function planned(draft: Json): Promise<Json> {
  return api.reaches("ready", `${base}/plans/${(await api.call(`POST ${base}/plans`, draft)).id}`);
}
const apply = ({ id, digest }: Json) => api.attempt(`POST ${base}/plans/${id}/apply`, { digest });

describe("a plan", () => {
  it("shows blocks, price and quota, creates nothing, and is applied under the names that it showed", async () => {
    const plan = await planned({ name: "shop", create: true, node_groups: { Pool: workers(2, { instance_type: "t3.medium" }) } });
    expect(marks(plan)).toEqual(
      ["network", "balancer", "disk a", "machine a", "machine Pool a", "machine Pool b"].map((one) => `create ${one}`),
    );
    expect(plan.cost).toEqual({ before: null, after: { currency: "EUR", monthly: 80.88, unpriced: [] } });
    expect(plan.quota).toContainEqual({ name: "machines", before: 0, after: 6, limit: 60 });
    expect([(await api.call(`GET ${clusters}`)).items, lab.cloudCalls("shop")]).toEqual([[], []]);

    expect((await apply(plan)).status).toBe(202);
    await api.reaches("ACTIVE", `${clusters}/shop/node-groups/Pool`);
    const [, group] = plan.changes as readonly Json[];
    expect(lab.configuration("shop")).toContain(`resource "${String(group?.address).replace(".", '" "')}"`);
    expect((await apply(plan)).json).toMatchObject({ code: "stale-plan", message: expect.stringContaining("applied already") });
  });

  it("is refused with another digest, or after another change, and then changes nothing", async () => {
    const plan = await planned({ name: "shop", node_groups: { Pool: workers(4) } });
    expect((await apply({ ...plan, digest: "0".repeat(64) })).json.code).toBe("stale-plan");
    const release = lab.set("hold", "shop");
    await api.call(`POST ${clusters}/shop/addons`, { name: "metrics-server" });
    expect((await apply(plan)).json.message).toContain("has changed the configuration");
    release();
    await api.reaches("ACTIVE", `${clusters}/shop/addons/metrics-server`);
    expect(await apply(plan)).toMatchObject({
      status: 409,
      json: { message: expect.stringContaining("Terraform has changed the cluster") },
    });
    expect((await api.call(`GET ${clusters}/shop/node-groups/Pool`)).spec).toMatchObject(workers(2));
  });
});

describe("a preview", () => {
  const preview = (draft: Json) => api.attempt(`POST ${base}/previews`, { name: "shop", ...draft });

  it.each([
    [{ labels: { a: "b" } }, ["update machine Pool a", "update machine Pool b"]],
    [{ instance_type: "t3.large" }, ["replace machine Pool a", "replace machine Pool b"]],
    [workers(3), ["create machine Pool c"]],
    [null, ["delete machine Pool a", "delete machine Pool b"]],
  ])("marks the machines for %j", async (Pool, expected) =>
    expect(marks((await preview({ node_groups: { Pool } })).json)).toEqual(expected),
  );

  it("draws a hosted control plane without machines", async () => {
    const { json } = await preview({ name: "light", create: true, tags: { "honest-paas/offering": "hosted" } });
    expect(marks(json)).toEqual(["network", "balancer", ...Array(3).fill("hosted-member a")].map((one) => `create ${one}`));
  });

  it("reports a quota that a plan would be refused for", async () => {
    const draft = { name: "shop", node_groups: { big: { scaling_config: { desired_size: 1, max_size: 100 } } } };
    expect((await preview(draft)).json.over_quota).toContain("107 machines, and may have 60");
    expect((await api.attempt(`POST ${base}/plans`, draft)).json.code).toBe("quota");
  });

  it.each([
    [{ spec: { iaas: { aws: {} } } }, 400, "spec.iaas: unknown field. Allowed: version, "],
    [{ spec: { backup: { target: {} } } }, 400, "spec.backup.target: unknown field"],
    [{ spec: { kubernetes_network_config: { service_ipv4_cidr: "10.99.0.0/16" } } }, 422, "cannot be changed after the cluster is created"],
    [{ node_groups: { Pool: { zones: ["z"] } } }, 400, 'zones: got "z". Allowed: a, b, c.'],
    [
      { node_groups: { Pool: { scaling_config: { desired_size: "two" } } } },
      400,
      "node_groups.Pool.scaling_config.desired_size: must be integer",
    ],
    [{ node_groups: { Pool: workers(5) } }, 422, "scaling_config"],
    [{ node_groups: { other: null } }, 404, "No node group found for name: other"],
  ])("refuses %j", async (draft, status, words) =>
    expect(await preview(draft)).toMatchObject({ status, json: { message: expect.stringContaining(words) } }),
  );
});

it("streams progress from any API process, and resumes after the last event that the client has", async () => {
  const { id, secret } = project.keys.viewer;
  const stream = async ({ url }: ServiceProcess, more = {}) => {
    const headers = { authorization: `Bearer ${id}:${secret}`, ...more };
    const text = await (await fetch(`${url}/api/v1${clusters}/shop/events?timeout=0`, { headers })).text();
    return [...text.matchAll(/^id: (\d+)\nevent: line\ndata: (.*)$/gm)].map(([, event, data]) => ({ event, ...JSON.parse(String(data)) }));
  };
  const release = lab.set("hold", "shop");
  await api.call(`PATCH ${clusters}/shop/node-groups/Pool`, { spec: workers(3) });
  const seen = await until("the update has started", async () => {
    const lines = await stream(first);
    return lines.at(-1).message.includes("update started") && lines;
  });
  expect(seen.map(({ kind }: Json) => kind)).toEqual(["started", "line"]);
  await api.call(`PATCH ${clusters}/shop`, { spec: { backup: { keep: 3 } } });
  expect((await api.call(`GET ${clusters}/shop/waiting`)).items.map(({ name, reason }) => `${name}: ${reason}`)).toEqual([
    "shop: It waits for the run that is in progress.",
    "Pool: Terraform is working on it.",
  ]);
  release();
  await api.reaches("ACTIVE", `${clusters}/shop`);
  const rest = await stream(second, { "last-event-id": seen.at(-1).event });
  expect(rest.map(({ kind }) => kind)).toEqual(["succeeded", "started", "line", "succeeded"]);
});

it("shows the same cluster in the EKS API, its history, and its HCL without the operator's secrets", async () => {
  const eks = eksClient(second.url, project.keys.viewer);
  expect(await eks.call("DescribeCluster", { name: "shop" })).toMatchObject({ status: "ACTIVE" });
  expect(await eks.call("DescribeNodegroup", { clusterName: "shop", nodegroupName: "Pool" })).toMatchObject({
    instanceTypes: ["t3.medium"],
    subnets: ["subnet-a", "subnet-b", "subnet-c"],
    scalingConfig: { desiredSize: 3 },
  });
  const [updateId] = (await eks.call("ListUpdates", { name: "shop" })).updateIds as readonly string[];
  expect(await eks.call("DescribeUpdate", { name: "shop", updateId })).toMatchObject({ type: "ConfigUpdate", status: "Successful" });
  const { items } = await api.call(`GET ${clusters}/shop/history`);
  expect(items.map(({ operation }) => operation)).toEqual(["UpdateCluster", "UpdateNodeGroup", "CreateAddon", "ApplyPlan"]);
  expect(items[0]?.updates).toMatchObject([{ resource: "cluster shop", status: "Successful", values: ['backup = {"keep":3}'] }]);
  expect(lab.configuration("shop")).toContain(passphrase);
  for (const path of ["", "/hcl", "/blocks", "/backups", "/access"])
    expect((await api.attempt(`GET ${clusters}/shop${path}`)).text).not.toContain(passphrase);
  expect((await api.call(`GET ${clusters}/shop/hcl`)).hcl).toContain('passphrase = "(hidden)"');
});

it("accepts a change with a cookie only from the console's origin", async () => {
  const signedIn = await fetch(await signInLink(lab, first.url, "acme/web/admin"), { redirect: "manual" });
  const cookie = String(signedIn.headers.get("set-cookie")?.split(";")[0]);
  const status = async (more: Record<string, string>) => {
    const headers = { cookie, "content-type": "application/json", ...more };
    return (await fetch(`${second.url}/api/v1${clusters}/shop`, { method: "PATCH", headers, body: '{"tags":{}}' })).status;
  };
  const all = [
    {},
    { origin: first.url },
    { origin: "null" },
    { origin: second.url, "sec-fetch-site": "same-site" },
    { origin: second.url },
  ];
  expect(await Promise.all(all.map((more) => status(more as Record<string, string>)))).toEqual([403, 403, 403, 403, 202]);
});

it("deletes a cluster with its node groups only when asked to, and not while it is protected", async () => {
  expect((await api.attempt(`DELETE ${clusters}/shop`)).json.message).toContain("has node groups attached");
  await api.call(`PATCH ${clusters}/shop`, { spec: { deletion_protection: true } });
  expect((await api.attempt(`DELETE ${clusters}/shop?cascade=true`)).json.message).toContain("has deletion protection");
  await api.call(`PATCH ${clusters}/shop`, { spec: { deletion_protection: false } });
  await api.call(`DELETE ${clusters}/shop?cascade=true`);
  await api.reaches("GONE", `${clusters}/shop`);
  expect(lab.cloudCalls("shop").filter((call) => call.startsWith("delete"))).toHaveLength(3);
});
