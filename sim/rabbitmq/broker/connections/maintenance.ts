/**
 * Nodes under maintenance (BRK-56), in a table that every node reads from its own copy. A node under maintenance
 * accepts no clients. It gets no new leaders either, wherever the place of a leader is chosen at all. The mark is
 * removed when the node boots again.
 */
import { defineTable, type Database } from '../../metadata/database.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';

const { K_41 } = rulesByName;

const rabbitNodeMaintenanceStates = defineTable<'draining'>('rabbit_node_maintenance_states', 'ram');

/** Returns whether a node is under maintenance, according to this node's copy of the table. */
export function isBeingDrained(database: Database, node: string): boolean {
  return database.read(rabbitNodeMaintenanceStates, node) !== undefined;
}

export function excludeDrained(database: Database, nodes: readonly string[]): readonly string[] {
  return nodes.filter((node) => !isBeingDrained(database, node));
}

/** Returns whether the online nodes would lose their majority if one of them stopped. */
export function isBareMajority(nodes: readonly string[], isOnline: (node: string) => boolean): boolean {
  return nodes.length > 0 && nodes.filter(isOnline).length <= Math.floor(nodes.length / 2) + 1;
}

/** Marks a node as under maintenance, or removes the mark. Calls `done` when it is stored, or has timed out (K-41). */
export function setDrained(
  database: Database,
  caller: ErlangProcess,
  node: string,
  isDrained: boolean,
  done: () => void,
): void {
  const locks = [`${rabbitNodeMaintenanceStates.name}/${node}`];
  database.transaction(
    caller,
    { locks },
    (transaction) => {
      if (isDrained) transaction.write(rabbitNodeMaintenanceStates, node, 'draining');
      else transaction.delete(rabbitNodeMaintenanceStates, node);
    },
    done,
    () => {
      caller.vm.markRule(K_41);
      done();
    },
  );
}
