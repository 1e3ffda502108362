// States of the resource types of hosted control planes, which no fake cluster can create. The provider plans them in process.
import { writeFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { loadProvider } from "../../../provider/provider.js";
import { type ObjectValue, unknownAsNull } from "../../../provider/terraform/framework/value.js";
import { specOf } from "../../support/fixtures/blueprint.js";
import { blanked, filled, type KeptObject, keptHostedObjects, mapTexts } from "../../support/fixtures/kept-state.js";
import { hostedInput, managementAccess, shardOn } from "../../support/hosted/specs.js";
import { errorsIn, runningCluster, vendors } from "../../support/spec-changes/planner.js";

async function plan(type: string, prior: ObjectValue | null, given: ObjectValue) {
  const { attributes = {} } = (await loadProvider()).resources.find(({ name }) => name === type)?.schema ?? {};
  const inputs = Object.entries(given).filter(([name]) => attributes[name]?.computed !== true);
  const vendor = (await vendors())(type);
  return vendor.plan({ type, prior, config: await vendor.config(type, Object.fromEntries(inputs)), private: {} });
}

describe.each(keptHostedObjects())("a state of $type", (kept) => {
  it("holds no key, and today's provider keeps the resource", async () => {
    expect(JSON.stringify(kept)).not.toContain("-----BEGIN");
    const { type, schema_version, attributes } = filled(kept, "demo") as KeptObject;
    const prior = await (await vendors())(type).upgrade(type, attributes, schema_version);
    const { replace, diagnostics } = await plan(type, prior, attributes);
    expect([replace, errorsIn(diagnostics)]).toEqual([false, []]);
  });
});

it.skipIf(process.env.HONEST_PAAS_KEEP_STATE === undefined)("is regenerated (skipped: HONEST_PAAS_KEEP_STATE names no file)", async () => {
  const inventory = await runningCluster(specOf(hostedInput("local", { move: { from: "dedicated" } })));
  const attributesOf = (name: string): ObjectValue => inventory[name]?.current?.attributes ?? {};
  const { cluster, version, endpoint_name, endpoint_address, access } = attributesOf("move");
  const { uid, sa_pub, bundle } = attributesOf("pki");
  const adoption = {
    cluster,
    version,
    endpoint_name,
    endpoint_address,
    access,
    old_access: access,
    uid,
    sa_pub,
    cert_names: ["192.0.2.10"],
    pod_ipv4_cidr: "10.244.0.0/16",
    service_ipv4_cidr: "10.96.0.0/16",
    namespace: "hcp-one-demo",
    konnectivity_port: 8132,
  } as ObjectValue;
  const created = async (type: string, config: ObjectValue) => ({
    type,
    schema_version: await (await vendors())(type).schemaVersion(type),
    attributes: unknownAsNull((await plan(type, null, config)).planned),
  });
  const objects = [
    ...["hosted/one/slot", "hosted/one/control-plane", "move"].map((name) => {
      const { type, schema_version, attributes } = inventory[name]?.current ?? {};
      return { type, schema_version, attributes };
    }),
    await created("honest_shard", shardOn("local")),
    await created("honest_adoption", adoption),
  ];
  // Only the cluster's own keys have placeholders, so they stand in for the management cluster's.
  const { ca_bundle, client_ca_key } = managementAccess();
  const own = { [ca_bundle]: String(attributesOf("pki").client_ca_cert), [client_ca_key]: String(attributesOf("pki").client_ca_key) };
  const state = mapTexts(objects, (text) => (Object.hasOwn(own, text) ? String(own[text]) : text));
  const file = new URL(`../../support/states/hosted/${process.env.HONEST_PAAS_KEEP_STATE}`, import.meta.url);
  writeFileSync(file, `${JSON.stringify(blanked(state, String(bundle)), null, 1)}\n`);
});
