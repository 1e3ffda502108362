// Validates the URL and the CA certificates of a server that control plane nodes call.
import { problemAt } from "../content/fault.js";
import { readCertificates } from "../content/pem.js";
import type { Problem } from "../problem.js";
import { hasReference } from "../reference.js";

type Path = Problem["path"];

/** An empty string, as from a variable's default, means the system's trust store. */
export const caProblems = (ca: string | null, path: Path): readonly Problem[] =>
  ca && !hasReference(ca) ? problemAt(path, readCertificates(ca).fault) : [];

/** What the API server's URL parser accepts, and nothing that it would read differently. */
const plainUrl = /^https:\/\/(\[[0-9a-fA-F:.]+\]|[\w.-]+)(:\d{1,5})?(\/([\w.~!$&'()*+,;=:@/-]|%[0-9a-fA-F]{2})*)?$/;

export function urlProblems(url: string, path: Path): readonly Problem[] {
  if (hasReference(url) || (plainUrl.test(url) && URL.canParse(url))) return [];
  return [
    {
      code: "access.url",
      path,
      message: "is not a valid HTTPS URL",
      // A password or a query may be a secret.
      ...(/[@?]/.test(url) ? {} : { got: url }),
      allowed: "https://host[:port][/path], without credentials, query or fragment",
    },
  ];
}
