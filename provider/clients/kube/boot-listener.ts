// A control plane node that waits for its boot stage listens on the API port with a certificate from the cluster CA
// (cloud-init/honest/delivery.py). That listener is not an API server and does not mean that the cluster has bootstrapped.
import type { X509Certificate } from "node:crypto";

export const isBootListener = (certificate: X509Certificate | undefined): boolean =>
  certificate?.subject.split("\n").includes("CN=honest-paas:boot") === true;
