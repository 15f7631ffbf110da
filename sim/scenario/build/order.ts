/** Checks the order of steps: a `start` needs a stopped node, an `unfreeze` a frozen one, a `heal` a fault. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { listRoles, mapNodes } from '../chaos/action-nodes.ts';
import { listWrittenRows } from '../chaos/repeats.ts';
import type { ChaosRow } from '../chaos/row-model.ts';
import { toHostKeys } from '../chaos/verb.ts';
import { getVerb } from '../chaos/verbs.ts';
import type { NodeSpec } from '../model-parts.ts';
import type { Workload } from '../workload-model.ts';
import { formatTime } from '../units.ts';
import type { Checker } from '../checks/checker.ts';

/** Checks each step against the steps before it. Rows with `after` can happen at any time. */
export function checkOrder(checker: Checker, nodes: readonly NodeSpec[], chaos: readonly ChaosRow[]): void {
  const missing = findMissingPrerequisites(chaos, nodes);
  for (const row of listWrittenRows(chaos))
    for (const what of missing.get(row)!)
      checker.in('chaos', row.index, row.action.verb).problem(`${what} before ${describeMoment(row)}`);
}

/** For each row, what it needs and no row before it provides. */
export function findMissingPrerequisites(
  chaos: readonly ChaosRow[],
  nodes: readonly NodeSpec[],
): ReadonlyMap<ChaosRow, readonly string[]> {
  const stopped = toHostKeys(nodes.filter(({ running }) => !running).map(({ name }) => name));
  const listBrokenParts = (row: ChaosRow): readonly string[] => listPartsAtRisk(row, nodes);
  const untimed = chaos.filter(({ when }) => when.kind === 'after');
  const timed = chaos
    .flatMap((row) => (row.when.kind === 'at' ? [{ row, atUs: row.when.atUs }] : []))
    .toSorted((a, b) => a.atUs - b.atUs || a.row.index - b.row.index);
  const missing = new Map<ChaosRow, readonly string[]>();
  const note = (row: ChaosRow, broken: ReadonlySet<string>): void =>
    void missing.set(row, getVerb(row.action).misses?.(row.action, broken) ?? []);
  const broken = new Set([...stopped, ...untimed.flatMap(listBrokenParts)]);
  for (const { row } of timed) {
    note(row, broken);
    for (const part of listBrokenParts(row)) broken.add(part);
  }
  // Any other row may precede a row with `after`, so only the parts that it alone breaks are whole.
  const breakers = groupBy([...stopped, ...chaos.flatMap(listBrokenParts)], (part) => part);
  for (const row of untimed) {
    const own = listBrokenParts(row).filter((part) => breakers.get(part)!.length === 1);
    for (const part of own) broken.delete(part);
    note(row, broken);
    for (const part of own) broken.add(part);
  }
  return missing;
}

/** A role may turn out to be any node. */
function listPartsAtRisk({ action }: ChaosRow, nodes: readonly NodeSpec[]): readonly string[] {
  const verb = getVerb(action);
  const roles = listRoles(action);
  const filled = (roles.length === 0 ? [] : nodes).map(({ name }) =>
    mapNodes(action, (node) => (roles.includes(node) ? name : node)),
  );
  return [
    ...new Set(
      [action, ...filled].flatMap((each) => [...verb.breaks(each), ...(verb.mayBreak?.(each) ?? [])]),
    ),
  ];
}

function describeMoment(row: ChaosRow): string {
  return row.when.kind === 'at' ? formatTime(row.when.atUs) : 'this step';
}

/** Planned end of the run in microseconds, after `settle`; null if the end depends on the run. */
export function computePlannedDuration(
  workloads: readonly Workload[],
  chaos: readonly ChaosRow[],
  settleUs: number,
): number | null {
  let end = 0;
  for (const workload of workloads) end = Math.max(end, workload.stopUs ?? 0);
  for (const { when, forUs, action } of chaos) {
    if (when.kind === 'after' || getVerb(action).durationUs !== undefined) return null;
    const until = action.verb === 'nemesis' ? action.untilUs + action.lastingUs[1] : when.atUs;
    end = Math.max(end, until, when.atUs + (forUs ?? 0));
  }
  return end + settleUs;
}
