// What cloud_integration changes in the control plane nodes' policies, for the versions in constructs/spec/cloud-images.ts. A cluster
// without it keeps the policies that it was created with.
import { cloudController, diskDriver, type Policy, partitionOf } from "./policies.js";
import { clusterTag } from "./tags.js";

type Statement = Policy["Statement"][number];

/** `change`: by the Sid of a statement, the statements that take its place. */
function amended(policy: Policy, change: Readonly<Record<string, (statement: Statement) => readonly Statement[]>>): Policy {
  return { ...policy, Statement: policy.Statement.flatMap((statement) => change[statement.Sid]?.(statement) ?? [statement]) };
}

const plus = (statement: Statement, action: string): Statement => ({ ...statement, Action: [...statement.Action, action] });

export function integratedCloudController(cluster: string, region: string): Policy {
  const addTags = "elasticloadbalancing:AddTags";
  return amended(cloudController(cluster, region), {
    // Only as part of a create. Otherwise the role could put the cluster's tag on any load balancer, and then change that one.
    MakeBalancers: (statement) => [
      { ...statement, Action: statement.Action.filter((action) => action !== addTags) },
      {
        ...statement,
        Sid: "TagNewBalancers",
        Action: [addTags],
        Condition: {
          StringEquals: {
            [`aws:RequestTag/${clusterTag(cluster)}`]: "owned",
            "elasticloadbalancing:CreateAction": ["CreateListener", "CreateLoadBalancer", "CreateTargetGroup"],
          },
        },
      },
    ],
    // For the annotation aws-load-balancer-additional-resource-tags.
    ChangeBalancers: (statement) => [plus(statement, addTags)],
  });
}

export function integratedDiskDriver(cluster: string, region: string): Policy {
  const copy = "ec2:CopyVolumes";
  return amended(diskDriver(cluster, region), {
    Look: (statement) => [plus(statement, "ec2:DescribeInstanceTypes")],
    // Cloning a claim needs the right on the new volume and on its source.
    MakeVolumes: (statement) => [plus(statement, copy)],
    ChangeVolumes: (statement) => [
      statement,
      { ...statement, Sid: "CloneVolumes", Action: [copy], Resource: `arn:${partitionOf(region)}:ec2:${region}:*:volume/vol-*` },
    ],
    TagWhatItMakes: (statement) => [
      { ...statement, Condition: { StringEquals: { "ec2:CreateAction": ["CopyVolumes", "CreateSnapshot", "CreateVolume"] } } },
    ],
  });
}
