// honest_machine_pool under a real Terraform, from HCL and from the constructs. The manager's own code runs in this process, on the fake
// cluster and a cloud in memory.
import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { systemClock } from "../../../provider/base/clock.js";
import { commands } from "../../../provider/cli/commands.js";
import { main } from "../../../provider/cli/main.js";
import { connect } from "../../../provider/clients/kube/client.js";
import { issueClient } from "../../../provider/clients/pki/issue.js";
import { Clouds } from "../../../provider/manager/autoscaling/clouds.js";
import { autoscalerHandlers } from "../../../provider/manager/autoscaling/groups.js";
import { Reconciler } from "../../../provider/manager/autoscaling/reconciler.js";
import { bootDocument, type FakeLocalCloud } from "../../support/fakes/kube/cloud.js";
import { fullSynth, type Program } from "../../support/fixtures/full-synth.js";
import { type Workspace, workspace } from "../../support/programs/terraform.js";
import { blocks, managed } from "./fixture.js";

const web = { scaling_config: { desired_size: 1, max_size: 4 }, autoscaling: { enabled: true } };
const poolSecret = { collection: "api/v1/secrets", apiVersion: "v1", kind: "Secret", namespace: "honest-paas-pools", name: "web" };

/** Lets the manager create machines as if the autoscaler had asked for them. */
async function scaleUp({ cluster, elastic }: FakeLocalCloud, delta: number): Promise<void> {
  const client = connect(cluster.access, { issue: issueClient });
  const log = (): void => undefined;
  const reconciler = new Reconciler({ client, clock: systemClock, log }, new Clouds(() => elastic));
  const { signal } = new AbortController();
  await reconciler.pass(signal);
  await autoscalerHandlers(reconciler, Date.now, log).NodeGroupIncreaseSize({ id: "web/a", delta });
  await reconciler.pass(signal);
  await reconciler.idle();
  await client.close();
}

async function start() {
  const made = await managed();
  onTestFinished(() => made.close());
  return made;
}

it("autoscales a honest_node_group, where only a change of the configuration is a diff", async () => {
  const { cloud, w, want, machines, state } = await start();
  want({ groups: { web } });
  await w.init();
  expect((await w.plan([], { expectFail: true })).text).toContain("Add autoscaler = {} to the honest_cluster");

  const closed = { hour: (new Date().getUTCHours() + 12) % 24, duration_hours: 1 };
  const cluster = { autoscaler: {}, upgrade_policy: { maintenance_window: closed } };
  want({ cluster, groups: { web } });
  await w.apply();
  const fixed = machines();
  await scaleUp(cloud, 2);
  await w.expectEmptyPlan();
  const documents = cloud.elastic.existing.map(({ userData }) => bootDocument(userData));
  expect(documents.map(({ node }) => node)).toMatchObject(
    cloud.elastic.existing.map(({ name, revision }) => ({ name, release: revision })),
  );
  expect(documents.map(({ pki }) => Object.keys(pki).sort())).toEqual(documents.map(() => ["ca_cert", "client_ca_cert"]));

  want({ cluster, groups: { web: { ...web, instance_types: ["4x4096"] } } });
  const applied = (await w.apply()).stdout.replace(/\s+/g, " ");
  expect(applied).toContain("replaces 2 elastic machines");
  expect((await state("honest_node_group.web")).pending).toContainEqual(expect.stringMatching(/^group\/web\/pool: 2 elastic machines/));
  await w.expectEmptyPlan();

  // As after a restore of an older snapshot.
  cloud.cluster.store.remove(poolSecret);
  expect(blocks((await w.plan()).json)).toContain("update group/web/pool");

  want({ cluster, groups: { web: { ...web, autoscaling: { enabled: false } } } });
  await w.apply();
  expect([cloud.elastic.existing, machines()]).toEqual([[], fixed]);
  await w.expectEmptyPlan();
});

it("keeps the pool and its machines through a handover in both directions", async () => {
  const { cloud, w: hcl, port } = await start();
  const variable = "HONEST_PAAS_BUNDLE_PASSPHRASE";
  process.env[variable] = "sixteen letters and more";
  onTestFinished(() => void delete process.env[variable]);
  // The provider lives in this process.
  const enter = (w: Workspace): void => void Object.assign(process.env, { TF_DATA_DIR: join(w.dir, ".terraform") });
  const handover = async (w: Workspace, ...words: string[]): Promise<void> => {
    const lines: string[] = [];
    const env = { ...process.env, TF_CLI_CONFIG_FILE: join(w.dir, "cli.tfrc") };
    const say = (line: string): void => void lines.push(line);
    const io = { out: say, say, env, cwd: w.dir, signal: new AbortController().signal, terminal: false };
    expect(await main(commands, ["handover", ...words], io, "0.0.0"), lines.join("\n")).toBe(0);
  };
  const program: Program = {
    props: { version: "1.36.3", iaas: { local: { publishedPort: port } }, deletionProtection: false },
    groups: {
      first: { scalingConfig: { desiredSize: 1 } },
      web: { scalingConfig: { desiredSize: 0, maxSize: 4 }, autoscaling: { enabled: true } },
    },
  };
  const stack = async (): Promise<Workspace> => {
    const w = await workspace({ provider: cloud.provider });
    onTestFinished(() => w.close());
    enter(w);
    w.write({ "cdk.tf.json": fullSynth(program) });
    await w.init();
    return w;
  };

  const first = await stack();
  await first.apply();
  await scaleUp(cloud, 1);
  await handover(first, "--out", "out");
  enter(hcl);
  hcl.write({
    "new.tf": readFileSync(join(first.dir, "out/new.tf"), "utf8").replaceAll("bundle:", `bundle:${hcl.dir}/`),
    "versions.tf.json": { terraform: { required_providers: { honest: { source: "honest-paas/honest" } } } },
  });
  copyFileSync(join(first.dir, "out/demo.bundle"), join(hcl.dir, "demo.bundle"));
  await hcl.init();
  expect((await hcl.apply()).stdout).toContain("3 imported, 0 added, 0 changed, 0 destroyed");

  await handover(hcl, "--out", "back");
  const second = await stack();
  await handover(second, "state", "--bundle", join(hcl.dir, "back/demo.bundle"), "--out", "demo.tfstate");
  await second.run(["state", "push", "demo.tfstate"]);
  await second.expectEmptyPlan();
  expect(cloud.elastic.existing).toHaveLength(1);
  await second.destroy();
  expect(cloud.elastic.existing).toEqual([]);
});
