// The konnectivity agent of a node. The node agent (cloud-init/honest_agent/konnectivity.py) runs it as a static pod, so that no machine
// is replaced for it and no admission webhook can block it.
import { componentImages } from "../../../../constructs/spec/component-images.js";

export interface AgentSettings {
  /** The endpoint's name, which the servers' certificates have. */
  readonly host: string;
  /** The load balancer's konnectivity listener. */
  readonly port: number;
  /** Paths in the container. The certificate is a client certificate of the cluster CA; the agent reads the files only at its start. */
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
}

/** A container for a pod in the host's network. */
export const konnectivityAgent = ({ host, port, ca = "/pki/ca.crt", cert = "/pki/client.pem", key = cert }: AgentSettings) => ({
  name: "konnectivity-agent",
  image: componentImages["konnectivity-agent"],
  command: [
    "/proxy-agent",
    // The default logs every packet.
    "--v=0",
    `--proxy-server-host=${host}`,
    `--proxy-server-port=${port}`,
    `--ca-cert=${ca}`,
    `--agent-cert=${cert}`,
    `--agent-key=${key}`,
    "--agent-identifiers=ipv4=$(NODE_IP)&host=$(NODE_NAME)",
    // The load balancer picks a server for each connection. Dialling forever finds every server without knowing how many there are.
    "--sync-forever",
    "--sync-interval-cap=3s",
    // The shortest interval that the server tolerates.
    "--keepalive-time=30s",
  ],
  env: [
    { name: "NODE_IP", valueFrom: { fieldRef: { fieldPath: "status.hostIP" } } },
    { name: "NODE_NAME", valueFrom: { fieldRef: { fieldPath: "spec.nodeName" } } },
  ],
  resources: { requests: { cpu: "10m", memory: "32Mi" } },
  securityContext: {
    runAsUser: 0,
    allowPrivilegeEscalation: false,
    readOnlyRootFilesystem: true,
    capabilities: { drop: ["ALL"] },
    seccompProfile: { type: "RuntimeDefault" },
  },
});
