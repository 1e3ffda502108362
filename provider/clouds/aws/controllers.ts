// cloud-provider-aws and the EBS CSI driver, on AWS and on K2 Cloud.
import { type CloudControllers, type CloudInput, caFile, configFolder, gcfg, settingsBelow, socketPath } from "../shared/controllers.js";

function cloudConfig({ cluster, settings }: CloudInput): string {
  const { region, ec2_url, elb_url } = settings;
  // The first column has the SDK's service IDs, which the controller compares exactly.
  const endpoints = [
    ["EC2", "ec2", ec2_url],
    ["Elastic Load Balancing", "elasticloadbalancing", elb_url],
    ["Elastic Load Balancing v2", "elasticloadbalancing", elb_url],
  ];
  const overrides = endpoints.flatMap(([Service, SigningName, URL], index) =>
    URL ? [[`ServiceOverride "${index}"`, { Service, Region: region, URL, SigningRegion: region, SigningName }] as const] : [],
  );
  return gcfg({
    Global: {
      Region: region,
      VPC: settings.network_id,
      SubnetID: settings.subnet_id,
      KubernetesClusterID: cluster,
      DisableSecurityGroupIngress: String(settings.security_group_rules === "false"),
    },
    ...Object.fromEntries(overrides),
  });
}

/** The driver splits a tag at its first "=", and refuses to start with a key that it sets itself. */
const isExtraTag = (key: string): boolean => !/=|^(CSIVolume(Snapshot)?Name$|ebs\.csi\.aws\.com\/|kubernetes\.io)/.test(key);

export function awsControllers(input: CloudInput): CloudControllers {
  const { cluster, settings, credentials, volumes } = input;
  const onAws = input.cloud === "aws";
  // A hosted cluster on AWS has keys too.
  const usesRole = onAws && credentials.access_key_id === undefined;
  const ca = caFile(input);
  const keys = { AWS_ACCESS_KEY_ID: "access_key_id", AWS_SECRET_ACCESS_KEY: "secret_access_key" };
  const env = { AWS_REGION: settings.region ?? null, AWS_CA_BUNDLE: ca.path, AWS_EC2_METADATA_DISABLED: usesRole ? null : "true" };
  const access = usesRole ? { needsMetadata: true } : { needsMetadata: false, secretEnv: keys };
  const tags = [...settingsBelow(input, "tag").filter(([key]) => isExtraTag(key)), ["honest-paas.dev/cluster", cluster]];
  const endpoint = `--endpoint=unix://${socketPath}`;
  return {
    files: { "cloud.conf": cloudConfig(input), ...ca.files },
    secrets: usesRole ? {} : credentials,
    controller: { provider: "aws", args: [`--cloud-config=${configFolder}/cloud.conf`], env, annotatesServices: false, ...access },
    driver: {
      name: "ebs.csi.aws.com",
      controller: {
        args: ["controller", endpoint, `--k8s-tag-cluster-id=${cluster}`, `--extra-tags=${tags.map((tag) => tag.join("=")).join(",")}`],
        env: { ...env, AWS_EC2_ENDPOINT: settings.ec2_url ?? null },
        ...access,
      },
      // The driver reads only lower-case instance IDs from a provider ID, and K2's have capitals.
      node: {
        args: ["node", endpoint, ...(onAws ? ["--metadata-sources=kubernetes"] : [])],
        // The watcher removes a taint that these nodes never have, and would need to patch every Node.
        env: { AWS_REGION: settings.region ?? null, DISABLE_TAINT_WATCHER: "true" },
        needsMetadata: !onAws,
        readsNodes: true,
      },
      storageClass: {
        parameters: { type: volumes?.type ?? settings.default_volume_type ?? "gp3", ...(onAws ? { encrypted: "true" } : {}) },
      },
    },
  };
}
