/** Decides the final state of a job, which is one message for one subscriber, from the message's copies in queues. */
import type { JobState } from '../../../scenario/results.ts';
import type { JobReason } from '../../result/work.ts';
import type { JobMark, MessageKey, Subscription } from './job-accounts.ts';
import { type LineageBreak, pickLater, type Stop, type TraceContext } from './lineage.ts';
import type { JobDeliveries } from './repetitions.ts';

/** A job as its copies show it. What its publisher knows, and whether a backlog drains, is decided later. */
export interface TracedJob {
  readonly state: JobState;
  readonly reason: JobReason;
  /** `queue` is where the job ended, and `home` is the queue of its subscriber. Each is empty if there is none. */
  readonly queue: string;
  readonly home: string;
  readonly consumers: readonly string[];
  /** The client, if it is a subscriber of its own because it reads a stream. */
  readonly reader?: string | undefined;
  /** The workloads that processed a duplicate, if only consumers of other queues did so, as a dead letter. */
  readonly repeatedBy?: readonly string[] | undefined;
  /** The queue from which it was processed, if that is not its home. */
  readonly standIn?: Pick<Stop, 'queue' | 'isSetAside'> | undefined;
  /** True if a consumer of its home had it. `received` also has the deliveries to a stand-in. */
  readonly wasAttempted?: boolean;
  /** It is the last output that a service could not publish for an input, whose outcome it shares. */
  readonly isFailedOutput?: boolean;
  /** How often it was processed. */
  readonly successes: number;
  /** The deliveries of the message to its subscriber. Absent if there were none. */
  readonly received?: JobDeliveries | undefined;
  readonly isPoison: boolean;
  /** It was unroutable because its route had been taken away. */
  readonly hadRoute?: boolean;
  /** What put the job into its state; null if no record did. */
  readonly mark: JobMark | null;
  /** The time of the delivery that made it a duplicate. Absent if no copy was delivered twice. */
  readonly repeatedUs?: number | undefined;
  /** For a waiting job: who has to take it from its queue. Null if it moves on by itself. */
  readonly subscription: Subscription | null;
  /** The republished copy that carried an unprocessed job last. Absent if the original message did. */
  readonly carrier?: MessageKey | undefined;
  /** All republished copies that carried it. */
  readonly carriers?: readonly MessageKey[];
  readonly lineageBreak?: LineageBreak;
}

/** A job that has been attempted this often without success is going round in circles. */
const CIRCLING_ATTEMPTS = 3;

/** True if the message was dead-lettered or republished to consumers that cannot do its job. */
export function isAstray({ subscribers }: TraceContext, home: Stop, stop: Stop): boolean {
  return stop.isSetAside && subscribers.isUnrelated(stop.queue, home.queue);
}

export function decideState(
  context: TraceContext,
  home: Stop,
  stops: readonly Stop[],
  successes: number,
): TracedJob {
  const { subscribers, jobs } = context;
  const last = stops.reduce(
    (latest, stop) => (pickLater(latest.mark, stop.mark) === latest.mark ? latest : stop),
    home,
  );
  const job = {
    queue: home.queue,
    home: home.queue,
    successes,
    consumers: subscribers.get(home.queue).workloads,
    isPoison: stops.some(({ isPoison }) => isPoison),
    mark: last.mark,
    repeatedUs: stops.find(({ repeatedUs }) => repeatedUs !== undefined)?.repeatedUs,
    standIn: home.successes === 0 ? stops.find((stop) => stop.successes > 0) : undefined,
    wasAttempted: home.attempts > 0,
    carriers: stops.flatMap(({ republishedAs }) => republishedAs ?? []),
    subscription: null,
  };
  if (successes > 1) {
    const others = stops.flatMap((stop) => (stop.successes > 0 ? subscribers.get(stop.queue).workloads : []));
    const repeatedBy = home.successes === 0 && others.length > 0 ? others : undefined;
    return { ...job, state: 'processed_repeatedly', reason: 'processed', repeatedBy };
  }
  if (successes === 1 || stops.some(({ isRecognised, owesOutput }) => isRecognised && !owesOutput))
    return { ...job, state: 'processed_once', reason: 'processed' };

  const carrier = stops.findLast(({ republishedAs }) => republishedAs !== undefined)?.republishedAs;
  const holding = stops.filter(({ held }) => held !== null);
  const active = holding.find((stop) => {
    const { isConsumed, hasLink, isDelay } = subscribers.get(stop.queue);
    return stop.held === 'queued' && (isConsumed || hasLink || isDelay || (stop.isKept && !stop.isSetAside));
  });
  const jump = active && findJumpOfLink(context, active);
  if (jump) return { ...job, carrier, state: 'gone', reason: 'skipped', queue: active.queue, mark: jump };
  if (active !== undefined) {
    const { isDelay, hasLink, isConsumed, workloads } = subscribers.get(active.queue);
    const attempts = stops.reduce((sum, stop) => sum + stop.attempts, 0);
    const services = subscribers.findLoop(active.queue);
    const isCircling = job.isPoison || services.length > 0 || attempts >= (isDelay ? 1 : CIRCLING_ATTEMPTS);
    // Until a delay queue has released a message, the run does not show what happens next.
    const usual = isDelay && !jobs.expiryRoutes.has(active.queue) ? 'delayed' : 'draining';
    return {
      ...job,
      carrier,
      state: 'waiting',
      reason: isCircling ? 'circling' : usual,
      queue: isCircling ? home.queue : active.queue,
      // A job that has moved to a queue with consumers now waits for these.
      consumers: isConsumed && !isCircling ? workloads : job.consumers,
      subscription: isDelay && !hasLink ? null : jobs.getCopyJobs(active.copies).subscription,
      ...(services.length > 0 && { lineageBreak: { kind: 'endless_loop', services } }),
    };
  }
  const delayed = holding.find(({ held }) => held === 'not_due');
  if (delayed !== undefined)
    return { ...job, carrier, state: 'waiting', reason: 'not_due', queue: delayed.queue };
  const kept = holding.find(({ held }) => held === 'queued');
  if (kept !== undefined) {
    const isRetry = kept.isSetAside && home.attempts > 0;
    const lacks = isRetry ? subscribers.purposes.findRetryDefect(kept.queue, home.queue) : null;
    return {
      ...job,
      state: 'parked',
      reason: kept.isSetAside ? 'set_aside' : 'no_consumer',
      queue: kept.queue,
      mark: findMove(home, stops, kept),
      ...(lacks !== null && { lineageBreak: { kind: 'retry_never_returns', lacks } }),
    };
  }
  if (holding.length > 0)
    return { ...job, carrier, state: 'waiting', reason: 'unreachable', queue: holding[0]!.queue };
  const gone = { ...job, carrier, state: 'gone', queue: last.queue } as const;
  if (home.isRecognised)
    return {
      ...gone,
      reason: 'lost',
      lineageBreak: { kind: 'deduplicated_without_output', service: job.consumers[0]! },
    };
  const stray = [...last.targets].find((stop) => isAstray(context, home, stop));
  if (stray === undefined || last.targets.has(home) || !isMove(last.mark, stops))
    return { ...gone, reason: nameLoss(last.mark), hadRoute: hasLostRoute(last.mark) };
  const isDeadLetter = last.mark?.reason !== 'republished';
  return {
    ...gone,
    reason: 'misrouted',
    lineageBreak: { kind: 'misrouted', target: stray.queue, isDeadLetter },
  };
}

/**
 * The move that parked a message, because a replica or another copy that ends later changes nothing. What the reader of
 * a stream republishes has a lineage of its own, in which no stop leads to `kept`.
 */
function findMove(home: Stop, stops: readonly Stop[], kept: Stop): JobMark | null {
  const sources = stops.filter(({ targets }) => targets.has(kept));
  if (sources.length === 0) return home === kept ? null : home.mark;
  return sources.map(({ mark }) => mark).reduce(pickLater);
}

/** A stream keeps a message that its link has skipped, but will never offer it again. */
function findJumpOfLink({ jobs }: TraceContext, { copies, sequence, targets }: Stop): JobMark | undefined {
  if (targets.size > 0) return undefined;
  return jobs.getCopyJobs(copies).resumptions.find(({ highestPassed }) => sequence <= highestPassed)?.mark;
}

function hasLostRoute(mark: JobMark | null): boolean {
  return mark?.reason === 'dead_letter_unroutable' && mark.cause !== null;
}

/** A dead-letter cycle drops only the copy that would return. The exchange may route others elsewhere. */
export function isMove(mark: JobMark | null, stops: readonly Stop[]): boolean {
  if (mark?.reason === 'dead_letter_cycle') return stops.every(({ targets }) => targets.size > 0);
  return mark?.reason === 'dead_lettered' || mark?.reason === 'republished';
}

export function nameLoss(mark: JobMark | null): JobReason {
  const reason = mark?.reason ?? 'lost';
  const isNoEnd =
    reason === 'dead_lettered' || reason === 'republished' || reason === 'failed' || reason === 'repeated';
  return isNoEnd || reason === 'not_due' || reason === 'unreachable' ? 'lost' : reason;
}
