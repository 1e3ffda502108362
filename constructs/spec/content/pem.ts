// Reads PEM as people paste and save it, and writes it in the one form that Python's ssl, Go and Node all load. Python refuses any
// non-ASCII character, even in a comment, and all three refuse indentation. No problem quotes the text: it may be a private key.
import { createPrivateKey, X509Certificate } from "node:crypto";
import { isUtf16, utf16Problem } from "./encoding.js";
import type { Fault } from "./fault.js";
import { memoized } from "./memo.js";

export type Pem = { readonly pem: string; readonly fault?: never } | { readonly fault: Fault; readonly pem?: never };

interface Block {
  readonly label: string;
  /** null if the END line is missing. */
  readonly body: string | null;
}

/** Line breaks may be written as \n, as in JSON and environment variables. A block may be commented out. */
function blocksOf(text: string): readonly Block[] {
  const lines = text.replace(/\\[rn]|\r/g, "\n").split("\n");
  const active = lines.filter((line) => !line.trimStart().startsWith("#")).join("\n");
  return active
    .split("-----BEGIN ")
    .slice(1)
    .map((rest) => {
      const label = /^[A-Z0-9 ]{1,40}(?=-----)/.exec(rest)?.[0] ?? "";
      const end = rest.indexOf(`-----END ${label}-----`);
      return { label, body: label === "" || end < 0 ? null : rest.slice(label.length + 5, end).replace(/\s/g, "") };
    });
}

const formatBlock = (label: string, body: string): string =>
  `-----BEGIN ${label}-----\n${body.replace(/.{1,64}/g, "$&\n")}-----END ${label}-----\n`;

const invalid = (message: string, fix: string): Pem => ({ fault: { code: "pem.invalid", message, fix } });

/** Why a text without any block is not PEM. */
function notPem(text: string, what: string): Pem {
  const start = text.trim();
  if (start === "") return invalid("is empty", `pass ${what} in PEM`);
  if (isUtf16(text)) return invalid(utf16Problem.message, utf16Problem.fix);
  if (/^0[\ufffd\x81\x82]/.test(text))
    return invalid("is binary DER, not PEM", "convert it, for example with: openssl x509 -inform der -in FILE");
  if (start.startsWith("LS0tLS1CRUdJT")) return invalid("is PEM that was encoded in base64 again, as in a kubeconfig", "decode it");
  if (/^MI[GHI]/.test(start) || text.includes("-----END ")) return invalid("has no BEGIN line", "pass the whole PEM file");
  if (!start.includes("\n") && /^[~./]|^[A-Za-z]:[\\/]|^file:|\.(pem|crt|cer|der|key)$/i.test(start))
    return invalid("is a file path, not the content of the file", 'pass the content: readFileSync(path, "utf8"), or file(path) in HCL');
  return invalid(`is not ${what} in PEM`, 'pass text with a "-----BEGIN …-----" line');
}

function certificateOf(body: string): string | undefined {
  if (!/^[A-Za-z0-9+/]+={0,2}$/.test(body)) return undefined;
  try {
    return formatBlock("CERTIFICATE", new X509Certificate(Buffer.from(body, "base64")).raw.toString("base64"));
  } catch {
    return undefined;
  }
}

/** One or more certificates. Other blocks, such as revocation lists, are dropped, as every TLS client ignores them. */
export const readCertificates = memoized((text): Pem => {
  if (text.includes("PRIVATE KEY-----"))
    return {
      fault: {
        code: "pem.private_key",
        message: "contains a private key, which must not reach the machines",
        fix: "pass only the certificates",
      },
    };
  const blocks = blocksOf(text);
  const bodies = blocks.filter(({ label }) => label === "CERTIFICATE").map(({ body }) => body);
  if (blocks.length === 0) return notPem(text, "a certificate");
  if (bodies.length === 0)
    return invalid(
      `has a PEM block of type "${blocks[0]?.label}", but no "CERTIFICATE"`,
      "pass the CA's certificate, as openssl x509 prints it",
    );
  let pem = "";
  for (const [n, body] of bodies.entries()) {
    if (body === null) return invalid(`is truncated: certificate ${n + 1} has no END line`, "pass the whole PEM file");
    const certificate = certificateOf(body);
    if (certificate === undefined) return invalid(`is damaged: block ${n + 1} is not an X.509 certificate`, "copy the PEM file again");
    pem += certificate;
  }
  return { pem };
});

export const readPrivateKey = memoized((text): Pem => {
  const blocks = blocksOf(text);
  const key = blocks.find(({ label }) => label.endsWith("PRIVATE KEY"));
  if (blocks.length === 0) return notPem(text, "a private key");
  if (!key) return invalid(`has a PEM block of type "${blocks[0]?.label}", but no private key`, "pass the key");
  if (key.body === null) return invalid("is truncated: the key has no END line", "pass the whole PEM file");
  if (key.label.startsWith("ENCRYPTED") || key.body.startsWith("Proc-Type:"))
    return invalid("is encrypted", "decrypt it with openssl pkey");
  const pem = formatBlock(key.label, key.body);
  try {
    createPrivateKey(pem);
    return { pem };
  } catch {
    return invalid("is damaged: the block is not a private key", "copy the PEM file again");
  }
});

/** A text that cannot be read stays as it is, so that validation reports it. */
export const canonicalCertificates = (text: string): string => readCertificates(text).pem ?? text;
export const canonicalPrivateKey = (text: string): string => readPrivateKey(text).pem ?? text;
