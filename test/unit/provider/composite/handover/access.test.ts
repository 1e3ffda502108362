import { expect, it } from "vitest";
import { constructsProgram, managedConfiguration } from "../../../../../provider/composite/handover/configuration.js";
import { fromConstructs } from "../../../../../provider/composite/handover/from-constructs.js";
import { applied, programOf } from "../../../../support/fixtures/handed-over.js";

it("hands over issuers, key rotations and the audit log, and writes no key of its bucket", () => {
  const s3 = { endpoint: "https://s3.example.com", bucket: "audit", access_key_id: "canary-id", secret_access_key: "canary-key" };
  const issuer = { name: "corp", issuer_url: "https://id.example.com", audiences: ["a"], required_claims: { tenant_id: "1" } };
  const settings = {
    access_config: { oidc: [issuer], role_bindings: [{ group: "corp:dev", cluster_role: "view" }] },
    encryption_config: { rotation: { number: 3, state: "promote" } },
    enabled_cluster_log_types: ["audit"],
    audit: { target: { s3 } },
  };
  const { state, stack } = applied(programOf("local", settings));
  const found = fromConstructs(state, stack, undefined, "cdk.tf.json");
  expect(found.input).toMatchObject(settings);
  expect(found.objects.pki?.current?.attributes).toMatchObject({ encryption: { number: 3, state: "promote" } });
  const written = managedConfiguration(found, "bundle") + constructsProgram(found);
  expect(written).toContain("var.audit_target_s3_secret_access_key");
  expect(written).not.toContain("canary");
});
