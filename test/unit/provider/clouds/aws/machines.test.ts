// What moto cannot show: EC2's errors, paging and credentials. Responses have the form of the EC2 API Reference.
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import { awsCredentials } from "../../../../../provider/clouds/aws/credentials.js";
import { ec2Machines } from "../../../../../provider/clouds/aws/machines.js";
import type { CloudAccess, CloudMachine } from "../../../../../provider/clouds/shared/machines.js";
import { openWorld } from "../../../../support/harness/open-world.js";
import { failureOf, must, signal } from "../../../../support/machines/contract.js";
import { type Answer, fakeInstanceMetadata, type Loopback, loopback } from "../../../../support/machines/loopback.js";
import { someMachine } from "../../../../support/machines/machine.js";

openWorld("sockets", "processes");
const open: Loopback[] = [];
afterEach(() => Promise.all(open.splice(0).map((one) => one.close())));
const kept = async (server: Promise<Loopback>): Promise<Loopback> => open[open.push(await server) - 1] as Loopback;

const items = (name: string, ...all: readonly string[]): string => `<${name}>${all.map((one) => `<item>${one}</item>`).join("")}</${name}>`;
const instance = (id: string, state = "running", uid = "uid", check = false): string =>
  `<instanceId>${id}</instanceId><instanceState><name>${state}</name></instanceState><sourceDestCheck>${check}</sourceDestCheck>` +
  items("tagSet", `<key>honest-paas.dev/elastic</key><value>${uid}</value>`, "<key>honest-paas.dev/pool</key><value>web/r1</value>");
const page = (...all: readonly string[]): string => items("reservationSet", items("instancesSet", ...all));
const refusal = (status: number, code: string): Answer => [
  status,
  `<?xml version="1.0"?><Response><Errors><Error><Code>${code}</Code><Message>a &amp; b</Message></Error></Errors></Response>`,
];

type Answers = Readonly<Record<string, string | Answer | ((form: URLSearchParams) => string)>>;

async function ec2(cloud: "aws" | "k2", given: Answers = {}) {
  const answers: Answers = {
    DescribeInstances: page(),
    DescribeImages: items(
      "imagesSet",
      `<rootDeviceName>/dev/sda1</rootDeviceName>${items("blockDeviceMapping", "<deviceName>/dev/sda</deviceName>")}`,
    ),
    RunInstances: items("instancesSet", instance("i-1", "pending", "uid", true)),
    ...given,
  };
  const [api, metadata] = await Promise.all([
    kept(
      loopback(({ body }) => {
        const form = new URLSearchParams(body);
        const action = form.get("Action") ?? "";
        const answer = answers[action] ?? "";
        if (typeof answer === "object") return answer;
        return [
          200,
          `<${action}Response>${typeof answer === "string" ? answer : answer(form)}<requestId>1</requestId></${action}Response>`,
        ];
      }),
    ),
    kept(fakeInstanceMetadata()),
  ]);
  const credentials = cloud === "k2" ? { access_key_id: "project:user", secret_access_key: "secret" } : {};
  const access: CloudAccess = { cloud, cluster: "demo", clusterUid: "uid", settings: { region: "r-1", ec2_url: api.url }, credentials };
  const client = ec2Machines(access, "manager", { env: { AWS_EC2_METADATA_SERVICE_ENDPOINT: metadata.url }, now: Date.now });
  const template = {
    disk_type: "gp3",
    launch_template_id: "lt-1",
    subnet_id: "subnet-1",
    security_group_ids: "sg-1",
    extra_devices: "/dev/sdg",
  };
  const sent = (action: string) =>
    api.asked.map(({ body }) => Object.fromEntries(new URLSearchParams(body))).filter((form) => form.Action === action);
  return { api, metadata, client, sent, create: (over: object = {}) => client.create({ ...someMachine, template, ...over }, signal) };
}

it("launches from the template with the node's role, and names nothing that IAM reserves for the template", async () => {
  const { api, sent, create } = await ec2("aws");
  must(await create({ spot: true, extraDisks: [{ name: "data", sizeGib: 50, type: "io2" }] }));
  const [launch = {}] = sent("RunInstances");
  expect(launch).toMatchObject({
    "LaunchTemplate.LaunchTemplateId": "lt-1",
    "InstanceMarketOptions.MarketType": "spot",
    UserData: someMachine.userData,
    "BlockDeviceMapping.1.DeviceName": "/dev/sda",
    "BlockDeviceMapping.1.Ebs.VolumeSize": "20",
    "BlockDeviceMapping.2.DeviceName": "/dev/sdg",
    "BlockDeviceMapping.2.Ebs.VolumeType": "io2",
  });
  expect(Object.keys(launch).filter((key) => /^(Subnet|SecurityGroup|NetworkInterface|KeyName|Iam)/.test(key))).toEqual([]);
  expect(
    Object.keys(launch).filter((key) => /^TagSpecification\.1\.Tag\.\d+\.Key/.test(key)),
    "five besides the user's",
  ).toHaveLength(6);
  expect(api.asked[0]?.headers).toMatchObject({
    authorization: expect.stringMatching(/Credential=role-\d+\/\d{8}\/r-1\/ec2\/aws4_request/),
    "x-amz-security-token": "role-token",
  });
  expect(sent("ModifyInstanceAttribute")).toMatchObject([{ InstanceId: "i-1", "SourceDestCheck.Value": "false" }]);
});

it("repeats a launch with the same client token, and uses another for the next instance type", async () => {
  const { sent, create } = await ec2("aws");
  for (const instanceType of ["a.large", "a.large", "b.large"]) must(await create({ instanceType }));
  const [first, again, other] = sent("RunInstances").map(({ ClientToken }) => ClientToken);
  expect([first?.length, again === first, other === first]).toEqual([64, true, false]);
});

it("launches on K2 Cloud with the given keys and without a template or the metadata service", async () => {
  const { api, metadata, sent, create } = await ec2("k2");
  must(await create());
  expect(sent("RunInstances")).toMatchObject([{ SubnetId: "subnet-1", "SecurityGroupId.1": "sg-1" }]);
  expect(JSON.stringify(sent("RunInstances"))).not.toMatch(/LaunchTemplate|ClientToken/);
  expect([api.asked[0]?.headers.authorization?.includes("Credential=project:user/"), metadata.asked]).toEqual([true, []]);
});

it.each([
  [500, "InsufficientInstanceCapacity", "no-capacity"],
  [400, "Unsupported", "no-capacity"],
  [400, "VcpuLimitExceeded", "quota"],
  [400, "MaxSpotInstanceCountExceeded", "quota"],
  [403, "UnauthorizedOperation", "rejected"],
  [400, "IdempotentParameterMismatch", "unavailable"],
  [500, "InternalError", "unavailable"],
])("takes HTTP %i with %s for %s", async (status, code, kind) => {
  const { create } = await ec2("aws", { RunInstances: refusal(status, code) });
  expect(failureOf(await create())).toEqual({ kind, message: `RunInstances: ${code}: a & b` });
});

it("takes RequestLimitExceeded for a rate limit, not for a quota", async () => {
  const { create } = await ec2("aws", { RunInstances: refusal(503, "RequestLimitExceeded") });
  expect(failureOf(await create())).toMatchObject({ kind: "unavailable", retryAfterMs: 10_000 });
});

it.each([
  ["terminated", "Client.InvalidKMSKey.InvalidState", [{ state: "terminated", failure: { kind: "rejected", message: "why" } }]],
  ["terminated", "Client.VolumeLimitExceeded", [{ state: "terminated", failure: { kind: "quota" } }]],
  ["shutting-down", "Server.InsufficientInstanceCapacity", [{ state: "deleting", failure: { kind: "no-capacity" } }]],
  ["terminated", "Client.UserInitiatedShutdown", []],
])("lists an instance that is %s for %s with that reason, unless a user ended it", async (state, code, listed) => {
  const ended = `${instance("i-2", state)}<stateReason><code>${code}</code><message>why</message></stateReason>`;
  const { client } = await ec2("aws", { DescribeInstances: page(ended) });
  expect(must(await client.list(signal))).toMatchObject(listed);
});

it("lists every page, without terminated machines and those of other clusters", async () => {
  const pages = (form: URLSearchParams): string =>
    form.get("NextToken") === "more"
      ? page(instance("i-3", "shutting-down"), instance("i-4", "terminated"))
      : `${page(instance("i-1", "stopped"), instance("i-2", "running", "other"))}<nextToken>more</nextToken>`;
  const { client } = await ec2("aws", { DescribeInstances: pages });
  expect(must(await client.list(signal))).toMatchObject([
    { id: "i-1", state: "stopped", pool: "web", revision: "r1" },
    { id: "i-3", state: "deleting" },
  ]);
});

it("does not take a proxy's page for an empty list", async () => {
  const { client } = await ec2("aws", { DescribeInstances: [200, "<html><body>Sign in</body></html>"] });
  expect(failureOf(await client.list(signal))?.kind).toBe("unavailable");
});

it("reports a machine as failed if it may not turn the source/destination check off", async () => {
  const refused = refusal(403, "UnauthorizedOperation");
  const { client } = await ec2("aws", {
    DescribeInstances: page(instance("i-1", "running", "uid", true)),
    ModifyInstanceAttribute: refused,
  });
  expect(must(await client.list(signal))).toMatchObject([{ state: "failed", failure: { kind: "rejected" } }]);
});

it("takes a refused termination for success only if the machine is gone", async () => {
  const { client } = await ec2("aws", {
    DescribeInstances: page(instance("i-1")),
    TerminateInstances: refusal(403, "UnauthorizedOperation"),
  });
  const results = await Promise.all(["i-1", "i-2"].map((id) => client.delete({ id } as CloudMachine, signal)));
  expect(results.map(({ ok }) => ok)).toEqual([false, true]);
});

it("counts the GPUs of an ARM type", async () => {
  const parts = "<vCpuInfo><defaultVCpus>64</defaultVCpus></vCpuInfo><memoryInfo><sizeInMiB>131072</sizeInMiB></memoryInfo>";
  const more = `<processorInfo>${items("supportedArchitectures", "arm64")}</processorInfo><gpuInfo>${items("gpus", "<count>2</count>")}</gpuInfo>`;
  const { client } = await ec2("aws", { DescribeInstanceTypes: items("instanceTypeSet", parts + more) });
  const info = { cpus: 64, memoryMib: 131_072, gpus: 2, architecture: "arm64", rootDiskGib: null };
  expect(must(await client.describeType("g5g.16xlarge", signal))).toEqual(info);
});

describe("credentials", () => {
  it("are renewed before they expire, and outlast a metadata service that throttles", async () => {
    let now = 0;
    let throttles = false;
    const metadata = await kept(fakeInstanceMetadata(() => (throttles ? null : now + 3_600_000)));
    const keys = awsCredentials("manager", { env: { AWS_EC2_METADATA_SERVICE_ENDPOINT: metadata.url }, now: () => now });
    const at = async (time: number): Promise<string> => {
      now = time;
      return (await keys(signal)).accessKeyId;
    };
    expect([await at(0), await at(3_000_000), await at(3_400_000)]).toEqual(["role-3600000", "role-3600000", "role-7000000"]);
    throttles = true;
    expect(await at(6_900_000)).toBe("role-7000000");
    await expect(at(7_000_000)).rejects.toThrow("HTTP 429");
  });

  it("come from the host's environment or its AWS CLI for the provider", async () => {
    const folder = mkdtempSync(join(tmpdir(), "hp-aws-cli-"));
    const keys = (env: Readonly<Record<string, string>>) =>
      awsCredentials("provider", { env: { PATH: folder, ...env }, now: Date.now })(signal);
    try {
      await expect(keys({})).rejects.toThrow("set AWS_ACCESS_KEY_ID");
      writeFileSync(join(folder, "aws"), `#!/bin/sh\necho '{"AccessKeyId":"'$AWS_PROFILE'","SecretAccessKey":"s","SessionToken":"t"}'\n`);
      chmodSync(join(folder, "aws"), 0o755);
      expect(await keys({ AWS_PROFILE: "prod" })).toEqual({ accessKeyId: "prod", secretAccessKey: "s", sessionToken: "t" });
      expect(await keys({ AWS_ACCESS_KEY_ID: "a", AWS_SECRET_ACCESS_KEY: "b" })).toEqual({ accessKeyId: "a", secretAccessKey: "b" });
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
