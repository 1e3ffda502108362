// What a tenant cannot get past: the operator's settings, its own role, and the shares of other tenants.
import { sql } from "kysely";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { exportCluster } from "../../../provider/service/fleet/leave.js";
import { ownChange } from "../../../provider/service/fleet/own-change.js";
import type { ProjectDeclaration } from "../../../provider/service/tenancy/declaration.js";
import { callers, createKey } from "../../../provider/service/tenancy/keys.js";
import { admitPerson } from "../../../provider/service/tenancy/members.js";
import { createAccountKey, declare } from "../../../provider/service/tenancy/operator.js";
import { eksClient, newCluster, newGroup, until } from "../../support/service/client.js";
import { inCloud, type Lab, type ServiceProcess, startLab } from "../../support/service/lab.js";
import { reviewer } from "../../support/service/token-review.js";
import { allRoutes, v1Client } from "../../support/service/v1.js";

let lab: Lab;
let service: ServiceProcess;

beforeAll(async () => {
  lab = await startLab();
  service = await lab.start();
});
afterAll(() => lab?.close());
beforeEach(({ onTestFailed }) => onTestFailed(() => console.log(service.log().slice(-2_000))));

/** A project in an organization of its own, with clients of both APIs for each role. */
async function tenant(name: string, settings: Partial<ProjectDeclaration> = {}) {
  const { id, keys } = await lab.project(`${name}/web`, { ...inCloud, ...settings });
  const as = (role: keyof typeof keys) => ({
    key: keys[role],
    eks: eksClient(service.url, keys[role]),
    v1: v1Client(service.url, keys[role]),
  });
  return { id, admin: as("admin"), developer: as("developer"), viewer: as("viewer") };
}

const clusters = "/projects/web/clusters";
const withNetwork = (vpc_config: object) => ({ cluster: { ...inCloud.cluster, vpc_config } });
const rangesOf = (cluster: string): readonly string[] =>
  /public_access_cidrs = \[([^\]]*)\]/.exec(lab.configuration(cluster))?.[1]?.match(/[\d./]+/g) ?? [];

describe.concurrent("the operator's settings", () => {
  it.each([
    ["private", { endpoint_public_access: false }, []],
    ["listed", { public_access_cidrs: ["198.51.100.0/24"] }, ["198.51.100.0/24"]],
  ])("give a %s endpoint to a create of either API, which cannot open it", async (name, network, ranges) => {
    const { eks, v1 } = (await tenant(name, withNetwork(network))).developer;
    const described = await eks.cluster(`${name}-eks`);
    await v1.call(`POST ${clusters}`, { name: `${name}-v1` });
    await v1.reaches("ACTIVE", `${clusters}/${name}-v1`);
    expect([rangesOf(`${name}-eks`), rangesOf(`${name}-v1`)]).toEqual([ranges, ranges]);
    expect(lab.configuration(`${name}-eks`)).toContain(`endpoint_public_access = ${ranges.length > 0}`);
    expect(described.resourcesVpcConfig).toMatchObject({ endpointPublicAccess: ranges.length > 0 });

    const resourcesVpcConfig = { endpointPublicAccess: true, publicAccessCidrs: ["0.0.0.0/0"] };
    const spec = { vpc_config: { public_access_cidrs: ["203.0.113.0/24"] } };
    const refusals = [
      (await eks.attempt("CreateCluster", newCluster("open", { resourcesVpcConfig }))).message,
      (await eks.attempt("UpdateClusterConfig", { name: `${name}-eks`, resourcesVpcConfig })).message,
      (await v1.attempt(`POST ${clusters}`, { name: "open", spec })).text,
      (await v1.attempt(`PATCH ${clusters}/${name}-v1`, { spec })).text,
      (await v1.attempt("POST /projects/web/plans", { name: `${name}-v1`, spec })).text,
    ];
    expect(refusals).toEqual(refusals.map(() => expect.stringContaining("is outside the operator's bounds")));
  });

  it("keep the runners in a tenant's allow-list, and its endpoint within their reach", async () => {
    const { eks } = (await tenant("runners", { runners: { cidrs: ["192.0.2.7/32"] } })).developer;
    const office = { publicAccessCidrs: ["203.0.113.0/24"] };
    expect((await eks.cluster("office", { resourcesVpcConfig: office })).resourcesVpcConfig).toMatchObject(office);
    expect(rangesOf("office")).toEqual(["203.0.113.0/24", "192.0.2.7/32"]);
    expect((await eks.call("UpdateClusterConfig", { name: "office", resourcesVpcConfig: office })).status).toBe("Successful");

    const close = { name: "office", resourcesVpcConfig: { endpointPublicAccess: false, endpointPrivateAccess: true } };
    expect((await eks.attempt("UpdateClusterConfig", close)).message).toContain("ask the operator to set runners.private_access");
    const reached = await tenant("runners", { runners: { private_access: true } });
    expect((await reached.developer.eks.call("UpdateClusterConfig", close)).status).toBe("InProgress");
  });

  it("refuse a create whose defaults are outside the bounds", async () => {
    const cluster = { "control_plane.replicas": { min: 3 }, "vpc_config.public_access_cidrs": { within: ["203.0.113.0/24"] } };
    const { message } = await (await tenant("defaulting", { bounds: { cluster } })).developer.eks.attempt(
      "CreateCluster",
      newCluster("plain"),
    );
    expect(message).toMatch(/^controlPlane.replicas: is outside.*\nresourcesVpcConfig.publicAccessCidrs: is outside/);
  });

  it("leave an allow-list alone in a request for another field", async () => {
    const settings = withNetwork({ public_access_cidrs: ["198.51.100.0/24"] });
    const resourcesVpcConfig = { publicAccessCidrs: ["198.51.100.7/32"] };
    await (await tenant("narrow", { ...settings, runners: { cidrs: [] } })).developer.eks.cluster("narrow", { resourcesVpcConfig });
    const { v1 } = (await tenant("narrow", settings)).developer;
    await v1.call(`PATCH ${clusters}/narrow`, { spec: { backup: { keep: 3 } } });
    await v1.reaches("ACTIVE", `${clusters}/narrow`);
    expect(rangesOf("narrow")).toEqual(["198.51.100.7/32"]);
  });

  it("lock and bound fields in both APIs and in the form, but not the fields that a request leaves alone", async () => {
    const control_plane = { ...inCloud.cluster.control_plane, replicas: 3 };
    const cluster = { ...inCloud.cluster, control_plane, enabled_cluster_log_types: ["audit"], backup: { schedule: "1h" } };
    const bounds = {
      cluster: { enabled_cluster_log_types: "locked", "backup.schedule": { allowed: ["1h", "6h"] }, "control_plane.replicas": { min: 3 } },
      node_group: { "scaling_config.max_size": { max: 4 } },
    } as const;
    const { eks, v1 } = (await tenant("bounded", { cluster, bounds })).developer;
    await eks.cluster("bounded");
    const spec = { enabled_cluster_log_types: [], backup: { schedule: "off" }, control_plane: { replicas: 1 } };
    expect(
      String((await v1.attempt(`PATCH ${clusters}/bounded`, { spec })).json.message)
        .split("\n")
        .sort(),
    ).toEqual([
      `backup.schedule: is outside the operator's bounds (got "off"; allowed: 1h, 6h)`,
      "control_plane.replicas: is outside the operator's bounds (got 1; allowed: at least 3)",
      'enabled_cluster_log_types: is locked by the operator (got []; allowed: ["audit"])',
    ]);
    const logging = { clusterLogging: [{ enabled: false, types: ["audit"] }] };
    expect((await eks.attempt("UpdateClusterConfig", { name: "bounded", logging })).message).toContain("is locked by the operator");
    expect((await eks.attempt("CreateNodegroup", newGroup("bounded", "large", { scalingConfig: { maxSize: 5 } }))).message).toBe(
      "scalingConfig.maxSize: is outside the operator's bounds (got 5; allowed: at most 4)",
    );
    const form = (await v1.call("GET /projects/web/choices")).cluster as readonly { path: string[]; options?: unknown }[];
    const options = new Map(form.map((field) => [field.path.join("."), field.options]));
    expect([options.has("enabled_cluster_log_types"), options.get("control_plane.replicas")]).toEqual([false, [3, 5]]);

    const tighter = await tenant("bounded", { cluster, bounds: { cluster: { "control_plane.replicas": { min: 5 } } } });
    expect((await tighter.developer.v1.attempt(`PATCH ${clusters}/bounded`, { spec: { backup: { keep: 3 } } })).status).toBe(202);
  });

  it.each([
    [{ bounds: { cluster: { "backup.kept": "locked" } } }, "bounds.cluster.backup.kept: is no field of honest_cluster"],
    [{ bounds: { cluster: { "backup.schedule": { min: 1 } } } }, "is no number"],
    [{ bounds: { cluster: { "backup.keep": "fixed" } } }, "locked"],
    [{ bounds: { cluster: { deletion_protection: "locked" } } }, "cannot have a bound"],
    [{ bounds: { node_group: { "scaling_config.max_size": "locked" } } }, "cannot be locked"],
    [{ runners: { cidrs: ["office"] } }, 'runners.cidrs: got "office"'],
  ])("cannot be %j", async (settings, message) => {
    await expect(tenant("mistaken", settings as Partial<ProjectDeclaration>)).rejects.toThrow(message);
  });
});

describe.concurrent("roles", () => {
  const administrator = {
    policyArn: "arn:aws:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy",
    accessScope: { type: "cluster" },
  };

  it("give a developer only view in a cluster, also in its own, until an admin grants more", async () => {
    const { id, admin, developer } = await tenant("developers");
    await developer.eks.cluster("own");
    const rolesOf = await reviewer(lab, service, "own");
    expect([await rolesOf(developer.key), await rolesOf(admin.key)]).toEqual([["view"], ["cluster-admin"]]);
    const entry = { clusterName: "own", principalArn: `arn:aws:iam::${id}:role/developer` };
    await admin.eks.call("CreateAccessEntry", entry);
    await admin.eks.call("AssociateAccessPolicy", { ...entry, ...administrator });
    expect(await rolesOf(developer.key)).toEqual(["view", "cluster-admin"]);
  });

  it("give a trusted developer edit, and its own cluster for as long as it is trusted", async () => {
    const trusted = await tenant("trusting", { trusted_developers: true });
    await trusted.developer.eks.cluster("trusted");
    const rolesOf = await reviewer(lab, service, "trusted");
    expect(await rolesOf(trusted.developer.key)).toEqual(["edit", "cluster-admin"]);
    expect(await rolesOf((await tenant("trusting")).developer.key)).toEqual(["view"]);
  });

  it("do not pass an access entry to a new service account of the same name", async () => {
    const { id, admin } = await tenant("namesakes");
    await admin.eks.cluster("inherited");
    const rolesOf = await reviewer(lab, service, "inherited");
    const account = "/projects/web/service-accounts/ci";
    const newKey = async () => {
      await admin.v1.call(`PUT ${account}`, { role: "viewer" });
      const made = await admin.v1.call(`POST ${account}/keys`);
      return { id: String(made.id), secret: String(made.secret), sessionToken: undefined, expiresAt: null };
    };
    const first = await newKey();
    await admin.eks.call("CreateAccessEntry", {
      clusterName: "inherited",
      principalArn: `arn:aws:iam::${id}:role/ci`,
      kubernetesGroups: ["ci"],
    });
    expect(await rolesOf(first)).toEqual(["view", "ci"]);
    await admin.v1.call(`DELETE ${account}`);
    expect(await rolesOf(await newKey())).toEqual(["view"]);
  });

  it("keep a person's access entry over a new sign-in, but not for a namesake at a new issuer", async () => {
    const { id, admin } = await tenant("people");
    await admin.eks.cluster("staffed");
    const rolesOf = await reviewer(lab, service, "staffed");
    const signIn = async (url: string) => {
      const bindings = [{ issuer: "people", group: "all", role: "viewer", project: "web" } as const];
      const people = {
        projects: {},
        issuer_hosts: [{ origin: "https://sso.invalid" }],
        issuers: { people: { url, client_id: "c" } },
        bindings,
      };
      await declare(lab.db, lab.vault, { organizations: { people } }, {});
      const issuer = await lab.db.selectFrom("issuers").selectAll().where("name", "=", "people").executeTakeFirstOrThrow();
      const user = await lab.db.transaction().execute((tx) => admitPerson(tx, issuer, { subject: "1", displayName: "1", groups: ["all"] }));
      const [caller = expect.unreachable()] = await callers(lab.db, "user_id", String(user));
      return createKey(lab.db, lab.vault, caller.principal, null);
    };
    await signIn("https://sso.invalid/a");
    const principalArn = `arn:aws:iam::${id}:user/people/1`;
    await admin.eks.call("CreateAccessEntry", { clusterName: "staffed", principalArn, kubernetesGroups: ["staff"] });
    await lab.db.deleteFrom("users").where("subject", "=", "1").execute();
    expect(await rolesOf(await signIn("https://sso.invalid/a"))).toEqual(["view", "staff"]);
    await lab.db.deleteFrom("issuers").where("name", "=", "people").execute();
    expect(await rolesOf(await signIn("https://sso.invalid/b"))).toEqual(["view"]);
  });

  it("let only an admin set an addon's values, and show no secret in them to anyone else", async () => {
    const { admin, developer, viewer } = await tenant("secretive");
    const secret = "canary-in-the-values";
    const values = (n: number): string => `target: { passphrase: ${secret}-${n} }`;
    await admin.eks.cluster("secretive");
    await admin.eks.group("secretive", "velero");
    const addon = { clusterName: "secretive", addonName: "velero" };
    const path = `${clusters}/secretive/addons/velero`;
    expect((await developer.eks.attempt("CreateAddon", { ...addon, configurationValues: "image: any" })).status).toBe(403);
    await admin.eks.call("CreateAddon", { ...addon, configurationValues: values(1) });
    await admin.v1.reaches("ACTIVE", path);
    expect((await developer.v1.attempt(`PATCH ${path}`, { spec: { configuration_values: "image: any" } })).status).toBe(403);
    await admin.v1.call(`PATCH ${path}`, { spec: { configuration_values: values(2) } });
    await admin.v1.reaches("ACTIVE", path);
    const update = await admin.eks.call("UpdateAddon", { ...addon, configurationValues: values(3) });
    await admin.v1.reaches("ACTIVE", path);
    const plan = await admin.v1.call("POST /projects/web/plans", {
      name: "secretive",
      addons: { velero: { configuration_values: values(4) } },
    });

    const names: Readonly<Record<string, unknown>> = { project: "web", cluster: "secretive", name: "velero", plan: plan.id };
    const reads = allRoutes.filter((route) => route.method === "GET" && route.path.startsWith("/projects/"));
    const showing = async ({ eks, v1 }: typeof admin): Promise<readonly string[]> => {
      const answers: Record<string, unknown> = {
        EksAddon: await eks.call("DescribeAddon", addon),
        EksUpdate: await eks.call("DescribeUpdate", { name: "secretive", addonName: "velero", updateId: update.id }),
      };
      for (const route of reads)
        answers[route.id] = await v1.attempt(`GET ${route.path.replace(/\{(\w+)\}/g, (_all, name) => String(names[name]))}`);
      return Object.keys(answers).filter((id) => JSON.stringify(answers[id]).includes(secret));
    };
    expect(await showing(admin)).toEqual(
      expect.arrayContaining([
        "EksAddon",
        "EksUpdate",
        "DescribeCluster",
        "DescribeAddon",
        "DescribePlan",
        "ListHistory",
        "DescribeConfiguration",
      ]),
    );
    expect([await showing(developer), await showing(viewer)]).toEqual([[], []]);
    expect(JSON.stringify(await developer.eks.call("DeleteAddon", addon))).not.toContain(secret);
  });
});

describe.concurrent("leaving", () => {
  const service_accounts = {
    admin: { role: "admin", other_roles: ["owner"] },
    developer: { role: "developer" },
    viewer: { role: "viewer" },
  } as const;
  const filesOf = ({ files }: { readonly files?: unknown }): readonly string[] => Object.keys(files ?? {});

  it("gives an owner neither the state nor a detach by default, and the operator the state", async () => {
    const { admin } = await tenant("staying", { service_accounts, export_state: undefined as never });
    await admin.eks.cluster("staying");
    expect(filesOf(await admin.v1.call(`POST ${clusters}/staying/export`))).toEqual(["main.tf"]);
    expect((await admin.v1.attempt(`POST ${clusters}/staying/detach`)).status).toBe(409);
    const { id } = await lab.db.selectFrom("resources").select("id").where("name", "=", "staying").executeTakeFirstOrThrow();
    const exported = await lab.db
      .transaction()
      .execute((tx) => ownChange(tx, id, "ExportCluster", (change, { cluster }) => exportCluster(change, lab.vault, cluster)));
    expect(filesOf(exported ?? {})).toContain("terraform.tfstate");

    const exporting = await tenant("staying", { service_accounts, export_state: true, allow_detach: false });
    expect(filesOf(await exporting.admin.v1.call(`POST ${clusters}/staying/export`))).toContain("terraform.tfstate");
    expect((await exporting.admin.v1.attempt(`POST ${clusters}/staying/detach`)).text).toContain("does not allow it in this project");
  });

  it("detaches a cluster whose addon waits for workers, and lets only an owner delete the record", async () => {
    const { admin, developer } = await tenant("parting", { service_accounts });
    await admin.eks.cluster("parting");
    await admin.eks.call("CreateAddon", { clusterName: "parting", addonName: "metrics-server" });
    await until("the addon's run", () => lab.cloudCalls("parting").length === 2);
    await until("the detach", async () => (await admin.v1.attempt(`POST ${clusters}/parting/detach`)).status === 200);
    expect((await developer.eks.attempt("DeleteCluster", { name: "parting" })).status).toBe(403);
    expect((await admin.eks.attempt("DeleteCluster", { name: "parting" })).status).toBe(200);
  });
});

describe("shares", () => {
  it("count refused requests against their sender, and let an admin revoke a key whatever the project has used", async () => {
    const { admin, developer, viewer } = await tenant("leaking", { rate: { writes: 1 } });
    const flood = async (who: typeof admin): Promise<ReadonlySet<number>> => {
      const statuses = new Set<number>();
      for (let n = 0; n < 12; n += 1) {
        statuses.add((await who.eks.attempt("DeleteCluster", { name: "absent" })).status);
        statuses.add((await who.v1.attempt(`DELETE ${clusters}/absent`)).status);
      }
      return statuses;
    };
    expect(await flood(viewer)).toEqual(new Set([403, 429]));
    expect(await flood(developer)).toEqual(new Set([404, 429]));
    expect((await admin.v1.attempt(`DELETE /projects/web/keys/${developer.key.id}`)).status).toBe(200);
  });

  it("serve other tenants while any number of one's requests wait for its lock", async () => {
    const [busy, other] = await Promise.all([tenant("busy"), tenant("bystander")]);
    const waiting = await lab.db.transaction().execute(async (tx) => {
      await tx.selectFrom("projects").select("id").where("id", "=", busy.id).forNoKeyUpdate().execute();
      const requests = Array.from({ length: 15 }, (_, n) => [
        busy.viewer.v1.attempt("POST /projects/web/previews", { name: `c${n}`, create: true }),
        busy.admin.v1.attempt(`DELETE ${clusters}/absent`),
      ]).flat();
      const blocked = sql`select pid from pg_stat_activity where wait_event_type = 'Lock'`;
      await until("requests wait", async () => (await blocked.execute(lab.db)).rows.length >= 2);
      await other.admin.eks.cluster("unaffected");
      expect((await blocked.execute(lab.db)).rows).toHaveLength(2);
      return requests;
    });
    expect(new Set((await Promise.all(waiting)).map(({ status }) => status))).toEqual(new Set([200, 404]));
  });

  it("review tokens while every connection of the API waits", async () => {
    const { admin } = await tenant("reviewed");
    await admin.eks.cluster("reviewed");
    const rolesOf = await reviewer(lab, service, "reviewed");
    const waiting = await lab.db.transaction().execute(async (tx) => {
      await sql`lock table availability`.execute(tx);
      const requests = Array.from({ length: 12 }, () => admin.v1.attempt(`GET ${clusters}`));
      const blocked = sql`select pid from pg_stat_activity where wait_event_type = 'Lock'`;
      await until("the pool is full", async () => (await blocked.execute(lab.db)).rows.length >= 10);
      expect(await rolesOf(admin.key)).toEqual(["cluster-admin"]);
      return requests;
    });
    expect(new Set((await Promise.all(waiting)).map(({ status }) => status))).toEqual(new Set([200]));
  });
});

describe.concurrent("serve apply", () => {
  const project = { ...inCloud, zones: ["a"] };

  it("revokes the keys of a tenant's account when it adds a role beyond the project", async () => {
    const { admin } = await tenant("colliding");
    await admin.v1.call("PUT /projects/web/service-accounts/fleet", { role: "viewer" });
    const { id, secret } = await admin.v1.call("POST /projects/web/service-accounts/fleet/keys");
    const web = { ...project, service_accounts: { fleet: { role: "viewer", other_roles: ["operator"] } } } as const;
    const apply = () => declare(lab.db, lab.vault, { organizations: { colliding: { projects: { web } } } }, {});
    await apply();
    expect((await v1Client(service.url, { id: String(id), secret: String(secret) }).attempt("GET /fleet/shards")).status).toBe(401);
    const own = await createAccountKey(lab.db, lab.vault, "colliding/web/fleet");
    await apply();
    expect((await v1Client(service.url, own).attempt("GET /fleet/shards")).status).toBe(200);
  });

  it("applies the other organizations when one conflicts with the file", async () => {
    const withIssuer = (url: string) => ({
      projects: {},
      issuer_hosts: [{ origin: "https://sso.invalid" }],
      issuers: { staff: { url, client_id: "c" } },
    });
    await declare(lab.db, lab.vault, { organizations: { conflicting: withIssuer("https://sso.invalid/a") } }, {});
    const organizations = { conflicting: withIssuer("https://sso.invalid/b"), following: { projects: { unharmed: project } } };
    await expect(declare(lab.db, lab.vault, { organizations }, {})).rejects.toThrow("Organization conflicting: The issuer staff");
    expect(await lab.db.selectFrom("projects").select("id").where("name", "=", "unharmed").execute()).toHaveLength(1);
  });
});
