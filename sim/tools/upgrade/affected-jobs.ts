/** The jobs that suffered from an upgrade, as opposed to those that the cluster treats badly anyway. */
import { classifyGroup } from '../../analysis/result/job-outcomes.ts';
import type { JobGroup } from '../../analysis/result/work.ts';
import { isAdverse } from '../../analysis/result/ordering.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { sqrt } from '../../kernel/arithmetic.ts';

/** True if the cluster may end jobs in this way without any upgrade, as a TTL or a failing handler does. */
function mayBeUsual(group: JobGroup, { messages }: RunResult): boolean {
  const outcome = classifyGroup(group, messages);
  return (
    outcome !== null && !['lost', 'refused', 'duplicates'].includes(outcome) && group.reason !== 'unreachable'
  );
}

/** True if a run without the upgrade is needed to judge this one. */
export function needsControlRun(result: RunResult): boolean {
  return result.work.groups.some((group) => mayBeUsual(group, result));
}

/** The adverse groups, without those that `control` has in about the same share. Poison may be parked. */
export function listAffectedJobs(result: RunResult, control: RunResult | null): readonly JobGroup[] {
  // The copy of a queue in a second cluster is named `queue@cluster`.
  const toName = (queue: string): string => queue.replace(/@[^@]*$/, '');
  const countAlike = ({ work }: RunResult, { reason, queue }: JobGroup): number =>
    work.groups.reduce(
      (sum, each) => sum + (each.reason === reason && toName(each.queue) === toName(queue) ? each.jobs : 0),
      0,
    );
  return result.work.groups.filter((group) => {
    if (!isAdverse(group)) return false;
    if (control === null || !mayBeUsual(group, result)) return true;
    const expected = (countAlike(control, group) * result.work.total) / Math.max(1, control.work.total);
    return isClearlyMore(countAlike(result, group), expected);
  });
}

export type DamageCounts = Partial<Record<NonNullable<ReturnType<typeof classifyGroup>>, number>>;

/** The messages of the adverse groups, by their outcome. */
export function countDamage(groups: readonly JobGroup[], { messages }: RunResult): DamageCounts {
  const counts: DamageCounts = {};
  for (const group of groups.filter(isAdverse)) {
    const outcome = classifyGroup(group, messages);
    if (outcome !== null) counts[outcome] = (counts[outcome] ?? 0) + group.messages;
  }
  return counts;
}

/** Random failures scatter by about the square root of their number. */
export function isClearlyMore(count: number, expected: number): boolean {
  return count > 1.1 * expected + 3 * sqrt(expected);
}

/** The jobs that nothing takes out of these queues. A run without the upgrade is no excuse for them. */
export function listLeftBehind({ work }: RunResult, queues: readonly string[]): readonly JobGroup[] {
  return work.groups.filter(
    ({ state, reason, queue }) =>
      queues.includes(queue) && (state === 'parked' || reason === 'stalled' || reason === 'unattended'),
  );
}
