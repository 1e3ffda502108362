// X.509 version 3 certificates with EC P-256 keys and SHA-256 signatures. An imported CA may sign with RSA.
import { createHash, createPrivateKey, type KeyObject, randomBytes, sign, X509Certificate } from "node:crypto";
import { isIPv4 } from "node:net";
import { bits, context, extension, integer, octets, oid, pem, sequence, set, time, utf8, yes } from "../../base/der.js";
import { newKeyPair, privateKeyPem } from "./key.js";

export interface Subject {
  readonly commonName: string;
  readonly organizations?: readonly string[];
}

export interface Issued {
  /** PEM */
  readonly cert: string;
  /** PEM, PKCS #8 without the public half. */
  readonly key: string;
}

const ecdsaWithSha256 = sequence(oid("2a8648ce3d040302"));
/** Its parameters are an explicit NULL. */
const sha256WithRsa = sequence(oid("2a864886f70d01010b"), Buffer.from([0x05, 0x00]));

/** Organizations precede the common name, as in Kubernetes' own certificates. */
const name = ({ commonName, organizations = [] }: Subject): Buffer =>
  sequence(...organizations.map((o) => set(sequence(oid("55040a"), utf8(o)))), set(sequence(oid("550403"), utf8(commonName))));

const keyId = (key: KeyObject): Buffer =>
  createHash("sha1")
    .update(key.export({ type: "spki", format: "der" }))
    .digest();

const authorityExtensions = (key: KeyObject): readonly Buffer[] => [
  extension("551d13", true, sequence(yes)),
  // keyCertSign, cRLSign, digitalSignature
  extension("551d0f", true, bits(1, Buffer.from([0x86]))),
  extension("551d0e", false, octets(keyId(key))),
];

export interface CertificateRequest {
  readonly subject: Subject;
  readonly notBefore: Date;
  readonly notAfter: Date;
  /** Omit for a self-signed CA. */
  readonly issuer?: { readonly cert: string; readonly key: string };
  /** A DNS name or an IPv4 address, for a server certificate. Omit it for a client certificate. */
  readonly serverName?: string;
}

/** The fields of a certificate. Names are DER-encoded. */
interface Content {
  readonly issuer: Buffer;
  readonly subject: Buffer;
  readonly notBefore: Date;
  readonly notAfter: Date;
  readonly publicKey: KeyObject;
  readonly extensions: readonly Buffer[];
}

function signed(content: Content, signer: KeyObject): string {
  const algorithm = signer.asymmetricKeyType === "rsa" ? sha256WithRsa : ecdsaWithSha256;
  const serial = randomBytes(16);
  serial[0] = ((serial[0] ?? 0) & 0x7f) | 0x40;
  const body = sequence(
    context(0, true, integer(Buffer.from([2]))),
    integer(serial),
    algorithm,
    content.issuer,
    sequence(time(content.notBefore), time(content.notAfter)),
    content.subject,
    content.publicKey.export({ type: "spki", format: "der" }),
    context(3, true, sequence(...content.extensions)),
  );
  return pem("CERTIFICATE", sequence(body, algorithm, bits(0, sign("sha256", body, signer))));
}

/** The authorityKeyIdentifier extension. OpenSSL requires the CA's own identifier, and programs derive those in different ways. */
function signedBy(ca: string): readonly Buffer[] {
  const id = subjectKeyId(ca);
  return id === null ? [] : [extension("551d23", false, sequence(context(0, false, id)))];
}

/** The subjectAltName extension: iPAddress or dNSName. */
const alternativeName = (host: string): Buffer =>
  extension(
    "551d11",
    false,
    sequence(isIPv4(host) ? context(7, false, Buffer.from(host.split(".").map(Number))) : context(2, false, Buffer.from(host))),
  );

export function issueCertificate({ subject, notBefore, notAfter, issuer, serverName }: CertificateRequest): Issued {
  const { publicKey, privateKey } = newKeyPair();
  const signer = issuer ? createPrivateKey(issuer.key) : privateKey;
  const extensions =
    issuer === undefined
      ? authorityExtensions(publicKey)
      : [
          extension("551d13", true, sequence()),
          extension("551d0f", true, bits(7, Buffer.from([0x80]))),
          // clientAuth or serverAuth
          extension("551d25", false, sequence(oid(serverName === undefined ? "2b06010505070302" : "2b06010505070301"))),
          ...(serverName === undefined ? [] : [alternativeName(serverName)]),
          ...signedBy(issuer.cert),
        ];
  const named = name(subject);
  const content = { issuer: issuer ? issuerName(issuer.cert) : named, subject: named, notBefore, notAfter, publicKey, extensions };
  return { cert: signed(content, signer), key: privateKeyPem(privateKey) };
}

/**
 * Cross-signs the CA `of` with the CA `by` and returns PEM. With it in the chain, a peer that trusts only `by` accepts certificates that
 * `of` issued. It expires when the first of the two CAs does.
 */
export function crossSign(of: string, by: { readonly cert: string; readonly key: string }): string {
  const { publicKey, validFrom } = new X509Certificate(of);
  const signer = createPrivateKey(by.key);
  const content = {
    issuer: issuerName(by.cert),
    subject: issuerName(of),
    notBefore: new Date(validFrom),
    notAfter: new Date(Math.min(expiryOf(of).getTime(), expiryOf(by.cert).getTime())),
    publicKey,
    extensions: [...authorityExtensions(publicKey), ...signedBy(by.cert)],
  };
  return signed(content, signer);
}

/** The subject bytes of a CA certificate. They are copied because a re-encoded name might not match byte for byte. */
function issuerName(cert: string): Buffer {
  const der = new X509Certificate(cert).raw;
  // Certificate > TBSCertificate > [0] version, serial, algorithm, issuer, validity, subject
  let at = enter(der, enter(der, 0));
  for (let skipped = 0; skipped < 5; skipped += 1) at = after(der, at);
  return Buffer.from(der.subarray(at, after(der, at)));
}

function subjectKeyId(cert: string): Buffer | null {
  const der = new X509Certificate(cert).raw;
  // TBSCertificate > [3] > Extensions > Extension > identifier, …, OCTET STRING > OCTET STRING
  const extensions = children(der, enter(der, 0)).find((at) => der[at] === 0xa3);
  for (const one of extensions === undefined ? [] : children(der, enter(der, extensions))) {
    const [id = 0, ...rest] = children(der, one);
    if (!der.subarray(id, after(der, id)).equals(oid("551d0e"))) continue;
    const value = enter(der, rest.at(-1) ?? 0);
    return der.subarray(enter(der, value), after(der, value));
  }
  return null;
}

/** The offsets of the elements of a constructed value. */
function children(der: Buffer, parent: number): readonly number[] {
  const found: number[] = [];
  for (let at = enter(der, parent); at < after(der, parent); at = after(der, at)) found.push(at);
  return found;
}

function header(der: Buffer, at: number): { readonly body: number; readonly end: number } {
  const first = der[at + 1] ?? 0;
  const wide = first & 0x80 ? first & 0x7f : 0;
  const length = wide ? der.readUIntBE(at + 2, wide) : first;
  return { body: at + 2 + wide, end: at + 2 + wide + length };
}
const enter = (der: Buffer, at: number): number => header(der, at).body;
const after = (der: Buffer, at: number): number => header(der, at).end;

export const expiryOf = (cert: string): Date => new Date(new X509Certificate(cert).validTo);
