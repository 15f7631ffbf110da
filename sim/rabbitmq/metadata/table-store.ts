/** The copy of the metadata tables on one node. All nodes share the record objects, which are never modified. */
import type { OnTableChange, Table, Transaction } from './database.ts';

/** A change of one record. An undefined `value` deletes the record. */
export interface TableWrite {
  readonly table: Table<unknown>;
  readonly key: string;
  readonly value: unknown;
}

export class TableStore {
  private readonly ramTables = new Map<string, Map<string, unknown>>();
  private readonly versions = new Map<string, number>();
  /** Counts the changes of all tables. */
  changes = 0;
  private readonly subscribers = new Map<string, Set<OnTableChange>>();

  /** The disc tables belong to the node's disk and outlive this object. */
  constructor(private readonly discTables: Tables) {}

  /** Counts the changes of a table. Equal versions mean equal content of this copy. */
  version(table: Table<unknown>): number {
    return this.versions.get(table.name) ?? 0;
  }

  read<T>(table: Table<T>, key: string): T | undefined {
    return this.rows(table).get(key);
  }

  /** The records of a table, in the order of their insertion into this copy. */
  entries<T>(table: Table<T>): IterableIterator<[string, T]> {
    return this.rows(table).entries();
  }

  rows<T>(table: Table<T>): Map<string, T> {
    const tables = table.storage === 'disc' ? this.discTables : this.ramTables;
    let rows = tables.get(table.name);
    if (rows === undefined) tables.set(table.name, (rows = new Map()));
    return rows as Map<string, T>;
  }

  /** Calls `changed` after each change of a table. The returned function ends the subscription. */
  subscribe(table: Table<unknown>, changed: OnTableChange): () => void {
    const subscribers = this.subscribers.get(table.name) ?? new Set();
    this.subscribers.set(table.name, subscribers.add(changed));
    return () => void subscribers.delete(changed);
  }

  private tell(tables: Iterable<string>, listKeys: (table: string) => string[]): void {
    if (this.subscribers.size === 0) return;
    for (const name of new Set(tables))
      for (const changed of this.subscribers.get(name) ?? []) changed(listKeys(name));
  }

  apply(writes: readonly TableWrite[]): void {
    this.changes += 1;
    for (const { table, key, value } of writes) {
      const rows = this.rows(table);
      if (value === undefined) rows.delete(key);
      else rows.set(key, value);
      this.versions.set(table.name, this.version(table) + 1);
    }
    this.tell(
      writes.map(({ table }) => table.name),
      (name) => writes.filter(({ table }) => table.name === name).map(({ key }) => key),
    );
  }

  /** A copy of all tables, for a peer that loads its tables from this node (CLU-11). */
  snapshot(): TableSnapshot {
    return { disc: copyTables(this.discTables), ram: copyTables(this.ramTables) };
  }

  /** Replaces the content of all tables. */
  install(snapshot: TableSnapshot): void {
    this.changes += 1;
    replaceTables(this.discTables, snapshot.disc);
    replaceTables(this.ramTables, snapshot.ram);
    for (const name of [...this.discTables.keys(), ...this.ramTables.keys()]) {
      this.versions.set(name, (this.versions.get(name) ?? 0) + 1);
    }
    const tables = new Map([...this.discTables, ...this.ramTables]);
    this.tell(tables.keys(), (name) => [...tables.get(name)!.keys()]);
  }
}

type Tables = Map<string, Map<string, unknown>>;

export interface TableSnapshot {
  readonly disc: Tables;
  readonly ram: Tables;
}

/** Bytes of a snapshot on the wire (an estimate). */
export function estimateSnapshotBytes(snapshot: TableSnapshot): number {
  let records = 0;
  for (const tables of [snapshot.disc, snapshot.ram])
    for (const rows of tables.values()) records += rows.size;
  return 4_000 + 500 * records;
}

function copyTables(tables: Tables): Tables {
  return new Map([...tables].map(([name, rows]) => [name, new Map(rows)]));
}

function replaceTables(target: Tables, source: Tables): void {
  target.clear();
  for (const [name, rows] of source) target.set(name, new Map(rows));
}

/** The view of the tables inside a transaction. Reads return the transaction's own writes. */
export class TransactionView implements Transaction {
  private readonly changes = new Map<string, TableWrite>();

  constructor(private readonly store: TableStore) {}

  read<T>(table: Table<T>, key: string): T | undefined {
    const change = this.changes.get(`${table.name}/${key}`);
    return change === undefined ? this.store.read(table, key) : (change.value as T | undefined);
  }

  keys(table: Table<unknown>): string[] {
    const keys = new Set(this.store.rows(table).keys());
    for (const change of this.changes.values()) {
      if (change.table.name !== table.name) continue;
      if (change.value === undefined) keys.delete(change.key);
      else keys.add(change.key);
    }
    return [...keys];
  }

  write<T>(table: Table<T>, key: string, value: T): void {
    this.changes.set(`${table.name}/${key}`, { table, key, value });
  }

  delete(table: Table<unknown>, key: string): void {
    this.changes.set(`${table.name}/${key}`, { table, key, value: undefined });
  }

  writes(): TableWrite[] {
    return [...this.changes.values()];
  }
}
