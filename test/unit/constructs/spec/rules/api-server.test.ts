import { expect, it } from "vitest";
import { build } from "../../../../../constructs/blueprint/build.js";
import { mapCluster } from "../../../../../constructs/iaas/map.js";
import { mappingOf } from "../../../../../constructs/iaas/registry.js";
import { parse } from "../../../../../constructs/spec/parse.js";
import { warnings } from "../../../../../constructs/spec/warnings.js";
import { inputOf } from "../../../../support/fixtures/cloud-specs.js";

const issuer = { name: "corp", issuer_url: "https://id.example.com/", audiences: ["kubernetes"] };
const oidc = (...changes: readonly object[]) => ({ access_config: { oidc: changes.map((change) => ({ ...issuer, ...change })) } });
const s3 = { endpoint: "https://s3.example.com", bucket: "audit", access_key_id: "id", secret_access_key: "the-canary" };
const audit = (settings: object) => ({ enabled_cluster_log_types: ["audit"], audit: settings });
const parsed = (more: object) => parse({ ...inputOf("aws"), ...more });

function valid(more: object) {
  const { spec, problems } = parsed(more);
  if (!spec) throw new Error(JSON.stringify(problems));
  return spec;
}
const revisions = (more: object): readonly (string | undefined)[] => {
  const { controlPlanes, groups } = build(valid(more));
  return [controlPlanes[0]?.release, groups[0]?.workers[0]?.release];
};
const resources = (more: object) => mapCluster(valid(more), build(valid(more)), mappingOf(valid(more)));

it.each<[object, string]>([
  [oidc({ issuer_url: "http://id.example.com" }), "access.url access_config.oidc.0.issuer_url"],
  [oidc({ issuer_url: "https://id.example.com/?tenant=a" }), "access.url access_config.oidc.0.issuer_url"],
  [oidc({ issuer_url: "https://kubernetes.default.svc.cluster.local" }), "oidc.issuer access_config.oidc.0.issuer_url"],
  [oidc({}, { name: "other" }), "oidc.duplicate access_config.oidc.1.issuer_url"],
  [oidc({}, { issuer_url: "https://other.example.com" }), "oidc.duplicate access_config.oidc.1.name"],
  [oidc({ groups_prefix: "sys" }), "oidc.prefix access_config.oidc.0.groups_prefix"],
  [oidc({ name: "kubeadm", username_prefix: "k8s:" }), "oidc.prefix access_config.oidc.0.groups_prefix"],
  [oidc({ username_prefix: "" }), "access_config.oidc.0.username_prefix"],
  [oidc({ ca: "ca.pem" }), "access_config.oidc.0.ca"],
  [{ access_config: { role_bindings: [{ group: "system:authenticated", cluster_role: "view" }] } }, "access_config.role_bindings.0.group"],
  [
    { access_config: { role_bindings: [{ group: "a", cluster_role: "view", namespaces: [] }] } },
    "access_config.role_bindings.0.namespaces",
  ],
  [audit({ target: { s3: { ...s3, access_key_id: null } } }), "field.missing audit.target.s3.access_key_id"],
  [audit({ target: { s3: { ...s3, endpoint: "s3.example.com/a" } } }), "audit.endpoint audit.target.s3.endpoint"],
  [{ encryption_config: { resources: ["configmaps"] } }, "encryption_config.resources.0"],
  [
    {
      ...oidc({}),
      control_plane: { ...(inputOf("aws").control_plane as object), component_flags: { "kube-apiserver.oidc-client-id": "a" } },
    },
    "flag.conflict control_plane.component_flags.kube-apiserver.oidc-client-id",
  ],
])("rejects %j", (more, wanted) => {
  expect(parsed(more).problems?.map(({ code, path }) => `${code} ${path.join(".")}`)).toEqual([expect.stringContaining(wanted)]);
});

it("keeps an issuer's trailing slash, and accepts other spellings of the log's settings", () => {
  const spec = valid({ ...oidc({}), enabled_cluster_log_types: ["Audit"], audit: { level: "RequestResponse" } });
  expect([spec.access_config.oidc?.[0]?.issuer_url, spec.audit.level]).toEqual([issuer.issuer_url, "request_response"]);
});

it("replaces no machine for a change of issuers or of the bucket, and never a worker", () => {
  const on = revisions({ ...oidc(), ...audit({}), encryption_config: {} });
  expect(revisions({ ...oidc({}), ...audit({ target: { s3 } }), encryption_config: {} })).toEqual(on);
  expect(revisions({}).map((revision, n) => revision === on[n])).toEqual([false, true]);
});

it("gives the bucket's key only to honest_barrier, and the keyring only to control plane nodes", () => {
  const all = resources({ ...audit({ target: { s3 } }), encryption_config: {} });
  const having = (text: string) => all.filter(({ args }) => JSON.stringify(args).includes(text)).map(({ name }) => name.split("/")[0]);
  expect([having("the-canary"), [...new Set(having("keyring"))]]).toEqual([["barrier"], ["cp"]]);
});

it("lets an instance profile write the audit log and nothing else", () => {
  const target = { s3: { endpoint: s3.endpoint, bucket: "audit", prefix: "logs", instance_profile: true } };
  const policy = resources(audit({ target })).find(({ name }) => name === "shared/role-audit")?.args.policy;
  expect(JSON.parse(String(policy)).Statement).toMatchObject([
    { Action: ["s3:PutObject"], Resource: /:::audit\/logs\/audit\/[\w-]+\/\*$/ },
  ]);
});

it("warns of settings without a log, and of a log that could fill the disk", () => {
  const codes = (more: object) => warnings(valid(more)).flatMap(({ code, path }) => (path[0] === "audit" ? [code] : []));
  expect([codes({ audit: { keep: 9 } }), codes(audit({ keep: 60 })), codes(audit({}))]).toEqual([["field.unused"], ["audit.size"], []]);
});
