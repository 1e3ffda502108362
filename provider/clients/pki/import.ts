// Reads the CAs and the service account key of a kubeadm cluster from a copy of /etc/kubernetes/pki.
import { createPrivateKey, type KeyObject, randomBytes, randomUUID, X509Certificate } from "node:crypto";
import { join } from "node:path";
import { type Pem, readCertificates, readPrivateKey } from "../../../constructs/spec/content/pem.js";
import { readInput } from "../../base/read-input.js";
import { UserError } from "../../base/user-error.js";
import type { Issued } from "./certificate.js";
import type { Pki } from "./create.js";
import { publicKeyOf } from "./keyring.js";

const copyHint =
  "Copy all of /etc/kubernetes/pki from a control plane node, as root. A cluster whose CA keys are not there cannot be adopted.";

function readPem(path: string, parse: (text: string) => Pem): string {
  let text: string;
  try {
    text = readInput(path, "certificates").toString();
  } catch (cause) {
    if (cause instanceof UserError) throw cause;
    const { code } = cause as NodeJS.ErrnoException;
    throw new UserError(`${path} ${code === "ENOENT" ? "does not exist" : `cannot be read (${code})`}. ${copyHint}`);
  }
  const { pem, fault } = parse(text);
  if (pem === undefined) throw new UserError(`${path} ${fault.message}. ${copyHint}`);
  return pem;
}

function readKey(path: string): KeyObject {
  const key = createPrivateKey(readPem(path, readPrivateKey));
  const { modulusLength = 0, namedCurve } = key.asymmetricKeyDetails ?? {};
  if (namedCurve === "prime256v1" || (key.asymmetricKeyType === "rsa" && modulusLength >= 2048)) return key;
  const got = [key.asymmetricKeyType, namedCurve ?? (modulusLength || "")].join(" ").trim();
  throw new UserError(`${path} is a key of type "${got}". Supported: RSA with at least 2048 bits, and EC P-256.`);
}

const pkcs8 = (key: KeyObject): string => key.export({ type: "pkcs8", format: "pem" }).toString();

function readAuthority(base: string, now: number): Issued {
  const cert = readPem(`${base}.crt`, readCertificates);
  const key = readKey(`${base}.key`);
  const parsed = new X509Certificate(cert);
  if (cert.match(/BEGIN CERTIFICATE/g)?.length !== 1)
    throw new UserError(`${base}.crt has several certificates. Finish the CA rotation first; a chain to an external CA is not supported.`);
  if (!parsed.ca || !parsed.verify(parsed.publicKey))
    throw new UserError(`${base}.crt is not a self-signed CA. Intermediate CAs are not supported.`);
  if (!parsed.checkPrivateKey(key)) throw new UserError(`${base}.key is not the key of ${base}.crt. Copy both from the same node.`);
  if (Date.parse(parsed.validTo) <= now) throw new UserError(`${base}.crt expired on ${parsed.validTo}. Renew the CA first.`);
  return { cert, key: pkcs8(key) };
}

/**
 * kubeadm signs clients with the cluster CA, so that is the client CA too until the first rotation.
 * @throws UserError that names the file and never quotes it
 */
export function importPki(folder: string, now: number): Pki {
  const ca = readAuthority(join(folder, "ca"), now);
  const etcdCa = readAuthority(join(folder, "etcd", "ca"), now);
  const frontProxyCa = readAuthority(join(folder, "front-proxy-ca"), now);
  const key = pkcs8(readKey(join(folder, "sa.key")));
  const sa = { key, pub: publicKeyOf(key) };
  return { uid: randomUUID(), ca, clientCa: ca, etcdCa, frontProxyCa, sa, tokenSeed: randomBytes(32).toString("hex") };
}
