// Creates an elastic machine and lets it join: stores the attempt, creates the machine, then registers its address and its token.

import { bootstrapTokenSecret, revokeBootstrapToken, writeAddresses } from "../../clients/kube/bootstrap-tokens.js";
import { node as nodeKey } from "../../clients/kube/object.js";
import { isConflict, isNotFound } from "../../clients/kube/outcome.js";
import type { CloudMachine } from "../../clouds/shared/machines.js";
import type { MachineRecord } from "../../cluster/autoscaling/ledger.js";
import { labelsOf, nodeNameOf } from "../../cluster/autoscaling/names.js";
import { activeRevision } from "../../cluster/autoscaling/progress.js";
import { userDataOf } from "../../cluster/autoscaling/user-data.js";
import { labelsPatch } from "../../cluster/lifecycle/membership/labels.js";
import { leave, withFailure } from "./observe.js";
import { waitsForPredecessor } from "./replace.js";
import { must, type Step, StepFailed, save } from "./step.js";
import { cloudMachineOf, nodeOf } from "./world.js";

export async function join(step: Step, given: MachineRecord): Promise<void> {
  const made = given.id === undefined ? await create(step, given) : undefined;
  const machine = made ? await save(step, given.name, (one) => ({ id: made.id, instanceType: made.instanceType, ...one })) : given;
  if (machine?.id === undefined || machine.leaving) return;
  const address = (made?.id === machine.id ? made : cloudMachineOf(step.world, machine))?.address;
  if (!machine.authorized && address) await authorize(step, machine, address);
  await finish(step, machine);
}

async function create(step: Step, given: MachineRecord): Promise<CloudMachine | undefined> {
  const { pool, pools, cloud, world, client, log, signal } = step;
  const { document } = pool;
  const { name, zone, token = "" } = given;
  const active = activeRevision(document, [...world.nodes.values()]);
  if (world.marker.tornDown || active === undefined || waitsForPredecessor(document, pool.ledger, given)) return undefined;
  // A repeated request must equal the first.
  const revision =
    given.attemptedAt === undefined ? active : [document.revision, document.previous].find((one) => one?.id === given.revision);
  const template = document.zones[zone]?.template;
  const userData = revision && userDataOf(revision.boot, { name, zone, token });
  const types = revision?.instanceTypes.slice(given.typeIndex ?? 0) ?? [];
  if (revision === undefined || template === undefined || userData === undefined || types.length === 0) {
    await save(step, name, (one) => leave(one, "failed", client.now()));
    return undefined;
  }
  for (const [n, instanceType] of types.entries()) {
    const attemptedAt = client.now();
    const attempt = { attemptedAt, revision: revision.id, typeIndex: (given.typeIndex ?? 0) + n };
    const stored = await save(step, name, (one, { closed }) =>
      closed || one.leaving || one.failure
        ? one
        : { ...one, ...attempt, requestedAt: one.attemptedAt === undefined ? attemptedAt : one.requestedAt },
    );
    if (stored?.attemptedAt !== attemptedAt || stored.leaving || stored.id !== undefined || pools.get(document.group)?.closed)
      return undefined;
    const { image, rootDiskGib, extraDisks } = revision;
    const { group, spot, tags } = document;
    const wanted = {
      name,
      pool: group,
      revision: revision.id,
      zone,
      template,
      instanceType,
      image,
      rootDiskGib,
      extraDisks,
      spot,
      userData,
      tags,
    };
    const made = await cloud.create(wanted, signal);
    if (made.ok) {
      log(`created ${name} (${made.value.id}, ${instanceType})`);
      return made.value;
    }
    const { kind, message, retryAfterMs } = made.failure;
    const text = `cannot create ${name} as ${instanceType}: ${message}`;
    if (kind === "unavailable") throw new StepFailed(text, retryAfterMs);
    log(text);
    // Any refusal may concern only this type: a quota of its family, or a type that the cloud has retired.
    if (n < types.length - 1) continue;
    const failure = { kind, message: `${instanceType} in zone ${zone}: ${message}`, at: client.now() };
    must(await pools.update(group, ({ ledger }) => withFailure(ledger, name, failure), signal));
  }
  return undefined;
}

/** The agents approve a kubelet's certificates by these two objects, as they do for Terraform's workers. */
async function authorize(step: Step, machine: MachineRecord, address: string): Promise<void> {
  const { client, world, signal } = step;
  const nodeName = nodeNameOf(machine) ?? "";
  const machineId = machine.id ?? "";
  must(await writeAddresses(client, { [nodeName]: [address] }, { signal }));
  if (machine.token !== undefined && nodeOf(world, machine) === undefined) {
    const [tokenId = "", tokenSecret = ""] = machine.token.split(".");
    const written = await client.create(bootstrapTokenSecret({ nodeName, machineId, tokenId, tokenSecret }, client.now()), { signal });
    if (written.ok || !isConflict(written.failure)) must(written);
  }
  await save(step, machine.name, (one) => ({ ...one, authorized: true }));
}

/** The agent deletes a token that it has accepted, but a manager that was killed in `authorize` may have written it again. */
export async function revokeToken({ client, signal }: Step, { token }: MachineRecord): Promise<void> {
  if (token !== undefined) must(await revokeBootstrapToken(client, token.split(".")[0] ?? "", { signal }));
}

/** Once the Node exists: forgets the token, and keeps the Node's labels and taints as the pool says. */
async function finish(step: Step, machine: MachineRecord): Promise<void> {
  const { client, pool, world, log, signal } = step;
  const node = nodeOf(world, machine);
  if (node === undefined) return;
  const nodeName = node.metadata.name;
  if (machine.token !== undefined) {
    await revokeToken(step, machine);
    await save(step, machine.name, (one) => ({ ...one, token: undefined }));
    log(`${nodeName} has joined`);
  }
  const { document } = pool;
  // A machine in a zone that was removed keeps its labels until it is replaced.
  if (!Object.hasOwn(document.zones, machine.zone)) return;
  const labels = labelsOf(document, machine.zone, machine.instanceType ?? "");
  const patch = labelsPatch(node, { nodeName, pool: document.group, gen: machine.name, labels, taints: document.taints, uncordon: false });
  const patched = patch === null ? null : await client.patch(nodeKey(nodeName), patch, { signal });
  // After a conflict, the next pass has the current Node.
  if (patched?.ok === false && !isConflict(patched.failure) && !isNotFound(patched.failure)) must(patched);
}
