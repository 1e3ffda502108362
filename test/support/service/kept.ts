// The kept dump of the service's first schema: one cluster with a node group, and a second group whose request is still queued. Its keys
// are derived from public words, so they protect nothing. Never record it again; add a dump for a later schema beside it.
import { createHash } from "node:crypto";
import { join } from "node:path";
import type { AccessKey } from "../../../provider/service/tenancy/keys.js";

const derived = (words: string): string => createHash("sha256").update(words).digest("base64");

export const keptDump = join(import.meta.dirname, "dumps/0001-initial.sql");
export const keptKeyFile = `${derived("key ring of the kept dump")}\n`;
export const keptKey: AccessKey = {
  id: "HPAKKEPTDUMP",
  secret: derived("access key of the kept dump"),
  sessionToken: undefined,
  expiresAt: null,
};

/** Written by 7a25ea31, with the same scenario and keys. A developer has created the cluster, which has Velero with `keptSecret`. */
export const keptFullDump = join(import.meta.dirname, "dumps/0004-plans-and-events.sql");
export const keptSecret = "canary-in-the-kept-addon";
export const keptDeveloperKey: AccessKey = { ...keptKey, id: "HPAKKEPTDEVELOPER", secret: derived("developer's key of the kept dump") };
