// A cluster whose image and labels are references, through its life: a real terraform, on the fake local cloud and on the preview.

import { Fn, TerraformResource, TerraformStack, TerraformVariable, Testing, Token } from "cdktf";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { withReferences } from "../../../constructs/cdktf/tokens.js";
import { build, mapCluster, mappingOf, unhonoured } from "../../../constructs/iaas/index.js";
import { Cluster, type ClusterProps } from "../../../constructs/index.js";
import { toCamel } from "../../../constructs/spec/casing.js";
import { valueAt } from "../../../constructs/spec/deferred.js";
import { whyKnown } from "../../../constructs/spec/known-fields.js";
import { parse } from "../../../constructs/spec/parse.js";
import { wordProblem } from "../../../constructs/spec/problem.js";
import { parsePartly, partlyKnown, refusedUnknowns } from "../../../provider/composite/unknown-inputs.js";
import { unknown } from "../../../provider/terraform/framework/value.js";
import { type FakeLocalCloud, fakeLocalCloud } from "../../support/fakes/kube/cloud.js";
import { mostDown } from "../../support/fakes/kube/most-down.js";
import { nullProvider } from "../../support/fakes/providers/null-provider.js";
import { clouds } from "../../support/fixtures/cloud-specs.js";
import { fullInput, type Path, pathsIn, withVariables } from "../../support/fixtures/references.js";
import { freePort } from "../../support/harness/free-port.js";
import { type Workspace, workspace } from "../../support/programs/terraform.js";

type Source = (stack: TerraformStack, id: string, value: string) => string;
const literal: Source = (_, __, value) => value;
const variable: Source = (stack, id, value) => new TerraformVariable(stack, id, { type: "string", default: value }).stringValue;
let generation = 0;
/** Unknown until the next apply. */
const late: Source = (stack, id, value) => {
  const resource = new TerraformResource(stack, id, { terraformResourceType: "terraform_data" });
  resource.addOverride("input", value);
  resource.addOverride("triggers_replace", ++generation);
  return resource.getStringAttribute("output");
};

function write(w: Workspace, props: Partial<ClusterProps>, from: Source, image: string, tier = "web"): void {
  const stack = new TerraformStack(Testing.app(), "demo");
  const imageId = `machine:${from(stack, "image", image)}`;
  const controlPlane = { replicas: 3, image: imageId } as const;
  const cluster = new Cluster(stack, "demo", {
    version: "1.36.3",
    iaas: { preview: {} },
    deletionProtection: false,
    controlPlane,
    ...props,
  });
  cluster.addNodeGroup("web", { scalingConfig: { desiredSize: 2 }, image: imageId, labels: { tier: from(stack, "tier", tier) } });
  w.write({ "cdk.tf.json": JSON.parse(Testing.synth(stack, true)) });
}

const apply = (w: Workspace, expectFail = false) => w.run(["apply", "-no-color", "-auto-approve", "-input=false"], { expectFail });
const words = (text: string): string => text.replace(/[\s│]+/g, " ");
const replaced = async (w: Workspace): Promise<readonly string[]> =>
  ((await w.plan()).json.resource_changes ?? [])
    .filter(({ type, change }) => type !== "terraform_data" && change.actions.includes("delete"))
    .map(({ address }) => address.replace(/^\w+\.|_[0-9A-F]{8}$/g, ""));

describe("on the local cloud", () => {
  let cloud: FakeLocalCloud;
  let w: Workspace;
  let props: Partial<ClusterProps>;
  const ids = (): readonly string[] => [...cloud.cluster.machines.living.keys()];
  beforeAll(async () => {
    const port = await freePort();
    cloud = await fakeLocalCloud({ port });
    w = await workspace({ provider: cloud.provider });
    props = { iaas: { local: { publishedPort: port } } };
    write(w, props, literal, "one");
    await w.init();
  });
  afterAll(async () => {
    await w.close();
    await cloud.close();
  });

  it("refuses an invalid value at plan, once", async () => {
    write(w, props, variable, "one", "not valid");
    const text = words((await w.plan([], { expectFail: true })).text);
    expect(text.split("nodeGroups.web.labels.tier: is not a valid label value")).toHaveLength(2);
  });

  it("refuses an invalid value that is unknown at plan before it creates the group's machines", async () => {
    write(w, props, late, "one", "not valid");
    expect(words((await apply(w, true)).stderr)).toContain("nodeGroups.web.labels.tier: is not a valid label value");
    expect([...cloud.cluster.machines.living.values()].filter(({ name }) => name.includes("-web-"))).toEqual([]);
  });

  it("creates machines from values that are unknown at plan", async () => {
    write(w, props, late, "one");
    await apply(w);
    await w.expectEmptyPlan();
    expect(ids()).toHaveLength(5);
  });

  it("plans nothing when a reference and a literal of the same value change places", async () => {
    write(w, props, variable, "one");
    await apply(w);
    write(w, props, literal, "one");
    await w.expectEmptyPlan();
    write(w, props, variable, "one");
    await w.expectEmptyPlan();
  });

  it("keeps every machine while a new image is unknown, and then replaces them one at a time", async () => {
    const before = ids();
    cloud.cluster.machines.events.splice(0);
    write(w, props, late, "two");
    expect(await replaced(w)).toEqual([]);
    expect((await apply(w)).stdout).toContain("Code: machine-spec-unknown");
    expect(ids()).toEqual(before);
    for (const letter of ["a", "b", "c"]) {
      expect((await replaced(w)).filter((name) => /_cp_._machine/.test(name))).toEqual([`demo_cp_${letter}_machine`]);
      await apply(w);
    }
    await w.expectEmptyPlan();
    expect(ids().filter((id) => before.includes(id))).toEqual([]);
    expect(mostDown(cloud.cluster.machines)).toBe(1);
  });

  it("keeps a passphrase that looks like an expression, given as Fn.rawString", async () => {
    const text = "$" + "{var.backup_passphrase}";
    const passphraseOf = async (passphrase: string): Promise<unknown> => {
      const s3 = { endpoint: "https://s3.example.com", bucket: "backups", accessKeyId: "id", secretAccessKey: "key" };
      write(w, { ...props, backup: { target: { passphrase, s3 } } }, variable, "two");
      return (await w.plan()).json.resource_changes?.find(({ type }) => type === "honest_barrier")?.change.after?.backup;
    };
    expect(await passphraseOf(text)).toMatchObject({ target: { passphrase: text } });
    expect(await passphraseOf(Fn.rawString(text))).toMatchObject({ target: { passphrase: text } });
  });
});

it("on the preview, a machine's revision follows the value of its image", async () => {
  const w = await workspace({ provider: nullProvider().provider, source: "hashicorp/null" });
  try {
    write(w, {}, literal, "one");
    await w.init();
    await apply(w);
    write(w, {}, variable, "one");
    await w.expectEmptyPlan();
    write(w, {}, variable, "two");
    expect(await replaced(w)).toContain("demo_cp_a_machine");
    write(w, {}, late, "two");
    await apply(w);
    await w.expectEmptyPlan();
  } finally {
    await w.close();
  }
});

/** Without the fields that only an existing cluster can have. */
function newCluster(port: number): Readonly<Record<string, unknown>> {
  const { restore: _, upgrade_policy: __, certificates, iaas, ...input } = fullInput("local", false);
  const { rotation: ___, service_account_rotation: ____, ...rest } = certificates as Readonly<Record<string, unknown>>;
  const { local } = iaas as { readonly local: object };
  return { ...input, encryption_config: {}, certificates: rest, iaas: { local: { ...local, published_port: port } } };
}

it("creates a cluster in which every permitted field is unknown at plan, and keeps its machines when they are unknown again", async () => {
  const port = await freePort();
  const cloud = await fakeLocalCloud({ port });
  const w = await workspace({ provider: cloud.provider });
  const input = newCluster(port);
  const writeLate = (isLate: (path: Path) => boolean): void => {
    const { json, variables } = withVariables(input, (path) => whyKnown(path, input, "constructs") === null);
    const { variable: _, ...stack } = json;
    const paths = new Map(pathsIn(input).map((path) => [["v", ...path].join("_").replace(/\W/g, "_"), path]));
    const sources = Object.keys(variables).map((name) => [
      name,
      { input: `\${var.${name}}`, triggers_replace: isLate(paths.get(name) ?? []) ? ++generation : 0 },
    ]);
    w.write({
      "cdk.tf.json": JSON.stringify(stack).replace(/var\.(v_\w+)/g, "terraform_data.$1.output"),
      "late.tf.json": { variable: json.variable, resource: { terraform_data: Object.fromEntries(sources) } },
      "terraform.tfvars.json": variables,
    });
  };
  const immutable = /^(iaas|vpc_config|kubernetes_network_config\.\w+_cidr|control_plane\.etcd_volume|certificates\.ca_hours)/;
  try {
    writeLate((path) => !immutable.test(path.join(".")));
    await w.init();
    await apply(w);
    await w.expectEmptyPlan();
    const before = [...cloud.cluster.machines.living.keys()];
    writeLate((path) => !immutable.test(path.join(".")));
    expect(await replaced(w)).toEqual([]);
    await apply(w);
    await w.expectEmptyPlan();
    expect([...cloud.cluster.machines.living.keys()]).toEqual(before);
  } finally {
    await w.close();
    await cloud.close();
  }
});

describe.each(clouds.flatMap((cloud) => [false, true].map((own) => ({ cloud, own }))))(
  "one field on $cloud, own network: $own",
  ({ cloud, own }) => {
    const input = fullInput(cloud, own);
    const changed = (path: Path, value: unknown) => {
      const copy = JSON.parse(JSON.stringify(input));
      Reflect.set(valueAt(copy, path.slice(0, -1)) as object, path.at(-1) ?? "", value);
      return copy;
    };
    const outcomes = (where: "constructs" | "managed", attempt: (path: Path) => string, paths = pathsIn(input)) =>
      paths.flatMap((path) => {
        const why = whyKnown(path, input, where);
        const said = attempt(path);
        return (why === null ? said === "" : said.includes("known")) ? [] : [`${path.join(".")}: ${said || "is accepted"}`];
      });

    it("is accepted as a token unless it must be known", () => {
      const attempt = (path: Path): string => {
        const props = toCamel(changed(path, Token.asString({ resolve: () => "x" }))) as Readonly<Record<string, unknown>>;
        const marked = withReferences(props);
        const { spec, problems = [] } = marked.problems.length > 0 ? { spec: undefined, problems: marked.problems } : parse(marked.input);
        if (!spec) return problems.map(wordProblem).join();
        const mapping = mappingOf(spec);
        const json = JSON.stringify(mapCluster(spec, build(spec), mapping), (_, item) => (Number.isNaN(item) ? "NaN!" : item));
        return [...unhonoured(spec, mapping).map(wordProblem), ...(json.match(/NaN!|"NaN"/) ?? [])].join();
      };
      expect(outcomes("constructs", attempt)).toEqual([]);
    });

    it.skipIf(cloud === "preview")("is accepted as an unknown HCL value unless it must be known", () => {
      const attempt = (path: Path): string => {
        const partly = partlyKnown(changed(path, unknown));
        const refused = refusedUnknowns(partly).map(({ detail }) => detail);
        return (refused.length > 0 ? refused : (parsePartly(partly).problems ?? []).map(wordProblem)).join();
      };
      const withObjects = pathsIn(input).flatMap((path) => path.map((_, n) => path.slice(0, n + 1)));
      expect(outcomes("managed", attempt, [...new Map(withObjects.map((path) => [path.join(), path])).values()])).toEqual([]);
    });
  },
);
