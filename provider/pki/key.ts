// Keys: made, and written as PEM.
import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject } from "node:crypto";
import { integer, octets, oid, pem, sequence } from "./der.js";

const ecPublicKey = oid("2a8648ce3d0201");
const p256 = oid("2a8648ce3d030107");

/**
 * EC P-256, read back from its bytes. A key object that comes straight from Node's generator shares a lock with the generator's job.
 * An export as JWK holds that lock while it allocates, and a garbage collection in that moment frees the job, which waits for the
 * lock: the process hangs for ever, timers and signals included (Node 20.20, seen by gdb in an apply that hung).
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
 * PKCS #8, which kubeadm, etcd and openssl all read, without the public half: every reader computes it, and in user-data
 * (16 KiB on some clouds) five of them would be 300 bytes that do not compress.
 */
export function privateKeyPem(key: KeyObject): string {
  const { d = "" } = key.export({ format: "jwk" });
  const scalar = Buffer.from(d, "base64url");
  const inner = sequence(integer(Buffer.from([1])), octets(scalar));
  return pem("PRIVATE KEY", sequence(integer(Buffer.from([0])), sequence(ecPublicKey, p256), octets(inner)));
}
