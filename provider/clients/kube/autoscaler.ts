// The autoscaling pod, as the provider that deploys it and the manager that runs in it both know it.

/** The name of the Deployment, its ServiceAccount and its Lease. */
export const autoscalerName = "honest-paas-autoscaler";
/** The container of the upstream Cluster Autoscaler. */
export const autoscalerContainer = "cluster-autoscaler";
/** On the loopback interface of a control plane node. */
export const autoscalerPort = 10_286;
export const autoscalerTlsFolder = "/autoscaler-tls";
export const autoscalerTlsFiles = {
  serverKey: "server.key",
  serverCert: "server.crt",
  clientKey: "client.key",
  clientCert: "client.crt",
} as const;
