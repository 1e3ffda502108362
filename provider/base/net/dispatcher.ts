// Connections for undici, directly or through the proxy that proxy.ts selects for each host.
import { Agent, buildConnector } from "undici";
import type { Environment } from "../environment.js";
import { tunnelTo } from "./proxy.js";

export interface ConnectOptions {
  /** PEM CA certificates instead of Node's trust store. */
  readonly ca?: string | string[] | undefined;
  /** Milliseconds. @default 10000 */
  readonly connectMs?: number;
  /** The proxy variables to follow. @default process.env */
  readonly env?: Environment;
}

export function createDispatcher({ ca, connectMs = 10_000, env }: ConnectOptions = {}, options: Agent.Options = {}): Agent {
  const direct = buildConnector({ timeout: connectMs, ...(ca ? { ca } : {}) });
  const connect: buildConnector.connector = (target, done) => {
    const url = new URL(`${target.protocol}//${target.host}`);
    tunnelTo(url, connectMs, env)
      .then((tunnel) => {
        if (!tunnel) direct(target, done);
        else if (url.protocol === "http:") done(null, tunnel);
        else direct({ ...target, httpSocket: tunnel }, done);
      })
      .catch((cause: Error) => done(cause, null));
  };
  return new Agent({ ...options, connect });
}
