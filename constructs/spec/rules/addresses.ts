// Validates URLs and addresses early, so that mistakes do not surface only in an API server's log.
import { parseAddress } from "../cidr.js";
import type { ClusterSpec } from "../gen/spec.js";
import type { Problem } from "../problem.js";

export function addressRules(spec: ClusterSpec): readonly Problem[] {
  const { access, mirror, iaas } = spec;
  return [
    ...url(access.endpoint, ["access", "endpoint"], ["https:"]),
    ...access.cert_names.flatMap((name, n) => certName(name, ["access", "cert_names", n])),
    ...url(mirror.binaries, ["mirror", "binaries"], ["http:", "https:"]),
    ...url(mirror.images, ["mirror", "images"], ["http:", "https:"]),
    ...published(iaas.local?.published_address ?? null),
  ];
}

export function url(text: string | null, path: Problem["path"], schemes: readonly string[]): readonly Problem[] {
  if (text === null) return [];
  const parsed = URL.canParse(text) ? new URL(text) : null;
  if (parsed && schemes.includes(parsed.protocol) && !parsed.search && !parsed.hash && !parsed.username) return [];
  return [
    {
      code: "url.invalid",
      path,
      message: "is not a valid URL, or has a query, fragment or user name",
      got: text,
      allowed: schemes.map((s) => `${s}//host[:port]`).join(", "),
    },
  ];
}

const host = /^(\*\.)?([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)*[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

export function certName(text: string, path: Problem["path"]): readonly Problem[] {
  if (/^[\d.]+$/.test(text) ? parseAddress(text) !== null : host.test(text) && text.length <= 253) return [];
  return [
    {
      code: "name.invalid",
      path,
      message: "is not a host name or address",
      got: text,
      allowed: "a lowercase host name or an IPv4 address",
    },
  ];
}

function published(text: string | null): readonly Problem[] {
  if (text === null || parseAddress(text) !== null) return [];
  return [
    {
      code: "address.invalid",
      path: ["iaas", "local", "published_address"],
      message: "is not an IPv4 address",
      got: text,
      allowed: "an address of the Docker host, or 0.0.0.0 for all",
    },
  ];
}
