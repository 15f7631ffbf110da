/** Tabulated: counting the exported rows gives each figure of the headline, the scorecard and the lanes of damage. */
import { classifyGroup } from '../../../sim/analysis/result/job-outcomes.ts';
import { type OutcomeRow, type RowOutcome, toRowOutcome } from '../../../sim/analysis/result/outcome-rows.ts';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import { type CountColumn, countColumns } from '../../../sim/analysis/result/scorecard-columns.ts';
import {
  type WaitCause,
  listWaitCauses,
  listWaitingWorkloads,
} from '../../../sim/analysis/result/wait-cause.ts';
import type { Violation } from '../../checker/violation.ts';
import { groupBy } from '../../../sim/kernel/get-or-insert.ts';

const OUTCOMES: Readonly<Record<CountColumn, readonly RowOutcome[]>> = {
  lost: ['lost'],
  unconfirmed: ['unconfirmed'],
  dropped: ['dropped'],
  unroutable: ['unroutable'],
  stuck: ['stuck', 'retrying'],
  parked: ['parked'],
  refused: ['timed out', 'failed call', 'nacked', 'returned', 'blocked', 'never sent'],
  duplicates: ['duplicate'],
};

type RecountedMetric = readonly [name: string, stated: number, counted: number];

export function checkTabulated(result: RunResult, rows: readonly OutcomeRow[]): readonly Violation[] {
  const metrics = [
    ...countColumns.map((column): RecountedMetric => [
      `${column} in the scorecard`,
      result.scorecard[column],
      countMessages(rows, OUTCOMES[column]),
    ]),
    ...listLaneMetrics(result, rows),
    ...listHeadlineMetrics(result, rows),
  ];
  return metrics.flatMap(([name, stated, counted]) =>
    stated === counted
      ? []
      : { kind: `two numbers: ${name}`, claim: `${stated}`, problem: `the rows have ${counted}` },
  );
}

/** A message counts once for each of its outcomes, however many subscribers share it. */
function countMessages(rows: readonly OutcomeRow[], outcomes: readonly RowOutcome[]): number {
  const own = rows.filter(({ outcome }) => outcomes.includes(outcome));
  const distinct = new Map(own.map(({ outcome, message, messages }) => [`${outcome} ${message}`, messages]));
  return [...distinct.values()].reduce((sum, messages) => sum + messages, 0);
}

function listLaneMetrics({ lanes }: RunResult, rows: readonly OutcomeRow[]): readonly RecountedMetric[] {
  return lanes!.damage.map(({ outcome, total }) => [
    `the lane "${outcome}"`,
    total,
    outcome === 'redelivered'
      ? rows.reduce((sum, { redeliveries, messages }) => sum + redeliveries * messages, 0)
      : countMessages(rows, outcome === 'refused' ? OUTCOMES.refused : [toRowOutcome(outcome)]),
  ]);
}

/**
 * Any effect on messages can be the headline. It counts all rows of its outcome, or those that were confirmed or not.
 * Rows lack the reasons by which further sentences differ, so there they only give an upper bound.
 */
function listHeadlineMetrics(result: RunResult, rows: readonly OutcomeRow[]): readonly RecountedMetric[] {
  // The sentence of a publisher's stall counts its messages, and a further sentence those of the other publishers.
  const { answer, work, messages } = result;
  const waitCauses = listWaitCauses(result);
  const stalled = waitCauses.filter(({ kind }) => kind === 'not_published').flatMap(listWaitingWorkloads);
  const ofOthers = rows.filter(({ publisher }) => !stalled.includes(publisher));
  const outsideStalls = omitStalledQueues(rows, waitCauses);
  return [answer.lead ?? []].flat().flatMap(({ groups: stated = [], count }): readonly RecountedMetric[] => {
    const { state } = stated[0] ?? {};
    const reasons = stated.map(({ reason }) => reason);
    const groups = work.groups.filter((group) => group.state === state && reasons.includes(group.reason));
    const outcomes = new Set(groups.flatMap((group) => classifyGroup(group, messages) ?? []));
    if (count === undefined || outcomes.size === 0) return [];
    const parts = [
      rows,
      ...(reasons.includes('unsent') ? [ofOthers] : []),
      ...(state === 'waiting' ? [outsideStalls] : []),
      ...groupBy(rows, ({ confirmed }) => confirmed).values(),
    ];
    const counts = parts.map((part) => countMessages(part, [...outcomes].map(toRowOutcome)));
    const isDivided =
      work.groups.some((group) => outcomes.has(classifyGroup(group, messages)!) && !groups.includes(group)) ||
      groups.length > stated.length;
    if (counts.includes(count) || (isDivided && count < counts[0]!)) return [];
    return [[`${[...outcomes].join()} in the headline`, count, counts[0]!]];
  });
}

/** Leaves out the stuck rows of each queue whose stall has a sentence with exactly their number. */
function omitStalledQueues(
  rows: readonly OutcomeRow[],
  waitCauses: readonly WaitCause[],
): readonly OutcomeRow[] {
  const stated = new Set(
    waitCauses.flatMap(({ kind, queues, messages }) => {
      const own = rows.filter(({ queue, outcome }) => queues.includes(queue) && outcome === 'stuck');
      return kind === 'not_consumed' && countMessages(own, ['stuck']) === messages ? own : [];
    }),
  );
  return rows.filter((row) => !stated.has(row));
}
