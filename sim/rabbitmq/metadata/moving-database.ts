/** The metadata of a node that can move from Mnesia to Khepri while it runs (U-26), in one of the two stores. */
import type { ErlangProcess } from '../../world/erlang/erlang-process.ts';
import type { Database, OnTableChange, Table, Transaction, TransactionOptions } from './database.ts';

interface TableSubscription {
  readonly table: Table<unknown>;
  readonly changed: OnTableChange;
  end: () => void;
}

export class MovingDatabase implements Database {
  /** The store that the metadata came from. Its counters go on in the new store. */
  private former: Database | null = null;
  private readonly subscriptions = new Set<TableSubscription>();
  /** Transactions that wait while the tables are read-only. Null: the tables can be changed. */
  private waiting: (() => void)[] | null = null;

  constructor(private store: Database) {}

  /** Makes the tables read-only. New transactions wait for `release`. */
  hold(): void {
    this.waiting ??= [];
  }

  release(): void {
    const begun = this.waiting ?? [];
    this.waiting = null;
    for (const begin of begun) begin();
  }

  /** Continues with the same metadata in another store. */
  moveTo(store: Database): void {
    this.former = this.store;
    this.store = store;
    for (const one of this.subscriptions) {
      one.end();
      one.end = store.subscribe(one.table, one.changed);
      one.changed([]);
    }
  }

  members(): string[] {
    return this.store.members();
  }

  runningNodes(): string[] {
    return this.store.runningNodes();
  }

  isRunning(node: string): boolean {
    return this.store.isRunning(node);
  }

  get changes(): number {
    return this.store.changes + (this.former === null ? 0 : this.former.changes + 1);
  }

  version(table: Table<unknown>): number {
    return this.store.version(table) + (this.former === null ? 0 : this.former.version(table) + 1);
  }

  read<T>(table: Table<T>, key: string): T | undefined {
    return this.store.read(table, key);
  }

  entries<T>(table: Table<T>): IterableIterator<[string, T]> {
    return this.store.entries(table);
  }

  subscribe(table: Table<unknown>, changed: OnTableChange): () => void {
    const one: TableSubscription = { table, changed, end: this.store.subscribe(table, changed) };
    this.subscriptions.add(one);
    return () => {
      one.end();
      this.subscriptions.delete(one);
    };
  }

  transaction<R>(
    process: ErlangProcess,
    options: TransactionOptions,
    body: (transaction: Transaction) => R,
    done: (result: R) => void,
    timedOut?: () => void,
  ): void {
    const begin = (): void => this.store.transaction(process, options, body, done, timedOut);
    const { waiting } = this;
    if (waiting === null) begin();
    else if (options.suspends === false) waiting.push(() => process.deliverUrgent(begin));
    else process.blockUntil((resumeWith) => waiting.push(() => resumeWith(begin)));
  }

  get group(): Database['group'] {
    return this.store.group;
  }
}
