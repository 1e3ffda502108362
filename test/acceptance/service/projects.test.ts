// A project's network and addresses, quotas under concurrent requests, and a month of billing.
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { sql } from "kysely";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { Json } from "../../../provider/base/json.js";
import { formatDecimal, parseDecimal } from "../../../provider/fleet/billing/decimal.js";
import { recordHostedUsage } from "../../../provider/service/billing/hosted.js";
import { recordUsage } from "../../../provider/service/billing/intervals.js";
import { closeInvoices } from "../../../provider/service/billing/invoices.js";
import { clusterItems } from "../../../provider/service/billing/metered.js";
import { stateEntries } from "../../../provider/service/core/state.js";
import { exportNetwork } from "../../../provider/service/network/export.js";
import { parseDeclaration } from "../../../provider/service/tenancy/declaration.js";
import { declare } from "../../../provider/service/tenancy/operator.js";
import { type Eks, eksClient, newCluster, newGroup } from "../../support/service/client.js";
import { inCloud, type Lab, type ServiceProcess, startLab, type TestProject } from "../../support/service/lab.js";
import { cluster, group } from "../../support/service/resources.js";
import { type V1, v1Client } from "../../support/service/v1.js";

let lab: Lab;
let service: ServiceProcess;
let second: ServiceProcess;

beforeAll(async () => {
  lab = await startLab();
  [service, second] = await Promise.all([lab.start(), lab.start("--role", "api")]);
});
afterAll(() => lab?.close());

const apply = async (file: object) => declare(lab.db, lab.vault, parseDeclaration(JSON.stringify(file), "service.yaml"), {});
const clientsOf = ({ keys }: TestProject, { url } = service): [Eks, V1] => [eksClient(url, keys.admin), v1Client(url, keys.admin)];

describe("a project's network", () => {
  const settings = { ...inCloud, network: { cidr: "10.5.0.0/26" } };
  const at = "/projects/web";
  const tags = { "honest-paas/address": "api" };
  let project: TestProject;
  let eks: Eks;
  let v1: V1;

  it("is tried until it exists, and takes no cluster before", async () => {
    const repair = lab.set("fail", "router_interface");
    project = await lab.project("net/web", settings);
    [eks, v1] = clientsOf(project);
    await expect
      .poll(async () => (await v1.call(`GET ${at}/network`)).issues, { timeout: 120_000 })
      .toMatchObject([{ code: "fake-failure" }]);
    expect(await eks.attempt("CreateCluster", newCluster("early"))).toMatchObject({
      status: 409,
      message: expect.stringContaining("is CREATING"),
    });
    repair();
    expect(await v1.reaches("ACTIVE", `${at}/network`)).toMatchObject({ cidr: "10.5.0.0/26", issues: [] });
    await expect(lab.project("net/web", { ...settings, network: { cidr: "10.6.0.0/24" } })).rejects.toThrow("cannot be changed");
  });

  it("gives each cluster its own addresses, and one of them a floating address", async () => {
    const repair = lab.set("fail", "address_broken");
    for (const name of ["api", "broken"]) await v1.call(`POST ${at}/addresses`, { name });
    const { addresses } = await v1.reaches("ACTIVE", `${at}/addresses`, "api");
    await v1.reaches("CREATE_FAILED", `${at}/addresses`, "broken");
    repair();
    await Promise.all([eks.cluster("bound", { tags }), eks.cluster("plain")]);
    const { network_id: id } = await v1.call(`GET ${at}/network`);
    const texts = ["bound", "plain"].map(lab.configuration);
    for (const text of texts) expect(text).toContain(`network_id = "${id}"`);
    expect(texts.map((text) => /address_offset = (\d+)/.exec(text)?.[1]).sort()).toEqual(["10", "18"]);
    for (const field of ["endpoint_public_addresses", "cert_names"]) expect(texts[0]).toContain(`${field} = ${JSON.stringify(addresses)}`);
    expect((await eks.attempt("CreateCluster", newCluster("third"))).message).toContain("has addresses for 2 clusters");
    expect((await exportNetwork(lab.db, lab.vault, project.id))?.state).toContain(String(addresses));
  });

  it("keeps an address beyond its cluster, and deletes nothing that is in use", async () => {
    expect([(await v1.attempt(`DELETE ${at}/addresses/api`)).status, (await v1.attempt(`DELETE ${at}/network`)).status]).toEqual([
      409, 409,
    ]);
    const remove = (name: string) => eks.call("DeleteCluster", { name }).then(() => eks.reaches("GONE", "DescribeCluster", { name }));
    await remove("plain");
    expect((await eks.attempt("CreateCluster", newCluster("taken", { tags }))).message).toMatch(/^tags.honest-paas\/address: got "api"/);
    await remove("bound");
    await eks.cluster("next", { tags });
    const { addresses, cluster } = await v1.reaches("ACTIVE", `${at}/addresses`, "api");
    expect([cluster, lab.configuration("next").includes(String(addresses))]).toEqual(["next", true]);
    await remove("next");
    for (const name of ["api", "broken"]) await v1.call(`DELETE ${at}/addresses/${name}`);
    for (const name of ["api", "broken"]) await v1.reaches("GONE", `${at}/addresses`, name);
    await v1.call(`DELETE ${at}/network`);
    await v1.reaches("GONE", `${at}/network`);
    const intervals = await lab.db
      .selectFrom("usage_intervals")
      .selectAll()
      .where("project_id", "=", project.id)
      .orderBy("meter")
      .execute();
    expect(intervals).toMatchObject(["address_hour", "nat_gateway_hour"].map((meter) => ({ meter, ended_at: expect.any(Date) })));
    await v1.call(`PUT ${at}/network`);
    await v1.reaches("ACTIVE", `${at}/network`);
  });
});

describe("quotas against ten requests at once, through two processes", () => {
  const accepted = async (attempt: (n: number) => Promise<{ status: number }>, refusal: number): Promise<number> => {
    const statuses = (await Promise.all(Array.from({ length: 10 }, (_, n) => attempt(n)))).map(({ status }) => status);
    expect(statuses.filter((status) => status >= 300 && status !== refusal)).toEqual([]);
    return statuses.filter((status) => status < 300).length;
  };
  const via = (n: number): ServiceProcess => (n % 2 === 0 ? service : second);

  // A local control plane has 1 machine, 2 CPUs, 2 GiB of memory and 8 GiB of disk.
  it.each(Object.entries({ machines: 3, cpus: 7, memory_gib: 6, disk_gib: 31 }))("holds %s", async (name, limit) => {
    const project = await lab.project(`quota/${name.replace("_", "-")}`, { quota: { [name]: limit } });
    expect(await accepted((n) => clientsOf(project, via(n))[0].attempt("CreateCluster", newCluster(`q${n}`)), 400)).toBe(3);
  });

  it("holds addresses, and shows what is used", async () => {
    const project = await lab.project("quota/addresses", { quota: { addresses: 3 }, network: { cidr: "10.97.1.0/24" } });
    const [, v1] = clientsOf(project);
    await v1.reaches("ACTIVE", "/projects/addresses/network");
    expect(await accepted((n) => clientsOf(project, via(n))[1].attempt("POST /projects/addresses/addresses", { name: `a${n}` }), 409)).toBe(
      3,
    );
    expect((await v1.call("GET /projects/addresses/quota")).items).toContainEqual({ name: "addresses", used: 3, limit: 3 });
    expect(new Set((await v1.call("GET /projects/addresses/addresses")).items.map(({ addresses }) => String(addresses))).size).toBe(3);
  });

  it("lets a project create only so many clusters at once", async () => {
    const [eks] = clientsOf(await lab.project("quota/busy", { ...inCloud, rate: { writes: 1 } }));
    const release = lab.set("hold", "busy");
    expect(await accepted((n) => eks.attempt("CreateCluster", newCluster(`busy${n}`)), 429)).toBe(10);
    expect(await eks.attempt("CreateCluster", newCluster("more"))).toMatchObject({
      status: 429,
      message: expect.stringContaining("10 clusters"),
    });
    release();
  });

  it("holds an organization's over its projects", async () => {
    const projects = [await lab.project("shared/one"), await lab.project("shared/two"), await lab.project("shared/three")];
    const clusters = await Promise.all(projects.map((project) => clientsOf(project)[0].cluster("prod")));
    await apply({ organizations: { shared: { projects: {}, quota: { cpus: clusters.length * 2 + 2 * 6 } } } });
    const add = (n: number) =>
      clientsOf(projects[n % 3] as TestProject, via(n))[0].attempt(
        "CreateNodegroup",
        newGroup("prod", `g${n}`, { instanceTypes: ["t3.small"] }),
      );
    expect(await accepted(add, 400)).toBe(2);
    expect((await add(10)).message).toContain("the organization would have 24 CPUs, and may have 18");
  });
});

describe("a month of billing", () => {
  const machine = "machine_hour/local.cpu2.mem2048";
  const hosted = { base_hour: "0.5", cpu_core_hour: "1", memory_gib_hour: "0", disk_gib_hour: "0", dedicated_member_hour: "1" };
  const early = { valid_from: "2025-03-01", currency: "EUR", [machine]: "0.011", volume_gib_hour: "0.0001", ...hosted };
  const late = { ...early, valid_from: "2025-03-20T12:00:00Z", [machine]: "0.02" };
  const prices = (more: Json) =>
    apply({ billing: { provider: "Example Cloud", prices: [early, late].map((list) => ({ ...list, ...more })) } });
  const path = "/organization/invoices/2025-03";
  const warnings: Json[] = [];
  const close = (at: string) => closeInvoices(lab.db, (_level, _message, fields) => void warnings.push(fields ?? {}), new Date(at));
  let v1: V1;

  /** RFC 4180. */
  function rowsOf(csv: string): Record<string, string>[] {
    const cells = (line: string) =>
      [...`${line},`.matchAll(/(?:"((?:[^"]|"")*)"|([^,]*)),/g)].map(([, quoted, plain]) => quoted?.replaceAll('""', '"') ?? String(plain));
    const [header = [], ...rows] = csv.trimEnd().split("\r\n").map(cells);
    return rows.map((row) => Object.fromEntries(header.map((name, n) => [name, String(row[n])])));
  }

  beforeAll(async () => {
    const accounts = { role: "admin", other_roles: ["billing"] } as const;
    const project = await lab.project("acme/web", { service_accounts: { admin: accounts, developer: accounts, viewer: accounts } });
    const [eks, client] = clientsOf(project);
    v1 = client;
    await prices({});
    // A real state: three control plane nodes with 8 GiB each, a load balancer and two workers.
    const kept = JSON.parse(readFileSync(new URL("../../support/states/0.1.0.json", import.meta.url), "utf8"));
    const state = stateEntries(typeof kept.state === "string" ? kept.state : JSON.stringify(kept.state));
    const control = cluster({ id: randomUUID(), name: "=prod", tags: { team: 'a,"b"' } });
    const workers = group("workers", { id: randomUUID() });
    const owner = { projectId: project.id, clusterId: control.id, clusterName: control.name };
    const history = [
      ["2025-02-27T00:00:00Z", [control]],
      ["2025-03-10T06:30:00Z", [control, workers]],
      ["2025-03-11T00:00:00Z", [control, workers]],
      ["2025-03-21T00:00:00Z", [control]],
      ["2025-04-01T01:00:00Z", []],
    ] as const;
    for (const [at, resources] of history) await recordUsage(lab.db, owner, clusterItems(state, resources), new Date(at));

    // A hosted control plane, which is deleted before its shard is read, twice.
    await eks.cluster("small");
    const { slug } = await lab.db.selectFrom("resources").select("slug").where("name", "=", "small").executeTakeFirstOrThrow();
    await eks.call("DeleteCluster", { name: "small" });
    await eks.reaches("GONE", "DescribeCluster", { name: "small" });
    const hour = { seconds: 3_600, member_seconds: 3_600, free_seconds: 0, gap_seconds: 0, memory_byte_seconds: 0, disk_mib_seconds: 0 };
    for (const cpu_milliseconds of [1_000, 7_200_000])
      await recordHostedUsage(
        lab.db,
        [slug, "of-nobody"].map((name) => ({
          shard: "s",
          uid: name,
          cluster: name,
          account: "",
          hours: { "2025-03-05T08:00:00Z": { ...hour, cpu_milliseconds } },
        })),
      );
  });

  it("keeps an invoice open while a price is missing, and for two days after its month", async () => {
    await close("2025-04-10T00:00:00Z");
    expect(warnings).toEqual([{ organization: "acme", month: "2025-03", meters: ["balancer_hour"] }]);
    expect(await v1.call(`GET ${path}`)).toMatchObject({ number: null, unpriced: ["balancer_hour"] });
    await prices({ balancer_hour: "0.007" });
    await close("2025-04-02T23:59:59Z");
    expect(await v1.call(`GET ${path}`)).toMatchObject({ number: null, unpriced: [] });
    await Promise.all([close("2025-04-03T00:00:00Z"), close("2025-04-03T00:00:00Z")]);
    expect(await v1.call(`GET ${path}`)).toMatchObject({ number: "acme-2025-03", closed_at: "2025-04-03T00:00:00.000Z" });
  });

  it("charges each hour at its price, and the invoice is the sum of its FOCUS rows", async () => {
    const invoice = await v1.call(`GET ${path}`);
    // 468 hours before the change of price and 276 after it. The workers ran 245.5 and 12 of them.
    expect((invoice.lines as Json[]).map(({ meter, quantity, cost }) => `${meter} ${quantity} ${cost}`)).toEqual([
      "balancer_hour 744 5.208",
      "base_hour 1 0.5",
      "cpu_core_hour 2 2",
      "dedicated_member_hour 0 -1.5",
      "disk_gib_hour 0 0",
      `${machine} 2747 37.885`,
      "memory_gib_hour 0 0",
      "volume_gib_hour 17856 1.7856",
    ]);
    expect(invoice).toMatchObject({ total: "45.8786", amount_due: "45.88", currency: "EUR" });
    const rows = rowsOf((await v1.attempt(`GET ${path}/focus`)).text);
    expect(formatDecimal(rows.reduce((sum, { BilledCost = "" }) => sum + (parseDecimal(BilledCost) ?? expect.unreachable()), 0n))).toBe(
      invoice.total,
    );
    expect(rows.filter(({ ResourceName }) => ResourceName === "'=prod/cp/a/machine").slice(19, 21)).toMatchObject([
      {
        ChargePeriodStart: "2025-03-20T00:00:00Z",
        ChargePeriodEnd: "2025-03-20T12:00:00Z",
        ListUnitPrice: "0.011",
        InvoiceId: "acme-2025-03",
      },
      {
        ChargePeriodEnd: "2025-03-21T00:00:00Z",
        BillingAccountName: "acme",
        SubAccountName: "web",
        SubAccountId: expect.stringMatching(/^project-\d{12}$/),
        Tags: JSON.stringify({ team: 'a,"b"' }),
      },
    ]);
    for (const usage of ["/organization/usage", "/projects/web/usage"])
      expect((await v1.call(`GET ${usage}?month=2025-03`)).total).toBe(invoice.total);
    // Before the first prices, usage is shown and free.
    expect(await v1.call("GET /organization/usage?month=2025-02")).toMatchObject({ total: "0", items: { length: 6 } });
    expect((await v1.call("GET /organization/invoices")).items.slice(-2).map(({ month }) => month)).toEqual(["2025-04", "2025-03"]);
  });

  it("never changes a closed invoice", async () => {
    const read = async () => [(await v1.attempt(`GET ${path}`)).text, (await v1.attempt(`GET ${path}/focus`)).text];
    const before = await read();
    await prices({ balancer_hour: "9" });
    await close("2025-04-20T00:00:00Z");
    expect(await read()).toEqual(before);
    for (const change of [sql`update invoices set total = 0`, sql`delete from invoices`])
      await expect(change.execute(lab.db)).rejects.toThrow("never changes");
    await expect(prices({ balancer_hours: "1" })).rejects.toThrow('unknown meter "balancer_hours". Allowed: machine_hour/TYPE');
  });
});

it("has answered none of all this with an internal error", () => {
  expect((service.log() + second.log()).match(/^.*"level":"error".*$/gm)).toBeNull();
});
