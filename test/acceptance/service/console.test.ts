// The console in real Chromium, against an API process and a runner with a fake Terraform. With HONEST_SCREENSHOTS=FOLDER it saves each page.
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { build } from "tsup";
import { afterAll, afterEach, beforeAll, expect, it } from "vitest";
import { recordUsage } from "../../../provider/service/billing/intervals.js";
import { parseDeclaration } from "../../../provider/service/tenancy/declaration.js";
import { declare } from "../../../provider/service/tenancy/operator.js";
import { browserConsole } from "../../../tsup.config.js";
import { type Issuer, startIssuer } from "../../support/programs/oidc-issuer.js";
import { launchChromium, settled, tabTo, violations, visit } from "../../support/service/browser.js";
import { billing, generous, hostedOffering, patient, signInLink } from "../../support/service/console-data.js";
import { type Lab, type ServiceProcess, startLab, type TestProject } from "../../support/service/lab.js";
import { type V1, v1Client } from "../../support/service/v1.js";

let lab: Lab;
let service: ServiceProcess;
let browser: Browser;
let issuer: Issuer;
let project: TestProject;
let api: V1;
let page: Page;
let problems: readonly string[];
const clusters = "/projects/web/clusters";

beforeAll(async () => {
  [browser, lab] = await Promise.all([launchChromium(), startLab()]);
  [service] = await Promise.all([
    lab.start(...patient),
    build({ ...browserConsole, outDir: join(lab.root, "bundle/console"), config: false }),
  ]);
  const client = {
    client_id: "paas",
    redirect_uris: [`${service.url}/auth/callback/acme/staff`],
    token_endpoint_auth_method: "none" as const,
  };
  issuer = await startIssuer("127.0.0.1", { vera: ["support"] }, 3_600, { clients: [client] });
  project = await lab.project("acme/web", { ...generous, ...(await hostedOffering(lab)) });
  const acme = {
    projects: {},
    issuer_hosts: [{ origin: issuer.url, ca: issuer.ca }],
    issuers: { staff: { url: issuer.url, client_id: "paas" } },
    bindings: [{ issuer: "staff", group: "support", role: "viewer", project: "web" }],
  };
  await declare(lab.db, lab.vault, parseDeclaration(JSON.stringify({ billing, organizations: { acme } }), "test"), {});
  api = v1Client(service.url, project.keys.admin);
  ({ page, problems } = await visit(browser, await signInLink(lab, service.url, "acme/web/admin")));
});
afterEach(() => expect(problems).toEqual([]));
afterAll(() => Promise.all([browser?.close(), issuer?.stop(), lab?.close()]));

const button = (name: string | RegExp) => page.getByRole("button", { name, exact: true });
const link = (name: string) => page.getByRole("link", { name, exact: true }).first();
const shows = (text: string | RegExp) => page.getByText(text).first().waitFor();
const open = (path: string) => page.goto(`${service.url}/console/${path}`);

async function accessible(name: string, shown = page): Promise<void> {
  expect.soft(await violations(shown)).toEqual([]);
  if (process.env.HONEST_SCREENSHOTS) await shown.screenshot({ path: join(process.env.HONEST_SCREENSHOTS, `${name}.png`), fullPage: true });
}

it("creates a cluster by keyboard alone, after its plan and price, and shows its progress over a reload", async () => {
  const press = async (target: Parameters<typeof tabTo>[0], ...keys: readonly string[]): Promise<void> => {
    await tabTo(target);
    for (const key of keys) await page.keyboard.press(key);
  };
  await shows("No clusters yet");
  await accessible("empty");
  await press(link("Create cluster"), "Enter");
  await press(page.getByLabel("Name", { exact: true }), ..."shop");
  await shows("€51.68");
  await press(page.getByLabel("Control plane replicas"), "ArrowDown");
  await page.getByRole("option", { name: "Control plane c, t3.small, zone c: Create" }).waitFor();
  await press(page.getByRole("option", { name: /^Network/ }), "ArrowDown");
  await page.locator(".details").getByText("Load balancer").waitFor();
  await accessible("create");
  await press(button("Review plan"), "Enter");

  await shows("The plan is ready. Create 5 machines.");
  expect(await page.getByRole("main").textContent()).toMatch(/€82\.05 a month.*Machines0 → 7 of 60/);
  expect(lab.cloudCalls("shop")).toEqual([]);
  await accessible("plan");
  const release = lab.set("hold", "shop");
  await press(button("Apply"), "Enter");

  await shows("honest_cluster.this: create started");
  await page.reload();
  await shows("honest_cluster.this: create started");
  await shows("Terraform is working on it.");
  await accessible("progress");
  release();
  await shows("Run succeeded");
  await page.getByRole("status").getByText("Active").waitFor();
  expect(await page.getByRole("log").locator("p").count()).toBe(4);
});

it("marks what a change does, explains a wrong value, and refuses a stale plan", async () => {
  await link("Change").click();
  const group = page.getByRole("region", { name: "Node group workers" });
  const effectOf = (label: string) => page.locator(".field", { hasText: label }).last().locator(".badge").textContent();
  await settled(page);
  expect([await effectOf("Maximum"), await effectOf("Instance type"), await effectOf("Service range")]).toEqual([
    "In place",
    "Rolling update",
    "Replace",
  ]);
  await group.getByLabel("Workers").fill("9");
  await page.getByRole("alert").getByText("scaling_config").waitFor();
  await group.getByLabel("Workers").fill("3");
  await group.getByLabel("Instance type").selectOption("t3.medium");
  await page.getByRole("option", { name: /^Worker a-0, t3.medium, workers.*Replace/ }).waitFor();
  await shows("a change of +€58.40");
  await accessible("change");
  await button("Review plan").click();
  await shows("The plan is ready. Create 1 machine. Replace 2 machines.");

  await api.call(`POST ${clusters}/shop/addons`, { name: "metrics-server" });
  await api.reaches("ACTIVE", `${clusters}/shop/addons/metrics-server`);
  await button("Apply").click();
  await page.getByRole("alert").getByText("The plan is stale").waitFor();
  await accessible("stale");
  expect(lab.configuration("shop")).toContain("desired_size = 2");
  await button("Plan again").click();
  await button("Apply").click();
  await shows("Run started for node group workers");
  expect((await api.reaches("ACTIVE", `${clusters}/shop/node-groups/workers`)).spec).toMatchObject({ instance_type: "t3.medium" });
});

it("shows each tab of a cluster, with a tenant's text as text", async () => {
  const markup = '<img src="https://example.invalid/x" onerror="alert(1)">';
  const repair = lab.set("fail", "metrics-server");
  await api.call(`PATCH ${clusters}/shop/addons/metrics-server`, { spec: { configuration_values: `note: '${markup}'` } });
  await api.reaches("UPDATE_FAILED", `${clusters}/shop/addons/metrics-server`);
  repair();
  await shows("metrics-server: Cannot update it");
  const tabs = {
    "Node groups": "t3.medium",
    Addons: "Update failed",
    Backups: "8 snapshots",
    Access: "role/admin",
    History: markup,
    HCL: "honest_cluster",
  };
  for (const [tab, text] of Object.entries(tabs)) {
    await link(tab).click();
    await shows(text);
    await accessible(tab);
  }
  expect(await page.getByRole("main").locator("img").count()).toBe(0);
  await button("Export shop").click();
  await page.getByRole("dialog").getByRole("button", { name: "Export" }).click();
  const [download] = await Promise.all([page.waitForEvent("download"), link("main.tf").click()]);
  expect(await download.failure()).toBeNull();
});

it("plots the cost by day and cluster, and shows the invoice", async () => {
  const now = new Date();
  const day = (n: number) => new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - 1, n));
  // All at once, because the runner may close last month's invoice at any moment.
  await lab.db.transaction().execute(async (tx) => {
    for (const [clusterName, quantity, from] of [["payments", 5, 1] as const, ["batch", 2, 11] as const]) {
      const owner = { projectId: project.id, clusterId: randomUUID(), clusterName };
      await recordUsage(
        tx,
        owner,
        [{ object: "m", name: "m", meter: "machine_hour/local.cpu2.mem4096", quantity, resourceId: null, tags: {} }],
        day(from),
      );
      await recordUsage(tx, owner, [], day(26));
    }
  });
  await open("projects/web/usage");
  await page.getByLabel("Month").selectOption({ index: 1 });
  await shows("€148.80");
  expect(await page.locator(".u-legend").textContent()).toContain("batch€28.80payments€120.00");
  await page.getByText("As a table").click();
  expect(
    await page
      .getByRole("row")
      .filter({ has: page.getByRole("cell", { name: "11", exact: true }) })
      .textContent(),
  ).toBe("11€4.80€1.92");
  await accessible("usage");
  await link("Billing").click();
  await page.getByRole("cell", { name: "€148.80" }).waitFor();
  await accessible("billing");
});

it("signs a person in at an issuer, offers a viewer no change, and signs out", async () => {
  const { page: own } = await visit(browser, `${service.url}/console`, { ignoreHTTPSErrors: true });
  await own.getByLabel("Organization").fill("acme");
  await accessible("sign-in", own);
  await own.keyboard.press("Enter");
  await own.locator("[name=login]").fill("vera");
  await own.locator("[name=password]").fill("any");
  await own.getByRole("button", { name: "Sign-in" }).click();
  await own.getByRole("button", { name: "Continue" }).click();
  await own.getByRole("link", { name: "shop" }).waitFor();
  expect(await own.getByRole("link").allTextContents()).toEqual(["Skip to the content", "Clusters", "Usage", "Network", "Keys", "shop"]);
  await own.getByRole("button", { name: "Sign out" }).click();
  await own.getByRole("heading", { name: "Sign in" }).waitFor();
  await own.context().close();
});

it("manages keys and role bindings, and shows them in the audit log", async () => {
  const submit = (name: string) => page.getByRole("dialog").getByRole("button", { name, exact: true }).click();
  await link("Keys").click();
  await button("Create key for viewer").click();
  await submit("Create key");
  const [, id = "", secret = ""] = /ID=(\w+)\s.*KEY=(\S+)/.exec(String(await page.locator("dialog pre").textContent())) ?? [];
  expect((await v1Client(service.url, { id, secret }).call("GET /self")).name).toBe("viewer");
  await accessible("key");
  await page.keyboard.press("Escape");
  await button(`Revoke ${id}`).click();
  await submit("Revoke");
  await button(`Revoke ${id}`).waitFor({ state: "detached" });
  await accessible("keys");

  await link("Members").click();
  await button("Add role binding").click();
  await page.getByRole("dialog").getByLabel("Group").fill("<b>ops</b>");
  await submit("Add");
  await shows("<b>ops</b>");
  await shows("staff/vera");
  await accessible("members");
  await link("Audit log").click();
  await shows("RevokeAccessKey");
  await accessible("audit");
  await link("Network").click();
  await shows("No address is reserved.");
  await accessible("network");
});

it("starts a rollout in the fleet, and shows the wave that failed", async () => {
  await api.call(`POST ${clusters}`, {
    name: "light",
    spec: { upgrade_policy: { release_channel: "regular" } },
    tags: { "honest-paas/offering": "hosted" },
    node_groups: { many: { scaling_config: { desired_size: 24 } } },
  });
  await api.reaches("ACTIVE", `${clusters}/light/node-groups/many`);
  lab.set("fail", "light");
  await link("Fleet").click();
  await button("Start rollout").click();
  await page.getByLabel("Kubernetes patch").fill("1.36.4");
  await page.keyboard.press("Enter");
  await shows("0 of 1 updated, 1 failed");
  await accessible("fleet");
});

it("fits a narrow window in dark colours, draws a hosted control plane, and deletes a cluster", async () => {
  await link("Clusters").click();
  await accessible("clusters");
  await page.emulateMedia({ colorScheme: "dark" });
  await link("light").click();
  await page.getByRole("option", { name: /^Member c/ }).waitFor();
  await accessible("hosted-dark");
  await page.setViewportSize({ width: 390, height: 800 });
  await accessible("hosted-narrow");
  for (const path of ["clusters", "clusters/shop/change", "usage"]) {
    await open(`projects/web/${path}`);
    await accessible(`${path.split("/").at(-1)}-narrow`);
  }
  await api.call(`POST ${clusters}`, { name: "brief" });
  await open("projects/web/clusters/brief");
  await button("Delete brief").click();
  await page.getByLabel("Type brief to confirm").fill("brief");
  await page.keyboard.press("Enter");
  await shows("The cluster was deleted");
});

it("says when the service is away", async () => {
  await link("Clusters").click();
  await link("shop").waitFor();
  await service.end("SIGKILL");
  await link("shop").click();
  await page.getByRole("alert").getByText("The service cannot be reached.").waitFor();
  await accessible("away");
});
