// Watches the ConfigMap of api-writer.ts as a controller would: after a broken connection it resumes at the last resourceVersion.
import { request } from "node:https";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { type Access, providerIdentity } from "../../../provider/clients/kube/access.js";
import { issueClient } from "../../../provider/clients/pki/issue.js";

export interface Watched {
  /** The writer's numbers, in the order of their events. */
  readonly numbers: readonly number[];
  /** How often an API server no longer had that resourceVersion, so that the watch began again at the present. */
  readonly relists: number;
}

interface WatchEvent {
  readonly type: string;
  readonly object: { readonly metadata: { readonly resourceVersion?: string }; readonly data?: { readonly n?: string } };
}

export async function startWatcher(access: Access, name = "writer"): Promise<{ latest(): number; stop(): Promise<Watched> }> {
  const identity = { ...providerIdentity, minutes: 120 };
  const { cert, key } = await issueClient({ caCert: access.client_ca_cert, caKey: access.client_ca_key, ...identity });
  const stopping = new AbortController();
  const numbers: number[] = [];
  let version = "";
  let relists = 0;
  const onEvent = ({ type, object }: WatchEvent): void => {
    version = type === "ERROR" ? "" : (object.metadata.resourceVersion ?? version);
    if (type === "ERROR") relists += 1;
    else if (object.data?.n !== undefined) numbers.push(Number(object.data.n));
  };
  const watch = (): Promise<void> =>
    new Promise((ended) => {
      const query = new URLSearchParams({ watch: "true", fieldSelector: `metadata.name=${name}`, resourceVersion: version });
      const options = { ca: access.ca_bundle, cert, key, signal: stopping.signal, agent: false };
      const sent = request(`${access.endpoint}/api/v1/namespaces/default/configmaps?${query}`, options, (response) => {
        if (response.statusCode !== 200) return void response.resume();
        // A broken connection may cut the last line short.
        const lines = createInterface({ input: response }).on("error", () => ended());
        lines.on("line", (line) => line.endsWith("}}") && onEvent(JSON.parse(line)));
      });
      sent.on("error", () => ended()).on("close", ended);
      sent.end();
    });
  const loop = (async () => {
    while (!stopping.signal.aborted) await watch().then(() => sleep(100));
  })();
  return {
    latest: () => numbers.at(-1) ?? -1,
    async stop() {
      stopping.abort();
      await loop;
      return { numbers, relists };
    },
  };
}
