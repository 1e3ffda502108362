// What `serve` prepares without any set-up: a project on the local cloud, an AWS profile for its admin, and a sign-in link.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { localSettings } from "../core/project.js";
import { type AccessKey, keyFinder } from "../tenancy/keys.js";
import { createAccountKey, declare, findAccount } from "../tenancy/operator.js";
import { createToken } from "../tenancy/sessions.js";
import type { Store } from "./start.js";

export const profileName = "honest-paas";
const adminPath = "default/local/admin";

export interface Welcome {
  readonly projectId: string;
  /** An AWS config file with the profile. */
  readonly profile: string;
  readonly signIn: string;
}

export const keyLines = ({ id, secret }: AccessKey): string => `aws_access_key_id = ${id}\naws_secret_access_key = ${secret}\n`;

/** The profile keeps its key from one start to the next, unless the key was revoked or the file deleted. */
export async function welcome({ db, vault }: Store, folder: string, origin: string, region: string): Promise<Welcome> {
  if (!(await findAccount(db, adminPath))) {
    const local = { ...localSettings, service_accounts: { admin: { role: "admin" } } } as const;
    await declare(db, vault, { organizations: { default: { projects: { local } } } }, {});
  }
  const admin = await findAccount(db, adminPath);
  if (!admin) throw new Error(`${adminPath} was declared but does not exist`);
  // Whoever can read the data directory has the database and its keys anyway.
  await db
    .updateTable("principals")
    .set({ wide_roles: ["owner", "operator"] })
    .where("id", "=", admin.id)
    .execute();
  const profile = join(folder, "aws-config");
  const [, id = ""] = (existsSync(profile) && /^aws_access_key_id *= *(\w+)/m.exec(readFileSync(profile, "utf8"))) || [];
  const key = (await keyFinder(db, vault)(id)) ?? (await createAccountKey(db, vault, adminPath));
  writeFileSync(profile, `[profile ${profileName}]\nregion = ${region}\nendpoint_url = ${origin}\n${keyLines(key)}`, { mode: 0o600 });
  return { projectId: admin.projectId, profile, signIn: `${origin}/console/sign-in/${await createToken(db, "link", admin.id)}` };
}
