// What a tenant cannot get past: the operator's settings, its own role, and the shares of other tenants.
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import type { ProjectDeclaration } from "../../../provider/service/tenancy/declaration.js";
import { eksClient, newCluster, newGroup } from "../../support/service/client.js";
import { inCloud, type Lab, type ServiceProcess, startLab } from "../../support/service/lab.js";
import { v1Client } from "../../support/service/v1.js";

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
    [{ runners: { cidrs: ["office"] } }, 'runners.cidrs: got "office"'],
  ])("cannot be %j", async (settings, message) => {
    await expect(tenant("mistaken", settings as Partial<ProjectDeclaration>)).rejects.toThrow(message);
  });
});
