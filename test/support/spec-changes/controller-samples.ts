// Sample changes of the settings of the clouds' controllers and of workload identity.
import type { CloudName } from "../../../constructs/spec/defaults.js";
import { integrationOn } from "../fixtures/cloud-integration.js";
import type { Patch, Sample } from "./samples.js";

export function controllerSamples(cloud: CloudName, ca: string): Readonly<Record<string, Sample>> {
  const under = (prefix: string, values: Patch, given: Patch) =>
    Object.entries(values).map(([field, to]) => [`${prefix}.${field}`, { to, given }] as const);
  const image = "registry.example.com/other:v1";
  const integration = {
    "credentials.access_key_id": "other",
    "credentials.secret_access_key": "other",
    "credentials.token": "other",
    "credentials.application_credential_id": "other",
    "credentials.application_credential_secret": "other",
    "endpoints.identity": "https://other.example.com/v3",
    "endpoints.ca": ca,
    "endpoints.ec2": "https://other.example.com",
    "endpoints.elb": "https://other.example.com",
    "images.cloud_controller": image,
    "images.csi_driver": image,
    "images.csi_provisioner": image,
    "images.csi_attacher": image,
    "images.csi_resizer": image,
    "images.csi_registrar": image,
  };
  const issuer = { issuer_url: "https://id.example.com/demo" };
  const identity = { issuer_url: "https://id.example.com/other", additional_issuers: ["https://id.example.com/next"], bucket: "issuer" };
  return Object.fromEntries([
    ...under("cloud_integration", integration, { cloud_integration: integrationOn(cloud) }),
    ["workload_identity", { to: issuer }],
    ...under("workload_identity", identity, { workload_identity: issuer }),
  ]);
}
