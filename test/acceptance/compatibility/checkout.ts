// The same code describes this checkout in the tests and a released one in record.ts.
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";

export const thisCheckout = resolve(import.meta.dirname, "../../..");

/** Where 7cd4b07 and 7a25ea31 have these modules. */
const releasedPaths: Readonly<Record<string, string>> = {
  "test/support/fixtures/full-synth.ts": "test/support/full-synth.ts",
  "test/support/fakes/kube/cloud.ts": "test/support/stand-in/cloud.ts",
  "test/support/programs/terraform.ts": "test/support/terraform.ts",
};

export async function load<Module>(checkout: string, path: string): Promise<Module> {
  const found = existsSync(join(checkout, path)) ? path : (releasedPaths[path] ?? path);
  return (await import(pathToFileURL(join(checkout, found)).href)) as Module;
}

export const goldenPath = (name: string): string => join(import.meta.dirname, "golden", name);
export const readGolden = (name: string): string => readFileSync(goldenPath(name), "utf8");

/** One fact a line, so that a failure lists exactly what was lost. */
export type Facts = readonly string[];
export const readFacts = (name: string): Facts => readGolden(`${name}.txt`).trimEnd().split("\n");

export function missingFrom(now: Facts, released: Facts): Facts {
  const known = new Set(now);
  return released.filter((fact) => !known.has(fact));
}
