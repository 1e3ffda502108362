// Encryption at rest. Each project has a data key, and the service has one of its own. The key ring encrypts the data keys.
import { randomBytes } from "node:crypto";
import { UserError } from "../../base/user-error.js";
import type { Database } from "./database.js";
import { decrypt, encrypt, readKeyRing } from "./key-ring.js";
import type { Tables } from "./schema.js";

export interface Cipher {
  readonly encrypt: (place: string, plain: string | Buffer) => Buffer;
  readonly decrypt: (place: string, stored: Buffer) => Buffer;
}

const serviceScope = "service";
const placeOf = (scope: string): string => `data_keys/${scope}`;

export class Vault {
  private readonly ciphers = new Map<string, Cipher>();

  constructor(private readonly keyFile: string) {}

  /** Creates the data key of a project unless it exists. */
  async createKey(db: Database, scope: string): Promise<void> {
    const [{ id, key }] = readKeyRing(this.keyFile);
    await db
      .insertInto("data_keys")
      .values({ scope, wrapped_by: id, wrapped: encrypt(key, placeOf(scope), randomBytes(32)) })
      .onConflict((conflict) => conflict.doNothing())
      .execute();
  }

  /** `scope`: a project's id. */
  async cipher(db: Database, scope: string): Promise<Cipher> {
    const known = this.ciphers.get(scope);
    if (known) return known;
    const key = this.unwrap(await db.selectFrom("data_keys").selectAll().where("scope", "=", scope).executeTakeFirstOrThrow());
    const cipher: Cipher = {
      encrypt: (place, plain) => encrypt(key, place, Buffer.from(plain)),
      decrypt: (place, stored) => decrypt(key, place, stored),
    };
    this.ciphers.set(scope, cipher);
    return cipher;
  }

  /** Fails if the key file does not belong to this database. */
  async open(db: Database): Promise<Cipher> {
    if (!this.ciphers.has(serviceScope)) await this.createKey(db, serviceScope);
    return this.cipher(db, serviceScope);
  }

  /** A secret that all processes of the service share. The first to need it creates it. */
  async secret(db: Database, name: string, create: () => string): Promise<string> {
    const cipher = await this.open(db);
    const place = `secrets/${name}`;
    await db
      .insertInto("secrets")
      .values({ name, value: cipher.encrypt(place, create()) })
      .onConflict((conflict) => conflict.doNothing())
      .execute();
    const { value } = await db.selectFrom("secrets").select("value").where("name", "=", name).executeTakeFirstOrThrow();
    return cipher.decrypt(place, value).toString();
  }

  /** Encrypts every data key with the ring's first key. Returns how many changed. */
  rewrap(db: Database): Promise<number> {
    const [{ id, key }] = readKeyRing(this.keyFile);
    return db.transaction().execute(async (tx) => {
      const rows = await tx.selectFrom("data_keys").selectAll().where("wrapped_by", "!=", id).forUpdate().execute();
      for (const row of rows) {
        const wrapped = encrypt(key, placeOf(row.scope), this.unwrap(row));
        await tx.updateTable("data_keys").set({ wrapped_by: id, wrapped }).where("scope", "=", row.scope).execute();
      }
      return rows.length;
    });
  }

  /** Reads the file each time, so that a rotation needs no restart. */
  private unwrap({ scope, wrapped_by: id, wrapped }: Tables["data_keys"]): Buffer {
    const found = readKeyRing(this.keyFile).find((one) => one.id === id);
    if (!found)
      throw new UserError(
        `The key file ${this.keyFile} lacks the key ${id}, which encrypts this database. Use the key file that belongs to it; the data cannot be read without.`,
      );
    return decrypt(found.key, placeOf(scope), wrapped);
  }
}
