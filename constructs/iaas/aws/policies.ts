// Least-privilege IAM policies for the cloud controller manager and the EBS CSI driver on control plane nodes. Write actions require the
// cluster's tag, so a cluster cannot modify another's resources. The etcd volumes are safe too: they lack the driver's tag.
import { clusterTag } from "./tags.js";

interface Statement {
  readonly Sid: string;
  readonly Effect: "Allow";
  readonly Action: readonly string[];
  readonly Resource: string | readonly string[];
  readonly Condition?: Readonly<Record<string, Readonly<Record<string, string | readonly string[]>>>>;
}

export interface Policy {
  readonly Version: "2012-10-17";
  readonly Statement: readonly Statement[];
}

/** The ARN partition of a region: "aws", "aws-cn" or "aws-us-gov". */
export const partitionOf = (region: string): string =>
  region.startsWith("cn-") ? "aws-cn" : region.startsWith("us-gov-") ? "aws-us-gov" : "aws";

/** Lets EC2 instances assume the role. */
export const trust = {
  Version: "2012-10-17",
  Statement: [{ Effect: "Allow", Action: "sts:AssumeRole", Principal: { Service: "ec2.amazonaws.com" } }],
} as const;

const owned = "owned";
const driverTag = "ebs.csi.aws.com/cluster";

/** For the load balancers of Services, and the provider IDs and zones of nodes. */
export function cloudController(cluster: string, region: string): Policy {
  const arn = (service: string, what: string): string => `arn:${partitionOf(region)}:${service}:${region}:*:${what}`;
  const tag = clusterTag(cluster);
  const requestTags = { StringEquals: { [`aws:RequestTag/${tag}`]: owned } };
  const ours = { StringEquals: { [`aws:ResourceTag/${tag}`]: owned } };
  const balancers = arn("elasticloadbalancing", "loadbalancer/*");
  const listeners = arn("elasticloadbalancing", "listener/*");
  const targetGroups = arn("elasticloadbalancing", "targetgroup/*");
  const groups = arn("ec2", "security-group/*");
  return {
    Version: "2012-10-17",
    Statement: [
      {
        Sid: "Look",
        Effect: "Allow",
        // None of these supports resource-level permissions.
        Action: [
          "ec2:DescribeAvailabilityZones",
          "ec2:DescribeInstances",
          "ec2:DescribeInstanceTopology",
          "ec2:DescribeRegions",
          "ec2:DescribeRouteTables",
          "ec2:DescribeSecurityGroups",
          "ec2:DescribeSubnets",
          "ec2:DescribeVpcs",
          "elasticloadbalancing:DescribeListeners",
          "elasticloadbalancing:DescribeLoadBalancerAttributes",
          "elasticloadbalancing:DescribeLoadBalancerPolicies",
          "elasticloadbalancing:DescribeLoadBalancers",
          "elasticloadbalancing:DescribeTags",
          "elasticloadbalancing:DescribeTargetGroupAttributes",
          "elasticloadbalancing:DescribeTargetGroups",
          "elasticloadbalancing:DescribeTargetHealth",
        ],
        Resource: "*",
      },
      {
        Sid: "MakeBalancers",
        Effect: "Allow",
        Action: [
          "elasticloadbalancing:AddTags",
          "elasticloadbalancing:CreateListener",
          "elasticloadbalancing:CreateLoadBalancer",
          "elasticloadbalancing:CreateTargetGroup",
        ],
        Resource: [balancers, listeners, targetGroups],
        Condition: requestTags,
      },
      {
        Sid: "ChangeBalancers",
        Effect: "Allow",
        Action: [
          "elasticloadbalancing:ApplySecurityGroupsToLoadBalancer",
          "elasticloadbalancing:AttachLoadBalancerToSubnets",
          "elasticloadbalancing:ConfigureHealthCheck",
          "elasticloadbalancing:CreateListener",
          "elasticloadbalancing:CreateLoadBalancerListeners",
          "elasticloadbalancing:CreateLoadBalancerPolicy",
          "elasticloadbalancing:DeleteListener",
          "elasticloadbalancing:DeleteLoadBalancer",
          "elasticloadbalancing:DeleteLoadBalancerListeners",
          "elasticloadbalancing:DeleteTargetGroup",
          "elasticloadbalancing:DeregisterInstancesFromLoadBalancer",
          "elasticloadbalancing:DeregisterTargets",
          "elasticloadbalancing:DetachLoadBalancerFromSubnets",
          "elasticloadbalancing:ModifyListener",
          "elasticloadbalancing:ModifyLoadBalancerAttributes",
          "elasticloadbalancing:ModifyTargetGroup",
          "elasticloadbalancing:ModifyTargetGroupAttributes",
          "elasticloadbalancing:RegisterInstancesWithLoadBalancer",
          "elasticloadbalancing:RegisterTargets",
          "elasticloadbalancing:SetLoadBalancerPoliciesForBackendServer",
          "elasticloadbalancing:SetLoadBalancerPoliciesOfListener",
        ],
        Resource: [balancers, listeners, targetGroups],
        Condition: ours,
      },
      { Sid: "MakeGroups", Effect: "Allow", Action: ["ec2:CreateSecurityGroup"], Resource: groups, Condition: requestTags },
      // Creating a group also needs permission on its VPC, and an existing VPC does not have our tag.
      { Sid: "MakeGroupsInNetworks", Effect: "Allow", Action: ["ec2:CreateSecurityGroup"], Resource: arn("ec2", "vpc/*") },
      {
        Sid: "TagGroups",
        Effect: "Allow",
        Action: ["ec2:CreateTags"],
        Resource: groups,
        Condition: { StringEquals: { "ec2:CreateAction": "CreateSecurityGroup", [`aws:RequestTag/${tag}`]: owned } },
      },
      {
        Sid: "ChangeGroups",
        Effect: "Allow",
        Action: ["ec2:AuthorizeSecurityGroupIngress", "ec2:DeleteSecurityGroup", "ec2:RevokeSecurityGroupIngress"],
        Resource: groups,
        Condition: ours,
      },
    ],
  };
}

/** For PersistentVolumes. The driver runs with --k8s-tag-cluster-id=<cluster>. */
export function diskDriver(cluster: string, region: string): Policy {
  const arn = (what: string, account = "*"): string => `arn:${partitionOf(region)}:ec2:${region}:${account}:${what}`;
  const tag = clusterTag(cluster);
  const requestTags = { StringEquals: { [`aws:RequestTag/${driverTag}`]: "true", [`aws:RequestTag/${tag}`]: owned } };
  const ours = { StringEquals: { [`aws:ResourceTag/${driverTag}`]: "true", [`aws:ResourceTag/${tag}`]: owned } };
  const volumes = arn("volume/*");
  const snapshots = arn("snapshot/*", "");
  const instances = arn("instance/*");
  return {
    Version: "2012-10-17",
    Statement: [
      {
        Sid: "Look",
        Effect: "Allow",
        Action: [
          "ec2:DescribeAvailabilityZones",
          "ec2:DescribeInstances",
          "ec2:DescribeSnapshots",
          "ec2:DescribeTags",
          "ec2:DescribeVolumeStatus",
          "ec2:DescribeVolumes",
          "ec2:DescribeVolumesModifications",
        ],
        Resource: "*",
      },
      { Sid: "MakeVolumes", Effect: "Allow", Action: ["ec2:CreateVolume"], Resource: volumes, Condition: requestTags },
      { Sid: "MakeSnapshots", Effect: "Allow", Action: ["ec2:CreateSnapshot"], Resource: snapshots, Condition: requestTags },
      {
        Sid: "UseSnapshots",
        Effect: "Allow",
        Action: ["ec2:CreateVolume", "ec2:DeleteSnapshot"],
        Resource: snapshots,
        Condition: ours,
      },
      {
        Sid: "TagWhatItMakes",
        Effect: "Allow",
        Action: ["ec2:CreateTags"],
        Resource: [volumes, snapshots],
        Condition: { StringEquals: { "ec2:CreateAction": ["CreateVolume", "CreateSnapshot"] } },
      },
      {
        Sid: "ChangeVolumes",
        Effect: "Allow",
        Action: ["ec2:AttachVolume", "ec2:CreateSnapshot", "ec2:DeleteVolume", "ec2:DetachVolume", "ec2:ModifyVolume"],
        Resource: volumes,
        Condition: ours,
      },
      {
        Sid: "AttachToNodes",
        Effect: "Allow",
        Action: ["ec2:AttachVolume", "ec2:DetachVolume"],
        Resource: instances,
        Condition: { StringEquals: { [`aws:ResourceTag/${tag}`]: owned } },
      },
    ],
  };
}

/** Snapshots of this cluster, which the agent keeps below PREFIX + CLUSTER + "/". s3:PutObject covers the parts of a multipart upload. */
export function backupBucket(cluster: string, region: string, target: { readonly bucket: string; readonly prefix: string }): Policy {
  const bucket = `arn:${partitionOf(region)}:s3:::${target.bucket}`;
  const keys = `${target.prefix}${cluster}/*`;
  return {
    Version: "2012-10-17",
    Statement: [
      {
        Sid: "ListSnapshots",
        Effect: "Allow",
        Action: ["s3:ListBucket"],
        Resource: bucket,
        Condition: { StringLike: { "s3:prefix": keys } },
      },
      {
        Sid: "KeepSnapshots",
        Effect: "Allow",
        Action: ["s3:AbortMultipartUpload", "s3:DeleteObject", "s3:GetObject", "s3:PutObject"],
        Resource: `${bucket}/${keys}`,
      },
    ],
  };
}

/** Sessions only. AWS's managed policy AmazonSSMManagedInstanceCore would also let a machine read every parameter of the account. */
export const sessionManager: Policy = {
  Version: "2012-10-17",
  Statement: [
    {
      Sid: "Sessions",
      Effect: "Allow",
      Action: [
        "ssm:UpdateInstanceInformation",
        "ssmmessages:CreateControlChannel",
        "ssmmessages:CreateDataChannel",
        "ssmmessages:OpenControlChannel",
        "ssmmessages:OpenDataChannel",
      ],
      Resource: "*",
    },
  ],
};
