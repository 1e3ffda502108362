// A management cluster whose cloud assigns the endpoint's address.
import { Fn, TerraformOutput, TerraformStack, Testing, Token } from "cdktf";
import { describe, expect, it } from "vitest";
import { Cluster, type ClusterProps, Shard } from "../../../../constructs/index.js";
import { toCamel } from "../../../../constructs/spec/casing.js";
import { inputOf } from "../../../support/fixtures/cloud-specs.js";

interface Stack {
  readonly resource: Readonly<Record<string, Readonly<Record<string, { readonly access?: { readonly endpoint: string } }>>>>;
  readonly output: Readonly<Record<string, { readonly value: string }>>;
}

const synth = (stack: TerraformStack): Stack => JSON.parse(Testing.synth(stack)) as Stack;

describe.each(["openstack", "aws", "hcloud"] as const)("on %s", (cloud) => {
  function management() {
    const stack = new TerraformStack(Testing.app(), "demo");
    const input = inputOf(cloud, { replicas: 1, public: true });
    return { stack, cluster: new Cluster(stack, "demo", toCamel(input) as unknown as ClusterProps) };
  }

  it("gives the shard the endpoint as a reference, not as text", () => {
    const { stack, cluster } = management();
    new Shard(stack, "one", { cluster });
    const { resource, output } = synth(stack);
    expect(output.honest_endpoint?.value).toMatch(/^https:\/\/\$\{[\w.-]+\}:6443$/);
    expect(Object.values(resource.honest_shard ?? {}).map(({ access }) => access?.endpoint)).toEqual([output.honest_endpoint?.value]);
  });

  it("makes the endpoint a token, which CDKTF's functions and other stacks can use", () => {
    const { stack, cluster } = management();
    expect(Token.isUnresolved(cluster.clusterEndpoint)).toBe(true);
    new TerraformOutput(stack, "upper", { value: Fn.upper(cluster.clusterEndpoint) });
    expect(synth(stack).output.upper?.value).toMatch(/^\$\{upper\("https:\/\/\$\{[\w.-]+\}:6443"\)\}$/);
  });
});
