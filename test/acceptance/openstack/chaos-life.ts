// The lifecycle of a managed cluster on a real OpenStack API, through the real OpenStack provider. Each operation is disrupted once at a
// random moment and then run again. What each API lists is then compared with the state.
import type { ChildProcess } from "node:child_process";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Operation } from "../../support/chaos/configuration.js";
import { type Disturbance, disturb, disturbances } from "../../support/chaos/disturb.js";
import { heldIn } from "../../support/chaos/held.js";
import { leftovers, type Round } from "../../support/chaos/life.js";
import { dice } from "../../support/chaos/seeded.js";
import { adoptionsIn, logIn, type Ran, runTerraform } from "../../support/chaos/terraform-process.js";
import { inventory } from "../../support/openstack/inventory.js";
import { type Difference, differenceOf, objectsOf } from "../../support/openstack/objects.js";
import type { ManagedStage, Wanted } from "./managed-fixture.js";

export interface Step {
  readonly operation: Operation;
  /** Of "delete": what is to be destroyed. */
  readonly wanted: Wanted;
  /** Steps of objects that it begins when nobody disturbs it. */
  readonly usual: number;
  /** Servers that are there when it is done. */
  readonly servers: readonly string[];
  /** Objects of the vendor that are there when it is done. */
  readonly objects: number;
  /** @default a random one */
  readonly disturbance?: Disturbance;
}

export interface PlayedRound extends Round {
  readonly seconds: number;
}

const begun = (dir: string): number => (logIn(dir).match(/ begins$/gm) ?? []).length;

const argsOf = (operation: Operation): readonly string[] => [operation === "delete" ? "destroy" : "apply", "-auto-approve"];
const terraform = ({ dir, environment }: ManagedStage, args: readonly string[], started?: (child: ChildProcess) => void): Promise<Ran> =>
  runTerraform([...args, "-no-color", "-input=false"], { dir, env: { ...process.env, CHECKPOINT_DISABLE: "1", ...environment } }, started);

/** Once the log tells of so many steps begun, and some time after that; false: it was over before. */
async function strike(dir: string, nth: number, delayMs: number, over: AbortSignal, blow: () => Promise<boolean>): Promise<boolean> {
  while (!over.aborted && begun(dir) < nth) await sleep(25);
  if (over.aborted) return false;
  await sleep(delayMs);
  return over.aborted ? false : blow();
}

const exact = ({ unknown, missing, twice }: Difference): boolean => unknown.length + missing.length + twice.length === 0;

/** A cloud goes on for a while with what a dead client has asked for: it is given time to come to rest. */
async function atRest({ dir, member, admin }: ManagedStage): Promise<Difference> {
  const held = heldIn(join(dir, "terraform.tfstate"));
  for (let tries = 1; ; tries += 1) {
    const difference = differenceOf(await objectsOf(member, admin), held);
    if (exact(difference) || tries === 20) return difference;
    await sleep(1000);
  }
}

/** Throws with everything that is needed to see what went wrong. */
export async function playStep(stage: ManagedStage, step: Step, seed: number): Promise<PlayedRound> {
  const { operation } = step;
  const { dir } = stage;
  const roll = dice(seed);
  const drawn = roll.pick(disturbances);
  const disturbance = step.disturbance ?? drawn;
  const nth = 1 + roll.below(step.usual);
  const delayMs = Math.round(roll.between(0, 1500));
  const pauseMs = Math.round(roll.between(100, 1500));
  const adoptedSoFar = adoptionsIn(dir);
  const from = begun(dir);
  const since = Date.now();
  stage.want(step.wanted);
  const over = new AbortController();
  let hit: Promise<boolean> = Promise.resolve(false);
  const first = await terraform(stage, argsOf(operation), (child) => {
    hit = strike(dir, from + nth, delayMs, over.signal, () => disturb(disturbance, { dir, child, pauseMs }));
  });
  over.abort();
  const after = `step ${nth} of about ${step.usual} and ${delayMs} ms`;
  const round = { seed, operation, disturbance, after, hit: await hit, emptied: first.emptied };
  const second = await terraform(stage, argsOf(operation));
  const story = (what: string): Error =>
    new Error(
      [what, JSON.stringify(round), `--- disturbed: ${first.code}`, first.text, second.text, "--- log", logIn(dir), dir].join("\n"),
    );
  if (second.code !== 0) throw story(`one more ${operation} ends with ${second.code}`);
  const difference = await atRest(stage);
  if (!exact(difference)) throw story(`the APIs and the state differ: ${JSON.stringify(difference)}`);
  const held = heldIn(join(dir, "terraform.tfstate"));
  if (held.length !== step.objects) throw story(`${held.length} objects instead of ${step.objects}`);
  const servers = (await stage.servers()).map(({ name }) => name).sort();
  if (servers.join() !== step.servers.join()) throw story(`servers ${servers.join()} instead of ${step.servers.join()}`);
  if (operation === "delete") await nothingLeft(stage, story);
  else {
    const plan = await terraform(stage, ["plan", "-detailed-exitcode"]);
    if (plan.code !== 0) throw story(`the next plan is not empty (${plan.code}): ${plan.text}`);
  }
  return { ...round, adopted: adoptionsIn(dir) - adoptedSoFar, seconds: Math.round((Date.now() - since) / 1000) };
}

async function nothingLeft({ dir, member, admin }: ManagedStage, story: (what: string) => Error): Promise<void> {
  const left = [
    ...Object.entries(await inventory(member, admin)).map(([kind, names]) => `${kind}: ${names}`),
    ...(await leftovers({ dir })),
  ];
  if (left.length > 0) throw story(`left: ${left.join("; ")}`);
}
