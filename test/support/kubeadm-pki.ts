// A folder like kubeadm's /etc/kubernetes/pki, with CAs that openssl created: their key identifiers are derived differently from ours.
import { execFileSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openWorld } from "./open-world.js";

openWorld("processes");

export const openssl = (cwd: string, ...args: string[]): string => execFileSync("openssl", args, { cwd, encoding: "utf8", stdio: "pipe" });

/** The caller removes the folder. All four keys are the same RSA key, because each takes long to generate. */
export function kubeadmPki(): string {
  const folder = mkdtempSync(join(tmpdir(), "hp-kubeadm-pki-"));
  mkdirSync(join(folder, "etcd"));
  const { privateKey } = generateKeyPairSync("rsa", {
    modulusLength: 2048,
    publicKeyEncoding: { type: "spki", format: "pem" },
    privateKeyEncoding: { type: "pkcs1", format: "pem" },
  });
  for (const name of ["sa", "ca", "etcd/ca", "front-proxy-ca"]) writeFileSync(join(folder, `${name}.key`), privateKey, { mode: 0o600 });
  for (const name of ["ca", "etcd/ca", "front-proxy-ca"])
    openssl(
      folder,
      "req",
      "-x509",
      "-key",
      `${name}.key`,
      "-subj",
      `/CN=${name.replace("/", "-")}`,
      "-days",
      "3650",
      "-out",
      `${name}.crt`,
    );
  return folder;
}
