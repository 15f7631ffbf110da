/** Recognises the steps that add a new node to a cluster. They build the setup, although they stop that node. */
import type { RecordNumber } from '../../kernel/record-values.ts';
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

/**
 * True if this performed step stops a new node so that it can join, and not to test anything. Once the node has joined,
 * a stop is a fault.
 */
export function preparesJoin(
  step: RecordNumber,
  rowsOfSteps: ReadonlyMap<RecordNumber, ChaosRow>,
  nodes: Scenario['nodes'],
): boolean {
  const row = rowsOfSteps.get(step);
  if (row === undefined || !hasJoiningCommand(row)) return false;
  const isJoining = (rows: readonly ChaosRow[]): boolean => addsNewNode(row, listJoiners(rows), nodes);
  const earlierRows = [...rowsOfSteps].flatMap(([number, each]) => (number < step ? each : []));
  return isJoining([...rowsOfSteps.values()]) && !isJoining(earlierRows);
}
