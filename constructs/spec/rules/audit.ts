// Validates the bucket of the audit log.
import type { Problem } from "../problem.js";
import { credentialRules, isEndpoint } from "./backup.js";
import { caProblems } from "./server-address.js";

type Bucket = Parameters<typeof credentialRules>[0] & { readonly endpoint: string; readonly ca?: string | null };

/** `path`: that of the bucket. */
export function auditBucketProblems(s3: Bucket, path: Problem["path"]): readonly Problem[] {
  const endpoint: Problem = {
    code: "audit.endpoint",
    path: [...path, "endpoint"],
    message: "is not a valid S3 endpoint URL",
    got: s3.endpoint,
    allowed: 'http(s)://host[:port] without a path, such as "https://s3.example.com"',
  };
  return [
    ...(isEndpoint(s3.endpoint) ? [] : [endpoint]),
    ...credentialRules(s3).map((problem) => ({ ...problem, path: [...path, ...problem.path.slice(-1)] })),
    ...caProblems(s3.ca ?? null, [...path, "ca"]),
  ];
}
