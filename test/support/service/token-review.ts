// Asks the token webhook who a key's holder is in a cluster, as that cluster's API server would.
import { AwsV4Signer } from "aws4fetch";
import { Agent, fetch } from "undici";
import type { Store } from "../../../provider/service/server/start.js";
import { webhookAuthority } from "../../../provider/service/server/webhook.js";
import type { AccessKey } from "../../../provider/service/tenancy/keys.js";
import { credentialsOf } from "./client.js";
import type { ServiceProcess } from "./lab.js";

/** What aws eks get-token prints. */
export async function clusterToken(origin: string, key: AccessKey, cluster: string): Promise<string> {
  const url = `${origin}/?Action=GetCallerIdentity&Version=2011-06-15&X-Amz-Expires=60`;
  const request = { url, headers: { "x-k8s-aws-id": cluster }, signQuery: true, service: "sts", region: "us-east-1" };
  const signed = await new AwsV4Signer({ ...request, ...credentialsOf(key) }).sign();
  return `k8s-aws-v1.${Buffer.from(signed.url.href).toString("base64url")}`;
}

/** Returns a function that gives the ClusterRoles of a key's holder. No other project may have a cluster of this name. */
export async function reviewer({ db, vault }: Pick<Store, "db" | "vault">, service: ServiceProcess, cluster: string) {
  const named = db.selectFrom("resources").select("id").where("kind", "=", "cluster").where("name", "=", cluster);
  const url = `${service.authenticator}/authenticate/${(await named.executeTakeFirstOrThrow()).id}`;
  const dispatcher = new Agent({ connect: { ca: (await webhookAuthority(db, vault)).cert } });
  return async (key: AccessKey): Promise<readonly string[]> => {
    const body = JSON.stringify({ spec: { token: await clusterToken(service.url, key, cluster) } });
    const { status } = (await (await fetch(url, { method: "POST", body, dispatcher })).json()) as {
      status: { user?: { groups: string[] } };
    };
    if (!status.user) throw new Error(`not authenticated: ${JSON.stringify(status)}`);
    return status.user.groups.map((group) => group.replace("honest-service:", ""));
  };
}
