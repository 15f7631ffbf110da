/**
 * Groups the messages of a run by the way in which they ended, and finds the total that each count belongs beside. Lost
 * messages that had a confirm are compared with all confirmed ones, and failed calls with all calls.
 */
import type { JobGroup, JobReason } from '../result/work.ts';
import { isLost, wasNeverPublished, classifyGroup } from '../result/job-outcomes.ts';
import { listAffectedRows, listSharingRows } from './affected-rows.ts';
import type { CheckedDamage } from '../problems/checked-damage.ts';
import type { Explainer } from '../causes/chain/explainer.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import type { ServiceMetrics } from '../facts/services/close-graph.ts';
import type { Symptom } from './symptoms.ts';
import type { WordedResult } from '../result/dialects.ts';
import { findGroupColumn } from '../scorecard/scorecard.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { endedBadly, isContained } from '../result/ordering.ts';
import { findWaitKind, type ProblemSummary } from '../result/problem-summary.ts';

export interface JobFacts
  extends Pick<LedgerMetrics, 'work' | 'messages' | 'countMessages'>, Partial<ServiceMetrics>, WordedResult {
  readonly byQueue?: LedgerMetrics['byQueue'];
  /** Damage that broke a workload's limit. It gets its own problems, so that the answer can focus on it. */
  readonly checkedDamage?: CheckedDamage;
  readonly confirmedCopies?: number;
  readonly measureFlow?: LedgerMetrics['measureFlow'];
  readonly byWorkload: ReadonlyMap<
    string,
    { readonly published?: number; readonly confirmed?: number; readonly calls?: number | null }
  >;

  readonly explainer?: Explainer | undefined;
}

export type AdverseReason = Exclude<JobReason, 'lost_in_buffer' | 'draining' | 'not_due' | 'stored'>;

const CALL_REASONS: ReadonlySet<JobReason> = new Set(['timed_out', 'call_failed', 'no_reply']);

const DEAD_LETTER_REASONS: ReadonlySet<JobReason> = new Set(['dead_letter_unroutable', 'dead_letter_cycle']);

/** One symptom for each way in which jobs ended badly. */
export function listMessageSymptoms(groups: readonly JobGroup[], facts: JobFacts): readonly Symptom[] {
  const adverse = groups.filter(endedBadly);
  const byEnding = groupBy(adverse, (group) =>
    [
      findAdverseReason(group, facts),
      isContained(group),
      isBrokenPromise(group, facts),
      facts.checkedDamage?.groups.has(group),
    ].join(),
  );
  return [...byEnding.values()].map((own) => measureEnding(own, facts));
}

export function findAdverseReason(group: JobGroup, { messages }: JobFacts): AdverseReason {
  return isLost(group, messages) ? 'lost' : (group.reason as AdverseReason);
}

/** True for confirmed messages that are lost, or in an unavailable queue. */
export function isBrokenPromise(group: JobGroup, facts: JobFacts): boolean {
  return group.confirmed && ['lost', 'unreachable'].includes(findAdverseReason(group, facts));
}

export function isOfCalls({ reason }: JobGroup): boolean {
  return CALL_REASONS.has(reason);
}

function measureEnding(groups: readonly JobGroup[], facts: JobFacts): Symptom {
  const first = groups[0]!;
  const reason = findAdverseReason(first, facts);
  const count = facts.countMessages(groups);
  const isOfConfirmed = isBrokenPromise(first, facts);
  const areCalls = isOfCalls(first);
  const total = isOfConfirmed ? countConfirmed(groups, facts) : countComparable(groups, facts);
  const isOfPublishers = reason === 'unroutable' || (first.state === 'refused' && !areCalls);
  const publishers = listClientsOfGroups(groups, 'publishers');
  // What a service publishes includes its retries, and stands for the messages of earlier stages.
  const hasService =
    facts.work.end_to_end && publishers.some((name) => Object.hasOwn(facts.work.by_consumer, name));
  const of = isOfPublishers && !hasService ? countPlanned(publishers, facts) : total;
  const rows = listAffectedRows(groups, facts, isOfConfirmed);
  const row = rows.find(({ node }) => !areCalls || node.kind === 'publisher');
  // A caller and its server both count a failed call.
  const sharingRows = areCalls ? [] : listSharingRows(rows, count);
  return {
    topic: 'messages',
    summary: summariseGroup(first, facts),
    column: findGroupColumn(first, facts.messages),
    count,
    of: rows.length === 1 && row?.count === count ? row.of : of,
    share: count / Math.max(1, total),
    groups,
    ...(row && { row }),
    ...(sharingRows.length > 0 && { sharingRows }),
  };
}

/**
 * Only the broker's counters tell whether a discarded dead letter was lost without a confirm, another queue kept a lost
 * message, or a running queue holds one back.
 */
function summariseGroup(group: JobGroup, facts: JobFacts): ProblemSummary {
  const { messages } = facts;
  const { confirmed } = group;
  const summary = {
    kind: classifyGroup(group, messages)!,
    reason: findAdverseReason(group, facts),
    confirmed,
  };
  const lost = confirmed ? messages.confirmed_lost : messages.unconfirmed_lost;
  if (!confirmed && DEAD_LETTER_REASONS.has(group.reason) && lost > 0) return { ...summary, kind: 'lost' };
  if (summary.kind === 'lost' && lost === 0 && messages.lost_from_queue > 0)
    return { ...summary, isInOneQueue: true };
  const isHeldBack = findWaitKind(summary) === 'not_consumed' && messages.held_back > 0;
  return isHeldBack ? { ...summary, isHeldBack } : summary;
}

function countConfirmed(groups: readonly JobGroup[], facts: JobFacts): number {
  const { work, messages, confirmedCopies = 0 } = facts;
  return work.end_to_end
    ? countOfPublishers(groups, facts, 'confirmed')
    : messages.confirmed - confirmedCopies;
}

/** Sums a metric over the groups' publishers. Like the groups, it includes every stage and repeat. */
function countOfPublishers(
  groups: readonly JobGroup[],
  { byWorkload }: JobFacts,
  metric: 'published' | 'confirmed',
): number {
  return listClientsOfGroups(groups, 'publishers').reduce(
    (sum, name) => sum + (byWorkload.get(name)?.[metric] ?? 0),
    0,
  );
}

/** The calls of the callers, the messages of a stage, the jobs of the only subscriber, or else all messages. */
export function countComparable(groups: readonly JobGroup[], facts: JobFacts): number {
  const { work, byWorkload, countMessages } = facts;
  if (isOfCalls(groups[0]!))
    return listClientsOfGroups(groups, 'publishers').reduce(
      (calls, name) => calls + (byWorkload.get(name)?.calls ?? 0),
      0,
    );
  if (work.end_to_end && !wasNeverPublished(groups[0]!)) return countOfPublishers(groups, facts, 'published');
  const subscribers = new Set(groups.map(({ consumers }) => consumers.join()));
  const own = work.by_consumer[groups[0]!.consumers[0] ?? ''];
  if (own !== undefined && subscribers.size === 1 && countJobs(groups) === countMessages(groups))
    return own.total + own.intended;
  return (
    (work.end_to_end?.entered ?? facts.messages.published) +
    countMessages(work.groups.filter(wasNeverPublished))
  );
}

/** The messages that these publishers sent, or would have sent. */
function countPlanned(publishers: readonly string[], { work, byWorkload, countMessages }: JobFacts): number {
  const unsent = work.groups.filter(
    (group) => wasNeverPublished(group) && group.publishers.some((name) => publishers.includes(name)),
  );
  return publishers.reduce(
    (sum, name) => sum + (byWorkload.get(name)?.published ?? 0),
    countMessages(unsent),
  );
}

export function countJobs(groups: readonly JobGroup[]): number {
  return groups.reduce((total, { jobs }) => total + jobs, 0);
}

export function listClientsOfGroups(
  groups: readonly JobGroup[],
  key: 'consumers' | 'publishers',
): readonly string[] {
  return [...new Set(groups.flatMap((group) => group[key]))];
}
