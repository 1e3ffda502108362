// States of earlier versions: today's provider reads each of them and wants nothing. How the next one is added is told in
// docs/decisions/0037-state-fixtures.md.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import type { Inventory } from "../../../provider/composite/instance.js";
import { loadProvider } from "../../../provider/provider.js";
import { version } from "../../../provider/version.js";
import { blanked, filled, keptHostedObjects, keptStates, mapTexts, readKept } from "../../support/fixtures/kept-state.js";
import { blocks, type Managed, managed } from "./fixture.js";

let m: Managed;
afterEach(async () => {
  await m?.close();
});

interface TfState {
  readonly resources: readonly {
    readonly type: string;
    readonly instances: readonly {
      readonly schema_version: number;
      readonly attributes: { readonly inventory: string; readonly name: string };
    }[];
  }[];
}
const instancesOf = (state: unknown) =>
  (state as TfState).resources.flatMap(({ type, instances }) => instances.map((one) => ({ type, ...one })));
const objectsOf = (state: unknown) =>
  instancesOf(state).flatMap(({ attributes }) =>
    Object.entries((JSON.parse(attributes.inventory) as { readonly objects: Inventory }).objects).flatMap(([name, { current }]) =>
      current ? [{ name, ...current }] : [],
    ),
  );

/** Every type with the version of its schema, outside and inside of inventories. */
const versionsIn = (state: unknown): readonly string[] => [
  ...new Set([...instancesOf(state), ...objectsOf(state)].map(({ type, schema_version }) => `${type} ${schema_version}`)),
];

/** As of a kit with another agent, which every older one is: its cluster-wide parts are brought up to date. */
const ofOtherAgent = (text: string): string => text.replace(/(\\"(?:core_version|agent_sha256)\\":\\")[0-9a-f]+/g, "$1older");

describe.each(keptStates())("a state of %s", (file) => {
  it("holds no key", () => {
    const texts: string[] = [];
    mapTexts(readKept(file).state, (text) => {
      texts.push(text);
      return text;
    });
    expect(texts.filter((text) => /-----BEGIN|^LS0tLS1CRUdJTi|^H4sI/.test(text))).toEqual([]);
    expect(texts).toEqual(expect.arrayContaining(["{{ca_key}}", "{{token_seed}}", "{{user_data}}"]));
  });

  it("is read by today's provider, which installs its agent, records new settings and replaces nothing, though the API is unreachable", async () => {
    const { wanted, state } = readKept(file);
    const whole = filled(state, "demo");
    m = await managed();
    m.want(wanted);
    for (const { type, name, attributes } of objectsOf(whole)) {
      const id = String(attributes.id);
      if (type === "honest_local_machine")
        m.cloud.cluster.start({
          id,
          name: String(attributes.name),
          role: name.startsWith("cp/") ? "control-plane" : "worker",
          release: "",
        });
      else if (type.startsWith("honest_local_")) m.cloud.objects.set(id, type);
    }
    await m.w.init();
    writeFileSync(join(m.w.dir, "terraform.tfstate"), ofOtherAgent(JSON.stringify(whole)));
    const { json, text } = await m.w.plan();
    // honest_boot records settings for later machines in place
    expect(
      blocks(json).filter((block) => !/^update \S+\/boot$/.test(block)),
      text,
    ).toEqual(["update barrier"]);
    const changed = (json.resource_changes ?? []).filter(({ change }) => change.actions.join() !== "no-op");
    const bootUpdated = blocks(json).some((block) => block.startsWith("update group/"));
    expect(changed.map(({ address, change }) => `${change.actions.join()} ${address}`)).toEqual([
      "update honest_cluster.this",
      ...(bootUpdated ? ["update honest_node_group.workers"] : []),
    ]);
    expect(text.replace(/\s+/g, " ")).toContain("does not answer");
    expect(text).not.toContain("Error:");
  });
});

it("every type has a state of its schema's version", async () => {
  const { resources } = await loadProvider();
  const hosted = keptHostedObjects().map(({ type, schema_version }) => `${type} ${schema_version}`);
  const kept = [...keptStates().flatMap((file) => versionsIn(readKept(file).state)), ...hosted];
  expect(kept).toEqual(expect.arrayContaining(resources.map(({ name, schema }) => `${name} ${schema.version}`)));
});

it.skipIf(process.env.HONEST_PAAS_KEEP_STATE === undefined)("is regenerated (skipped: HONEST_PAAS_KEEP_STATE names no file)", async () => {
  m = await managed();
  await m.w.init();
  const wanted = {
    cluster: {
      control_plane: { replicas: 3, zones: ["a", "b", "c"] },
      access_config: { admin_groups: ["ops"] },
      autoscaler: {},
      addons: { settings: { manifest: "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: settings, namespace: default }\n" } },
    },
    groups: {
      workers: {
        scaling_config: { desired_size: 2, max_size: 4 },
        autoscaling: { enabled: true },
        labels: { tier: "web" },
        node_repair_config: { enabled: true },
      },
    },
  };
  m.want(wanted);
  await m.w.apply();
  await m.w.run(["refresh", "-no-color", "-input=false"]);
  const state = JSON.parse((await m.w.run(["state", "pull"])).stdout) as TfState;
  const pki = objectsOf(state).find(({ type }) => type === "honest_pki");
  const { iaas } = (await m.state("honest_cluster.this")) as { readonly iaas: object };
  const kept = {
    kit: version,
    wanted: { ...wanted, cluster: { ...wanted.cluster, iaas } },
    state: blanked(state, String(pki?.attributes.bundle)),
  };
  writeFileSync(
    new URL(`../../support/states/${process.env.HONEST_PAAS_KEEP_STATE}`, import.meta.url),
    `${JSON.stringify(kept, null, 1)}\n`,
  );
});
