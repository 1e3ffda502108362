// honest_boot: one machine's user-data and shape, and its place in a rolling update. Apply does no I/O and must not fail, because
// it runs after the old machine was destroyed. Only Read contacts the cluster, once for each process, and it keeps the result in
// private state.

import { generationIn } from "../../cluster/lifecycle/boot/document.js";
import { defineResource } from "../../terraform/framework/define.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { ApplyRequest, PlanRequest, PlanResponse, Resource } from "../../terraform/framework/resource.js";
import { isUnknown } from "../../terraform/framework/value.js";
import { accessFrom, isWholeAccess } from "../shared/access.js";
import { clusterRunState } from "../shared/session.js";
import { diskIn, lostDisk, withDisk } from "./etcd-disk.js";
import { readFactsInto, storedFacts } from "./facts.js";
import { keyringProblems } from "./keyring.js";
import { hasBootstrapped, newDocument } from "./new-document.js";
import { planBoot } from "./plan.js";
import { budgetProblem, render, sourceOf, stageOutput } from "./render.js";
import { isRestoredAgain, isRestoring } from "./restore.js";
import type { Boot } from "./schema.js";
import { bootSchema, lateOf, specOf } from "./schema.js";
import { bundleProblem, validateBoot } from "./validate.js";

const caGenerationChanged = (name: string): Diagnostic =>
  error(
    "ca-generation-changed",
    "CAs differ from the plan",
    `late.pki of ${name} contains the CAs of a different rotation than the plan expected, which would change the machine revision. Plan again.`,
    ["late", "pki"],
  );

/** An existing machine gets a document that permits bootstrap again. honest_barrier checks in this plan whether that is safe. */
function mayBootstrapAgain({ prior, proposed, private: held }: PlanRequest<Boot>, { planned }: PlanResponse<Boot>): boolean {
  if (prior === null || proposed === null || planned === null || !isWholeAccess(prior.access)) return false;
  const same = !isUnknown(planned.user_data) && planned.user_data === prior.user_data;
  return (
    !same &&
    specOf(prior).role === "control-plane" &&
    !isRestoring(prior, proposed) &&
    !hasBootstrapped(prior, proposed, storedFacts(held, proposed))
  );
}

function mayRestoreAgain({ prior, proposed, private: held }: PlanRequest<Boot>, { planned }: PlanResponse<Boot>): boolean {
  if (prior === null || proposed === null || planned === null || !isWholeAccess(prior.access)) return false;
  return isRestoredAgain(prior, proposed, planned, storedFacts(held, proposed));
}

export const honestBoot: Resource = defineResource({
  name: "honest_boot",
  schema: bootSchema,
  importRefused:
    "the user-data that a machine was created with cannot be read back, and different user-data would replace the machine. Create the resource again with the previous spec.",

  validate: async ({ config }) => validateBoot(config),

  async plan(request, context) {
    const response = planBoot(request, context.clock.now());
    const { prior } = request;
    if (prior && mayBootstrapAgain(request, response))
      clusterRunState(context, accessFrom(prior)).reportPossibleBootstrap(specOf(prior).name);
    if (prior && mayRestoreAgain(request, response)) clusterRunState(context, accessFrom(prior)).reportRepeatedRestore(specOf(prior).name);
    return response;
  },

  async create({ planned }: ApplyRequest<Boot>) {
    const late = lateOf(planned);
    const notBundle = [...bundleProblem(planned), ...keyringProblems(planned)];
    if (notBundle.length > 0) return { state: null, diagnostics: notBundle };
    if (generationIn(late.pki) !== planned.authorities) return { state: null, diagnostics: [caGenerationChanged(specOf(planned).name)] };
    const data = render(planned, late, planned.born === true, sourceOf(planned));
    const problem = budgetProblem(planned, data);
    if (problem.length > 0) return { state: null, diagnostics: problem };
    const made: Partial<Boot> = { user_data: data.text, user_data_bytes: data.bytes, boot_stage: stageOutput(planned) };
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
    const late = lateOf(planned);
    const state: Boot = { ...planned, late_seen: { ...late } };
    if (prior === null || !isUnknown(planned.user_data)) return { state };
    // A restore uses all current inputs. Otherwise only the disk was unknown at plan time.
    const from = isRestoring(prior, planned) ? late : withDisk(prior, planned);
    const { values } = newDocument(prior, { ...planned, born: config.born }, from, storedFacts(held, planned));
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
});
