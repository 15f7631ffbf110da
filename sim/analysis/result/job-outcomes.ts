/**
 * Defines the outcomes of a job, which is one message for one of its subscribers. Headlines, scorecards, lanes, time
 * windows and exports all count by these definitions.
 */
import type { JobGroup, JobReasons } from './work.ts';
import { sortByProblem } from './problem-order.ts';
import type { AnalysedResult, SeriesPoint } from './result.ts';

/** A publisher handles each kind of refusal differently, so each is an outcome of its own. */
export const REFUSALS = {
  timed_out: 'timed out',
  call_failed: 'failed calls',
  nacked: 'nacked',
  returned: 'returned',
  unconfirmed: 'unconfirmed',
  blocked: 'blocked',
  unsent: 'never sent',
} as const satisfies Record<JobReasons['refused'], string>;
export type RefusalOutcome = (typeof REFUSALS)[keyof typeof REFUSALS];
export const refusalOutcomes: readonly RefusalOutcome[] = Object.values(REFUSALS);

export function isRefusal(name: string): name is RefusalOutcome {
  return refusalOutcomes.some((outcome) => outcome === name);
}

/** Worst first. Gone jobs are `lost` to a failure, or `dropped` by a setting or a consumer. */
export const jobOutcomes = sortByProblem(
  ['lost', 'dropped', 'stuck', 'circling', 'parked', ...refusalOutcomes, 'duplicates'],
  (outcome) => outcome,
);
export type JobOutcome = (typeof jobOutcomes)[number];
export type JobOutcomeCounts = Readonly<Record<JobOutcome, number>>;
/** Messages over time, for each outcome that occurred. */
export type OutcomeSeries = Readonly<Partial<Record<JobOutcome, readonly SeriesPoint[]>>>;

type EndedJobs = Pick<JobGroup, 'state' | 'reason' | 'queue' | 'had_route'>;
/** The messages that no queue was meant to take. */
export type RoutingCounts = Pick<AnalysedResult['messages'], 'unroutable'>;

/** A failure destroyed the message unprocessed, or took its route away, and its publisher was not told. */
export function isLost({ reason, queue, had_route: hadRoute }: EndedJobs, routing: RoutingCounts): boolean {
  if (reason === 'unroutable') return hadRoute === true || queue !== '' || routing.unroutable === 0;
  return (
    reason === 'lost' ||
    reason === 'lost_in_buffer' ||
    (reason === 'dead_letter_unroutable' && hadRoute === true)
  );
}

/** A setting or a consumer discarded it unprocessed. */
const isDropped = (job: EndedJobs, routing: RoutingCounts): boolean =>
  job.state === 'gone' && !isLost(job, routing);

/** True if the message was not processed, and its publisher never got a confirm. */
const isUnconfirmed = ({ reason }: EndedJobs): boolean => reason === 'unconfirmed';

/** True if the message was due while its publisher could not publish. */
const isNeverSent = ({ reason }: EndedJobs): boolean => reason === 'unsent';

/** True if no broker ever saw the message, so that it has no ID and is not among the published ones. */
export function wasNeverPublished({ reason }: Pick<JobGroup, 'reason'>): boolean {
  return reason === 'unsent' || reason === 'lost_in_buffer';
}

/** True if the message still waits at the end, and nothing shows that a longer run would process it. */
const isStuck = ({ state, reason }: EndedJobs): boolean =>
  state === 'waiting' && reason !== 'draining' && reason !== 'not_due';

/** True if the message is kept in a queue that nobody consumes, although the scenario has consumers. */
const isParked = ({ state, reason }: EndedJobs): boolean => state === 'parked' && reason !== 'stored';

/** True if the message was processed more than once. A second delivery alone is not a duplicate. */
const isDuplicate = ({ state }: EndedJobs): boolean => state === 'processed_repeatedly';

/** True if the message arrived with the broker's `redelivered` flag, which can go with any outcome. */
export function isRedelivered({ redeliveries }: { readonly redeliveries: number }): boolean {
  return redeliveries > 0;
}

/** Returns the outcome of a group of jobs, or null if nothing is wrong with them. */
export function classifyGroup(job: EndedJobs, routing: RoutingCounts): JobOutcome | null {
  if (isLost(job, routing)) return 'lost';
  if (isDropped(job, routing)) return 'dropped';
  if (isUnconfirmed(job)) return 'unconfirmed';
  if (isNeverSent(job)) return 'never sent';
  if (isStuck(job)) return job.reason === 'circling' ? 'circling' : 'stuck';
  if (isParked(job)) return 'parked';
  if (isDuplicate(job)) return 'duplicates';
  return job.state === 'refused' ? REFUSALS[job.reason as JobReasons['refused']] : null;
}

/**
 * Counts the jobs with each outcome. With the unit `messages`, a message counts once for each of its outcomes, however
 * many subscribers share it.
 */
export function countJobOutcomes(
  { work, messages }: Pick<AnalysedResult, 'work' | 'messages'>,
  unit: 'jobs' | 'messages' = 'jobs',
): JobOutcomeCounts {
  const counts = Object.fromEntries(jobOutcomes.map((name) => [name, 0])) as Record<JobOutcome, number>;
  for (const group of work.groups) {
    const outcome = classifyGroup(group, messages);
    if (outcome !== null) counts[outcome] += group[unit];
  }
  return counts;
}

/** Counts the outcomes in each queue. Only queues in which something went wrong have an entry. */
export function countOutcomesByQueue({
  work,
  messages,
}: AnalysedResult): ReadonlyMap<string, Partial<JobOutcomeCounts>> {
  const byQueue = new Map<string, Partial<JobOutcomeCounts>>();
  for (const group of work.groups) {
    const outcome = classifyGroup(group, messages);
    if (outcome === null || group.queue === '') continue;
    const counts = byQueue.get(group.queue);
    byQueue.set(group.queue, { ...counts, [outcome]: (counts?.[outcome] ?? 0) + group.jobs });
  }
  return byQueue;
}

/** As in the headline, a message counts once, however many subscribers it was meant for. */
export function countMessages(
  { work, messages }: Pick<AnalysedResult, 'work' | 'messages'>,
  outcome: JobOutcome,
  { confirmed }: { readonly confirmed?: boolean } = {},
): number {
  return work.groups
    .filter((group) => classifyGroup(group, messages) === outcome)
    .filter((group) => confirmed === undefined || group.confirmed === confirmed)
    .reduce((sum, group) => sum + group.messages, 0);
}

export function findMostProcessed(groups: readonly JobGroup[]): number {
  return groups.reduce((most, group) => Math.max(most, group.processed_max ?? 0), 0);
}
