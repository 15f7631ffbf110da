/** Measures how much work a run did, so that a comparison does not reward a run for simply handling fewer messages. */
import { isUnfinished, leavesWorkUnfinished } from './ordering.ts';
import type { AnalysedResult } from './result.ts';
import { type RunWaitCauses, listWaitCauses } from './wait-cause.ts';
import type { JobGroup } from './work.ts';

/** How much work a run had, and how much of it the run evaded. Comparisons use it to see through a false lead. */

export interface WorkDone {
  /** All jobs. */
  readonly jobs: number;
  readonly gone: number;
  /** Jobs that would never finish, and one more for each outage or stuck client at the end. */
  readonly unfinished: number;
  /** Deliveries that were acknowledged before the work. Having more never makes a run better. */
  readonly acknowledgedEarly: number;
  /** The part of `gone` that queues and consumers dropped on purpose. More never makes a run better. */
  readonly discarded?: number;
  /** Jobs that a longer run would have processed. They may yet be acknowledged early. */
  readonly backlog?: number;
}

export function measureWork(result: Pick<AnalysedResult, 'work' | 'services'> & RunWaitCauses): WorkDone {
  const { work } = result;
  return {
    jobs: countDistinctJobs(result),
    gone: work.gone,
    unfinished: countStuck(result) + listWaitCauses(result).filter(leavesWorkUnfinished).length,
    acknowledgedEarly: work.acknowledged_early,
    discarded: work.gone - sumJobs(work.groups.filter(hasVanished)),
  };
}

/** The jobs that the broker had confirmed, and that a failure destroyed or no queue took. */
export function countConfirmedLost({ work }: Pick<AnalysedResult, 'work'>): number {
  return sumJobs(work.groups.filter((group) => group.confirmed && hasVanished(group)));
}

/** The longest time from a publish to its processing, in seconds. A job that still waits counts with its age. */
export function measureLatency({
  work,
  availability,
  duration,
}: Pick<AnalysedResult, 'work' | 'availability' | 'duration'>): number {
  const ages = work.groups.flatMap(({ reason, from }) => (reason === 'draining' ? duration - from : []));
  return Math.max(availability.end_to_end_latency_max ?? 0, work.time_to_drain, ...ages);
}

/** Timing changes the early acknowledgements of the same setup by about this share. */
const NOISE = 0.1;

/** The jobs that `a` keeps from the failure by not having them, acknowledging them early or discarding them. */
export function countEvaded(a: WorkDone, b: WorkDone): number {
  // Timing changes both metrics a little: a turn more or less, a redelivery.
  const slack = Math.ceil(Math.max(a.jobs, b.jobs) / 100);
  const fewer = b.jobs - a.jobs;
  // The same consumers also acknowledge early what only `a` delivers to them.
  const undelivered = b.gone + b.unfinished;
  const earlyShare = Math.min(1, b.acknowledgedEarly / Math.max(1, b.jobs - undelivered));
  const expected = b.acknowledgedEarly + earlyShare * Math.max(0, undelivered - a.gone - a.unfinished);
  // Each repeated delivery is acknowledged early again, but spares no further job.
  const early = Math.min(a.acknowledgedEarly, a.jobs);
  const extraEarlyAcks =
    b.acknowledgedEarly === 0
      ? early
      : early - expected * (1 + NOISE) - Math.max(0, -fewer) - (b.backlog ?? 0);
  return (
    (fewer > slack ? fewer : 0) +
    Math.max(0, extraEarlyAcks) +
    Math.max(0, (a.discarded ?? 0) - (b.discarded ?? 0))
  );
}

/** Counts the jobs without the outputs that services repeated, because a run that avoids those does no less work. */
function countDistinctJobs(result: Pick<AnalysedResult, 'work' | 'services'>): number {
  return Math.min(result.work.total, countDueJobs(result));
}

/** Counts all jobs, including outputs that were never published because their input did not arrive. */
export function countDueJobs({ work, services }: Pick<AnalysedResult, 'work' | 'services'>): number {
  if (services === undefined || work.end_to_end === undefined) return work.total;
  const unowed = sumJobs(work.groups.filter(({ consumers }) => consumers.length === 0));
  const due = services.nodes.reduce((sum, node) => sum + (node.kind === 'subscriber' ? node.due : 0), 0);
  return due + unowed;
}

/** The jobs that would never finish, although the scenario has not stopped their consumers. */
function countStuck({ work }: Pick<AnalysedResult, 'work'>): number {
  const unattended = work.groups.filter((group) => isUnfinished(group) && group.reason === 'unattended');
  return work.unfinished - sumJobs(unattended);
}

/** True if a failure destroyed the messages, or no queue took them. */
function hasVanished({ state, reason, had_route: hadRoute }: JobGroup): boolean {
  return (
    state === 'gone' &&
    (reason === 'lost' || reason === 'lost_in_buffer' || reason === 'unroutable' || hadRoute === true)
  );
}

function sumJobs(groups: readonly JobGroup[]): number {
  return groups.reduce((sum, { jobs }) => sum + jobs, 0);
}
