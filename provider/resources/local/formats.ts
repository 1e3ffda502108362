// Attributes and formats that several local resources have.
import type { Format } from "../../terraform/framework/schema.js";
import { dnsLabel } from "../shared/formats.js";

export const isAddress = (text: string): boolean =>
  /^\d{1,3}(\.\d{1,3}){3}$/.test(text) && text.split(".").every((part) => Number(part) <= 255);

export const ipv4Address: Format = { allowed: "an IPv4 address, such as 10.98.0.11", accepts: isAddress };

export const dockerImage: Format = {
  allowed: "the name of a Docker image, such as honest-paas/machine:1.36.3",
  accepts: (name) => name !== "",
};

/** These names become Docker object names and host names. */
export const nameAttribute = (description: string) =>
  ({ type: "string", required: true, change: "replace", format: dnsLabel, description }) as const;
