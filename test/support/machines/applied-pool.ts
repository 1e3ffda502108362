// Applies one worker and its group's pool with the cloud's own Terraform provider, so that a client gets the values that Terraform
// would give it, and its machine can be compared with Terraform's.

import { randomUUID } from "node:crypto";
import { stateSource } from "../../../constructs/iaas/ownership.js";
import { type Arg, isRef, isText, refsIn, text, type VendorResource } from "../../../constructs/iaas/resource.js";
import { terraformJson } from "../../../constructs/iaas/terraform-json.js";
import { toyProvider } from "../fakes/providers/toy-provider.js";
import { type Workspace, workspace } from "../programs/terraform.js";
import { type Rig, userData } from "./contract.js";
import type { poolOn } from "./pool.js";

export interface AppliedPool extends Pick<Rig, "access" | "machine"> {
  readonly w: Workspace;
  /** The cloud's ID of the worker that Terraform created. */
  readonly workerId: string;
}

interface Terraform {
  readonly source: string;
  readonly cliConfig: string;
  readonly env: Readonly<Record<string, string>>;
}

type Pool = ReturnType<typeof poolOn>;

/** Replaces the outputs of honest_boot, which needs a whole cluster, and of honest_state with values. */
function withoutBoot(value: Arg, boot: Readonly<Record<string, Arg>>): Arg {
  if (isRef(value) && value.resource === stateSource.name) return "0123456789abcdef";
  if (isText(value)) return text(...value.parts.map((part) => (isRef(part) ? withoutBoot(part, boot) : part)));
  if (isRef(value)) return value.resource.endsWith("/boot") ? (boot[value.attribute] ?? null) : value;
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((item: Arg) => withoutBoot(item, boot));
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withoutBoot(item, boot)]));
}

function configuration({ spec, mapping, resources, member, worker, mapped }: Pool, source: string): object {
  const all = new Map([...resources, ...mapped.resources].map((resource) => [resource.name, resource]));
  const boot = { ...member.spec.shape, user_data: userData };
  const { settings, credentials, templates } = mapped;
  const outputs = { settings, credentials, template: templates[member.zone] ?? {}, worker: mapping.outputs.machineId(worker.name) };
  const needed = new Map<string, VendorResource>();
  const need = (name: string): void => {
    const found = all.get(name);
    if (!found || needed.has(name) || found.type.startsWith("honest_")) return;
    needed.set(name, found);
    // The load balancer takes minutes and has no bearing on a worker.
    for (const other of [...refsIn(found.args), ...(found.dependsOn ?? []).filter((one) => !one.startsWith("endpoint/"))]) need(other);
  };
  refsIn(outputs).forEach(need);
  const label = (name: string): string => name.replace(/\W/g, "_");
  const address = (name: string): string => `${all.get(name)?.data ? "data." : ""}${all.get(name)?.type}.${label(name)}`;
  const blocks = (data: boolean) =>
    [...needed.values()]
      .filter((one) => (one.data ?? false) === data)
      .map(({ type, name, args, dependsOn = [], lifecycle }) => {
        const meta = { depends_on: dependsOn.filter((one) => needed.has(one)).map(address) };
        const ignored = data ? {} : { lifecycle: { ignore_changes: lifecycle?.ignoreChanges ?? [] } };
        return { [type]: { [label(name)]: { ...(terraformJson(withoutBoot(args, boot), address) as object), ...meta, ...ignored } } };
      });
  const type = mapping.provider?.type ?? "";
  return {
    terraform: { required_providers: { [type]: { source } } },
    provider: { [type]: mapping.provider?.args(spec) },
    resource: blocks(false),
    ...(blocks(true).length > 0 ? { data: blocks(true) } : {}),
    output: { pool: { value: terraformJson(outputs, address), sensitive: true } },
  };
}

export async function applyPool(of: Pool, { source, cliConfig, env }: Terraform): Promise<AppliedPool> {
  const w = await workspace({ provider: toyProvider().provider, cliConfig, env });
  w.write({ "main.tf.json": configuration(of, source) });
  await w.init();
  await w.apply(["-parallelism=30"]);
  type Strings = Readonly<Record<string, string>>;
  const { stdout } = await w.run(["output", "-json", "pool"]);
  const { settings, credentials, template, worker } = JSON.parse(stdout) as Record<"settings" | "credentials" | "template", Strings> & {
    readonly worker: string;
  };
  const { spec, mapping, pool, member } = of;
  const { instance_type: instanceType, image, root_disk_gib: rootDiskGib } = pool.spec.shape;
  return {
    w,
    workerId: worker,
    access: { cloud: mapping.name, cluster: spec.name, clusterUid: randomUUID(), settings, credentials },
    machine: {
      pool: pool.group,
      revision: pool.release,
      zone: member.zone,
      template,
      instanceType,
      image,
      rootDiskGib,
      extraDisks: pool.extraDisks,
      spot: pool.spot,
      userData,
      tags: spec.tags,
    },
  };
}
