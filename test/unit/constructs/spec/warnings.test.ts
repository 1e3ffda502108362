// Settings that share their names with EKS or a Kubernetes flag.
import { expect, it } from "vitest";
import { parse } from "../../../../constructs/spec/parse.js";
import { warnings } from "../../../../constructs/spec/warnings.js";

function found(more: object): readonly string[] {
  const { spec, problems } = parse({ name: "prod", version: "1.36.3", iaas: { preview: {} }, control_plane: { replicas: 1 }, ...more });
  return (spec ? warnings(spec) : problems).map(({ code, path }) => `${code} ${path.slice(2).join(".")}`);
}

const corp = { name: "corp", issuer_url: "https://id.example.com", audiences: ["a"] };
const binding = (subject: object) => ({ role_bindings: [{ cluster_role: "view", ...subject }] });

it.each<[object, string[]]>([
  [{ oidc: [corp], ...binding({ group: "corp:dev" }) }, []],
  [{ oidc: [corp], ...binding({ user: "corp:dave" }) }, []],
  [{ oidc: [corp], ...binding({ group: "dev" }) }, ["binding.prefix 0.group"]],
  [{ oidc: [{ ...corp, username_prefix: "u:" }], ...binding({ user: "corp:dave" }) }, ["binding.prefix 0.user"]],
  [{ oidc: [corp], token_webhook: { url: "https://a.example.com" }, ...binding({ group: "dev" }) }, []],
  [binding({ group: "dev" }), []],
  [binding({}), ["field.missing 0.group"]],
  [binding({ group: "a", user: "b" }), ["binding.both 0.user"]],
  [binding({ user: "system:anonymous" }), [expect.stringMatching(/ 0\.user$/)]],
  [binding({ group: "a", cluster_role: "AmazonEKSViewPolicy" }), ["binding.policy 0.cluster_role"]],
  [{ oidc: [{ ...corp, username_prefix: "-", groups_prefix: "-" }] }, ["oidc.dash 0.username_prefix", "oidc.dash 0.groups_prefix"]],
  [{ oidc: [{ ...corp, issuer_url: "https://id.example.com/.well-known/openid-configuration" }] }, ["oidc.discovery 0.issuer_url"]],
])("judges the access settings %j", (access_config, expected) => expect(found({ access_config })).toEqual(expected));

const autoscaling = { enabled: true };
const size = (min_size: number, desired_size: number, max_size: number) => ({ scaling_config: { min_size, desired_size, max_size } });

it.each<[object, string[]]>([
  [size(1, 3, 5), []],
  [{ ...size(3, 3, 5), autoscaling, instance_types: ["a", "b"] }, []],
  [{ ...size(0, 3, 5), autoscaling }, ["scaling.floor scaling_config.min_size"]],
  [{ ...size(3, 3, 3), autoscaling }, ["scaling.fixed autoscaling"]],
  [{ ...size(1, 3, 5), instance_types: ["a", "b"] }, ["field.unused instance_types.1"]],
  [{ ...size(1, 3, 5), update_config: { max_unavailable: 2 } }, []],
  [{ ...size(1, 3, 5), update_config: { max_unavailable: 3 } }, ["update.all update_config.max_unavailable"]],
  [{ ...size(1, 3, 5), update_config: { max_unavailable_percentage: 100 } }, ["update.all update_config.max_unavailable_percentage"]],
])("judges the node group %j", (group, expected) => expect(found({ node_groups: { group } })).toEqual(expected));
