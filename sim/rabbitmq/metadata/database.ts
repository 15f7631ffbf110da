/**
 * The metadata as the rest of a broker sees them. Every node has a copy of the tables. Reads use the node's own copy
 * and never block. Changes are transactions, which may fail. The store behind this interface (Mnesia, CLU-8, CLU-9, or
 * Khepri) decides when a transaction is over, which nodes it waits for, and what other nodes see meanwhile.
 */
import type { RecordNumber } from '../../kernel/record-values.ts';
import type { ErlangProcess } from '../../world/erlang/erlang-process.ts';
import type { MemberStatus } from '../../world/raft/ask-status.ts';

/** A replicated table. Values are immutable: a change writes a new value. Keys are text. */
export interface Table<T> {
  readonly name: string;
  /** `disc` tables survive a stop of all nodes. `ram` tables are rebuilt at boot or copied from a peer (CLU-7). */
  readonly storage: 'disc' | 'ram';
  /** Never set. This field only carries the type of the table's values. */
  readonly valueType?: T;
}

export function defineTable<T>(name: string, storage: 'disc' | 'ram'): Table<T> {
  return { name, storage };
}

/** The records of a table, in the insertion order of the local copy. */
export function listRecords<T>(database: Pick<Database, 'entries'>, table: Table<T>): T[] {
  return Array.from(database.entries(table), ([, record]) => record);
}

/** The view of the tables inside a transaction. Reads return what the transaction has already written. */
export interface Transaction {
  read<T>(table: Table<T>, key: string): T | undefined;
  keys(table: Table<unknown>): string[];
  write<T>(table: Table<T>, key: string, value: T): void;
  delete(table: Table<unknown>, key: string): void;
}

export interface TransactionOptions {
  /**
   * Locks that the transaction holds on every running node: `table/key` or `table`. Two transactions that share a lock
   * run one after the other. A lock on a table covers all its keys.
   */
  readonly locks: readonly string[];
  /** True (default): the caller blocks meanwhile. False where a RabbitMQ helper process does the work. */
  readonly suspends?: boolean;
  /**
   * The number of times that the transaction asks every running node for a lock, if it takes many locks one after the
   * other. The transaction keeps its locks meanwhile. If an older transaction is in the way, the younger one does not
   * wait but starts again after a while; Mnesia avoids deadlocks in this way (CLU-28). Absent: the transaction takes
   * all locks at once and waits for them.
   */
  readonly lockRounds?: number;
  /** The number of writes, each with its own wait, that RabbitMQ makes for the transaction in Khepri. Default: 1. */
  readonly writes?: number;
}

/** A copy on another node with changes that this node lacks. For records only: no process can know about it. */
export interface NewerCopy {
  readonly database: Database;
  /** True: this node has no leader that could send it the changes. */
  readonly isCutOff: boolean;
  /** The record of the fault that separates the two nodes. `NO_RECORD` if no fault separates them. */
  readonly because: RecordNumber;
}

/** The group of nodes that decides about changes, by majority. A transaction gives up if none answers in time. */
export interface MetadataGroup {
  /** True if a stop of this node would leave too few nodes to change the metadata. `silent` nodes do not count. */
  isCritical(silent: readonly string[]): boolean;
  /** Makes one of the nodes in `to` the leader in place of this node. */
  handOver(caller: ErlangProcess, to: readonly string[], done: () => void): void;
  /** True if this node reaches too few members for a change. For records only. */
  lacksMajority(): boolean;
  /** The newest copy that is ahead of this node's copy, or null. */
  newerCopy(): NewerCopy | null;
  /** Blocks until the leader has answered. `done` gets false if none does in time. */
  awaitLeader(caller: ErlangProcess, done: (hasAnswered: boolean) => void): void;
  /** Asks each member for its status. */
  askMembers(caller: ErlangProcess, done: (members: readonly MemberStatus[]) => void): void;
}

/** Gets the keys of the records that were written or deleted. */
export type OnTableChange = (keys: readonly string[]) => void;

export interface Database {
  /** All nodes of the schema, this one included, in schema order. */
  members(): string[];
  /** Nodes that take part in the metadata at this moment, as far as this node knows. Includes this node (CLU-1). */
  runningNodes(): string[];
  isRunning(node: string): boolean;
  /** The Raft group behind the tables. Absent in Mnesia: changes need no majority and wait without limit. */
  readonly group?: MetadataGroup;
  /** Counts the changes of this node's copy of all tables. A value that was read at the same count is still valid. */
  readonly changes: number;
  /** Counts the changes of this node's copy of one table. Equal versions mean equal content. */
  version(table: Table<unknown>): number;
  read<T>(table: Table<T>, key: string): T | undefined;
  /**
   * Calls `changed` after each change of this node's copy of a table, on whatever node the change began
   * (`mnesia:subscribe`). `changed` may only send messages. The returned function ends the subscription.
   */
  subscribe(table: Table<unknown>, changed: OnTableChange): () => void;
  /** The records of a table, in the insertion order of the local copy. */
  entries<T>(table: Table<T>): IterableIterator<[string, T]>;
  /**
   * Runs `body` when its locks are held on all running nodes. `body` may run again if a node goes down meanwhile, so it
   * must read and write only through its argument. `done` gets the result of the committed run. The calling process is
   * suspended meanwhile, unless the options say otherwise. If the process dies, it gets no answer, and its transaction
   * may still commit.
   *
   * `timedOut` is called instead of `done` if the store gave up waiting. The change is not made then, but may still be
   * made later. Without `timedOut` the calling process ends with the reason `timeout`, like an Erlang process that has
   * no clause for the answer. Mnesia waits without limit.
   */
  transaction<R>(
    process: ErlangProcess,
    options: TransactionOptions,
    body: (transaction: Transaction) => R,
    done: (result: R) => void,
    timedOut?: () => void,
  ): void;
}
