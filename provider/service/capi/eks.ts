// The few calls of the service's EKS API that the provider makes. AWS's SDK would add megabytes to the CLI.

import { AwsV4Signer } from "aws4fetch";
import { fetch } from "undici";
import { messageOf } from "../../base/error-message.js";
import { responseLimits } from "../../base/net/body.js";
import { createDispatcher } from "../../base/net/dispatcher.js";
import { withTimeLimit } from "../../clients/kube/time-limit.js";
import type { Taint } from "./objects.js";

export interface Account {
  /** The service's URL. */
  readonly endpoint: string;
  readonly region: string;
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string;
}

interface Described {
  readonly status: string;
  readonly version: string;
  readonly tags?: Readonly<Record<string, string>>;
  readonly health?: { readonly issues?: readonly { readonly code: string; readonly message: string }[] };
}

export interface EksCluster extends Described {
  readonly name: string;
  readonly arn: string;
  readonly endpoint?: string;
  readonly certificateAuthority?: { readonly data?: string };
  readonly resourcesVpcConfig: { readonly subnetIds: readonly string[] };
}

export interface EksGroup extends Described {
  readonly nodegroupName: string;
  readonly nodegroupArn: string;
  readonly releaseVersion: string;
  readonly scalingConfig: { readonly minSize: number; readonly maxSize: number; readonly desiredSize: number };
  readonly subnets: readonly string[];
  readonly instanceTypes: readonly string[];
  readonly labels?: Readonly<Record<string, string>>;
  readonly taints?: readonly Taint[];
}

/** The service refused a request, or could not be reached. */
export class EksError extends Error {
  /** `type`: such as "ResourceLimitExceededException". */
  constructor(
    readonly type: string,
    message: string,
  ) {
    super(message);
  }
}

export const clusterPath = (name: string): string => `/clusters/${encodeURIComponent(name)}`;
export const groupPath = (cluster: string, name: string): string => `${clusterPath(cluster)}/node-groups/${encodeURIComponent(name)}`;

/** The service records a role and does nothing with it, but the API requires one. */
export const anyRole = "arn:aws:iam::000000000000:role/cluster-api";

export const issuesText = ({ health }: Described): string => (health?.issues ?? []).map(({ message }) => message).join(" ");

export type Eks = ReturnType<typeof eksClient>;

export function eksClient({ endpoint, ...key }: Account, stop: AbortSignal) {
  async function send<T>(method: "GET" | "POST" | "DELETE", path: string, input?: object): Promise<T> {
    const body = input ? JSON.stringify(input) : null;
    const { url, headers } = await new AwsV4Signer({ url: endpoint + path, method, body, service: "eks", ...key }).sign();
    const [response, text] = await withTimeLimit(30_000, stop, async (signal) => {
      const dispatcher = createDispatcher({}, { maxResponseSize: responseLimits.document * 2 ** 20 });
      try {
        const answer = await fetch(url, { method, headers: [...headers], body, signal, redirect: "error", dispatcher });
        return [answer, await answer.text()] as const;
      } finally {
        await dispatcher.destroy();
      }
    }).catch((cause: Error) => {
      throw new EksError("ServiceUnreachable", `Cannot reach the service at ${endpoint}: ${messageOf(cause.cause ?? cause)}`);
    });
    const type = response.headers.get("x-amzn-errortype");
    if (!response.headers.has("x-amzn-requestid") || !text.startsWith("{"))
      throw new EksError("ServiceUnreachable", `${endpoint} answered HTTP ${response.status}, and is not the service's EKS API.`);
    if (!response.ok) throw new EksError(type ?? "ServerException", String(JSON.parse(text).message));
    return JSON.parse(text);
  }
  const find = <T>(path: string): Promise<T | undefined> =>
    send<T>("GET", path).catch((cause: unknown) =>
      cause instanceof EksError && cause.type === "ResourceNotFoundException" ? undefined : Promise.reject(cause),
    );
  return {
    send,
    cluster: async (name: string) => (await find<{ cluster: EksCluster }>(clusterPath(name)))?.cluster,
    group: async (cluster: string, name: string) => (await find<{ nodegroup: EksGroup }>(groupPath(cluster, name)))?.nodegroup,
    /** The patch that a new cluster of this minor version gets. */
    async patchOf(minor: string): Promise<string> {
      type Versions = { clusterVersions: readonly { kubernetesPatchVersion: string }[] };
      const { clusterVersions } = await send<Versions>("GET", `/cluster-versions?clusterVersions=${encodeURIComponent(minor)}`);
      return clusterVersions[0]?.kubernetesPatchVersion ?? `${minor}.0`;
    },
    /** As `aws eks get-token` signs it. It is valid for 15 minutes. */
    async token(cluster: string): Promise<string> {
      const url = `${endpoint}/?Action=GetCallerIdentity&Version=2011-06-15&X-Amz-Expires=60`;
      const signed = await new AwsV4Signer({ url, headers: { "x-k8s-aws-id": cluster }, signQuery: true, service: "sts", ...key }).sign();
      return `k8s-aws-v1.${Buffer.from(signed.url.href).toString("base64url")}`;
    },
  };
}
