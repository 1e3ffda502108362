// honest_hosted_control_plane called directly, in a namespace like a slot's, and reached at its node port. Without Terraform, a load
// balancer and machines, a test of the members costs little more than the members.
import { expect, vi } from "vitest";
import { hostedNamespace, type MemberLetter, slotServices } from "../../../constructs/spec/hosted-names.js";
import type { Access } from "../../../provider/clients/kube/access.js";
import { connect, type KubeClient } from "../../../provider/clients/kube/client.js";
import { createPki } from "../../../provider/clients/pki/create.js";
import { issueClient } from "../../../provider/clients/pki/issue.js";
import { podName } from "../../../provider/cluster/hosted/members/layout.js";
import { type MemberState, readMembers } from "../../../provider/cluster/hosted/members/observe.js";
import { applyAll, retrying } from "../../../provider/cluster/hosted/members/operation.js";
import type { ShardSettings } from "../../../provider/cluster/hosted/shard/settings.js";
import {
  namespaceObject,
  nodePortOf,
  policyObject,
  quotaObject,
  serviceObjects,
} from "../../../provider/cluster/hosted/shard/slot-objects.js";
import type { Claim } from "../../../provider/cluster/hosted/shard/slots.js";
import { honestHostedControlPlane as resource } from "../../../provider/resources/hosted-control-plane/resource.js";
import { operationOptions } from "../../../provider/resources/shared/session.js";
import { proposePlan } from "../../../provider/terraform/framework/plan.js";
import type { Private } from "../../../provider/terraform/framework/resource.js";
import type { ObjectValue } from "../../../provider/terraform/framework/value.js";
import { testContext } from "../fixtures/context.js";
import { bundleText, controlPlaneConfig } from "./control-plane-config.js";
import type { Management } from "./management.js";

export const patiently = { timeout: 420_000, interval: 2_000 };

export interface Members {
  readonly namespace: string;
  /** The gateway's address and the API's node port. */
  readonly access: Access;
  readonly client: KubeClient;
  /** Merges `attributes` into the configuration, applies it, and expects an empty plan. */
  apply(attributes: ObjectValue): Promise<void>;
  read(): Promise<readonly MemberState[]>;
  /** Waits until this many members serve, and each reports that many answering voters. */
  whole(count: number): Promise<void>;
  /** The named annotation of each member's report. */
  notes<T>(name: string): Promise<readonly T[]>;
  /** kubectl in the namespace. */
  kubectl(...args: string[]): Promise<string>;
  loseVolumes(...letters: MemberLetter[]): Promise<void>;
  close(): Promise<void>;
}

/** Repeats a call that fails: the management cluster has one API server, which a busy host makes unready for moments. */
export const kubectlIn = (management: Management, namespace: string, ...args: string[]): Promise<string> =>
  vi.waitFor(() => management.cluster.kubectl("-n", namespace, ...args), { timeout: 120_000, interval: 3_000 });

/** Deletes claims and pods. The StatefulSets then create empty ones. */
export async function loseVolumes(management: Management, namespace: string, letters: readonly MemberLetter[]): Promise<void> {
  const remove = (kind: string, prefix: string) =>
    kubectlIn(management, namespace, "delete", kind, "--wait=false", ...letters.map((letter) => prefix + podName(letter)));
  const claims = () => kubectlIn(management, namespace, "get", "pvc", "-o", "jsonpath={.items[*].metadata.uid}");
  const before = (await claims()).split(" ");
  await remove("pvc", "etcd-");
  await remove("pod", "");
  await expect
    .poll(async () => (await claims()).split(" ").filter((uid) => uid && !before.includes(uid)), patiently)
    .toHaveLength(letters.length);
}

export async function membersIn(management: Management, name: string): Promise<Members> {
  const barrier = management.attributes("honest_barrier");
  const host = connect(barrier.access as Access, { issue: issueClient });
  const pki = createPki(name, 87_600);
  const place = { cluster: name, shard: "test", namespace: hostedNamespace("test", name), portSet: 0 } as const;
  const { namespace } = place;
  const kubectl = (...args: string[]) => kubectlIn(management, namespace, ...args);
  const claim = { ...place, uid: pki.uid, moving: false } as unknown as Claim;
  const shard = { cidr: management.cidr, api_port: 6443, egress_cidrs: [] } as unknown as ShardSettings;
  const context = testContext({ log: (_, message) => process.env.HONEST_VERBOSE && console.log(new Date().toISOString(), message) });
  const operation = { ...operationOptions(context, 3_600_000, {}), client: host, input: place };
  const slot = [quotaObject(namespace, "small"), policyObject(claim, shard), ...serviceObjects(claim, {})];
  for (const objects of [[namespaceObject(claim)], slot]) expect(await applyAll(operation, objects)).toMatchObject({ ok: true });
  const port = nodePortOf(JSON.parse(await kubectl("get", "service", slotServices.api, "-o", "json")));
  let config = controlPlaneConfig({
    cluster: name,
    shard: place.shard,
    namespace,
    management: barrier.access as ObjectValue,
    volume_gib: 2,
    born: false,
    pki: bundleText(pki),
  });
  const access: Access = {
    endpoint: `https://${Object.values(barrier.members as object)[0]}:${port}`,
    server_name: String(config.endpoint_name),
    ca_bundle: pki.ca.cert,
    client_ca_cert: pki.clientCa.cert,
    client_ca_key: pki.clientCa.key,
  };
  const client = connect(access, { issue: issueClient });
  let state = null as ObjectValue | null;
  let held = {} as Private;

  async function plan(): Promise<ObjectValue> {
    if (state) ({ state, private: held = {} } = await resource.read({ state, private: held }, context));
    const response = await resource.plan?.(
      { prior: state, config, proposed: proposePlan(resource.schema, config, state), private: held },
      context,
    );
    expect(response?.diagnostics?.filter(({ severity }) => severity === "error")).toEqual([]);
    return response?.planned ?? {};
  }
  async function read(): Promise<readonly MemberState[]> {
    const found = await retrying(operation, "reading the members", () => readMembers(host, place, {}));
    if (!found.ok) throw new Error(found.failure.message);
    return found.value;
  }
  const notes = async (note: string) =>
    (await read()).map(({ report }) => JSON.parse(report?.metadata.annotations?.[`honest-paas.dev/${note}`] ?? "{}"));

  return {
    namespace,
    access,
    client,
    read,
    notes,
    kubectl,
    async apply(attributes) {
      config = { ...config, ...attributes };
      const planned = await plan();
      const response = await resource.create({ prior: state, planned, config, private: held }, context);
      const said = (response.diagnostics ?? []).map(({ summary, detail }) => `${summary}: ${detail}`);
      if (said.length > 0) throw new Error(said.join("\n"));
      state = response.state;
      held = response.private ?? {};
      config = { ...config, born: true };
      expect((await plan()).revision).toBe(state?.revision);
    },
    async whole(count) {
      const voters = async () =>
        (await notes("etcd")).map(({ members = [] }) => members.map((one: Record<string, boolean>) => one.answers && !one.learner));
      await expect.poll(async () => (await read()).map(({ unready }) => unready), patiently).toEqual(Array(count).fill(null));
      await expect.poll(voters, patiently).toEqual(Array(count).fill(Array(count).fill(true)));
    },
    loseVolumes: (...letters) => loseVolumes(management, namespace, letters),
    async close() {
      await Promise.all([client.close(), host.close()]);
      const deleted = await resource.delete({ prior: state ?? { ...config, port_set: 0 }, private: held }, context);
      expect(deleted.diagnostics ?? []).toEqual([]);
      const volumes = JSON.parse(await kubectl("get", "pv", "-o", "json")).items as {
        metadata: { name: string };
        spec: { claimRef?: { namespace: string } };
      }[];
      // those of lost claims, which the slot would delete
      for (const { metadata } of volumes.filter(({ spec }) => spec.claimRef?.namespace === namespace))
        await kubectl("patch", "pv", metadata.name, "-p", '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}');
      await kubectl("delete", "namespace", namespace);
    },
  };
}
