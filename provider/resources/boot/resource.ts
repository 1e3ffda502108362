// honest_boot: one machine's user-data and shape, and its place in a rolling update. Apply does no I/O and must not fail, because
// it runs after the old machine was destroyed. Only Read contacts the cluster, once for each process, and it keeps the result in
// private state.

import { generationIn } from "../../cluster/lifecycle/boot/document.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { ApplyRequest, Context, PlanRequest, PlanResponse, Resource } from "../../terraform/framework/resource.js";
import { isUnknown, type ObjectValue } from "../../terraform/framework/value.js";
import { accessFrom, isWholeAccess } from "../shared/access.js";
import type { ClusterRunState } from "../shared/run-state.js";
import { clusterRunState } from "../shared/session.js";
import { diskIn, lostDisk, withDisk } from "./etcd-disk.js";
import { readFactsInto, storedFacts } from "./facts.js";
import { keyringProblems } from "./keyring.js";
import { hasBootstrapped, newDocument } from "./new-document.js";
import { planBoot } from "./plan.js";
import { budgetProblem, render, sourceOf, specOf, stageOutput } from "./render.js";
import { isRestoredAgain, isRestoring } from "./restore.js";
import { bootSchema } from "./schema.js";
import { bundleProblem, validateBoot } from "./validate.js";

const caGenerationChanged = (name: string): Diagnostic =>
  error(
    "ca-generation-changed",
    "CAs differ from the plan",
    `late.pki of ${name} contains the CAs of a different rotation than the plan expected, which would change the machine revision. Plan again.`,
    ["late", "pki"],
  );

/** An existing machine gets a document that permits bootstrap again. honest_barrier checks in this plan whether that is safe. */
function mayBootstrapAgain({ prior, proposed, private: held }: PlanRequest, { planned }: PlanResponse): boolean {
  if (prior === null || proposed === null || planned === null || !isWholeAccess(prior.access)) return false;
  const same = !isUnknown(planned.user_data) && planned.user_data === prior.user_data;
  return (
    !same &&
    specOf(prior).role === "control-plane" &&
    !isRestoring(prior, proposed) &&
    !hasBootstrapped(prior, proposed, storedFacts(held, proposed))
  );
}

function mayRestoreAgain({ prior, proposed, private: held }: PlanRequest, { planned }: PlanResponse): boolean {
  if (prior === null || proposed === null || planned === null || !isWholeAccess(prior.access)) return false;
  return isRestoredAgain(prior, proposed, planned, storedFacts(held, proposed));
}

const runOf = (prior: ObjectValue | null, context: Context): ClusterRunState => clusterRunState(context, accessFrom(prior ?? {}));

export const honestBoot: Resource = {
  name: "honest_boot",
  schema: bootSchema,
  importRefused:
    "the user-data that a machine was created with cannot be read back, and different user-data would replace the machine. Create the resource again with the previous spec.",

  validate: async ({ config }) => validateBoot(config),

  async plan(request, context) {
    const response = planBoot(request, context.clock.now());
    if (mayBootstrapAgain(request, response)) runOf(request.prior, context).reportPossibleBootstrap(specOf(request.prior ?? {}).name);
    if (mayRestoreAgain(request, response)) runOf(request.prior, context).reportRepeatedRestore(specOf(request.prior ?? {}).name);
    return response;
  },

  async create({ planned }: ApplyRequest) {
    const late = planned.late as ObjectValue;
    const notBundle = [...bundleProblem(planned), ...keyringProblems(planned)];
    if (notBundle.length > 0) return { state: null, diagnostics: notBundle };
    if (generationIn(late.pki) !== planned.authorities) return { state: null, diagnostics: [caGenerationChanged(specOf(planned).name)] };
    const data = render(planned, late, planned.born === true, sourceOf(planned));
    const problem = budgetProblem(planned, data);
    if (problem.length > 0) return { state: null, diagnostics: problem };
    const made = { user_data: data.text, user_data_bytes: data.bytes, boot_stage: stageOutput(planned) };
    return { state: { ...planned, ...made, etcd_disk: diskIn(late), late_seen: { ...late } } };
  },

  async read({ state, private: held }, context) {
    const { lost_disk: _, ...before } = held;
    const lost = lostDisk(state, context);
    // Without complete access settings, the cluster cannot be read.
    if (!isWholeAccess(state.access)) return { state, private: { ...before, ...lost } };
    const read = await readFactsInto(state, before, context);
    return { ...read, private: { ...read.private, ...lost } };
  },

  async update({ prior, planned, config, private: held }) {
    const late = planned.late as ObjectValue;
    const state = { ...planned, late_seen: { ...late } };
    if (prior === null || !isUnknown(planned.user_data)) return { state };
    // A restore uses all current inputs. Otherwise only the disk was unknown at plan time.
    const from = isRestoring(prior, planned) ? late : withDisk(prior, planned);
    const { values } = newDocument(prior, { ...planned, born: config.born ?? null }, from, storedFacts(held, planned));
    return {
      state: {
        ...state,
        etcd_disk: values.etcd_disk ?? null,
        user_data: values.user_data ?? null,
        user_data_bytes: values.user_data_bytes ?? null,
        boot_stage: values.boot_stage ?? null,
      },
    };
  },

  async delete() {
    return { state: null };
  },
};
