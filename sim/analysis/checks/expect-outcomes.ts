/** Checks the limits on the outcomes of queues and workloads, and on totals. */
import type { OutcomeLimit, OutcomeSum } from '../../scenario/expect-model.ts';
import { type OutcomeCount, scopedOutcomes } from '../../scenario/results.ts';
import type { JobGroup } from '../result/work.ts';
import { findGroupColumn } from '../scorecard/scorecard.ts';
import type { RunEvidence } from './evidence.ts';
import { checkMetrics, type MetricSet } from './expect-metrics.ts';
import { type JudgedCheck, prefixPaths } from './judged-check.ts';

type SubjectCounts = Partial<Record<OutcomeCount, number>>;

/** Paths are relative to the block. */
export function checkOutcomes(
  limits: readonly OutcomeLimit[],
  evidence: RunEvidence,
): readonly JudgedCheck[] {
  return limits
    .filter(({ bounds }) => bounds.length > 0)
    .flatMap((limit) => {
      const scope = limit.subject ?? { of: 'run' };
      const checks = checkMetrics([limit], measureFigures(limit, evidence), scope).map((check) =>
        check.exceededWith === undefined ? check : { ...check, ...locateExcess(limit, evidence) },
      );
      return prefixPaths(limit.path.slice(0, -1), checks);
    });
}

/** Nothing if the queue or workload has all the messages of that outcome. */
function locateExcess(
  { subject, figure }: OutcomeLimit,
  evidence: RunEvidence,
): Pick<JudgedCheck, 'brokenBy'> {
  const routing = { unroutable: evidence.messages['unroutable'] ?? 0 };
  const all = evidence.work.groups.filter((group) => findGroupColumn(group, routing) === figure);
  const subjectGroups = all.filter((group) => isOfSubject(group, subject, evidence));
  return subjectGroups.length > 0 && subjectGroups.length < all.length ? { brokenBy: subjectGroups } : {};
}

/**
 * True if the group counts towards the subject of a limit: the run, a queue or a workload. A consumer counts the
 * messages that it should process, and any other workload the messages that it published.
 */
export function isOfSubject(
  { queue, consumers, publishers }: JobGroup,
  subject: OutcomeLimit['subject'],
  { work }: Pick<RunEvidence, 'work'>,
): boolean {
  if (subject === null) return true;
  if (subject.of === 'queue') return queue === subject.name;
  return (Object.hasOwn(work.by_consumer, subject.name) ? consumers : publishers).includes(subject.name);
}

function measureFigures({ subject, sums }: OutcomeLimit, evidence: RunEvidence): MetricSet {
  const counts = countOutcomes(subject, evidence);
  if (sums === undefined) return counts;
  // A workload without jobs has no metrics, so that a bound on the wrong one fails instead of passing unseen.
  if (counts.total === undefined) return {};
  const add = (sum: OutcomeSum): number =>
    Object.entries(sum).reduce((all, [count, sign]) => all + sign * counts[count as OutcomeCount]!, 0);
  return Object.fromEntries(Object.entries(sums).map(([figure, sum]) => [figure, add(sum)]));
}

/** A message counts once for each subscriber, but only once for its publisher. */
function countOutcomes(subject: OutcomeLimit['subject'], evidence: RunEvidence): SubjectCounts {
  const { work, messages, byPublisher, doubted } = evidence;
  const none = Object.fromEntries(scopedOutcomes.map((outcome) => [outcome, 0]));
  const isConsumer = subject?.of === 'workload' && Object.hasOwn(work.by_consumer, subject.name);
  if (subject?.of === 'workload' && !isConsumer)
    return (evidence.byWorkload.get(subject.name)?.['published'] ?? 0) > 0 ||
      Object.hasOwn(byPublisher, subject.name)
      ? { ...none, ...byPublisher[subject.name] }
      : {};
  const counts: SubjectCounts = { ...none, queued: 0, stored: 0, poison: 0 };
  const add = (count: OutcomeCount, jobs: number): void => void (counts[count]! += jobs);
  for (const group of work.groups.filter((each) => isOfSubject(each, subject, evidence))) {
    const column = findGroupColumn(group, { unroutable: messages['unroutable'] ?? 0 });
    if (column !== undefined && column !== 'unroutable') add(column, group.jobs);
    else if (group.state !== 'processed_once')
      add(group.state === 'parked' ? 'stored' : 'queued', group.jobs);
    if (column === 'parked' && group.poison) add('poison', group.jobs);
  }
  const inDoubt: SubjectCounts = doubted?.(isConsumer ? subject.name : undefined) ?? {};
  for (const [outcome, jobs] of Object.entries(inDoubt)) add(outcome as OutcomeCount, jobs);
  if (subject?.of === 'queue') return counts;
  const subjectWork = subject === null ? work : work.by_consumer[subject.name]!;
  return {
    ...counts,
    total: subjectWork.total,
    processed: subjectWork.processed_once + counts.duplicates!,
    intended: subjectWork.intended,
  };
}
