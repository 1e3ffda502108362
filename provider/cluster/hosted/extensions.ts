// How a feature adds to a member's pod. Whatever it returns is part of the members' revision.
import { egressSelector, etcdProxyEnvironment, konnectivityServer } from "../konnectivity/server.js";
import type { PodInput } from "./input.js";
import { memberPaths } from "./layout.js";

/** A certificate that the agent issues at pod start, as NAME.crt and NAME.key in `memberPaths.pki`. */
export interface Leaf {
  /** Such as "apiserver" or "etcd/peer". */
  readonly name: string;
  /** The issuing CA. Its trust bundle is CA.crt in `memberPaths.pki`. */
  readonly ca: "ca" | "client-ca" | "etcd/ca" | "front-proxy-ca";
  readonly common_name: string;
  readonly organizations?: readonly string[];
  readonly usages: readonly ("serverAuth" | "clientAuth")[];
  /** Host names and IP addresses. */
  readonly names?: readonly string[];
  /**
   * When its user reads a renewed file: "handshake" at once; "periodic" within five minutes, so it is valid for at least an hour;
   * "restart" never, so it is valid for at least a year and the agent restarts the pod before it expires.
   */
  readonly reload: "handshake" | "periodic" | "restart";
  /** The port in the pod that serves it. The agent checks there that a renewal took effect. */
  readonly port?: number;
}

/**
 * A native sidecar. It starts after the keys are written and before etcd, and stops after etcd. It gets the pod's security context,
 * 64 MiB for each 2 GiB of the member's limit, `memberPaths.config` read-only and `memberPaths.sockets`. Its startup probe is the
 * agent's `admitted`, so it also runs while a joining member waits.
 */
export interface Sidecar {
  readonly name: string;
  readonly image: string;
  readonly command: readonly string[];
  readonly ports?: readonly { readonly name: string; readonly containerPort: number }[];
  readonly livenessProbe?: object;
}

export interface PodExtension {
  readonly sidecar?: Sidecar;
  readonly leaves?: readonly Leaf[];
  /** Files that the agent writes, by path below `memberPaths.config`. */
  readonly files?: Readonly<Record<string, string>>;
  readonly apiServerFlags?: Readonly<Record<string, string>>;
  readonly etcdEnvironment?: Readonly<Record<string, string>>;
}

/** Neither konnectivity nor the API server's egress client ever reads a certificate again. */
const konnectivity = ({ endpointName, namespace }: PodInput): PodExtension => ({
  sidecar: konnectivityServer(memberPaths.pki),
  leaves: [
    { name: "konnectivity", ca: "ca", common_name: "konnectivity", usages: ["serverAuth"], names: [endpointName], reload: "restart" },
    {
      ...{ name: "konnectivity-proxy", ca: "etcd/ca", common_name: "konnectivity-proxy" },
      ...{ usages: ["serverAuth", "clientAuth"], names: ["127.0.0.1"], reload: "restart" },
    },
  ],
  files: { "egress-selector.json": JSON.stringify(egressSelector(memberPaths.pki)) },
  apiServerFlags: { "egress-selector-config-file": `${memberPaths.config}/egress-selector.json` },
  etcdEnvironment: etcdProxyEnvironment(namespace),
});

const extensions: readonly ((input: PodInput) => PodExtension)[] = [konnectivity];

export const podExtensions = (input: PodInput): readonly PodExtension[] => extensions.map((extension) => extension(input));
