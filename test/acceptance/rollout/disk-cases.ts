// An etcd disk that is lost. The new one has another id, and a machine finds only the one that its document names.
import { expect } from "vitest";
import { bootDocument } from "../../support/fakes/kube/cloud.js";
import type { Case } from "./case.js";
import { letters, names, type Stage } from "./stage.js";

const diskId = async (s: Stage, letter: string): Promise<string> => {
  const found = (await s.f.w.resources()).find((one) => one.type === "honest_local_disk" && new RegExp(`_cp_${letter}_`).test(one.name));
  if (!found) throw new Error(`no disk of ${letter} in the state`);
  return String(found.values.id);
};
const loseDisks = async (s: Stage, ...of: readonly string[]): Promise<void> => {
  for (const letter of of) s.f.cloud.objects.delete(await diskId(s, letter));
};
const loseBoth = async (s: Stage, ...of: readonly string[]): Promise<void> => {
  await loseDisks(s, ...of);
  await s.vanish(...of);
};
/** Documents name the disks that there are. */
const expectNamed = async (s: Stage): Promise<void> => {
  for (const letter of letters) {
    const boot = (await s.resources("honest_boot")).find((one) => one.name.includes(`_cp_${letter}_`));
    const id = await diskId(s, letter);
    expect(boot?.values.etcd_disk).toBe(`/dev/disk/by-id/honest-${id}`);
    expect(bootDocument(String(boot?.values.user_data)).etcd?.disk).toBe(`honest-${id}`);
  }
};
const whole = async (s: Stage): Promise<void> => {
  await s.empty();
  s.expectWhole();
  await expectNamed(s);
};
const said = /Code: etcd-disk-lost/;

export const diskCases: readonly Case[] = [
  {
    id: "19a",
    title: "a machine and its disk gone: one apply, nobody else moves, and a revision that is edited meanwhile comes with it",
    wait: "long",
    core: true,
    async run(s) {
      await loseBoth(s, "b");
      expect((await s.plan()).text).toMatch(said);
      await s.apply();
      expect(s.machines.events).toEqual(["start demo-cp-b", "register demo-cp-b"]);
      await whole(s);

      await loseBoth(s, "c");
      s.edit();
      await s.apply();
      expect(s.events("start")).toEqual(["demo-cp-c"]);
      expect(s.stops()).toEqual([]);
      await s.toTheEnd();
      expect(s.stops()).toEqual(["demo-cp-a", "demo-cp-b"]);
      await whole(s);
    },
  },
  {
    id: "19b",
    title: "the disk alone gone, while its machine runs, with and without -replace: through the preflight check",
    wait: "long",
    async run(s) {
      await loseDisks(s, "a");
      await s.apply();
      expect(s.stops()).toEqual(["demo-cp-a"]);
      await whole(s);

      await loseDisks(s, "b");
      await s.apply([`-replace=${await s.address("honest_local_machine", "b")}`]);
      expect(s.stops()).toEqual(["demo-cp-a", "demo-cp-b"]);
      await whole(s);
    },
  },
  {
    id: "19c",
    title: "under a cloud provider that only drops it from the state: etcd's members say that it is gone",
    wait: "long",
    async run(s) {
      s.f.cloud.speechless = true;
      await loseBoth(s, "a");
      await s.apply();
      expect(s.machines.events).toEqual(["start demo-cp-a", "register demo-cp-a"]);
      await whole(s);

      // its machine is off, and the disk is to be another one: the way for a disk that is well
      await s.vanish("b");
      const disk = (await s.f.w.resources()).find((one) => one.type === "honest_local_disk" && /_cp_b_/.test(one.name));
      await s.apply([`-replace=${disk?.address}`]);
      expect(s.machines.events).toEqual(["start demo-cp-b", "register demo-cp-b"]);
      await whole(s);
      s.f.cloud.speechless = false;
    },
  },
  {
    id: "19t",
    title: "-target of the machine while the API is unreachable: its document names the new disk at once, and the next apply ends it",
    wait: "long",
    core: true,
    async run(s) {
      await loseBoth(s, "a");
      s.f.cloud.cluster.reachable = false;
      await s.apply([`-target=${await s.address("honest_local_machine", "a")}`]);
      expect(s.events("start")).toEqual(["demo-cp-a"]);
      s.f.cloud.cluster.reachable = true;
      await s.apply();
      expect(s.events("start")).toEqual(["demo-cp-a"]);
      await whole(s);
    },
  },
  {
    id: "19u",
    title: "the same under such a provider: the apply after the one that has seen the new disk makes the document",
    wait: "long",
    async run(s) {
      s.f.cloud.speechless = true;
      await loseBoth(s, "a");
      s.f.cloud.cluster.reachable = false;
      await s.apply([`-target=${await s.address("honest_local_machine", "a")}`]);
      s.f.cloud.cluster.reachable = true;
      await s.apply();
      expect(s.events("start")).toEqual(["demo-cp-a", "demo-cp-a"]);
      await whole(s);
      s.f.cloud.speechless = false;
    },
  },
  {
    id: "19r",
    title: "-refresh=false sees nothing of it; the next apply does",
    wait: "long",
    async run(s) {
      await loseBoth(s, "c");
      await s.apply(["-refresh=false"]);
      expect(s.machines.events).toEqual([]);
      await s.apply();
      expect(s.machines.events).toEqual(["start demo-cp-c", "register demo-cp-c"]);
      await whole(s);
    },
  },
  {
    id: "19q",
    title: "two of three with their disks gone: no majority and no second cluster, whatever is applied",
    wait: "short",
    alone: true,
    core: true,
    async run(s) {
      await s.bootstrap();
      await loseBoth(s, "a", "b");
      const text = await s.refused();
      expect(text).toMatch(said);
      expect(text).toMatch(/If most control plane nodes have lost their disks, restore a snapshot/);
      await s.refused();
      await expectNamed(s);
      expect(s.events("register")).toEqual([]);
      expect([...s.machines.voters].sort()).toEqual(names);
      expect(s.stops()).toEqual([]);
    },
  },
];
