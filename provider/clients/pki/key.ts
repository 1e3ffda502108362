// Generates keys and encodes them as PEM.
import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject } from "node:crypto";
import { integer, octets, oid, pem, sequence } from "../../base/der.js";

const ecPublicKey = oid("2a8648ce3d0201");
const p256 = oid("2a8648ce3d030107");

/**
 * An EC P-256 key pair, re-imported from PEM to avoid a deadlock in Node 20.20. A KeyObject that comes directly from the generator shares a
 * lock with the generator's job. A JWK export holds that lock while it allocates; if garbage collection then frees the job, it waits for
 * the same lock and the process hangs, including timers and signal handlers.
 */
export function newKeyPair(): { readonly publicKey: KeyObject; readonly privateKey: KeyObject } {
  const made = generateKeyPairSync("ec", {
    namedCurve: "P-256",
    publicKeyEncoding: { type: "spki", format: "pem" },
    privateKeyEncoding: { type: "pkcs8", format: "pem" },
  });
  return { publicKey: createPublicKey(made.publicKey), privateKey: createPrivateKey(made.privateKey) };
}

/**
 * PKCS #8, which kubeadm, etcd and openssl all read. The public key is omitted because readers derive it, and five of them would add 300
 * incompressible bytes to user-data, which some clouds limit to 16 KiB.
 */
export function privateKeyPem(key: KeyObject): string {
  const { d = "" } = key.export({ format: "jwk" });
  const scalar = Buffer.from(d, "base64url");
  const inner = sequence(integer(Buffer.from([1])), octets(scalar));
  return pem("PRIVATE KEY", sequence(integer(Buffer.from([0])), sequence(ecPublicKey, p256), octets(inner)));
}
