// Kubernetes API clients that use the credentials in a Terraform state.
import type { Access } from "../../clients/kube/access.js";
import { connect, type KubeClient } from "../../clients/kube/client.js";
import { createExec, type Exec } from "../../clients/kube/exec.js";
import { issueClient } from "../../clients/pki/issue.js";
import type { ClusterAccess } from "./access.js";

const accessOf = ({ endpoint, caBundle, clientCaCert, clientCaKey, serverName }: ClusterAccess): Access => ({
  endpoint,
  ca_bundle: caBundle,
  client_ca_cert: clientCaCert,
  client_ca_key: clientCaKey,
  server_name: serverName,
});

export const clientOf = (access: ClusterAccess): KubeClient => connect(accessOf(access), { issue: issueClient });
export const execOf = (access: ClusterAccess): Exec => createExec(accessOf(access), { issue: issueClient });
