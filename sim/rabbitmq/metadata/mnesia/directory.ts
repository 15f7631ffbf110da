/** Mnesia's data on a node's disk: disc tables, members, and the nodes that it saw go down (CLU-10, CLU-12). */
import { NO_RECORD } from '../../../kernel/record-values.ts';
import { defineTable, type Transaction } from '../database.ts';
import { TableStore, TransactionView } from '../table-store.ts';

export interface SchemaNode {
  readonly name: string;
  readonly type: 'disc' | 'ram';
}

/** Members of the cluster under the key `nodes`, in schema order. */
export const schemaTable = defineTable<readonly SchemaNode[]>('schema', 'disc');
export const SCHEMA_KEY = 'nodes';

/** The content of Mnesia's directory on a disk. It outlives the VM. */
export class MnesiaDirectory {
  readonly discTables = new Map<string, Map<string, unknown>>();
  /** Nodes that went down while this node was up, as far as this node knows (`mnesia_down`). */
  readonly downs = new Set<string>();
  /** True: the next boot, and only that one, loads the tables from this disk without waiting (`force_boot`, CLU-14). */
  forceLoad = false;
  /** The record of the scenario step that asked for `force_boot`. */
  forcedBy = NO_RECORD;
}

/** Changes the tables on the disk of a stopped node, for `forget_cluster_node --offline` (CLU-20). */
export function changeOffline(
  { discTables }: MnesiaDirectory,
  change: (transaction: Transaction) => void,
): void {
  const store = new TableStore(discTables);
  const view = new TransactionView(store);
  change(view);
  store.apply(view.writes());
}
