import { gunzipSync } from "node:zlib";
import { beforeAll, describe, expect, it } from "vitest";
import { userDataOf } from "../../../../../provider/cluster/autoscaling/user-data.js";
import { parseSpec } from "../../../../../provider/composite/input.js";
import { poolCloud } from "../../../../../provider/resources/pool/cloud.js";
import { bootOf, documentOf, renderBootTemplate } from "../../../../../provider/resources/pool/input.js";
import { planPool } from "../../../../../provider/resources/pool/plan.js";
import { machinePool } from "../../../../../provider/resources/pool/resource.js";
import { type ObjectValue, unknown } from "../../../../../provider/terraform/framework/value.js";
import { partial, problemsOf } from "../../../../support/fixtures/values.js";
import { runningCluster } from "../../../../support/spec-changes/planner.js";

let pool: ObjectValue;
let worker: ObjectValue;

beforeAll(async () => {
  const web = { scaling_config: { desired_size: 1, max_size: 5 }, autoscaling: { enabled: true }, labels: { tier: "web" } };
  const { spec, problems } = parseSpec({
    name: "demo",
    version: "1.36.3",
    iaas: { local: {} },
    control_plane: { replicas: 1 },
    node_groups: { web },
  });
  if (!spec) throw new Error(JSON.stringify(problems));
  const inventory = await runningCluster(spec);
  const planned = inventory["group/web/pool"]?.current?.attributes ?? {};
  worker = inventory["group/web/a/0/boot"]?.current?.attributes ?? {};
  pool = { ...planned, boot_template: renderBootTemplate(partial(planned)), machines: ["a", "b"], pending: null, pending_count: 0 };
});

const plan = (prior: ObjectValue, change: ObjectValue = {}, held = {}) => {
  const proposed = { ...prior, ...change };
  return planPool(partial({ prior, proposed, config: proposed, private: held }));
};
const codes = ({ diagnostics = [] }: ReturnType<typeof plan>) => diagnostics.map(({ code }) => code);

it("gives an elastic machine the user-data of a worker, apart from its name, revision and token", () => {
  const text = (userData: unknown): string => gunzipSync(Buffer.from(String(userData), "base64")).toString();
  const elastic = text(
    userDataOf(bootOf(partial(pool)).template, { name: "demo-web-a-x7k2pq", zone: "a", token: "abcdef.0123456789abcdef" }),
  );
  const expected = text(worker.user_data)
    .replace('"name":"demo-web-a-0"', '"name":"demo-web-a-x7k2pq"')
    .replace(String(worker.release), String(pool.release))
    .replace(/"token":"\w{6}\.\w{16}"/, '"token":"abcdef.0123456789abcdef"');
  expect(elastic).toBe(expected);
});

it("stores no private key, seed or token in the cluster", () => {
  const { token_seed: seed } = JSON.parse(String(pool.pki)) as { token_seed: string };
  expect(JSON.stringify(documentOf(partial(pool)))).not.toMatch(new RegExp(`-----BEGIN PRIVATE KEY|${seed}|"token":"\\w{6}\\.\\w{16}"`));
  expect(documentOf(partial(pool)).maxSize).toBe(4);
});

it("keeps the template of an older release until an input of it changes", () => {
  const old = { ...pool, boot_template: "rendered by an older release" };
  expect(plan(old).planned).toBe(old);
  expect(plan(old, { max_size: 9, spot: true }).planned).toMatchObject({ boot_template: old.boot_template, release: pool.release });
  expect(plan(old, { taints: ["a:NoSchedule"] }).planned).toMatchObject({ boot_template: unknown, release: pool.release });
});

it("says how many machines a new revision replaces", () => {
  const { planned, diagnostics } = plan(pool, { spec: { ...(pool.spec as ObjectValue), template_epoch: 2 } });
  expect(diagnostics?.[0]?.detail).toContain(`${pool.release} → ${planned?.release} replaces 2 elastic machines`);
});

describe("an unfinished rolling update", () => {
  const rolling = (): ObjectValue => ({ ...pool, pending: "2 left", pending_count: 2 });

  it("is a change while the manager works on it, so that the apply waits", () => {
    expect(plan(rolling(), {}, { wait: null }).planned).toMatchObject({ pending_count: unknown });
  });

  it.each([
    ["window-closed", "rollout-outside-window"],
    ["control-plane-older", "rollout-waiting"],
  ])("is only a warning while it waits: %s", (cause, code) => {
    const planned = plan(rolling(), {}, { wait: { cause, text: "of something" } });
    expect([planned.planned, codes(planned)]).toEqual([rolling(), [code]]);
  });

  it("prevents retiring the old CAs, as does a template that has only those", () => {
    const rotated = JSON.stringify({ ...JSON.parse(String(pool.pki)), generation: 1 });
    expect(codes(plan({ ...rolling(), pki: rotated }, { retired: 1 }))).toEqual(["ca-rotation-refused"]);
    expect(codes(plan(pool, { retired: 1 }))).toEqual(["ca-rotation-refused"]);
    expect(codes(plan({ ...pool, pki: rotated }, { retired: 1 }))).toEqual([]);
  });
});

it("reports oversized user-data at plan time", () => {
  expect(codes(plan(pool, { user_data_limit: 1000 }))).toEqual(["user-data-too-large"]);
});

it.each([
  [{ max_size: -1 }, "max_size is -1; it must be a whole number from 0 to 1000."],
  [{ cloud: "gce" }, 'cloud is "gce", which has no elastic machines.'],
  [{ zones: {} }, "zones is empty; list at least one zone."],
  [{ pki: "text" }, "pki is not a bundle of honest_pki. Set it to the bundle attribute of honest_pki, unchanged."],
])("rejects %j", async (change, detail) => {
  expect((await problemsOf(machinePool(poolCloud), { ...pool, ...change })).map((one) => one.detail)).toEqual([detail]);
});
