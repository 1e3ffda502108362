// Validates the settings of a shard, for the Shard construct and honest_shard. A value that is not known yet is left out.
import { contains, parseAddress, parseCidr } from "../cidr.js";
import { maxSlots } from "../hosted-names.js";
import type { Problem } from "../problem.js";
import { isSupported, supportedVersionsText } from "../version.js";
import { rangeProblem } from "./endpoint.js";

type Path = Problem["path"];

interface Gateway {
  readonly addresses: readonly string[];
  readonly cidr: string | null;
}

export interface KnownShard {
  readonly name: string | null;
  readonly gateway: Gateway;
  readonly capacity: number | null;
  readonly state: string | null;
  readonly versions: readonly string[];
  readonly egress_cidrs: readonly string[];
}

const invalid = (path: Path, message: string, got: unknown, allowed: string): Problem => ({
  code: "shard.invalid",
  path,
  message,
  got,
  allowed,
});

export function gatewayProblems({ addresses, cidr }: Gateway, at: Path): readonly Problem[] {
  const range = cidr === null ? null : parseCidr(cidr);
  return [
    ...(cidr === null ? [] : rangeProblem(cidr, [...at, "cidr"])),
    ...addresses.flatMap((address, n) => {
      const base = parseAddress(address);
      const path = [...at, "addresses", n];
      if (base === null) return [invalid(path, "is not an IPv4 address", address, "an address such as 10.97.0.11")];
      const isInside = range === null || contains(range, { base, prefix: 32, size: 1 });
      return isInside ? [] : [invalid(path, "is outside the management network", address, `an address in ${cidr}`)];
    }),
  ];
}

export function shardProblems({ name, gateway, capacity, state, versions, egress_cidrs }: KnownShard): readonly Problem[] {
  const nameRule = "1 to 16 characters of a-z, 0-9 and dashes, starting with a letter and ending with a letter or digit";
  return [
    ...(name === null || /^[a-z]([a-z0-9-]{0,14}[a-z0-9])?$/.test(name) ? [] : [invalid(["name"], "is not a valid name", name, nameRule)]),
    ...gatewayProblems(gateway, ["gateway"]),
    ...(capacity === null || (Number.isInteger(capacity) && capacity >= 1 && capacity <= maxSlots)
      ? []
      : [{ ...invalid(["capacity"], "is out of range", capacity, `1 to ${maxSlots}`), fix: "add another shard for more clusters" }]),
    ...(state === null || ["open", "closed", "draining"].includes(state)
      ? []
      : [invalid(["state"], "is not a state of a shard", state, '"open", "closed", "draining"')]),
    ...versions.flatMap((version, n) =>
      isSupported(version) || isSupported(`${version}.0`)
        ? []
        : [invalid(["versions", n], "is not a supported Kubernetes version", version, supportedVersionsText)],
    ),
    ...egress_cidrs.flatMap((cidr, n) => rangeProblem(cidr, ["egress_cidrs", n])),
  ];
}
