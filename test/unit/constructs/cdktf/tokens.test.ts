import { App, Fn, Lazy, TerraformStack, TerraformVariable, Testing, Token } from "cdktf";
import { describe, expect, it } from "vitest";
import { Cluster, type ClusterProps, SpecError } from "../../../../constructs/index.js";
import { toCamel } from "../../../../constructs/spec/casing.js";
import type { CloudName } from "../../../../constructs/spec/defaults.js";
import { inputOf } from "../../../support/fixtures/cloud-specs.js";

type Json = Readonly<Record<string, unknown>>;
type Props = (v: TerraformVariable) => object;
interface Stack {
  readonly resource: Readonly<Record<string, Readonly<Record<string, Json>>>>;
  readonly data?: { readonly honest_spec?: Readonly<Record<string, Json>> };
}

const x = "$" + "{var.x}";

function build(cloud: CloudName, props: Props) {
  const stack = new TerraformStack(Testing.app(), "demo");
  const base = toCamel({ ...inputOf(cloud, { replicas: 1 }), node_groups: {} }) as Json;
  const own = Object.entries(props(new TerraformVariable(stack, "x", {})));
  const merged = own.map(([key, value]) => [key, /^(vpcConfig|controlPlane)$/.test(key) ? { ...(base[key] as Json), ...value } : value]);
  const cluster = new Cluster(stack, "demo", { ...base, ...Object.fromEntries(merged) } as ClusterProps);
  return { cluster, stack, synth: () => JSON.parse(Testing.synth(stack, true)) as Stack };
}
const first = ({ resource }: Stack, type: string): Json => Object.values(resource[type] ?? {})[0] ?? {};
const web = (more: object) => ({ nodeGroups: { web: { scalingConfig: { desiredSize: 1 }, ...more } } });
const backup = (passphrase: string, bucket = "backups") => ({
  backup: { target: { passphrase, s3: { endpoint: "https://s3.example.com", bucket, accessKeyId: "id", secretAccessKey: "key" } } },
});

describe("a token", () => {
  it("reaches the argument that takes it, as CDKTF wrote it", () => {
    const stack = build("aws", (v) => ({ vpcConfig: { networkId: v.stringValue }, controlPlane: { image: v.stringValue } })).synth();
    expect(stack.resource.aws_vpc).toBeUndefined();
    expect(first(stack, "aws_subnet").vpc_id).toBe(x);
    expect(first(stack, "honest_boot")).toMatchObject({ spec: { shape: { image: x } } });
    expect(first(stack, "aws_instance").ami).toMatch(/^\$\{honest_boot\./);
  });

  it.each<[string, (v: TerraformVariable) => string, string]>([
    ["text around it", (v) => `${v.stringValue}-backups`, `${x}-backups`],
    ["a number in text", (v) => `n${v.numberValue}`, `n${x}`],
    ["text that looks like an expression", (v) => `\${HOME}${v.stringValue}`, `$\${HOME}${x}`],
    ["CDKTF's escape hatch", (v) => `a\${${v.fqn}.name}`, "a$" + "{var.x.name}"],
    ["a lazy literal", () => `a-${Lazy.stringValue({ produce: () => 'b"c' })}`, "a-$" + '{"b\\"c"}'],
  ])("keeps its meaning with %s", (_, value, wanted) => {
    const stack = build("local", (v) => web({ componentFlags: { "kubelet.v": value(v) } })).synth();
    expect(Object.values(stack.resource.honest_boot ?? {}).at(-1)).toMatchObject({ spec: { component_flags: { "kubelet.v": wanted } } });
  });

  it("gives the same stack whatever its number is", () => {
    const synth = () => build("preview", (v) => ({ controlPlane: { image: `${v.stringValue}-1` }, tags: v.value })).synth();
    expect(synth()).toEqual(synth());
  });

  it("may come from another stack", () => {
    const app = Testing.stubVersion(new App({ outdir: Testing.app().outdir, stackTraces: false }));
    const network = new TerraformStack(app, "network");
    const stack = new TerraformStack(app, "demo");
    const { stringValue } = new TerraformVariable(network, "x", {});
    new Cluster(stack, "demo", { version: "1.36.3", iaas: { preview: {} }, controlPlane: { image: `${stringValue}-1` } });
    stack.prepareStack();
    const text = Testing.synth(stack);
    expect(text).toContain("data.terraform_remote_state.");
    expect(text).not.toMatch(/var\.x\b|TfToken/);
    expect(stack.dependencies).toEqual([network]);
  });

  it("is a token in the cluster's spec and endpoint, also for CDKTF's functions", () => {
    const { cluster, stack, synth } = build("local", (v) => ({ iaas: { local: { publishedPort: v.numberValue } } }));
    expect(typeof cluster.spec.iaas.local?.published_port).toBe("number");
    stack.addOverride("locals", { port: cluster.spec.iaas.local?.published_port, url: Fn.upper(cluster.clusterEndpoint) });
    expect(synth()).toMatchObject({ locals: { port: x, url: "$" + '{upper(join("", ["https://127.0.0.1:", var.x]))}' } });
  });
});

describe("the check of resolved values", () => {
  it("comes before the machines, and holds no secret", () => {
    const stack = build("local", (v) => ({
      ...backup("a literal passphrase", v.stringValue),
      ...web({ originalName: "old", labels: { a: v.stringValue } }),
    })).synth();
    const checks = stack.data?.honest_spec ?? {};
    expect(Object.values(checks).map(({ values }) => Object.keys(values as Json))).toEqual([
      ["/backup/target/s3/bucket"],
      ["/node_groups/web/labels/a"],
    ]);
    expect(JSON.stringify(checks)).not.toContain("a literal passphrase");
    expect(Object.values(stack.resource.honest_boot ?? {}).map((boot) => boot.depends_on)).toEqual(
      Object.keys(checks).map((name) => [`data.honest_spec.${name}`]),
    );
  });

  it("is not added for a secret, which is passed on unescaped", () => {
    const stack = build("local", (v) => backup(`\${var.salt}-${v.stringValue}`)).synth();
    expect(stack.data).toBeUndefined();
    expect(first(stack, "honest_barrier")).toMatchObject({ backup: { target: { passphrase: `\${var.salt}-${x}` } } });
  });
});

it.each<[CloudName, Props, string]>([
  [
    "local",
    (v) => ({ name: v.stringValue }),
    "name: is a token that Terraform resolves later, but must be known at synth, because it is part",
  ],
  ["local", (v) => ({ controlPlane: { replicas: v.numberValue } }), "because it decides the number of control plane nodes"],
  ["local", (v) => web({ zones: v.listValue }), "nodeGroups.web.zones: is a token"],
  ["local", (v) => web({ scalingConfig: v.value }), "because its field desiredSize decides the number of workers"],
  ["local", (v) => ({ deletionProtection: v.booleanValue }), "because it sets prevent_destroy"],
  ["local", (v) => web({ labels: { [v.stringValue]: "a" } }), "nodeGroups.web.labels: has a token as a key"],
  ["local", (v) => ({ nodeGroups: { [v.stringValue]: {} } }), "because it decides the number and names of the node groups"],
  ["local", (v) => web({ taint: v.value }), "nodeGroups.web.taint: is a token for whole objects"],
  ["aws", (v) => ({ vpcConfig: { publicAccessCidrs: Fn.split(",", v.stringValue) } }), "one for each range. Fix: list its items"],
  ["aws", (v) => ({ tags: { ...Token.asStringMap(v.value), a: "b" } }), "Fn.merge()"],
  ["openstack", (v) => ({ vpcConfig: { securityGroupIds: v.listValue } }), "the number of data sources on OpenStack"],
  // What is wrong whatever the value:
  ["local", (v) => ({ vpcConfig: { securityGroupIds: [v.stringValue] } }), "does not support this setting"],
  ["openstack", (v) => ({ vpcConfig: { subnetId: v.stringValue } }), "vpcConfig.subnetId: requires"],
  ["local", (v) => web({ labels: { "a b": v.stringValue } }), "is not a valid label key"],
  ["aws", (v) => ({ tags: { "aws:a": v.stringValue } }), "is not a valid tag"],
  ["local", (v) => ({ imageId: v.stringValue }), "imageId: no such field"],
])("refuses on %s, case %#", (cloud, props, words) => {
  expect(() => build(cloud, props)).toThrow(SpecError);
  expect(() => build(cloud, props)).toThrow(words);
});
