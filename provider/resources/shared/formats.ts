// Formats, ranges and choices that attributes of several resources have.

import { parseCidr } from "../../../constructs/spec/cidr.js";
import type { HostedSize } from "../../../constructs/spec/hosted-names.js";
import { choice } from "../../../constructs/spec/spellings.js";
import type { Format, Range } from "../../terraform/framework/schema.js";

export const matching = (pattern: RegExp, allowed: string): Format => ({ allowed, accepts: (text) => pattern.test(text) });

export const dnsLabel = matching(
  /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/,
  "a DNS label: 1 to 63 characters of a-z, 0-9 and dashes, starting and ending with a letter or digit",
);

export const ipv4Cidr: Format = {
  allowed: 'an IPv4 CIDR block, such as "10.98.0.0/16"',
  accepts(text) {
    const cidr = parseCidr(text);
    return cidr !== null && cidr.base % cidr.size === 0;
  },
};

export const ports: Range = { min: 1, max: 65_535 };

export const roles = ["control-plane", "worker"] as const;
export const hostedSizes = ["small", "medium", "large"] as const satisfies readonly HostedSize[];

const effect = choice(["NoSchedule", "PreferNoSchedule", "NoExecute"]);
export const taintSpelling = (text: string): string => text.trim().replace(/[^:]*$/, effect);
