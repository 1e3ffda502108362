// honest_local_api against a real Docker Engine, with the manager's client. test/e2e/workloads/cloud-integration.ts uses it from a cluster.
import { randomBytes } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type ApiResult, type LocalApi, localApi } from "../../../provider/clouds/local/api/client.js";
import { createEngine } from "../../../provider/clouds/local/engine.js";
import { honestLocalApi } from "../../../provider/resources/local/api.js";
import { tornDownClusters } from "../../../provider/resources/shared/torn-down.js";
import type { ObjectValue } from "../../../provider/terraform/framework/value.js";
import { ensureTestBaseImage } from "../../support/clusters/base-image.js";
import { contextOf } from "../../support/fixtures/local-resource.js";
import { type Workspace, workspace } from "../../support/programs/terraform.js";
import { noEngine, provider } from "./fixture.js";

const reason = await noEngine();
const one = `acc-${randomBytes(3).toString("hex")}`;
const other = `acc-${randomBytes(3).toString("hex")}`;
const balancer = { ports: [{ port: 80, nodePort: 30_080 }], backends: [], healthPort: 10_256, sourceRanges: [], sticky: false };

function value<T>(result: ApiResult<T>): T {
  if (!result.ok) throw new Error(result.failure.message);
  return result.value;
}

describe.skipIf(reason !== null)(`honest_local_api${reason ? ` (skipped: ${reason})` : ""}`, () => {
  const engine = createEngine();
  let tf: Workspace;
  let printed: string;
  let api: LocalApi;
  const stateOf = async (address: string) => (await tf.resources()).find((found) => found.address === address)?.values as ObjectValue;
  const clientOf = async (server: string, caller = server) => {
    const { url } = await stateOf(`honest_local_api.${server}`);
    const { token } = await stateOf(`honest_local_api.${caller}`);
    return localApi(String(url), () => String(token));
  };

  beforeAll(async () => {
    const machine_image = await ensureTestBaseImage();
    const each = (body: (cluster: string, n: number) => object) =>
      Object.fromEntries([one, other].map((cluster, n) => [cluster, body(cluster, n)]));
    tf = await workspace({ provider: { ...provider, resources: [...provider.resources, honestLocalApi] } });
    tf.write({
      "main.tf.json": {
        terraform: { required_providers: { honest: { source: "honest-paas/honest" } } },
        resource: {
          honest_local_network: each((cluster, n) => ({ cluster, name: "net", cidr: `10.212.${31 + n}.0/24` })),
          honest_local_api: each((cluster) => ({ cluster, network_id: `\${honest_local_network.${cluster}.id}`, machine_image })),
          honest_local_disk: { etcd: { cluster: one, name: "etcd", size_gib: 1 } },
        },
      },
    });
    await tf.init();
    printed = (await tf.apply()).stdout;
    api = await clientOf(one);
  });
  afterAll(async () => {
    for (const cluster of [one, other]) await engine.removeOwned(cluster);
    await engine.close();
    await tf?.close();
  });

  it("refuses the token of another cluster, and shows no cluster another's disks", async () => {
    const { id } = value(await api.putDisk("data", 1));
    expect(await (await clientOf(one, other)).listDisks()).toMatchObject({ failure: { status: 401, code: "unauthorized" } });
    const theirs = await clientOf(other);
    expect(value(await theirs.listDisks())).toEqual([]);
    value(await theirs.deleteDisk(id));
    expect(value(await api.listDisks())).toEqual([{ id, name: "data", sizeGib: 1 }]);
  });

  it("keeps the token out of the output and the container", async () => {
    const token = String((await stateOf(`honest_local_api.${one}`)).token);
    const files = await engine.execIn(`${one}.cloud-api`, ["cat", "/etc/honest-local/api.json"]);
    expect(files.stdout).toContain(one);
    expect(printed + files.stdout + JSON.stringify(await engine.json(`/containers/${one}.cloud-api/json`))).not.toContain(token);
  });

  it("rejects an image, a mount, a privilege, and a disk of Terraform", async () => {
    for (const more of [{ image: "debian" }, { mounts: ["/data"] }, { privileged: true }])
      expect(await api.call("PUT", "/v1/balancers/web", { ...balancer, ...more })).toMatchObject({ failure: { status: 400 } });
    expect(await api.deleteDisk(String((await stateOf("honest_local_disk.etcd")).id))).toMatchObject({ failure: { status: 400 } });
    expect(await api.putDisk("data", 2)).toMatchObject({ failure: { code: "local-disk-mismatch" } });
    expect(value(await api.listBalancers())).toEqual([]);
  });

  it("keeps a load balancer's address when its settings or ports change", async () => {
    const first = value(await api.putBalancer("web", balancer));
    expect(first).toEqual({ name: "web", address: "10.212.31.253", published: { 80: expect.stringMatching(/^127\.0\.0\.1:\d+$/) } });
    expect(value(await api.putBalancer("web", { ...balancer, sticky: true, sourceRanges: ["10.212.31.0/24"] }))).toEqual(first);
    const second = value(await api.putBalancer("web", { ...balancer, ports: [{ port: 443, nodePort: 30_443 }] }));
    expect([second.address, Object.keys(second.published)]).toEqual([first.address, ["443"]]);
  });

  it("recreates a removed container with its address and token", async () => {
    await engine.drop(`/containers/${one}.cloud-api`, { force: true });
    await tf.apply();
    expect(value(await api.listBalancers())).toHaveLength(1);
    await tf.expectEmptyPlan();
  });

  it("leaves the state of a deleted cluster whose name another state has taken", async () => {
    const own = await stateOf(`honest_local_api.${one}`);
    const read = async (state: ObjectValue) => (await honestLocalApi.read({ state, private: {} }, contextOf(engine.host))).state;
    expect(await read({ ...own, token: "of the deleted cluster" })).toBeNull();
    expect(await read(own)).not.toBeNull();
  });

  it("deletes the disks of a dead cluster that Kubernetes would have deleted, and no others", async () => {
    const scratch = value(await api.putDisk("scratch", 1));
    const theirs = await clientOf(other);
    value(await api.setDisposable([scratch.id]));
    const unharmed = value(await theirs.putDisk("scratch", 1));
    value(await theirs.setDisposable([unharmed.id]));

    const context = contextOf(engine.host);
    tornDownClusters(context).set(one, "delete");
    const { diagnostics } = await honestLocalApi.delete({ prior: await stateOf(`honest_local_api.${one}`), private: {} }, context);
    expect(diagnostics?.map(({ detail }) => detail)).toEqual([expect.stringMatching(new RegExp(`docker volume rm ${one}.disk.csi.data$`))]);

    // The other cluster was not torn down: its API might only be replaced.
    expect((await tf.destroy()).stdout).toContain("Disks of cluster");
    const left = [...(await engine.listOwned(one)), ...(await engine.listOwned(other))];
    expect(left.map(({ name }) => name)).toEqual([`${one}.disk.csi.data`, `${other}.disk.csi.scratch`]);
  });
});
