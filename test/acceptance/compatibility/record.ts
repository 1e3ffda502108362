// Writes golden/ from the checkout of a release, which has its dependencies installed. README.md has the command.
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { blanked } from "../../support/fixtures/kept-state.js";
import { type Facts, goldenPath } from "./checkout.js";
import { exampleFacts, exampleInputs } from "./examples.js";
import { commandFacts, schemaFacts, schemaLines } from "./runtime-facts.js";
import { objectsOfType, type Recording, type StackKind, stackKinds, startStack } from "./stacks.js";
import { typedFacts } from "./typed-facts.js";

const writeFacts = (name: string, facts: Facts): void =>
  writeFileSync(goldenPath(`${name}.txt`), `${[...new Set(facts)].sort().join("\n")}\n`);
const writeJson = (name: string, value: unknown): void => writeFileSync(goldenPath(`${name}.json`), `${JSON.stringify(value)}\n`);

async function recordState(checkout: string, kind: StackKind): Promise<Recording> {
  const { port, cloud, terraform, close } = await startStack(checkout, kind);
  try {
    await terraform.apply();
    await terraform.run(["refresh", "-no-color", "-input=false"]);
    const state: unknown = JSON.parse((await terraform.run(["state", "pull"])).stdout);
    const machines = [...cloud.cluster.machines.living.values()];
    return {
      port,
      machines: machines.map(({ id, name, role, release, version = "", disk }) => ({
        id,
        name,
        role,
        release,
        version,
        ...(disk && { disk }),
      })),
      objects: [...cloud.objects],
      marker: cloud.cluster.object("api/v1/configmaps", "honest-paas", "kube-system")?.data,
      state: blanked(state, String(objectsOfType(state, "honest_pki")[0]?.bundle)),
    };
  } finally {
    await close();
  }
}

const [, , argument] = process.argv;
if (!argument) throw new Error("Usage: record.ts CHECKOUT");
const checkout = resolve(argument);

writeFacts("commit", [execFileSync("git", ["-C", checkout, "rev-parse", "HEAD"], { encoding: "utf8" }).trim()]);
const { exports, json } = typedFacts(checkout);
writeFacts("exports", exports);
writeFacts("json-output", json);
writeFacts("provider-schema", schemaLines(await schemaFacts(checkout)));
writeFacts("commands", await commandFacts(checkout));
const inputs = exampleInputs(checkout);
writeJson("examples", inputs);
writeFacts("examples", (await Promise.all(Object.entries(inputs).map(([name, input]) => exampleFacts(checkout, name, input)))).flat());
for (const kind of stackKinds) writeJson(`state-${kind}`, await recordState(checkout, kind));
