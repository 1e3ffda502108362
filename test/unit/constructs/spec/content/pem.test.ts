import { X509Certificate } from "node:crypto";
import { describe, expect, it } from "vitest";
import { readCertificates, readPrivateKey } from "../../../../../constructs/spec/content/pem.js";
import { createAuthorities } from "../../../../../provider/clients/pki/create.js";

const { ca, etcdCa } = createAuthorities("demo", 24, 0);
const { cert, key } = ca;
const body = (pem: string) => pem.split("\n").slice(1, -2).join("");
const spellings: readonly (readonly [string, (pem: string) => string])[] = [
  ["CRLF", (pem) => pem.replaceAll("\n", "\r\n")],
  ["CR", (pem) => pem.replaceAll("\n", "\r")],
  ["a byte order mark", (pem) => `\ufeff${pem}`],
  ["no final line break", (pem) => pem.trim()],
  ["indentation", (pem) => pem.replace(/^/gm, "\t  ")],
  ["non-ASCII text around it", (pem) => `# Zürich\nFőtanúsítvány\n=====\n${pem}конец`],
  ["escaped line breaks", (pem) => JSON.stringify(pem.replaceAll("\n", "\r\n"))],
  ["spaces for line breaks", (pem) => pem.replaceAll("\n", " ")],
  ["a block that is commented out", (pem) => etcdCa.cert.replace(/^(?=.)/gm, "# ") + pem],
  ["a revocation list", (pem) => `${pem}-----BEGIN X509 CRL-----\nAAAA\n-----END X509 CRL-----\n`],
];

describe.each(spellings)("PEM with %s", (_, spell) => {
  it("gives the canonical certificates", () => expect(readCertificates(spell(cert + etcdCa.cert))).toEqual({ pem: cert + etcdCa.cert }));
  it("gives the canonical key", () => expect(readPrivateKey(spell(key))).toEqual({ pem: key }));
});

it.each([
  ["a private key", key, /contains a private key/],
  ["a certificate with its key", cert + key, /contains a private key/],
  ["DER", new X509Certificate(cert).raw.toString(), /binary DER/],
  ["UTF-16", Buffer.from(`\ufeff${cert}`, "utf16le").toString(), /UTF-16/],
  ["base64 of PEM", Buffer.from(cert).toString("base64"), /base64 again/],
  ["the body alone", body(cert), /no BEGIN line/],
  ["a path", "./certs/ca.crt", /file path/],
  ["a Windows path", "C:\\root\\new.cer", /file path/],
  ["nothing", " \n", /is empty/],
  ["a request", cert.replaceAll("CERTIFICATE", "CERTIFICATE REQUEST"), /type "CERTIFICATE REQUEST"/],
  ["a second block that ends early", cert + cert.slice(0, 200), /certificate 2 has no END line/],
  ["a first block that ends early", `${cert.slice(0, 200)}\n${cert}`, /certificate 1 has no END line/],
  ["a missing line", cert.split("\n").toSpliced(3, 1).join("\n"), /block 1 is not an X.509 certificate/],
  ["an ellipsis", "-----BEGIN CERTIFICATE-----\n…\n-----END CERTIFICATE-----", /block 1 is not/],
])("refuses %s as a certificate, and quotes none of it", (_, text, cause) => {
  const { fault } = readCertificates(text);
  expect(fault?.message).toMatch(cause);
  expect(JSON.stringify(fault)).not.toMatch(/[A-Za-z0-9+/]{30}/);
});

it.each([
  [cert, /no private key/],
  [key.slice(0, 80), /truncated/],
  [key.replaceAll("PRIVATE", "ENCRYPTED PRIVATE"), /is encrypted/],
  [key.replace(body(key).slice(0, 20), ""), /damaged/],
])("refuses a text that is no usable key: %#", (text, cause) => expect(readPrivateKey(text).fault?.message).toMatch(cause));
