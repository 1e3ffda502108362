// Builds the machine image if it is missing or from another honest-paas release. Machines and load balancers wait for the build.

import { messageOf } from "../../base/error-message.js";
import type { Engine } from "../../clouds/local/engine.js";
import { EngineError } from "../../clouds/local/error.js";
import type { Context } from "../../terraform/framework/resource.js";
import { providerSettings } from "../shared/settings.js";

/** Does nothing for a third-party image; if that is missing, the create reports it. */
export async function ensureImage(engine: Engine, tag: string, context: Context): Promise<void> {
  await context.once(`machine-image:${tag}`, async () => {
    const { ensureMachineImage, recipeLabel, versionOfTag } = await import("../../clients/mirror/machine-image.js");
    if (versionOfTag(tag) === undefined) return;
    // An image from another release lacks the container images that this release pins. One without a recipe label is the user's.
    const labels = await engine.imageLabels(tag);
    if (labels && labels[recipeLabel] === undefined) return;
    const root = providerSettings(context).cache_dir;
    try {
      await ensureMachineImage({
        engine,
        tag,
        ...(root ? { root } : {}),
        log: (progress) =>
          context.log("info", progress.note ?? `${progress.stage}: ${progress.item}`, { done: progress.done, total: progress.total }),
        signal: context.signal,
      });
    } catch (cause) {
      if (labels && !context.signal.aborted) {
        // An existing cluster must be able to replace a machine without internet access.
        context.log("warn", `Cannot rebuild the machine image ${tag}; using the existing one: ${String(cause)}`);
        return;
      }
      if (cause instanceof EngineError) throw cause;
      throw new EngineError("refused", {
        code: "local-image-build-failed",
        what: `Cannot build the machine image ${tag}`,
        detail: messageOf(cause),
        fix: "Run honest-paas image build to see each step.",
        cause,
      });
    }
  });
}
