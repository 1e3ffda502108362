// A project's network on AWS: the runner's real Terraform and the real AWS provider, against moto.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import type { Job } from "../../../provider/service/core/reconcile.js";
import { stateEntries } from "../../../provider/service/core/state.js";
import { stackOf } from "../../../provider/service/network/stack.js";
import { terraformRun } from "../../../provider/service/run/terraform.js";
import { startEmulator } from "../../support/aws/emulator.js";
import { awsInstallation } from "../../support/aws/provider.js";
import { networkSettings } from "../../support/service/networks.js";

it("creates the network with an address, plans no change, releases the address, and deletes all", async () => {
  const folder = mkdtempSync(join(tmpdir(), "hp-network-"));
  const plugins = join(folder, "plugins");
  const rc = join(folder, "tfrc");
  const aws = await startEmulator("eu-central-1");
  onTestFinished(() => aws.close().finally(() => rmSync(folder, { recursive: true, force: true })));
  mkdirSync(plugins);
  writeFileSync(rc, await awsInstallation(plugins));
  const run = terraformRun({ program: "terraform", plugins, folder, env: { ...process.env, TF_CLI_CONFIG_FILE: rc } });
  let state: string | null = null;
  const storage = {
    readState: async () => state,
    writeState: async (text: string) => {
      state = text;
    },
    readCheckpoints: async () => new Map<string, string>(),
    writeCheckpoints: async () => undefined,
  };
  const context = {
    storage,
    credentials: { ...aws.environment, NO_PROXY: "127.0.0.1" },
    signal: new AbortController().signal,
    progress: () => {},
  };
  const apply = ({ configuration }: { configuration: string }, more: Partial<Job> = {}) =>
    run({ configuration, file: "main.tf.json", destroy: false, targets: null, deletions: [], ...more }, context);
  const input = { slug: "web-bcdfgh", settings: networkSettings("aws") };
  const stack = stackOf(input, ["api"]);
  const bare = stackOf(input, []);
  const addresses = () => aws.ask("ec2", { Action: "DescribeAddresses" }, "publicIp");

  expect((await apply(stack)).errors).toEqual([]);
  const config = stack.vpcConfig(stateEntries(state));
  const floating = stack.floating(stateEntries(state), "api");
  const subnet = { id: expect.stringMatching(/^subnet-/), public_id: expect.stringMatching(/^subnet-/) };
  expect(config).toMatchObject({
    network_id: expect.stringMatching(/^vpc-/),
    subnets: { "eu-central-1a": subnet, "eu-central-1c": subnet },
  });
  expect(floating?.ids).toEqual(Array(3).fill(expect.stringMatching(/^eipalloc-/)));
  expect(await addresses()).toEqual(expect.arrayContaining([...(floating?.ips ?? [])]));
  expect(await apply(stack, { planOnly: true })).toMatchObject({ errors: [], changes: [] });

  expect((await apply(bare, { deletions: stack.addresses.filter((one) => !bare.addresses.includes(one)) })).errors).toEqual([]);
  // The NAT gateway's own.
  expect(await addresses()).toHaveLength(1);
  expect((await apply(bare, { destroy: true, deletions: bare.addresses })).errors).toEqual([]);
  expect(await aws.ask("ec2", { Action: "DescribeVpcs" }, "vpcId")).not.toContain(config?.network_id);
});
