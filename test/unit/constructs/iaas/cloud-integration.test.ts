// What cloud_integration and workload_identity need, refuse and add on each cloud.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { Policy } from "../../../../constructs/iaas/aws/policies.js";
import { betterKnown } from "../../../../constructs/iaas/capabilities.js";
import { openstackAccessRules, openstackControllerAccessRules } from "../../../../constructs/iaas/openstack/access-rules.js";
import { controllerClouds } from "../../../../constructs/spec/cloud-images.js";
import type { CloudName } from "../../../../constructs/spec/defaults.js";
import { parse } from "../../../../constructs/spec/parse.js";
import { integrationOn } from "../../../support/fixtures/cloud-integration.js";
import { clusterOn, inputOf } from "../../../support/fixtures/cloud-specs.js";

const problemsOf = (cloud: CloudName, more: object) => parse(inputOf(cloud, { more })).problems ?? [];
const located = (cloud: CloudName, more: object) => problemsOf(cloud, more).map(({ code, path }) => `${code} ${path.slice(1).join(".")}`);
const integrated = (cloud: CloudName, more: object = {}) =>
  clusterOn(cloud, { more: { cloud_integration: { ...integrationOn(cloud), load_balancers: true }, ...more } });

describe("cloud_integration", () => {
  it.each<[CloudName, object, string]>([
    ["hcloud", {}, "field.missing credentials.token"],
    ["k2", { credentials: { access_key_id: "canary", secret_access_key: "" } }, "field.missing credentials.secret_access_key"],
    ["openstack", { credentials: integrationOn("openstack").credentials }, "field.missing endpoints.identity"],
    ["aws", { credentials: { access_key_id: "canary" } }, "integration.unused credentials.access_key_id"],
    ["local", { images: { csi_driver: "driver:v1" } }, "integration.unused images.csi_driver"],
    ["hcloud", { credentials: { token: "canary\ncanary" } }, "integration.credentials credentials.token"],
    ["aws", { endpoints: { ec2: "https://user:canary@ec2.example.com" } }, "integration.endpoint endpoints.ec2"],
    ["aws", { images: { csi_driver: "registry.example.com:5000/driver" } }, "integration.image images.csi_driver"],
  ])("on %s refuses %j without repeating a secret", (cloud, cloud_integration, problem) => {
    expect(located(cloud, { cloud_integration })).toEqual([problem]);
    expect(JSON.stringify(problemsOf(cloud, { cloud_integration }))).not.toContain("canary");
  });

  it("accepts ordinary spellings", () => {
    const images = { csi_driver: ` registry.example.com:5000/driver@sha256:${"a".repeat(64)}\n`, csi_resizer: "resizer:v2.2.1-1" };
    const cloud_integration = {
      ...integrationOn("openstack"),
      endpoints: { identity: "HTTPS://Keystone.example.com/identity/v3/" },
      images,
    };
    expect(integrated("openstack", { cloud_integration }).spec.cloud_integration).toMatchObject({
      endpoints: { identity: "https://keystone.example.com/identity/v3" },
      images: { csi_driver: images.csi_driver.trim() },
    });
  });

  it.each(controllerClouds)("opens node ports on %s only where the controller does not", (cloud) => {
    const rows = (more: object = {}) =>
      integrated(cloud, more).blueprint.blocks.flatMap((block) =>
        block.kind === "firewall" && /node-ports/.test(block.id) ? [`${block.to} ${block.protocol} ${block.ports}`] : [],
      );
    expect(rows()).toEqual(cloud === "aws" ? [] : ["worker tcp 30000,32767", "worker udp 30000,32767"]);
    const control_plane = {
      ...(inputOf(cloud).control_plane as object),
      component_flags: { "kube-apiserver.service-node-port-range": "20000+99" },
    };
    expect(rows({ control_plane })[0]).toBe(cloud === "aws" ? undefined : "worker tcp 20000,20099");
  });

  it("warns on K2 until the driver's image is K2's", () => {
    const codes = (images: object) => {
      const { spec, mapping } = integrated("k2", { cloud_integration: { ...integrationOn("k2"), images } });
      return betterKnown(spec, mapping).map(({ code }) => code);
    };
    expect(codes({})).toContain("integration.k2-driver");
    expect(codes({ csi_driver: "driver:v1" })).not.toContain("integration.k2-driver");
  });

  it("lets AWS's controller open only the workers' security group", () => {
    const tagged = integrated("aws").resources.filter(
      ({ type, args }) => type === "aws_security_group" && JSON.stringify(args).includes("kubernetes.io/cluster"),
    );
    expect(tagged.map(({ name }) => name)).toEqual(["shared/group-workers"]);
  });

  it("grants AWS's controllers each call of their source, or leaves it out for a documented reason", () => {
    const policies = integrated("aws").resources.flatMap(({ type, args }) => (type === "aws_iam_role_policy" ? String(args.policy) : []));
    expect(policies.join("").length).toBeLessThan(7000);
    const granted = policies.flatMap((policy) => (JSON.parse(policy) as Policy).Statement.flatMap(({ Action }) => Action));
    const called = {
      ec2: `AttachVolume AuthorizeSecurityGroupIngress CopyVolumes CreateRoute CreateSecurityGroup CreateSnapshot CreateTags CreateVolume
        DeleteRoute DeleteSecurityGroup DeleteSnapshot DeleteTags DeleteVolume DescribeAvailabilityZones DescribeInstances
        DescribeInstanceTopology DescribeInstanceTypes DescribeNetworkInterfaces DescribeRouteTables DescribeSecurityGroups DescribeSnapshots
        DescribeSubnets DescribeVolumes DescribeVolumesModifications DescribeVolumeStatus DescribeVpcs DetachVolume EnableFastSnapshotRestores
        LockSnapshot ModifyInstanceAttribute ModifyVolume RevokeSecurityGroupIngress`,
      elasticloadbalancing: `AddTags ApplySecurityGroupsToLoadBalancer AttachLoadBalancerToSubnets ConfigureHealthCheck CreateListener
        CreateLoadBalancer CreateLoadBalancerListeners CreateLoadBalancerPolicy CreateTargetGroup DeleteListener DeleteLoadBalancer
        DeleteLoadBalancerListeners DeleteTargetGroup DeregisterInstancesFromLoadBalancer DeregisterTargets DescribeListeners
        DescribeLoadBalancerAttributes DescribeLoadBalancerPolicies DescribeLoadBalancers DescribeTargetGroupAttributes DescribeTargetGroups
        DescribeTargetHealth DetachLoadBalancerFromSubnets ModifyListener ModifyLoadBalancerAttributes ModifyTargetGroup
        ModifyTargetGroupAttributes RegisterInstancesWithLoadBalancer RegisterTargets SetLoadBalancerPoliciesForBackendServer
        SetLoadBalancerPoliciesOfListener SetSecurityGroups`,
    };
    const page = readFileSync("docs/clouds/aws.md", "utf8");
    const actions = Object.entries(called).flatMap(([service, names]) => names.split(/\s+/).map((name) => `${service}:${name}`));
    expect(actions.filter((action) => granted.includes(action) === new RegExp(`^\\| .*\`${action}\``, "m").test(page))).toEqual([]);
  });

  it("documents OpenStack's access rules", () => {
    const [, rules = ""] = /cat > rules\.json <<'EOF'\n(.*?)\nEOF/s.exec(readFileSync("docs/clouds/openstack.md", "utf8")) ?? [];
    expect(JSON.parse(rules)).toEqual(openstackAccessRules);
    expect(openstackAccessRules[openstackControllerAccessRules.length]?.path).toBe("/**/servers/detail");
  });
});

describe("workload_identity", () => {
  const issuer_url = "https://issuer.s3.eu-central-1.amazonaws.com/demo";
  const on = (workload_identity: object) => clusterOn("aws", { more: { workload_identity } });

  it.each<[CloudName, object, string]>([
    ["aws", {}, "field.missing issuer_url"],
    ["aws", { issuer_url: "http://id.example.com" }, "access.url issuer_url"],
    ["aws", { additional_issuers: ["id.example.com"] }, "access.url additional_issuers.0"],
    ["aws", { issuer_url, bucket: "other" }, "identity.bucket bucket"],
    ["aws", { issuer_url: "https://id.example.com:8443", bucket: "issuer" }, "identity.issuer issuer_url"],
    ["aws", { additional_issuers: [issuer_url], bucket: "issuer" }, "identity.bucket bucket"],
    ["hcloud", { issuer_url, bucket: "issuer" }, "identity.bucket bucket"],
  ])("on %s refuses %j", (cloud, workload_identity, problem) => {
    expect(located(cloud, { workload_identity })).toEqual([problem]);
  });

  it("refuses the version whose kubeadm would reorder the issuers", () => {
    expect(problemsOf("aws", { version: "1.35.0", workload_identity: { issuer_url } })).toMatchObject([{ code: "identity.version" }]);
  });

  it("signs with the new issuer, accepts the default one, and replaces no worker", () => {
    const issuers = (wanted: object) => on(wanted).blueprint.controlPlanes[0]?.spec.api_server?.flags?.["service-account-issuer"];
    const old = "https://kubernetes.default.svc.cluster.local";
    expect(issuers({ issuer_url: `${issuer_url}/`, additional_issuers: [issuer_url] })).toEqual([issuer_url, old]);
    expect(issuers({ additional_issuers: [issuer_url] })).toEqual([old, issuer_url]);
    expect(on({ issuer_url }).blueprint.groups).toEqual(clusterOn("aws").blueprint.groups);
  });

  it.each([
    [issuer_url, "demo/"],
    ["https://s3.eu-central-1.amazonaws.com/issuer/clusters/demo", "clusters/demo/"],
    ["https://s3.example.com", ""],
  ])("publishes %s below %j", (url, prefix) => {
    const keys = on({ issuer_url: url, bucket: "issuer" }).resources.flatMap(({ type, args }) =>
      type === "aws_s3_object" ? [args.key] : [],
    );
    expect(keys).toEqual([`${prefix}.well-known/openid-configuration`, `${prefix}openid/v1/jwks`]);
  });
});
