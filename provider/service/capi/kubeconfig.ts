// Reads the current context of a kubeconfig, for a controller that runs outside its management cluster.

import { dirname, resolve } from "node:path";
import { isRecord } from "../../base/json.js";
import { readNamedInput } from "../../base/read-input.js";
import { UserError } from "../../base/user-error.js";
import { InvalidDocument } from "../../base/yaml/error.js";
import { charactersOf, readFirstDocument, readYamlFile } from "../../base/yaml/read.js";
import type { Credentials } from "../../manager/account.js";

type Fields = Readonly<Record<string, unknown>>;

function configIn(path: string): Fields {
  const where = `The kubeconfig ${path}`;
  try {
    const { data } = readFirstDocument(readYamlFile(path, "kubeconfig", where), charactersOf("kubeconfig"));
    return isRecord(data) ? data : {};
  } catch (cause) {
    throw cause instanceof InvalidDocument ? new UserError(`${where} is neither YAML nor JSON: ${cause.message}.`) : cause;
  }
}

function contextIn(path: string): { readonly cluster: Fields; readonly user: Fields } {
  const config = configIn(path);
  const entry = (kind: string, name: unknown): Fields => {
    const all = config[`${kind}s`];
    const found: unknown = Array.isArray(all) ? all.find((one) => one?.name === name)?.[kind] : undefined;
    if (!isRecord(found))
      throw new UserError(
        `The kubeconfig ${path} has no ${kind} ${JSON.stringify(name ?? "")}. Choose one with kubectl config use-context.`,
      );
    return found;
  };
  const context = entry("context", config["current-context"]);
  return { cluster: entry("cluster", context.cluster), user: entry("user", context.user) };
}

/** `credentials` reads the files again, so a renewed token needs no restart. */
export function readKubeconfig(path: string): { readonly endpoint: string; readonly credentials: () => Credentials } {
  const file = (name: unknown): string | undefined =>
    typeof name === "string"
      ? readNamedInput(resolve(dirname(path), name), "certificates", `The file ${name} of ${path}`).toString()
      : undefined;
  const pem = (fields: Fields, name: string): string | undefined =>
    typeof fields[`${name}-data`] === "string" ? Buffer.from(String(fields[`${name}-data`]), "base64").toString() : file(fields[name]);
  const credentials = (): Credentials => {
    const { cluster, user } = contextIn(path);
    const token = typeof user.token === "string" ? user.token : file(user.tokenFile)?.trim();
    const cert = pem(user, "client-certificate");
    const key = pem(user, "client-key");
    if (!token && !(cert && key))
      throw new UserError(
        `The user of the kubeconfig ${path} has neither a token nor a client certificate. Credential plugins are not supported.`,
      );
    return { ca: pem(cluster, "certificate-authority"), servername: cluster["tls-server-name"] as string | undefined, token, cert, key };
  };
  credentials();
  const { server } = contextIn(path).cluster;
  if (!/^https:\/\/[^/]+\/?$/.test(String(server)))
    throw new UserError(`The server of the kubeconfig ${path} is ${JSON.stringify(server)}. Allowed: https://HOST:PORT, without a path.`);
  return { endpoint: String(server), credentials };
}
