// A thin EKS client with a signer that the service does not use. It sends any input, and checks every answer against the model.
import { Ajv } from "ajv";
import { AwsV4Signer } from "aws4fetch";
import type { Json } from "../../../provider/base/json.js";
import { type Inputs, routes } from "../../../provider/service/aws/gen/eks.js";
import type { AccessKey } from "../../../provider/service/tenancy/keys.js";
import { outputSchemas } from "./gen/eks-outputs.js";

export type OperationName = keyof Inputs;

const ajv = new Ajv({ strict: false });

/** Throws if the answer has a field, type or enum value that botocore's model lacks. */
export function checkAnswer(operation: string, body: unknown): void {
  if (!ajv.validate(outputSchemas[operation] ?? false, body))
    throw new Error(`${operation} breaks the model: ${JSON.stringify(ajv.errors)}`);
}

export const credentialsOf = ({ id, secret, sessionToken }: AccessKey) => ({
  accessKeyId: id,
  secretAccessKey: secret,
  ...(sessionToken ? { sessionToken } : {}),
});

type SignerOptions = Partial<ConstructorParameters<typeof AwsV4Signer>[0]>;

export async function signed(origin: string, key: AccessKey, operation: OperationName, input: Json, options: SignerOptions = {}) {
  const { method, path, query } = routes[operation];
  const url = new URL(origin + path.replace(/:(\w+)/g, (_all, name: string) => encodeURIComponent(String(input[name]))));
  for (const name of query) for (const value of [input[name] ?? []].flat()) url.searchParams.append(name, String(value));
  const rest = Object.entries(input).filter(([name]) => !query.includes(name) && !path.split("/").includes(`:${name}`));
  const body = method === "POST" ? { body: JSON.stringify(Object.fromEntries(rest)) } : {};
  const scope = { service: "eks", region: "us-east-1" };
  return new AwsV4Signer({ url: url.href, method, ...body, ...credentialsOf(key), ...scope, ...options }).sign();
}

export interface Answer {
  readonly status: number;
  /** The error's type, or "ok". */
  readonly type: string;
  readonly message: string;
  /** The answer's only member, such as `cluster`, or else all of it. */
  readonly value: Json;
}

export async function send({
  url,
  method,
  headers,
  body,
}: {
  url: URL;
  method: string;
  headers: Headers;
  body?: unknown;
}): Promise<Answer> {
  const response = await fetch(url, { method, headers, body: (body as string | undefined) ?? null });
  const value = (await response.json()) as Json;
  return { status: response.status, type: response.headers.get("x-amzn-errortype") ?? "ok", message: String(value.message ?? ""), value };
}

/** Polls every 50 ms, for at most two minutes. */
export async function until<T>(what: string, check: () => Promise<T | undefined | false> | T | undefined | false): Promise<T> {
  for (const end = Date.now() + 120_000; Date.now() < end; await new Promise((wake) => setTimeout(wake, 50))) {
    const value = await check();
    if (value !== undefined && value !== false) return value;
  }
  throw new Error(`never true: ${what}`);
}

export const newCluster = (name: string, more: Json = {}): Json => ({
  name,
  roleArn: "arn:aws:iam::111111111111:role/any",
  resourcesVpcConfig: { subnetIds: ["subnet-a"] },
  ...more,
});
export const newGroup = (clusterName: string, nodegroupName: string, more: Json = {}): Json => ({
  clusterName,
  nodegroupName,
  subnets: ["subnet-a"],
  nodeRole: "arn:aws:iam::111111111111:role/any",
  ...more,
});

export type Eks = ReturnType<typeof eksClient>;

export function eksClient(origin: string, key: AccessKey) {
  async function attempt(operation: OperationName, input: Json = {}): Promise<Answer> {
    const answer = await send(await signed(origin, key, operation, input));
    if (answer.type !== "ok") return answer;
    checkAnswer(operation, answer.value);
    const [only, ...more] = Object.values(answer.value);
    return more.length === 0 && typeof only === "object" && !Array.isArray(only) ? { ...answer, value: only as Json } : answer;
  }
  async function call(operation: OperationName, input: Json = {}): Promise<Json> {
    const { type, message, value } = await attempt(operation, input);
    if (type !== "ok") throw new Error(`${operation}: ${type}: ${message}`);
    return value;
  }
  /** "GONE" waits for 404. */
  const reaches = (status: string, operation: OperationName, input: Json): Promise<Json> =>
    until(`${operation} ${JSON.stringify(input)} is ${status}`, async () => {
      const answer = await attempt(operation, input);
      return (answer.status === 404 ? "GONE" : answer.value.status) === status && answer.value;
    });
  return {
    attempt,
    call,
    reaches,
    async cluster(name: string, more: Json = {}): Promise<Json> {
      await call("CreateCluster", newCluster(name, more));
      return reaches("ACTIVE", "DescribeCluster", { name });
    },
    async group(clusterName: string, nodegroupName: string, more: Json = {}): Promise<Json> {
      await call("CreateNodegroup", newGroup(clusterName, nodegroupName, more));
      return reaches("ACTIVE", "DescribeNodegroup", { clusterName, nodegroupName });
    },
  };
}

/** Sends AWS's own clients to the service and nowhere else, without the user's files. */
export const awsEnvironment = (origin: string, key: AccessKey): Record<string, string> => ({
  AWS_ENDPOINT_URL: origin,
  AWS_REGION: "us-east-1",
  AWS_DEFAULT_REGION: "us-east-1",
  AWS_EC2_METADATA_DISABLED: "true",
  AWS_ACCESS_KEY_ID: key.id,
  AWS_SECRET_ACCESS_KEY: key.secret,
  AWS_SESSION_TOKEN: key.sessionToken ?? "",
  AWS_CONFIG_FILE: "/dev/null",
  AWS_SHARED_CREDENTIALS_FILE: "/dev/null",
  NO_PROXY: "127.0.0.1",
  no_proxy: "127.0.0.1",
});
