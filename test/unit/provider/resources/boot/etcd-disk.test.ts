import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { type MachineSpec, revisionOf } from "../../../../../constructs/blueprint/machine-spec.js";
import { systemClock } from "../../../../../provider/base/clock.js";
import type { Facts, VoterState } from "../../../../../provider/cluster/lifecycle/rollout/facts.js";
import { honestBarrier } from "../../../../../provider/resources/barrier/resource.js";
import { lostDisk } from "../../../../../provider/resources/boot/etcd-disk.js";
import { planBoot } from "../../../../../provider/resources/boot/plan.js";
import { honestBoot } from "../../../../../provider/resources/boot/resource.js";
import { diskIsGone } from "../../../../../provider/resources/shared/gone.js";
import { fillDefaults } from "../../../../../provider/terraform/framework/plan.js";
import type { Context, Private } from "../../../../../provider/terraform/framework/resource.js";
import { hasUnknown, type ObjectValue, unknown, type Value } from "../../../../../provider/terraform/framework/value.js";
import { testContext } from "../../../../support/fixtures/context.js";
import { healthy, silent } from "../../../../support/fixtures/facts.js";
import { partial } from "../../../../support/fixtures/values.js";
import { members, pkiText, spec } from "../../cluster/lifecycle/boot/inputs.js";

const names = Object.keys(members);
const [me = ""] = names;
const late: ObjectValue = { endpoint_address: "10.98.0.10", address: "10.98.0.11", etcd_disk: "disk-1", pki: pkiText, members };
const config = (disk: Value, over: ObjectValue = {}, machine: Partial<MachineSpec> = {}): ObjectValue => ({
  spec: spec(machine) as unknown as ObjectValue,
  late: { ...late, etcd_disk: disk },
  born: true,
  members: names,
  roster: Object.fromEntries(names.map((name) => [name, revisionOf(spec({ ...machine, name }))])),
  user_data_limit: 16_384,
  ...over,
});
/** Made with disk-1. */
const made: ObjectValue = {
  ...config("disk-1"),
  release: revisionOf(spec()),
  authorities: 0,
  version: "1.36.3",
  ...spec().shape,
  etcd_number: null,
  etcd_disk: "disk-1",
  user_data: "old",
  user_data_bytes: 3,
  late_seen: late,
};
/** An earlier apply has seen another disk. */
const told: ObjectValue = { ...made, late: { ...late, etcd_disk: "disk-2" }, late_seen: { ...late, etcd_disk: "disk-2" } };
const edited: Partial<MachineSpec> = { component_flags: { "kubelet.max-pods": "70" } };

interface Seen {
  readonly facts?: Facts;
  readonly lost_disk?: string;
}
const plan = (proposed: ObjectValue, { facts, lost_disk }: Seen, prior = made) => {
  const held = { ...(facts ? { facts } : {}), ...(lost_disk ? { lost_disk } : {}) } as unknown as Private;
  const { planned, diagnostics = [] } = planBoot(partial({ prior, config: proposed, proposed, private: held }), Date.now());
  return {
    planned: (planned ?? {}) as ObjectValue,
    said: diagnostics.map(({ summary }) => summary),
    errors: diagnostics.filter((d) => d.severity === "error"),
  };
};
const textOf = (planned: ObjectValue): string => gunzipSync(Buffer.from(String(planned.user_data), "base64")).toString();

const vote = (state: VoterState | null): Facts => healthy({ etcd: { [me]: state } }, names);
const unborn: Facts = { ...silent({}, names), born: false, complete: false, etcd: {}, nodes: {} };
const remade = "Control plane node gets a new etcd disk";

/** What is known, the state, and whether the new disk is taken at once. */
const table: readonly (readonly [string, Seen, ObjectValue, boolean])[] = [
  ["the others say that it is dead", { facts: vote("dead") }, made, true],
  ["etcd does not have it", { facts: vote(null) }, made, true],
  ["there is no cluster yet", { facts: unborn }, { ...made, born: false }, true],
  ["the API was unreachable for as long as anybody knows, and there is a cluster", { facts: unborn }, made, false],
  ["it answers", { facts: vote("answers") }, made, false],
  ["it is a learner", { facts: vote("learner") }, made, false],
  ["the others do not agree about it", { facts: vote("disputed") }, made, false],
  ["nobody has reported on etcd", { facts: healthy({ etcd: Object.fromEntries(names.map((name) => [name, null])) }, names) }, made, false],
  ["the API is unreachable", { facts: silent({}, names) }, made, false],
  ["the API is unreachable, and it was dead before", { facts: silent({ etcd: { [me]: "dead" } }, names) }, made, false],
  ["nothing was ever read", {}, made, false],
  ["the cloud says that the disk is gone, and the API is unreachable", { facts: silent({}, names), lost_disk: "disk-1" }, made, true],
  ["the cloud says that the disk is gone, and nothing was ever read", { lost_disk: "disk-1" }, made, true],
  ["the cloud says it of a disk that is named no more", { facts: vote("answers"), lost_disk: "disk-0" }, made, false],
  ["an earlier apply saw another, and it is dead", { facts: vote("dead") }, told, true],
  ["an earlier apply saw another, and the API is unreachable", { facts: silent({}, names) }, told, true],
  ["an earlier apply saw another, and it answers: it has a disk", { facts: vote("answers") }, told, false],
  ["an earlier apply saw another, and nothing was ever read", {}, told, false],
];

describe("a disk that is another one than the document names", () => {
  it.each(table)("%s", (_what, seen, prior, taken) => {
    const born = prior.born === true;
    const { planned, said, errors } = plan(config("disk-2", { born }), seen, prior);
    expect(errors).toEqual([]);
    expect(said.includes(remade)).toBe(taken);
    expect(planned).toMatchObject({ etcd_disk: taken ? "disk-2" : "disk-1", release: made.release, pending: null });
    if (!taken) expect(planned.user_data).toBe("old");
    else expect(textOf(planned)).toMatch(born ? /"disk-2".*"ticket":null/s : /"disk-2".*"ticket":{/s);
  });
});

// Terraform asks twice: what the first plan knows, the second may not change
describe("both of Terraform's plan calls agree", () => {
  const cases = table.flatMap(([what, seen, prior]) =>
    ["disk-1", "disk-2"].flatMap((id) =>
      ([{}, edited] as const).map(
        (machine) => [what, id, machine === edited ? "another revision" : "the same revision", { seen, prior, machine }] as const,
      ),
    ),
  );
  // Two rarities in one: the disk comes back under the very id that is named, and a revision would wait that is made at once
  // because the machine's own is not known any more.
  const isRare = (id: string, { seen, prior, machine }: (typeof cases)[number][3]): boolean =>
    id === "disk-1" && machine === edited && (seen.lost_disk === "disk-1" || (prior === told && seen.facts?.reachable === false));

  it.each(cases.filter(([, id, , inputs]) => !isRare(id, inputs)))(
    "%s; it becomes %s; %s",
    (_what, id, _release, { seen, prior, machine }) => {
      const born = prior.born === true;
      const second = plan(config(id, { born }, machine), seen, prior).planned;
      for (const late of [{ ...(made.late as ObjectValue), etcd_disk: unknown }, unknown]) {
        const first = plan(config("", { born, late }, machine), seen, prior).planned;
        for (const [name, value] of Object.entries(first))
          if (!hasUnknown(value)) expect([name, second[name] ?? null]).toEqual([name, value]);
      }
    },
  );
});

describe("what else is in the document", () => {
  const dead = { facts: vote("dead") };

  it("is what an earlier apply recorded: nothing of this one reaches it before its next revision", () => {
    const { planned } = plan(config("disk-2", { late: { ...late, etcd_disk: "disk-2", address: "10.98.0.99" } }), dead);
    expect(textOf(planned)).toContain('"10.98.0.11"');
    expect(textOf(planned)).not.toContain("10.98.0.99");
    expect(planned.late_seen).toMatchObject({ etcd_disk: "disk-2", address: "10.98.0.99" });
  });

  it("is the new revision, when one is wanted: a machine without a vote takes it at once", () => {
    const { planned } = plan(config("disk-2", {}, edited), dead);
    expect(planned).toMatchObject({ release: revisionOf(spec(edited)), etcd_disk: "disk-2", pending: null });
    expect(textOf(planned)).toContain('"disk-2"');
  });

  it("takes a pending revision too, because the old spec is no longer known", () => {
    const seen = { facts: silent({}, names), lost_disk: "disk-1" };
    expect(plan(config("disk-2", {}, edited), seen).planned).toMatchObject({ release: revisionOf(spec(edited)), pending: null });
  });

  it("does not permit bootstrap, even for a machine created before the cluster was first reached", () => {
    const { planned } = plan(config("disk-2", { born: false }), dead, { ...made, born: false });
    expect(textOf(planned)).toContain('"ticket":null');
  });

  it("is not made by a provider version that does not know the version any more", () => {
    const old: Partial<MachineSpec> = { version: "1.34.9" };
    const prior = { ...made, spec: spec(old) as unknown as ObjectValue, release: revisionOf(spec(old)), version: "1.34.9" };
    const { planned, errors } = plan(config("disk-2", {}, old), dead, prior);
    expect(errors.map((d) => d.summary)).toEqual(["Unsupported Kubernetes version"]);
    expect(planned).toEqual(prior);
  });
});

it("warns when the disk of a member that answers is only known after apply", () => {
  expect(plan(config(unknown), { facts: vote("answers") }).said).toEqual(["etcd disk is unknown until apply"]);
  expect(plan(config("disk-2"), { facts: vote("answers") }).said).toEqual(["Change applies at the next machine replacement"]);
});

it("a state of before learns from its late inputs which disk that was, without a change of the machine", () => {
  const { etcd_disk: _, ...before } = made;
  expect(plan(config("disk-1"), { facts: vote("answers") }, before).planned).toMatchObject({ user_data: "old", etcd_disk: "disk-1" });
});

it("no worker has one", () => {
  const worker: Partial<MachineSpec> = { role: "worker", pool: "web", name: "demo-web-a-0" };
  const without = { late: { endpoint_address: "10.98.0.10", address: null, etcd_disk: null, pki: pkiText, members: {} } };
  const prior = { ...made, ...config(null, without, worker), release: revisionOf(spec(worker)), etcd_disk: null, late_seen: without.late };
  const { planned, said } = plan(config(null, without, worker), { facts: vote("answers"), lost_disk: "disk-1" }, prior);
  expect(planned).toMatchObject({ user_data: "old", etcd_disk: null });
  expect(said).toEqual([]);
});

describe("a disk that the cloud reports as deleted", () => {
  const context = (): Context => {
    const made = new Map<string, unknown>();
    const once = <T>(key: string, make: () => T): T => {
      if (!made.has(key)) made.set(key, make());
      return made.get(key) as T;
    };
    return { once, clock: systemClock, signal: new AbortController().signal, log: () => undefined, config: {} };
  };

  it("is kept beside the facts while it is so, and for the disk that is named alone", async () => {
    const first = context();
    diskIsGone(first, "disk-1");
    expect(await honestBoot.read({ state: made, private: { facts: 1 } }, first)).toMatchObject({
      private: { facts: 1, lost_disk: "disk-1" },
    });
    expect(lostDisk(partial({ ...made, etcd_disk: "disk-2" }), first)).toEqual({});
    const later = await honestBoot.read({ state: made, private: { facts: 1, lost_disk: "disk-1" } }, context());
    expect(later.private).toEqual({ facts: 1 });
  });

  it("is the operator's too, for this run", () => {
    process.env.HONEST_PAAS_LOST = me;
    try {
      expect(lostDisk(partial(made), context())).toEqual({ lost_disk: "disk-1" });
    } finally {
      delete process.env.HONEST_PAAS_LOST;
    }
    expect(lostDisk(partial(made), context())).toEqual({});
  });
});

it("an update whose plan could not know the disk makes the document of the plan that can", async () => {
  const proposed = config("disk-2");
  const { planned } = plan(config(unknown), { facts: vote("dead") });
  const held = { facts: vote("dead") } as unknown as Private;
  const request = { prior: made, planned: { ...planned, late: proposed.late ?? null }, config: proposed, private: held };
  const { state } = (await honestBoot.update?.(request, {} as Context)) ?? { state: null };
  expect(state).toEqual({ ...plan(proposed, { facts: vote("dead") }).planned, late_seen: proposed.late });
});

describe("the first plan after a bootstrap or a restore that no refresh has seen yet, its API unreachable and an etcd disk lost", () => {
  const access = { endpoint: "https://127.0.0.1:9", ca_bundle: "x", client_ca_cert: "x", client_ca_key: "x" };
  const barrier = fillDefaults(honestBarrier.schema.attributes, {
    cluster: "demo",
    version: "1.36.3",
    uid: "u",
    pod_ipv4_cidr: "10.244.0.0/16",
    service_ipv4_cidr: "10.96.0.0/16",
    endpoint_name: "api.demo",
    members: { [me]: "10.98.0.11" },
    workers: {},
    token_seed: "00",
    access,
  });
  const errorsOf = async (handedOver: boolean, born: boolean) => {
    const context = testContext();
    const prior = { ...made, access, born };
    const proposed = { ...config(unknown), access, born };
    await honestBoot.plan?.(
      { prior, config: proposed, proposed, private: { facts: unborn, lost_disk: "disk-1" } as unknown as Private },
      context,
    );
    const before = { ...barrier, complete: handedOver };
    const said = await honestBarrier.plan?.({ prior: before, config: barrier, proposed: barrier, private: {} }, context);
    return (said?.diagnostics ?? []).filter((one) => one.severity === "error").map((one) => one.code);
  };

  it("ends before anything is made that could bootstrap a second cluster", async () => {
    expect(await errorsOf(true, false)).toEqual(["second-bootstrap-refused"]);
  });

  it.each([
    ["ends when the snapshot of a restore that is done would be taken again", 1, ["repeated-restore-refused"]],
    ["goes on in the middle of that restore: an empty disk needs the snapshot", null, []],
  ])("%s", async (_, restored, wanted) => {
    const context = testContext();
    const machine = { restore: { number: 1, sha256: "ab".repeat(32) } };
    const restore_source = { url: "http://10.98.0.1/x.db", passphrase: null, not_after: "2999-01-01T00:00:00Z" };
    const proposed = config(unknown, { access, restore_source }, machine);
    const prior = { ...made, ...config("disk-1", { access, restore_source }, machine), etcd_number: 1, release: revisionOf(spec(machine)) };
    const held = { facts: silent({ number: 0 }), lost_disk: "disk-1" } as unknown as Private;
    await honestBoot.plan?.({ prior, config: proposed, proposed, private: held }, context);
    const before = { ...barrier, complete: true, restore_number: restored };
    const now = { ...barrier, restore_number: 1 };
    const said = await honestBarrier.plan?.({ prior: before, config: now, proposed: now, private: {} }, context);
    expect((said?.diagnostics ?? []).filter((one) => one.severity === "error").map((one) => one.code)).toEqual(wanted);
  });

  it("goes on when the cluster was never ready, or when the document will say that it has bootstrapped", async () => {
    expect(await errorsOf(false, false)).toEqual([]);
    expect(await errorsOf(true, true)).toEqual([]);
  });
});
