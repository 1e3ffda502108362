// Reads all addons of a cluster with one request for each kind, however many addons and objects there are.
import { createHash } from "node:crypto";
import type { CallOptions, KubeClient } from "../../clients/kube/client.js";
import { describeKey, identityOf, type KubeObject, keyOf } from "../../clients/kube/object.js";
import { isNotFound, type Outcome, ok } from "../../clients/kube/outcome.js";
import { hasHealth, healthIssue } from "./health.js";
import { addonLabel, storedName } from "./names.js";
import { type AddonRecord, readRecords } from "./record.js";

export interface Survey {
  readonly records: readonly AddonRecord[];
  /** The objects that have an addon's label, by identity. Those without a health have only their metadata. */
  readonly live: ReadonlyMap<string, KubeObject>;
}

/** The values of aws_eks_addon. */
export type AddonStatus = "ACTIVE" | "DEGRADED" | "CREATING" | "CREATE_FAILED" | "UPDATING" | "UPDATE_FAILED";

export interface AddonHealth {
  readonly status: AddonStatus;
  readonly issues: readonly string[];
}

/**
 * A digest of the addon's entry in managedFields. The server removes a field from that entry when another manager changes or deletes it.
 * While the digest stays the same there is therefore no drift, whatever else happens to the object.
 */
export function ownedFields({ metadata }: KubeObject, addon: string): string {
  const entry = metadata.managedFields?.find(({ manager, operation }) => manager === storedName(addon) && operation === "Apply");
  const text = JSON.stringify([metadata.uid, metadata.deletionTimestamp, entry?.time, entry?.fieldsV1]);
  return createHash("sha256").update(text).digest("hex").slice(0, 16);
}

export async function surveyAddons(client: KubeClient, call: CallOptions): Promise<Outcome<Survey>> {
  const records = await readRecords(client, call);
  if (!records.ok) return records;
  const kinds = new Map(records.value.flatMap(({ objects }) => objects).map((key) => [`${key.apiVersion}/${key.kind}`, key]));
  const lists = await Promise.all(
    [...kinds.values()].map(async (key) => {
      const list = await client.list(key.apiVersion, key.kind, { ...call, labelSelector: addonLabel, metadataOnly: !hasHealth(key) });
      // The drift check asks for each object that is missing here, and reports why it cannot be read.
      return !list.ok && list.failure.kind === "status" && (!hasHealth(key) || isNotFound(list.failure)) ? ok([]) : list;
    }),
  );
  const live = new Map<string, KubeObject>();
  for (const list of lists) {
    if (!list.ok) return list;
    for (const object of list.value) live.set(identityOf(keyOf(object)), object);
  }
  return ok({ records: records.value, live });
}

export function addonHealth({ phase, installed, failed, objects }: AddonRecord, live: Survey["live"]): AddonHealth {
  const issues = objects.filter(hasHealth).flatMap((key) => {
    const object = live.get(identityOf(key));
    if (object) return healthIssue(object) ?? [];
    return key.kind === "Job" ? [] : [`${describeKey(key)}: missing`];
  });
  if (phase === "complete") return { status: issues.length > 0 ? "DEGRADED" : "ACTIVE", issues };
  if (installed) return { status: failed ? "UPDATE_FAILED" : "UPDATING", issues };
  return { status: failed ? "CREATE_FAILED" : "CREATING", issues };
}
