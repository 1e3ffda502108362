// Deletes members, or the whole control plane, from the management cluster.
import { type MemberLetter, memberLetters, memberName, memberObject } from "../../../../constructs/spec/hosted-names.js";
import { configMap, describeKey, keyOf, type ObjectKey, secret } from "../../../clients/kube/object.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";
import { memberObjects, revisionLabel } from "./layout.js";
import { commonObjects } from "./objects.js";
import { inOrder, type Operation, retrying } from "./operation.js";
import { deleteVolumes } from "./volumes.js";

const deleteAll = (operation: Operation, keys: readonly ObjectKey[]): Promise<Outcome<unknown>> =>
  inOrder(
    keys.map(
      (key) => () => retrying(operation, `deleting ${describeKey(key)}`, () => operation.client.delete(key, { signal: operation.signal })),
    ),
  );

function deleteMembers(operation: Operation, letters: readonly MemberLetter[]): Promise<Outcome<unknown>> {
  const keys = (apiVersion: string, kind: string) =>
    letters.map((letter) => ({ apiVersion, kind, name: memberObject(letter), namespace: operation.input.namespace }));
  return inOrder([
    () => deleteAll(operation, keys("apps/v1", "StatefulSet")),
    () => deleteVolumes(operation, letters),
    () => deleteAll(operation, keys("v1", "Service")),
  ]);
}

/** For a member that etcd no longer lists. */
export function deleteMember(operation: Operation, letter: MemberLetter): Promise<Outcome<unknown>> {
  const { client, signal, input } = operation;
  const data = { [memberName(input.cluster, input.shard, letter)]: null };
  return inOrder([
    () => deleteMembers(operation, [letter]),
    () =>
      retrying(operation, "deleting its report", () =>
        client.patch(configMap(memberObjects.reports, input.namespace), { data }, { signal }),
      ),
  ]);
}

/** Deletes the documents, which hold keys, and the agent's code of all revisions but the named ones. */
export function deleteSources(operation: Operation, kept: readonly string[]): Promise<Outcome<unknown>> {
  const { client, signal, input } = operation;
  const scope = { signal, namespace: input.namespace, labelSelector: revisionLabel, metadataOnly: true };
  return inOrder(
    ["Secret", "ConfigMap"].map((kind) => async () => {
      const found = await retrying(operation, "listing earlier revisions", () => client.list("v1", kind, scope));
      return found.ok ? deleteAll(operation, found.value.filter(({ metadata }) => !kept.includes(metadata.name)).map(keyOf)) : found;
    }),
  );
}

export async function deleteControlPlane(operation: Operation): Promise<Outcome<void>> {
  const { input } = operation;
  const deleted = await inOrder([
    () => deleteMembers(operation, memberLetters),
    () => deleteSources(operation, []),
    () => deleteAll(operation, [secret(memberObjects.settings, input.namespace), ...commonObjects(input).map(keyOf)]),
  ]);
  return deleted.ok ? ok(undefined) : deleted;
}
