// A stack with references must evaluate to the stack with their values, on every cloud. A real terraform evaluates the arguments.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { whyKnown } from "../../../constructs/spec/known-fields.js";
import { loadProvider } from "../../../provider/provider.js";
import { clouds } from "../../support/fixtures/cloud-specs.js";
import { fullInput, isCollection, type Path, type VariableStack, withVariables } from "../../support/fixtures/references.js";
import { type Workspace, workspace } from "../../support/programs/terraform.js";

type Json = Readonly<Record<string, unknown>>;

/** Names that follow a reference's position instead of its value. */
const byPosition = /(endpoint-|own-security-group_)(reference-0|203-0-113-0-24|0-0-0-0-0|group-theirs-0)(_[0-9A-F]{8})?/g;
const address = /(?:data\.)?[a-z]\w+\.demo_[\w-]+\.[\w.*]+(?:\[[0*]\](?:\.\w+)*)?/g;

/** Each resource's arguments, with its references to other resources as text. */
function argumentsOf({ json }: VariableStack): Json {
  const all = [json.resource, json.data].flatMap((types) =>
    Object.entries(types ?? {}).flatMap(([type, named]) =>
      Object.entries(named).flatMap(([name, { "//": _, depends_on: __, lifecycle: ___, ...args }]) =>
        type === "honest_spec" ? [] : [[`${type} ${name}`, args]],
      ),
    ),
  );
  const text = JSON.stringify(Object.fromEntries(all))
    .replace(byPosition, "$1")
    .replaceAll("uuid()", '\\"random\\"')
    .replace(address, (found) => `\\"${found}\\"`);
  return JSON.parse(text) as Json;
}

// Each cloud in its own network with a variable for every scalar, and in the user's with a variable for every list and map too.
const cases = clouds.flatMap((cloud) =>
  [false, true].map((own) => {
    const id = `${cloud}_${own ? "own" : "new"}`;
    const input = fullInput(cloud, own);
    const chosen = (path: Path, value: unknown): boolean =>
      (own || !isCollection(value, path)) && whyKnown(path, input, "constructs") === null;
    return { id, cloud, input, chosen };
  }),
);

describe("every field that may be a reference", () => {
  let w: Workspace;
  let outputs: Readonly<Record<string, { readonly value: Json }>>;
  let warnings: string;
  const stacks = new Map<string, VariableStack>();

  beforeAll(async () => {
    w = await workspace({ provider: await loadProvider() });
    w.write({ "main.tf.json": { terraform: { required_providers: { honest: { source: "honest-paas/honest" } } } } });
    for (const { id, input, chosen } of cases) {
      const stack = withVariables(input, chosen, id);
      stacks.set(id, stack);
      const checks = Object.entries(stack.json.data?.honest_spec ?? {}).map(([name, check]) => [`${id}_${name}`, check]);
      w.write({
        [`${id}.auto.tfvars.json`]: stack.variables,
        [`${id}.tf.json`]: {
          variable: stack.json.variable,
          ...(checks.length > 0 ? { data: { honest_spec: Object.fromEntries(checks) } } : {}),
          output: { [id]: { value: argumentsOf(stack) }, [`${id}_literal`]: { value: argumentsOf(withVariables(input, () => false)) } },
        },
      });
    }
    await w.init();
    warnings = (await w.run(["apply", "-no-color", "-auto-approve", "-input=false"])).stdout;
    outputs = JSON.parse((await w.run(["output", "-json"])).stdout);
  });
  afterAll(() => w.close());

  it.each(cases)("evaluates to the same arguments as its value: $id", ({ id }) => {
    expect(Object.keys(stacks.get(id)?.variables ?? {}).length).toBeGreaterThan(60);
    // Terraform converts numbers and booleans to strings as an argument's type requires.
    const asText = (value: unknown): unknown =>
      JSON.parse(JSON.stringify(value, (_, item) => (["number", "boolean"].includes(typeof item) ? `${item}` : item)));
    const withoutNulls = (value: unknown): unknown => JSON.parse(JSON.stringify(value, (_, item) => item ?? undefined));
    expect(withoutNulls(asText(outputs[id]?.value))).toEqual(withoutNulls(asText(outputs[`${id}_literal`]?.value)));
  });

  it("gets at plan the warnings that depend on its value", () => {
    expect(warnings.replace(/\s+/g, " ")).toContain("Risky cluster configuration");
  });
});
