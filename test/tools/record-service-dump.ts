// Records a dump of the service's database for the migration test: node --import tsx test/tools/record-service-dump.ts FILE
import { readFileSync, writeFileSync } from "node:fs";
import { findAccount } from "../../provider/service/tenancy/operator.js";
import { eksClient, newGroup } from "../support/service/client.js";
import { keptDeveloperKey, keptKey, keptKeyFile, keptSecret } from "../support/service/kept.js";
import { startLab } from "../support/service/lab.js";

const [file] = process.argv.slice(2);
if (!file) throw new Error("Give the file to write, which must not exist.");
const lab = await startLab();
try {
  const { id } = await lab.project("acme/web");
  await lab.db.deleteFrom("access_keys").execute();
  for (const [name, key] of Object.entries({ admin: keptKey, developer: keptDeveloperKey })) {
    const owner = String((await findAccount(lab.db, `acme/web/${name}`))?.id);
    const secret = (await lab.vault.cipher(lab.db, id)).encrypt(`access_keys/${key.id}/${owner}`, key.secret);
    await lab.db.insertInto("access_keys").values({ id: key.id, principal_id: owner, secret, expires_at: null }).execute();
  }
  const api = await lab.start("--role", "api");
  const runner = await lab.start("--role", "runner");
  const eks = eksClient(api.url, keptDeveloperKey);
  await eks.cluster("kept", { tags: { team: "web" } });
  await eks.group("kept", "workers");
  const addon = { clusterName: "kept", addonName: "velero" };
  await eksClient(api.url, keptKey).call("CreateAddon", { ...addon, configurationValues: `target: { passphrase: ${keptSecret} }` });
  await eks.reaches("ACTIVE", "DescribeAddon", addon);
  await runner.end();
  await eks.call("CreateNodegroup", newGroup("kept", "queued"));
  writeFileSync(lab.keyFile, `${keptKeyFile}${readFileSync(lab.keyFile, "utf8")}`);
  await lab.vault.rewrap(lab.db);
  // Without comments and psql's own commands, which differ between its versions.
  const dump = lab.program("pg_dump", "--no-owner", lab.databaseUrl).replace(/^(--|\\(un)?restrict ).*\n/gm, "");
  writeFileSync(file, dump.replace(/\n{3,}/g, "\n\n"), { flag: "wx" });
} finally {
  await lab.close();
}
