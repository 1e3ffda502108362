// The flags of `npm run conformance`.

import { UserError } from "../../provider/base/user-error.js";
import { type Flag, type FlagValues, first, has, wholeNumber } from "../../provider/cli/command.js";
import { type Components, componentsOf, defaultVersion, supportedVersions } from "../../provider/clients/mirror/versions.js";
import type { Phase } from "./plan.js";

const defaultProcs = 16;

export const flags: readonly Flag[] = [
  { name: "version", value: "VERSION", help: `Kubernetes version of the cluster and the tests. Default ${defaultVersion}.` },
  { name: "hosted", help: "Test a cluster with a hosted control plane. It has results of its own." },
  { name: "focus", value: "REGEX", help: "Run only the conformance tests whose names match." },
  { name: "only", value: "parallel|serial", help: "Run only one of the two phases." },
  {
    name: "procs",
    value: "N",
    help: `Parallel tests at a time, 1 to 64; as many again for tests that only wait. Default ${defaultProcs}.`,
  },
  { name: "resume", help: "Keep the results of earlier runs, and run only the tests that have not passed." },
  { name: "keep", help: "Do not delete the cluster at the end. The next run reuses it." },
  { name: "build-only", help: "Build the binaries and images, count the tests and stop." },
  { name: "destroy", help: "Delete a kept cluster and stop." },
];

export interface Options {
  readonly components: Components;
  readonly hosted: boolean;
  readonly focus: RegExp | undefined;
  readonly only: Phase | undefined;
  readonly procs: number;
  readonly resume: boolean;
  readonly keep: boolean;
  readonly buildOnly: boolean;
  readonly destroy: boolean;
}

function parseFocus(text: string | undefined): RegExp | undefined {
  try {
    return text === undefined ? undefined : new RegExp(text);
  } catch (cause) {
    throw new UserError(`--focus is "${text}". Allowed: a regular expression; write \\[ for a bracket. ${(cause as Error).message}.`);
  }
}

export function readOptions(values: FlagValues): Options {
  const version = first(values, "version") ?? defaultVersion;
  const components = componentsOf(version);
  if (!components) throw new UserError(`--version is "${version}". Supported: ${supportedVersions.join(", ")}.`);
  const only = first(values, "only");
  if (only !== undefined && only !== "parallel" && only !== "serial")
    throw new UserError(`--only is "${only}". Allowed: parallel, serial.`);
  const destroy = has(values, "destroy");
  if (destroy && Object.keys(values).length > 1) throw new UserError("--destroy takes no other flag. Run it on its own.");
  return {
    components,
    hosted: has(values, "hosted"),
    focus: parseFocus(first(values, "focus")),
    only,
    procs: wholeNumber(values, "procs", { min: 1, max: 64, otherwise: defaultProcs }),
    resume: has(values, "resume"),
    keep: has(values, "keep"),
    buildOnly: has(values, "build-only"),
    destroy,
  };
}
