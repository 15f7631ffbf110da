/** What went wrong with jobs, under the names that headlines, lanes and tables share. */
import type { RunResult } from './result.ts';
import { rateGroup } from './ordering.ts';
import type { JobGroup, JobReasons } from './work.ts';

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
export const jobOutcomes = [
  'lost',
  'dropped',
  'stuck',
  'circling',
  'parked',
  ...refusalOutcomes,
  'duplicates',
] as const;
export type JobOutcome = (typeof jobOutcomes)[number];
export type JobOutcomeCounts = Readonly<Record<JobOutcome, number>>;

/** A message that missed a queue because of a failure is lost, whichever step dropped it. */
export function isLostToFailure(group: JobGroup, messages: RunResult['messages']): boolean {
  const { reason, queue, had_route: hadRoute = false } = group;
  return (
    reason === 'lost' || (reason === 'unroutable' && (hadRoute || queue !== '' || messages.unroutable === 0))
  );
}

/** Null if nothing is wrong with the jobs. */
export function classifyGroup(group: JobGroup, messages: RunResult['messages']): JobOutcome | null {
  if (rateGroup(group) === 'none') return null;
  switch (group.state) {
    case 'gone':
      return isLostToFailure(group, messages) ? 'lost' : 'dropped';
    case 'waiting':
      return group.reason === 'circling' ? 'circling' : 'stuck';
    case 'parked':
      return 'parked';
    case 'refused':
      return REFUSALS[group.reason as JobReasons['refused']];
    default:
      return 'duplicates';
  }
}

export function countJobOutcomes({ work, messages }: Pick<RunResult, 'work' | 'messages'>): JobOutcomeCounts {
  const counts = Object.fromEntries(jobOutcomes.map((name) => [name, 0])) as Record<JobOutcome, number>;
  for (const group of work.groups) {
    const outcome = classifyGroup(group, messages);
    if (outcome !== null) counts[outcome] += group.jobs;
  }
  return counts;
}

/** Only queues in which something went wrong have an entry. */
export function countOutcomesByQueue({
  work,
  messages,
}: RunResult): ReadonlyMap<string, Partial<JobOutcomeCounts>> {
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
  { work, messages }: Pick<RunResult, 'work' | 'messages'>,
  outcome: JobOutcome,
  { confirmed }: { readonly confirmed?: boolean } = {},
): number {
  return work.groups
    .filter((group) => classifyGroup(group, messages) === outcome)
    .filter((group) => confirmed === undefined || group.confirmed === confirmed)
    .reduce((sum, group) => sum + group.messages, 0);
}
