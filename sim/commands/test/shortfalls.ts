/** What runs do less than their baseline. No column shows that: a setup that does nothing has a clean scorecard. */
import {
  computeRange,
  TIMING_SLACK_MESSAGES,
  compareRanges,
  NOISE_SHARE,
} from '../../analysis/result/compare-sizes.ts';
import { disturbs } from '../../analysis/setup-notes/of-file.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { formatCounted, formatNumber } from '../../text/phrases.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { BaselineShortfall } from './report.ts';
import type { BaselinePair, StoredRun } from './stored-scorecard.ts';

export function countFaults({ chaos }: Scenario, { proof }: RunResult): NonNullable<StoredRun['faults']> {
  const faults = chaos.filter(disturbs);
  const idle = proof.gaps.filter(
    ({ kind, line }) => kind === 'idle_fault' && faults.some((row) => row.line === line),
  ).length;
  return { with_traffic: Math.max(0, faults.length - idle), idle };
}

/** `allowsForRates`: less work is fine as far as less was offered. */
export function listShortfalls(
  pairs: readonly BaselinePair[],
  allowsForRates: boolean,
): readonly BaselineShortfall[] {
  return [findLessWork(pairs, allowsForRates ? measureWorkKept(pairs) : 1), findFewerFaults(pairs)].filter(
    (each) => each !== null,
  );
}

const readWork = ({ figures: metrics }: StoredRun, state: string): number => metrics[`work.${state}`] ?? 0;

function countProcessed(run: StoredRun): number {
  return ['parked', 'waiting', 'refused', 'gone'].reduce(
    (rest, state) => rest - readWork(run, state),
    readWork(run, 'total'),
  );
}

/** Messages that were processed, or that a column counts. */
function countAccounted(run: StoredRun): number {
  return readWork(run, 'total') - readWork(run, 'waiting') + readWork(run, 'unfinished');
}

/** Timing alone moves the number of messages that publishers offer by a few. */
const SAME_OFFER_MIN = 0.95;

/** The share of the baseline's work that is left because publishers offer fewer messages; 1 if they do not. */
function measureWorkKept(pairs: readonly BaselinePair[]): number {
  const divide = (read: (run: StoredRun) => number): number =>
    pairs.reduce((sum, [, run]) => sum + read(run), 0) /
    Math.max(
      1,
      pairs.reduce((sum, [run]) => sum + read(run), 0),
    );
  const offered = divide(
    ({ figures: metrics }) => (metrics['published'] ?? 0) + (metrics['skipped_while_disconnected'] ?? 0),
  );
  return offered >= SAME_OFFER_MIN
    ? 1
    : Math.min(
        1,
        divide((run) => readWork(run, 'total')),
      );
}

function findLessWork(pairs: readonly BaselinePair[], kept: number): BaselineShortfall | null {
  const findDrop = (
    read: (run: StoredRun) => number,
    verb: string,
    share = NOISE_SHARE,
  ): BaselineShortfall | null => {
    const before = computeRange(pairs.map(([run]) => read(run)))!;
    const after = computeRange(pairs.map(([, run]) => read(run)))!;
    const due = computeRange(pairs.map(([run]) => read(run) * kept))!;
    const slack = after.max === 0 ? 0 : TIMING_SLACK_MESSAGES;
    if (compareRanges(due, after, { slack, share }) >= 0) return null;
    const [was, is] = [Math.round(before.mean), Math.round(after.mean)];
    const average = pairs.length > 1 ? ' on average' : '';
    return {
      kind: 'work',
      was,
      is,
      text: `${formatCounted(is, 'message')} ${verb}${average} (was ${formatNumber(was)})`,
    };
  };
  const readMetric = (metric: string) => (run: StoredRun) => run.figures[metric] ?? 0;
  // `work.total` is stored even if it is 0, so without it the counts of work are unknown.
  if (pairs.some(([run]) => !('work.total' in run.figures)))
    return findDrop(readMetric('delivered_unique'), 'delivered');
  if (pairs.every(([run]) => countProcessed(run) === 0))
    return findDrop(readMetric('published'), 'published');
  // Timing moves messages between "processed" and a column, but it does not make them vanish from both.
  const hasVanished = findDrop(countAccounted, 'accounted for', 0) !== null;
  return findDrop(countProcessed, 'processed', hasVanished ? 0 : undefined);
}

function findFewerFaults(pairs: readonly BaselinePair[]): BaselineShortfall | null {
  const counts = pairs.flatMap(([{ faults: before }, { faults: after }]) =>
    before && after ? { was: before.with_traffic, is: after.with_traffic } : [],
  );
  if (counts.length === 0 || counts.some(({ was, is }) => is >= was)) return null;
  const { was, is } = counts[0]!;
  return {
    kind: 'faults',
    was,
    is,
    text: `${formatCounted(is, 'fault meets', 'faults meet')} traffic (was ${was})`,
  };
}
