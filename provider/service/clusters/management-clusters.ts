// The management clusters in which hosted control planes run. Their handles hold a CA key, so they are encrypted and never leave a runner.
import type { ShardHandleSpec } from "../../../constructs/spec/gen/spec.js";
import type { Json } from "../../base/json.js";
import { UserError } from "../../base/user-error.js";
import { issueCertificate } from "../../clients/pki/certificate.js";
import { objectAt } from "../core/model.js";
import { handleVariable, managementClusterOf } from "../core/offerings.js";
import { audit } from "../store/audit.js";
import type { Database } from "../store/database.js";
import type { Vault } from "../store/vault.js";

const placeOf = (name: string): string => `management_clusters/${name}`;

export async function findHandle(db: Database, vault: Vault, name: string): Promise<ShardHandleSpec | undefined> {
  const row = await db.selectFrom("management_clusters").select("handle").where("name", "=", name).executeTakeFirst();
  return row && JSON.parse((await vault.open(db)).decrypt(placeOf(name), row.handle).toString());
}

function parseHandle(name: string, text: string | undefined): Json {
  const where = `management_clusters.${name}.handle_from_env`;
  if (!text) throw new UserError(`${where} names a variable that is not set. Export it and try again.`);
  try {
    const handle = JSON.parse(text) as Json;
    if (typeof objectAt(handle, "access").client_ca_key === "string") return handle;
  } catch {
    // The parser's message would quote the key.
  }
  throw new UserError(`${where} names a variable that does not hold the handle of a honest_shard as JSON. Use terraform output -json.`);
}

export async function declareManagementCluster(tx: Database, vault: Vault, name: string, text: string | undefined): Promise<void> {
  const handle = (await vault.open(tx)).encrypt(placeOf(name), JSON.stringify(parseHandle(name, text)));
  await tx
    .insertInto("management_clusters")
    .values({ name, handle })
    .onConflict((conflict) => conflict.column("name").doUpdateSet({ handle }))
    .execute();
  await audit(tx, { projectId: null, actor: "operator", operation: "DeclareManagementCluster", target: name });
}

/** What Terraform needs for this cluster in addition to the project's credentials. */
export async function handleEnvironment(db: Database, vault: Vault, spec: Json): Promise<Readonly<Record<string, string>>> {
  const name = managementClusterOf(spec);
  const handle = name === undefined ? undefined : await findHandle(db, vault, name);
  return handle ? { [`TF_VAR_${handleVariable}`]: JSON.stringify(handle) } : {};
}

let sampleAccess: Json | undefined;

/** Stands in for the handle when a tenant's request is checked, so that no message can quote the real one. */
export function sampleHandle(spec: Json): Json {
  if (!sampleAccess) {
    const { cert, key } = issueCertificate({ subject: { commonName: "sample" }, notBefore: new Date(0), notAfter: new Date(2 ** 42) });
    sampleAccess = { endpoint: "https://management.invalid:6443", ca_bundle: cert, client_ca_cert: cert, client_ca_key: key };
  }
  // Some clouds host control planes only within the cluster's own network.
  const { network_id = "management" } = objectAt(spec, "vpc_config");
  const gateway = { addresses: ["198.18.0.11"], cidr: "198.18.0.0/24", network_id, subnet_id: "management" };
  return { name: "sample", access: sampleAccess, gateway };
}
