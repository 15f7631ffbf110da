import type { ErlangProcess } from '../../world/erlang/erlang-process.ts';
import type { Database, Table, Transaction } from '../metadata/database.ts';
import type { TableWrite } from '../metadata/table-store.ts';

/** Writes one row of a table, in a transaction of its own. */
export function writeRow(
  database: Database,
  caller: ErlangProcess,
  { table, key, value }: TableWrite,
  done: () => void,
): void {
  const locks = [`${table.name}/${key}`];
  database.transaction(caller, { locks }, (transaction) => transaction.write(table, key, value), done);
}

/** Deletes the rows of a table for which `goes` is true. */
export function deleteWhere<Row>(
  transaction: Transaction,
  table: Table<Row>,
  goes: (row: Row, key: string) => boolean,
): void {
  for (const key of transaction.keys(table))
    if (goes(transaction.read(table, key)!, key)) transaction.delete(table, key);
}

/** True if two JSON values are equal, in whatever order their keys are. */
export function isSameJson(a: unknown, b: unknown): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  const others = new Map(Object.entries(b));
  const entries = Object.entries(a);
  return (
    entries.length === others.size && entries.every(([key, value]) => isSameJson(value, others.get(key)))
  );
}
