// The bundles that the provider runs elsewhere. They are files beside its own, so that its start does not parse them.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Context } from "../../terraform/framework/resource.js";

export type ProgramName = "manager" | "meter" | "csi-node" | "local-api";

/** The bundle is served.cjs. A test that runs the sources uses the last build. */
const folder = (): string => (__filename.endsWith(".cjs") ? __dirname : join(__dirname, "../../../dist/provider/lib"));

/** Read once per process. */
export const programText = (name: ProgramName, context: Pick<Context, "once">): Promise<string> =>
  context.once(`program:${name}`, () => readFile(join(folder(), `${name}.cjs`), "utf8"));
