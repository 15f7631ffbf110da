/** The jobs of a run by state and consumer, as `--details` shows them. */
import { wasNeverPublished } from '../../analysis/result/job-outcomes.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { classifyGroup, jobOutcomes } from '../../analysis/result/job-outcomes.ts';
import type { JobGroup, WorkCounts } from '../../analysis/result/work.ts';
import { findPublisherWords, nameOutcome } from './vocabulary.ts';
import type { WordedResult } from '../../analysis/result/dialects.ts';

/** The table has a row for this many consumers, the worst affected first. */
const CONSUMERS_MAX = 12;

export interface JobTable {
  readonly columns: readonly string[];
  /** The first row has all jobs. Its `consumer` is null, unless they all have the same one. A chain has no such sum. */
  readonly rows: readonly { readonly consumer: string | null; readonly counts: readonly number[] }[];
  readonly omittedConsumers: number;
}

export const FAN_OUT_REMARK = 'With fan-out, a message counts once for each subscriber.';

/** True if jobs outnumber messages, which is the only time that people need to know the difference. */
export function hasFanOut({ work, messages }: Pick<RunResult, 'work' | 'messages'>): boolean {
  const unsent = work.groups.reduce((sum, group) => sum + (wasNeverPublished(group) ? group.jobs : 0), 0);
  // A call that its server repeated counts once more for its caller.
  const ofCallers = work.groups
    .filter(
      ({ reason, consumers }) =>
        consumers.length === 0 && ['timed_out', 'call_failed', 'no_reply'].includes(reason),
    )
    .reduce((sum, { jobs }) => sum + jobs, 0);
  return (
    work.total + work.intended - unsent - ofCallers > messages.published ||
    work.groups.some((group) => group.jobs > group.messages)
  );
}

/** Empty columns are left out. The columns from `processed once` to `queued` add up to `total`. */
export function createJobTable(result: Pick<RunResult, 'work' | 'messages'> & WordedResult): JobTable {
  const { work, messages } = result;
  const words = findPublisherWords(result);
  const outcomes = jobOutcomes.map((outcome) =>
    outcome === 'circling' ? 'retrying' : nameOutcome(outcome, words),
  );
  const columns = ['total', 'processed once', ...outcomes, 'queued', 'intended loss'];
  const count = (counts: WorkCounts, groups: readonly JobGroup[]): readonly number[] => [
    counts.total,
    counts.processed_once,
    ...[...jobOutcomes, null].map((outcome) =>
      groups.reduce((sum, group) => sum + (classifyGroup(group, messages) === outcome ? group.jobs : 0), 0),
    ),
    counts.intended,
  ];
  const all = count(work, work.groups);
  const isShown = (_: unknown, nth: number): boolean => nth < 2 || all[nth]! > 0;
  const consumers = Object.entries(work.by_consumer).toSorted(
    ([, a], [, b]) => b.total - b.processed_once - (a.total - a.processed_once),
  );
  const order = work.end_to_end?.stages.flatMap((stage) => stage.consumers) ?? [];
  const shown = consumers.slice(0, CONSUMERS_MAX).toSorted(([a], [b]) => order.indexOf(a) - order.indexOf(b));
  const rows = shown.map(([consumer, counts]) => {
    const own = work.groups.filter((group) => group.consumers.includes(consumer));
    return { consumer, counts: count(counts, own).filter(isShown) };
  });
  const isOnlyConsumer = consumers.length === 1 && consumers[0]![1].total === work.total;
  // Only the sum shows the jobs that have no row.
  const hasAllStages =
    order.length > 0 &&
    rows.length === consumers.length &&
    work.groups.every((group) => group.consumers.length > 0);
  return {
    columns: columns.filter(isShown),
    rows: isOnlyConsumer || hasAllStages ? rows : [{ consumer: null, counts: all.filter(isShown) }, ...rows],
    omittedConsumers: consumers.length - rows.length,
  };
}
