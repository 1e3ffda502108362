// The konnectivity server of a hosted member, and how the API server and etcd reach the cluster's network through it. Nodes dial in;
// requests only ever travel from the member to a node.
import { componentImages } from "../../../../constructs/spec/component-images.js";
import { podPorts } from "../../../../constructs/spec/hosted-names.js";

/** TCP, not a Unix socket, because etcd takes its proxy as a URL. It listens on loopback and requires a certificate of the etcd CA. */
const proxyUrl = "https://127.0.0.1:8131";

/** `pki`: the folder with the member's certificates. Each start gets a random server ID, so no agent takes it for its predecessor. */
export const konnectivityServer = (pki: string) => ({
  name: "konnectivity-server",
  image: componentImages["konnectivity-server"],
  command: [
    "/proxy-server",
    "--mode=http-connect",
    // The default logs every connection.
    "--v=0",
    `--server-bind-address=${new URL(proxyUrl).hostname}`,
    `--server-port=${new URL(proxyUrl).port}`,
    `--server-cert=${pki}/konnectivity-proxy.crt`,
    `--server-key=${pki}/konnectivity-proxy.key`,
    `--server-ca-cert=${pki}/etcd/ca.crt`,
    `--agent-port=${podPorts.konnectivity}`,
    `--cluster-cert=${pki}/konnectivity.crt`,
    `--cluster-key=${pki}/konnectivity.key`,
    `--cluster-ca-cert=${pki}/ca.crt`,
    "--health-bind-address=127.0.0.1",
    "--admin-bind-address=127.0.0.1",
    // A kubelet is reached through its own node; every other address through any node.
    "--proxy-strategies=destHost,default",
    // Finds the tunnels of a node that lost power, which would otherwise swallow their share of requests for an hour.
    "--keepalive-time=10s",
    "--backend-dial-timeout=10s",
  ],
  ports: [{ name: "konnectivity", containerPort: podPorts.konnectivity }],
});

/**
 * The API server's --egress-selector-config-file. "controlplane" covers webhooks given by URL and OIDC issuers: a cluster's admin chooses
 * those addresses, so they must be dialled from a node and never from the management network.
 */
export const egressSelector = (pki: string) => ({
  apiVersion: "apiserver.k8s.io/v1beta1",
  kind: "EgressSelectorConfiguration",
  egressSelections: ["cluster", "controlplane"].map((name) => ({
    name,
    connection: {
      proxyProtocol: "HTTPConnect",
      transport: {
        tcp: {
          url: proxyUrl,
          tlsConfig: {
            caBundle: `${pki}/etcd/ca.crt`,
            clientCert: `${pki}/konnectivity-proxy.crt`,
            clientKey: `${pki}/konnectivity-proxy.key`,
          },
        },
      },
    },
  })),
});

/** etcd reaches peers outside its namespace, which exist only during a move, through a node. */
export const etcdProxyEnvironment = (namespace: string): Readonly<Record<string, string>> => ({
  HTTPS_PROXY: proxyUrl,
  // etcd's JSON gateway dials its own listen address.
  NO_PROXY: `.${namespace}.svc,0.0.0.0`,
});
