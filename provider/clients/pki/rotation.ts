// CA rotation: which CAs are trusted and which one signs in each of the three states. Pure, apart from key generation.
import { crossSign, expiryOf } from "./certificate.js";
import { createAuthorities } from "./create.js";

export const rotationStates = ["create", "promote", "retire"] as const;
export type RotationState = (typeof rotationStates)[number];
export interface Rotation {
  /** The generation of CAs that this rotation introduces, from 1. The cluster's original CAs are generation 0. */
  readonly number: number;
  readonly state: RotationState;
}

export const authorityNames = ["ca", "client_ca", "etcd_ca", "front_proxy_ca"] as const;
export type AuthorityName = (typeof authorityNames)[number];
export type Each<T> = { readonly [name in AuthorityName]: T };

/** The PEM certificates and keys of a rotation, kept from "create" until "retire". */
export interface RotationMaterial {
  readonly number: number;
  readonly old: Each<string>;
  readonly fresh: Each<{ readonly cert: string; readonly key: string }>;
  /** The new CA, cross-signed by the old one. */
  readonly cross: Each<string>;
}

/** The target state that agents apply on their nodes. */
export interface RotationSet extends Rotation {
  readonly authorities: Each<{
    /** The trusted CA certificates, PEM. The signing CA is first. */
    readonly trust: string;
    /** The signing key, PEM. null: the node keeps signing with its current key. */
    readonly key: string | null;
    /** PEM chain to append to issued certificates, for nodes that trust only the old CA. May be empty. */
    readonly chain: string;
  }>;
}

export const each = <T>(make: (name: AuthorityName) => T): Each<T> =>
  Object.fromEntries(authorityNames.map((name) => [name, make(name)])) as Each<T>;

export function createRotationMaterial(
  cluster: string,
  number: number,
  caHours: number,
  old: Each<{ readonly cert: string; readonly key: string }>,
  now = new Date(),
): RotationMaterial {
  const made = createAuthorities(cluster, caHours, number, now);
  const fresh = { ca: made.ca, client_ca: made.clientCa, etcd_ca: made.etcdCa, front_proxy_ca: made.frontProxyCa };
  return {
    number,
    old: each((name) => old[name].cert),
    fresh,
    cross: each((name) => crossSign(fresh[name].cert, old[name])),
  };
}

export function rotationSet({ number, old, fresh, cross }: RotationMaterial, state: RotationState): RotationSet {
  const of = (name: AuthorityName): RotationSet["authorities"][AuthorityName] => {
    const { cert, key } = fresh[name];
    switch (state) {
      case "create":
        return { trust: old[name] + cert, key: null, chain: "" };
      case "promote":
        return { trust: cert + old[name], key, chain: cross[name] };
      case "retire":
        return { trust: cert, key, chain: "" };
      default:
        return state satisfies never;
    }
  };
  return { number, state, authorities: each(of) };
}

/** The earliest expiry, in milliseconds since the epoch. */
export const earliestExpiry = (certs: readonly string[]): number => Math.min(...certs.map((cert) => expiryOf(cert).getTime()));

/** Returns undefined if `wanted` may follow `prior`, otherwise the value to set instead. A null argument means that no rotation is set. */
export function nextInstead(prior: Rotation | null, wanted: Rotation | null): Rotation | undefined {
  const next = nextRotation(prior);
  const is = (other: Rotation | null): boolean => wanted?.number === other?.number && wanted?.state === other?.state;
  if (is(prior) || is(next)) return undefined;
  // a completed rotation must stay in the spec, because it is part of the machine revision
  return prior?.state === "retire" && wanted === null ? prior : next;
}

export function nextRotation(prior: Rotation | null): Rotation {
  if (prior === null) return { number: 1, state: "create" };
  const { number, state } = prior;
  if (state === "retire") return { number: number + 1, state: "create" };
  return { number, state: state === "create" ? "promote" : "retire" };
}

export const formatRotation = ({ number, state }: Rotation): string => `{ number = ${number}, state = "${state}" }`;
