/** Notes on impact that the expectations of a passing run leave open, although their author hardly meant to. */
import type { CheckedExpectation } from '../../analysis/result/checked-expectation.ts';
import { formatCounted, formatNounWithNames } from '../../output/words/phrases.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import type { Work } from '../../analysis/result/work.ts';

/** A note on a check for losses that held in spite of other impact; null if there is none. */
export function describeUnguardedLoss(
  checked: readonly CheckedExpectation[],
  result: RunResult,
): string | null {
  // A strict check leaves nothing open by accident.
  if (checked.some(({ path }) => path[1] === 'strict')) return null;
  return describeUnprocessed(checked, result.work) ?? describeSplitBrain(checked, result.standstills);
}

/** `confirmed_lost` leaves out messages that are dropped, or exist on only one side of a split-brain. */
function isPassedLossCheck({ path, held, observed }: CheckedExpectation): boolean {
  return path.at(-1) === 'confirmed_lost' && held && observed === 0;
}

/** Null if the scenario checks the partitions of its nodes, too. */
function describeSplitBrain(
  checked: readonly CheckedExpectation[],
  stalls: RunResult['standstills'],
): string | null {
  const check = checked.find(isPassedLossCheck);
  const split = stalls.find(({ kind }) => kind === 'cluster_split');
  if (
    check === undefined ||
    split === undefined ||
    checked.some(({ path, column }) => column === 'ends' || path.includes('partitions'))
  )
    return null;
  return `line ${check.line}: confirmed_lost is 0, but the run ends before the cluster is repaired. ${split.sentence}`;
}

/** Null if `work` is checked, too. */
function describeUnprocessed(checked: readonly CheckedExpectation[], work: Work): string | null {
  const isGuarded = checked.some(({ path }) =>
    ['guarantee', 'gone', 'dropped'].includes(String(path.at(-1))),
  );
  if (isGuarded) return null;
  for (const { line, path } of checked.filter(isPassedLossCheck)) {
    const findScope = (key: string): string | null => (path.at(-3) === key ? String(path.at(-2)) : null);
    const publisher = findScope('workloads');
    const ownQueue = findScope('queues');
    const gone = work.groups.filter(
      ({ state, confirmed, queue, publishers }) =>
        state === 'gone' &&
        confirmed &&
        (ownQueue === null || ownQueue === queue) &&
        (publisher === null || publishers.includes(publisher)),
    );
    if (gone.length === 0) continue;
    const messages = gone.reduce((sum, group) => sum + (ownQueue === null ? group.messages : group.jobs), 0);
    const queues = [...new Set(gone.map(({ queue }) => queue))].filter((queue) => queue !== '');
    const where = queues.length === 0 ? '' : ` from ${formatNounWithNames('queue', queues)}`;
    return (
      `line ${line}: confirmed_lost is 0, but ${formatCounted(messages, 'confirmed message was', 'confirmed messages were')} ` +
      `lost or dropped${where} without being processed. To fail on this, expect "lost: 0" and "dropped: 0".`
    );
  }
  return null;
}
