// Encrypts the JSON columns that hold settings. It is a plugin of the query builder, so that no query can forget it.
import {
  ColumnNode,
  type ColumnUpdateNode,
  type KyselyPlugin,
  type OperationNode,
  PrimitiveValueListNode,
  ReferenceNode,
  type RootOperationNode,
  sql,
  TableNode,
  ValueListNode,
  ValueNode,
  ValuesNode,
} from "kysely";
import type { Database } from "./database.js";
import type { Cipher } from "./vault.js";

/** By table. SQL cannot look inside these columns, and a query must select them as columns of its own, not inside other JSON. */
const encryptedColumns: Readonly<Record<string, readonly string[]>> = {
  projects: ["settings"],
  networks: ["settings"],
  resources: ["config", "applied"],
  updates: ["params"],
  idempotency: ["answer"],
};

const place = "encrypted-columns";

/** The number tells it from a tenant's tags, whose values are all text. */
interface Envelope {
  readonly encrypted: 1;
  readonly value: string;
}

const isEnvelope = (value: unknown): value is Envelope => (value as Partial<Envelope> | null | undefined)?.encrypted === 1;

const columnsOf = (table: OperationNode | undefined): readonly string[] | undefined => {
  const [named] = table?.kind === "AliasNode" ? [(table as OperationNode & { node: OperationNode }).node] : [table];
  return named && TableNode.is(named) ? encryptedColumns[named.table.identifier.name] : undefined;
};

function nameOf(node: OperationNode): string {
  const column = ReferenceNode.is(node) ? node.column : node;
  return ColumnNode.is(column) ? column.column.name : "";
}

function encryptWrites(node: RootOperationNode, cipher: Cipher): RootOperationNode {
  const text = (json: unknown): unknown =>
    typeof json === "string"
      ? JSON.stringify({ encrypted: 1, value: cipher.encrypt(place, json).toString("base64") } satisfies Envelope)
      : json;
  const value = (given: OperationNode): OperationNode => {
    if (ValueNode.is(given)) return ValueNode.create(text(given.value));
    if (ReferenceNode.is(given) || given.kind === "DefaultInsertValueNode") return given;
    throw new TypeError("An encrypted column can be set only to JSON text, or to another encrypted column.");
  };
  const updates = (columns: readonly string[], all: readonly ColumnUpdateNode[]): readonly ColumnUpdateNode[] =>
    all.map((one) => (columns.includes(nameOf(one.column)) ? { ...one, value: value(one.value) } : one));

  if (node.kind === "UpdateQueryNode") {
    const columns = columnsOf(node.table);
    return columns && node.updates ? { ...node, updates: updates(columns, node.updates) } : node;
  }
  const columns = node.kind === "InsertQueryNode" ? columnsOf(node.into) : undefined;
  if (node.kind !== "InsertQueryNode" || !columns || !node.values || !ValuesNode.is(node.values)) return node;
  const isSecret = (node.columns ?? []).map((column) => columns.includes(nameOf(column)));
  const rows = node.values.values.map((row) =>
    ValueListNode.is(row)
      ? ValueListNode.create(row.values.map((one, n) => (isSecret[n] ? value(one) : one)))
      : PrimitiveValueListNode.create(row.values.map((one, n) => (isSecret[n] ? text(one) : one))),
  );
  const { onConflict } = node;
  return {
    ...node,
    values: ValuesNode.create(rows),
    ...(onConflict?.updates ? { onConflict: { ...onConflict, updates: updates(columns, onConflict.updates) } } : {}),
  };
}

/** Values that an earlier release wrote in clear are read as they are. */
export const columnEncryption = (cipher: Cipher): KyselyPlugin => ({
  transformQuery: ({ node }) => encryptWrites(node, cipher),
  async transformResult({ result }) {
    for (const row of result.rows)
      for (const [column, stored] of Object.entries(row))
        if (isEnvelope(stored)) row[column] = JSON.parse(cipher.decrypt(place, Buffer.from(stored.value, "base64")).toString());
    return result;
  },
});

/** Encrypts the values that an earlier release wrote in clear. `db` must have the plugin. */
export async function encryptRemaining(db: Database): Promise<void> {
  for (const [table, columns] of Object.entries(encryptedColumns))
    for (const column of columns)
      await db.transaction().execute(async (tx) => {
        const { rows } = await sql<{ row: string; json: string }>`
          select ctid::text as row, ${sql.id(column)}::text as json from ${sql.id(table)}
          where not ${sql.id(column)} @> '{"encrypted": 1}' for update skip locked`.execute(tx);
        for (const { row, json } of rows)
          await tx
            .updateTable(table as "resources")
            .set({ [column]: json })
            .where(sql<boolean>`ctid = ${row}::tid`)
            .execute();
      });
}
