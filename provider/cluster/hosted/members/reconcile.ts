// Brings a hosted control plane to its desired state. Every step starts from what the management cluster has, so an apply that was
// interrupted continues where it stopped.
import { type MemberLetter, memberName } from "../../../../constructs/spec/hosted-names.js";
import { specAs, statusAs } from "../../../clients/kube/kinds.js";
import { keyOf, secret } from "../../../clients/kube/object.js";
import { isNotFound, type Outcome, ok, withContext } from "../../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../../clients/kube/poll.js";
import { record, string } from "../../lifecycle/facts/node-status.js";
import { freshReports } from "../../lifecycle/facts/read.js";
import { waitOptions } from "../../lifecycle/membership/operation.js";
import type { ControlPlaneInput } from "./input.js";
import { memberObjects } from "./layout.js";
import { commonObjects, type Revision, serviceObject, settingsObject, statefulSetObject } from "./objects.js";
import { describeUnready, type MemberState, readMembers } from "./observe.js";
import { applyAll, awaitMembers, inOrder, type Operation, retrying, type Step } from "./operation.js";
import { deleteMember, deleteSources } from "./remove.js";
import { routeApi } from "./route.js";
import { takeSnapshot } from "./snapshot.js";
import { expandVolumes, retainVolumes } from "./volumes.js";

export interface Reconciling extends Operation<ControlPlaneInput> {
  readonly revision: Revision;
  /** Upgrade without a snapshot. */
  readonly skipSnapshot: boolean;
}

const applyMembers = (
  operation: Reconciling,
  letters: readonly MemberLetter[],
  existing: readonly MemberState[],
): Promise<Outcome<unknown>> =>
  applyAll(
    operation,
    letters.map((letter) => {
      const claims = specAs("StatefulSet", existing.find((member) => member.letter === letter)?.statefulSet).volumeClaimTemplates;
      return statefulSetObject(operation.input, letter, operation.revision, claims);
    }),
  );

const wantedOf = ({ input }: Reconciling, members: readonly MemberState[]) =>
  members.filter(({ letter }) => input.letters.includes(letter));

/** `updated`: those that must run the new revision by then. */
const awaitReady = (operation: Reconciling, updated: readonly MemberLetter[] = []): Promise<Outcome<unknown>> =>
  awaitMembers(operation, "waiting for the members", (members) => {
    const old = members.filter(({ letter, revision }) => updated.includes(letter) && revision !== operation.revision.revision);
    return describeUnready(wantedOf(operation, members)) || old.map(({ name }) => `${name}: it runs the previous revision`).join("; ");
  });

/** Ends the pod if it runs another revision. A serving one only by eviction, and only while all others serve. */
function restart(operation: Reconciling, letter: MemberLetter, force: boolean): Promise<Outcome<unknown>> {
  const { client, signal, input } = operation;
  return poll(
    async () => {
      const members = await readMembers(client, input, { signal });
      if (!members.ok) return members;
      const { pod, revision, statefulSet } = members.value.find((member) => member.letter === letter) ?? {};
      // Until the controller has seen the new template, it would create another pod from the old one.
      const observed = statusAs("StatefulSet", statefulSet).observedGeneration ?? 0;
      if (observed < (statefulSet?.metadata.generation ?? 0)) return ok(notYet("the StatefulSet controller has not seen the update"));
      if (!pod || pod.metadata.deletionTimestamp || revision === operation.revision.revision) return ok(done(undefined));
      const others = force ? "" : describeUnready(members.value.filter((member) => member.letter !== letter));
      if (others) return ok(notYet(others));
      const { name, namespace, uid } = pod.metadata;
      const eviction = {
        apiVersion: "policy/v1",
        kind: "Eviction",
        metadata: { name, namespace },
        deleteOptions: { preconditions: { uid } },
      };
      const ended = await (force ? client.delete(keyOf(pod), { signal }) : client.post(keyOf(pod), "eviction", eviction, { signal }));
      return ended.ok || isNotFound(ended.failure) ? ok(done(undefined)) : ended;
    },
    waitOptions(operation, `restarting ${memberName(input.cluster, input.shard, letter)}`),
  );
}

/**
 * Members that do not serve go first and together: the update may be their repair, and none may become ready without the others. In a
 * restore that is all of them. The rest go one at a time.
 */
function updateSteps(operation: Reconciling, members: readonly MemberState[]): { readonly first: Step[]; readonly rest: Step[] } {
  const { revision } = operation.revision;
  const outdated = wantedOf(operation, members).filter((member) => member.revision !== revision || member.templateRevision !== revision);
  const isRestore = operation.input.restoreSource !== null;
  const down = outdated.filter(({ unready }) => isRestore || unready !== null).map(({ letter }) => letter);
  const serving = outdated.map(({ letter }) => letter).filter((letter) => !down.includes(letter));
  const others = operation.input.letters.filter((letter) => !serving.includes(letter));
  return {
    first: [
      () => applyMembers(operation, others, members),
      ...down.map((letter) => () => restart(operation, letter, true)),
      () => awaitReady(operation, down),
    ],
    rest: serving.flatMap((letter) => [
      () => applyMembers(operation, [letter], members),
      () => restart(operation, letter, false),
      () => awaitReady(operation, [letter]),
    ]),
  };
}

/** An agent that the settings no longer list takes its member out of etcd; the others do that for one that is down. Those go first. */
function shrinkSteps(operation: Reconciling, surplus: readonly MemberState[], listed: readonly MemberLetter[]): readonly Step[] {
  const { client, input } = operation;
  const rank = ({ letter, unready }: MemberState): number => (!listed.includes(letter) ? 0 : unready === null ? 2 : 1);
  const ordered = [...surplus].reverse().sort((a, b) => rank(a) - rank(b));
  return ordered.flatMap(({ letter, name }, n) => {
    const staying = [...input.letters, ...ordered.slice(n + 1).flatMap((one) => (listed.includes(one.letter) ? one.letter : []))];
    const blocker = (members: readonly MemberState[]): string => {
      const nodes = wantedOf(operation, members).flatMap(({ report }) => report ?? []);
      const [newest] = freshReports({ nodes, lease: undefined, marker: undefined, at: client.now() });
      if (newest === undefined) return "no member reports on etcd";
      return newest.members.some((member) => member.name === name) ? "etcd still lists it" : "";
    };
    return [
      () => applyAll(operation, [settingsObject(input, staying)]),
      () => awaitMembers(operation, `removing ${name}`, blocker),
      () => deleteMember(operation, letter),
    ];
  });
}

/** Of the members with a StatefulSet, those that the settings list. One that an interrupted apply has taken out must not join again. */
async function listedLetters(operation: Reconciling, members: readonly MemberState[]): Promise<Outcome<readonly MemberLetter[]>> {
  const { client, signal, input } = operation;
  const found = await retrying(operation, "reading the settings", () =>
    client.get(secret(memberObjects.settings, input.namespace), { signal }),
  );
  if (!found.ok) return found;
  const text = string(record(found.value?.data)["settings.json"]);
  const names = text === null ? null : record(record(JSON.parse(Buffer.from(text, "base64").toString())).members);
  return ok(members.filter(({ name }) => names === null || name in names).map(({ letter }) => letter));
}

/** For a control plane whose restart has to wait. Its members stay as they are. */
export async function applySettings(operation: Reconciling, members: readonly MemberState[]): Promise<Outcome<unknown>> {
  const listed = await listedLetters(operation, members);
  return listed.ok ? applyAll(operation, [settingsObject(operation.input, listed.value)]) : listed;
}

async function snapshotBeforeUpgrade(operation: Reconciling, members: readonly MemberState[]): Promise<Outcome<unknown>> {
  const { input, skipSnapshot } = operation;
  const isFirstStep = members.length > 0 && members.every(({ version }) => version !== input.version);
  if (!isFirstStep || skipSnapshot || input.restoreSource !== null) return ok(undefined);
  const taken = await takeSnapshot(operation, members);
  return taken.ok
    ? taken
    : withContext(taken.failure, `the upgrade has not begun (HONEST_PAAS_NO_SNAPSHOT=${input.cluster} skips the snapshot)`);
}

/**
 * A new control plane starts as one member and then grows. Started together, the first member's volume could queue behind the others', and
 * the hundreds of writes of its first start would each wait for a second voter that is starting too.
 */
const startFirst = (operation: Reconciling): readonly Step[] => [
  () => applyMembers(operation, ["a"], []),
  () => awaitMembers(operation, "waiting for the first member", describeUnready),
];

/** `members`: as read before. */
export async function reconcile(operation: Reconciling, members: readonly MemberState[]): Promise<Outcome<unknown>> {
  const { input, revision } = operation;
  const listed = await listedLetters(operation, members);
  if (!listed.ok) return listed;
  const letters = [...new Set([...input.letters, ...listed.value])];
  const services = input.letters.map((letter) => serviceObject(input, letter));
  const prepare = () => applyAll(operation, [...commonObjects(input), ...revision.objects, settingsObject(input, letters), ...services]);
  const missing = input.letters.filter((letter) => !members.some((member) => member.letter === letter));
  const present = [...missing, ...members.map(({ letter }) => letter)];
  const route = () => routeApi(operation, input.mayBootstrap ? ["a"] : present);
  // The move decides when a member joins, and nothing is restarted during it.
  if (input.move !== null) return inOrder([prepare, route, () => applyMembers(operation, missing, members)]);
  const { first, rest } = updateSteps(operation, members);
  const surplus = members.filter(({ letter }) => !input.letters.includes(letter));
  return inOrder([
    prepare,
    route,
    () => snapshotBeforeUpgrade(operation, members),
    // They hold data from before the restore, and would go on serving it.
    ...(input.restoreSource === null
      ? []
      : surplus.map(
          ({ letter }) =>
            () =>
              deleteMember(operation, letter),
        )),
    ...(input.mayBootstrap && members.length === 0 ? startFirst(operation) : []),
    ...first,
    ...(input.restoreSource === null ? shrinkSteps(operation, surplus, listed.value) : []),
    ...(surplus.length > 0 || input.mayBootstrap ? [() => routeApi(operation, input.letters)] : []),
    ...rest,
    // From here on, an empty volume can only join.
    () => applyAll(operation, [settingsObject({ ...input, mayBootstrap: false, restoreSource: null }, input.letters)]),
    () => retainVolumes(operation),
    // A claim that replaced a lost one has the size of the StatefulSet's template, which cannot change.
    () => expandVolumes(operation),
    () => deleteSources(operation, [revision.document, revision.code]),
  ]);
}
