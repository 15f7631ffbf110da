/** Recognises the steps that add a new node to a cluster. They build the setup, although they stop that node. */
import type { ChaosRow, Scenario } from '../model.ts';

/** What a new node goes through in order to join a cluster. */
const JOINING_COMMANDS: ReadonlySet<string> = new Set(['stop_app', 'reset', 'join_cluster', 'start_app']);

export function hasJoiningCommand({ action }: ChaosRow): boolean {
  return 'words' in action && JOINING_COMMANDS.has(action.words[0] ?? '');
}

/** The nodes on which one of these rows runs `join_cluster`. */
export function listJoiners(rows: readonly ChaosRow[]): ReadonlySet<string> {
  return new Set(
    rows.flatMap(({ action }) => ('words' in action && action.words[0] === 'join_cluster' ? action.on : [])),
  );
}

/** True for a joining command on one of the `joiners` that is no member when the scenario begins. */
export function addsNewNode(row: ChaosRow, joiners: ReadonlySet<string>, nodes: Scenario['nodes']): boolean {
  const { action } = row;
  if (!('words' in action) || !hasJoiningCommand(row) || !joiners.has(action.on)) return false;
  return nodes.some(({ name, running, clustered }) => name === action.on && !(running && clustered));
}
