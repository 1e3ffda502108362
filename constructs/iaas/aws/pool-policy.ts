// The IAM policy with which the manager launches and terminates elastic machines. It is one policy for all node groups, because a role's
// inline policies have 10,240 characters in all, so it knows the launch templates by their tag.
import { type Policy, partitionOf } from "./policies.js";

const clusterTag = "honest-paas.dev/cluster";
/** Only the manager sets it, and only at launch (provider/clouds/aws/ec2-launch.ts). */
const elasticTag = "honest-paas.dev/elastic";

type Statement = Policy["Statement"][number];

const allow = (Sid: string, Action: readonly string[], Resource: Statement["Resource"], Condition?: Statement["Condition"]): Statement => ({
  Sid,
  Effect: "Allow",
  Action,
  Resource,
  ...(Condition ? { Condition } : {}),
});

/** `workerRole`: the name of the workers' role, if they have one. */
export function elasticMachines(cluster: string, region: string, workerRole: string | null): Policy {
  const partition = partitionOf(region);
  const arn = (type: string, account = "*"): string => `arn:${partition}:ec2:${region}:${account}:${type}/*`;
  const launch = ["ec2:RunInstances"];
  const withTemplate = { ArnLike: { "ec2:LaunchTemplate": arn("launch-template") } };
  const elastic = (source: "RequestTag" | "ResourceTag") => ({
    StringEquals: { [`aws:${source}/${clusterTag}`]: cluster },
    Null: { [`aws:${source}/${elasticTag}`]: "false" },
  });
  const forService = (key: string, service: string) => ({ StringEquals: { [key]: service } });
  const passRole = (role: string): Statement =>
    allow("PassWorkerRole", ["iam:PassRole"], `arn:${partition}:iam::*:role/${role}`, {
      StringLike: { "iam:PassedToService": "ec2.amazonaws.com*" },
    });
  return {
    Version: "2012-10-17",
    Statement: [
      allow("Look", ["ec2:DescribeImages", "ec2:DescribeInstances", "ec2:DescribeInstanceTypes"], "*"),
      allow("OwnTemplates", launch, arn("launch-template"), { StringEquals: { [`aws:ResourceTag/${clusterTag}`]: cluster } }),
      allow(
        "OnlyFromTemplate",
        launch,
        ["subnet", "security-group", "network-interface", "key-pair"].map((type) => arn(type)),
        {
          ...withTemplate,
          Bool: { "ec2:IsLaunchTemplateResource": "true" },
        },
      ),
      // These belong to the machine revision and come with each request. No snapshot is allowed, so none can be mounted.
      allow("ImageAndDisks", launch, [arn("image", ""), arn("volume"), arn("spot-instances-request")], withTemplate),
      allow("LaunchElastic", launch, arn("instance"), { ...withTemplate, ...elastic("RequestTag") }),
      allow("TagAtLaunch", ["ec2:CreateTags"], [arn("instance"), arn("volume")], forService("ec2:CreateAction", "RunInstances")),
      allow("ChangeElastic", ["ec2:ModifyInstanceAttribute", "ec2:TerminateInstances"], arn("instance"), elastic("ResourceTag")),
      // EC2 creates this role with an account's first spot request.
      allow("SpotRole", ["iam:CreateServiceLinkedRole"], "*", forService("iam:AWSServiceName", "spot.amazonaws.com")),
      ...(workerRole === null ? [] : [passRole(workerRole)]),
    ],
  };
}
