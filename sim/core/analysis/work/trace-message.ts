/**
 * Finds the jobs of one message, and the state of each. Each consumed queue that its lineage reaches first is the home
 * of one job. The job owns every copy that follows from there, up to a queue that serves other consumers.
 */
import { omitCluster } from '../../../model/world/records/queue-key.ts';
import type { JobState } from '../../scenario/results.ts';
import { CopyFlag, IdFlag } from '../accounts/message-flags.ts';
import { type JobBook, JobFlag, type JobMark, type MessageKey, type Subscription } from './job-accounts.ts';
import {
  buildGraph,
  countSuccesses,
  type LineageBreak,
  listReachable,
  pickLater,
  type Stop,
  type TraceContext,
} from './lineage.ts';
import type { ServiceInput } from './open-outputs.ts';
import type { JobReason } from '../result/work.ts';

/** A job as its copies show it. What its publisher knows, and whether a backlog drains, is decided later. */
export interface TracedJob {
  readonly state: JobState;
  readonly reason: JobReason;
  readonly queue: string;
  readonly consumers: readonly string[];
  readonly isPoison: boolean;
  /** It was unroutable because its route had been taken away. */
  readonly hadRoute?: boolean;
  /** What put the job into its state; null if no record did. */
  readonly mark: JobMark | null;
  /** When a copy was processed for the second time. Absent if none was. */
  readonly repeatedUs?: number | undefined;
  /** For a waiting job: who has to take it from its queue. Null if it moves on by itself. */
  readonly subscription: Subscription | null;
  /** The republished copy that carried an unprocessed job last. Absent if the original message did. */
  readonly carrier?: MessageKey | undefined;
  readonly lineageBreak?: LineageBreak;
}

/** A job that has been attempted this often without success is going round in circles. */
const CIRCLING_ATTEMPTS = 3;

export function traceMessage(context: TraceContext, message: MessageKey): readonly TracedJob[] {
  const roots = buildGraph(context, message);
  const isRepublished = (message.publisher.ids.get(message.sequence) & IdFlag.republished) !== 0;
  const homes = new Map<Stop, Set<Stop>>();
  const traced: TracedJob[] = [];
  for (const root of roots) {
    const { found, before } = findHomes(context, root);
    for (const stream of before.filter((stop) => stop.copies.queue.isStream))
      traced.push(...traceReaders(context, stream));
    for (const home of found) {
      const equivalent = isRepublished
        ? [...homes.keys()].find((each) => serveAlike(context, each, home))
        : undefined;
      const stops = homes.get(equivalent ?? home) ?? new Set<Stop>();
      // A queue on the way may still have the message, and send it again.
      const passed = before.filter((stop) => listReachable(stop).has(home) && !stop.copies.queue.isStream);
      for (const stop of [...listOwnStops(context, home), ...passed]) stops.add(stop);
      homes.set(equivalent ?? home, stops);
    }
  }
  const isShared = (stop: Stop): boolean => [...homes.values()].filter((stops) => stops.has(stop)).length > 1;
  const isOwned = (stop: Stop): boolean => [...homes.values()].some((stops) => stops.has(stop));
  for (const [home, stops] of homes) {
    const own = [...stops].filter((stop) => stop === home || !homes.has(stop));
    const elsewhere = [...stops]
      .filter((stop) => stop !== home)
      .map((stop) => {
        // The first success in the home of another job belongs to that job.
        if (homes.has(stop)) return home.successes === 0 && stop.successes > 1 ? 1 : 0;
        return isShared(stop) ? Math.min(1, stop.successes) : stop.successes;
      });
    const successes = home.successes + Math.max(0, ...elsewhere);
    // An unrelated consumer cannot complete the job, but it can repeat it.
    const isRepeatedElsewhere =
      successes === 1 &&
      [...listReachable(home)].some((stop) => stop.successes > 0 && !stops.has(stop) && !isOwned(stop));
    const job = judge(context, home, own, successes + Number(isRepeatedElsewhere));
    // A job that moved on to the home of another job is not lost: it shares the fate of the copies there.
    const hasMovedOn = job.state === 'gone' && isMove(job.mark, own);
    traced.push(hasMovedOn ? judge(context, home, [...stops], successes) : job);
  }
  return traced;
}

/** The stops at which the job of `home` can still be completed. */
function listOwnStops(context: TraceContext, home: Stop): ReadonlySet<Stop> {
  return listReachable(home, (stop) => !isAstray(context, home, stop));
}

/** Shovels and federation share the work of a queue on purpose, so only dead letters and republished copies stray. */
function isAstray({ subscribers }: TraceContext, home: Stop, stop: Stop): boolean {
  return stop.isSetAside && subscribers.isUnrelated(stop.queue, home.queue);
}

/** What became of the input of a service, whichever copy carried it last. */
export function traceInput(
  context: TraceContext,
  { copies, sequence }: ServiceInput,
): 'queued' | 'unreachable' | 'set_aside' | 'deduplicated' | 'gone' {
  const home = buildGraph(context, { publisher: copies.publisher, sequence })
    .flatMap((root) => [...listReachable(root)])
    .find(({ queue }) => queue === copies.queue.name);
  if (home === undefined) return 'gone';
  const stops = [...listOwnStops(context, home)];
  const pending = stops.find(
    (stop) => stop.held !== null && (stop === home || context.subscribers.get(stop.queue).isDelay),
  );
  if (pending !== undefined) return pending.held!;
  if (stops.some((stop) => stop !== home && (stop.held !== null || stop.successes > 0))) return 'set_aside';
  return home.isRecognised ? 'deduplicated' : 'gone';
}

/** The homes of the jobs behind a root, and the stops on the way to them. */
function findHomes(
  { subscribers }: TraceContext,
  root: Stop,
): { readonly found: readonly Stop[]; readonly before: readonly Stop[] } {
  const found: Stop[] = [];
  const before: Stop[] = [];
  const stops = new Set([root]);
  let hasReaders = false;
  for (const stop of stops) {
    const { isConsumed, hasLink } = subscribers.get(stop.queue);
    const { isStream } = stop.copies.queue;
    hasReaders ||= isConsumed && isStream;
    // A link that has not forwarded the message owes it to whoever is behind the link.
    const isHome = (isConsumed && !isStream) || (hasLink && stop.targets.size === 0);
    if (isHome) found.push(stop);
    if (!isHome || isStream) before.push(stop);
    if (!isHome) for (const target of stop.targets) stops.add(target);
  }
  return found.length > 0 || hasReaders ? { found, before } : { found: [root], before: [] };
}

/** True if two attempts to publish a message reached the same subscriber through different queues. */
function serveAlike({ subscribers }: TraceContext, a: Stop, b: Stop): boolean {
  const { clients } = subscribers.get(a.queue);
  const isPrivate = (stop: Stop): boolean => stop.queue.includes('amq.gen-');
  return (
    omitCluster(a.queue) === omitCluster(b.queue) ||
    (isPrivate(a) && isPrivate(b) && subscribers.get(b.queue).clients.some((each) => clients.includes(each)))
  );
}

function judge(context: TraceContext, home: Stop, stops: readonly Stop[], successes: number): TracedJob {
  const { subscribers, jobs } = context;
  const last = stops.reduce(
    (latest, stop) => (pickLater(latest.mark, stop.mark) === latest.mark ? latest : stop),
    home,
  );
  const job = {
    queue: home.queue,
    consumers: subscribers.get(home.queue).workloads,
    isPoison: stops.some(({ isPoison }) => isPoison),
    mark: last.mark,
    repeatedUs: stops.find(({ repeatedUs }) => repeatedUs !== undefined)?.repeatedUs,
    subscription: null,
  };
  if (successes > 1) return { ...job, state: 'processed_repeatedly', reason: 'processed' };
  if (successes === 1 || stops.some(({ isRecognised }) => isRecognised))
    return { ...job, state: 'processed_once', reason: 'processed' };

  const carrier = stops.findLast(({ republishedAs }) => republishedAs !== undefined)?.republishedAs;
  const holding = stops.filter(({ held }) => held !== null);
  const active = holding.find((stop) => {
    const { isConsumed, hasLink, isDelay } = subscribers.get(stop.queue);
    return stop.held === 'queued' && (isConsumed || hasLink || isDelay || (stop.isKept && !stop.isSetAside));
  });
  if (active !== undefined) {
    const { isDelay, hasLink, isConsumed, workloads } = subscribers.get(active.queue);
    const attempts = stops.reduce((sum, stop) => sum + stop.attempts, 0);
    const isCircling = job.isPoison || attempts >= (isDelay ? 1 : CIRCLING_ATTEMPTS);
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
    };
  }
  const kept = holding.find(({ held }) => held === 'queued');
  if (kept !== undefined) {
    const isRetry = kept.isSetAside && home.attempts > 0;
    const lacks = isRetry ? subscribers.purposes.findRetryDefect(kept.queue, home.queue) : null;
    return {
      ...job,
      state: 'parked',
      reason: kept.isSetAside ? 'set_aside' : 'no_consumer',
      queue: kept.queue,
      ...(lacks !== null && { lineageBreak: { kind: 'retry_never_returns', lacks } }),
    };
  }
  if (holding.length > 0)
    return { ...job, carrier, state: 'waiting', reason: 'unreachable', queue: holding[0]!.queue };
  const gone = { ...job, carrier, state: 'gone', queue: last.queue } as const;
  const stray = [...last.targets].find((stop) => isAstray(context, home, stop));
  if (stray === undefined || last.targets.has(home) || !isMove(last.mark, stops))
    return { ...gone, reason: nameLoss(last.mark) };
  const isDeadLetter = last.mark?.reason !== 'republished';
  return {
    ...gone,
    reason: 'misrouted',
    lineageBreak: { kind: 'misrouted', target: stray.queue, isDeadLetter },
  };
}

/** A dead-letter cycle drops only the copy that would return. The exchange may route others elsewhere. */
function isMove(mark: JobMark | null, stops: readonly Stop[]): boolean {
  if (mark?.reason === 'dead_letter_cycle') return stops.every(({ targets }) => targets.size > 0);
  return mark?.reason === 'dead_lettered' || mark?.reason === 'republished';
}

function nameLoss(mark: JobMark | null): JobReason {
  const reason = mark?.reason ?? 'lost';
  const isNoEnd =
    reason === 'dead_lettered' || reason === 'republished' || reason === 'failed' || reason === 'repeated';
  return isNoEnd ? 'lost' : reason;
}

const FIRST_OFFSETS: ReadonlySet<unknown> = new Set(['first', 0]);
const TAIL_OFFSETS: ReadonlySet<unknown> = new Set(['next', 'last', undefined]);

/** One job for each reader that the message was meant for. A reader owes nothing from before it subscribed. */
function traceReaders(context: TraceContext, stream: Stop): readonly TracedJob[] {
  const { jobs, subscribers, roles } = context;
  const { copies, sequence, queue } = stream;
  const { readers, subscription } = jobs.getCopyJobs(copies);
  const firstPublishUs = jobs.getPublisherJobs(copies.publisher).clock.estimateUs(0);
  const books = new Map<string, JobBook>(
    [...readers].map(([id, book]) => [jobs.accounts.journal.text(id), book]),
  );
  return subscribers.get(queue).clients.flatMap((client): readonly TracedJob[] => {
    const book = books.get(client);
    const { workload, spec } = roles.find(client);
    const offset = spec !== null && 'arguments' in spec ? spec.arguments['x-stream-offset'] : null;
    const wasWaiting = (subscription.subscribedUs.get(workload) ?? Infinity) < firstPublishUs;
    const readsAll = FIRST_OFFSETS.has(offset) || (TAIL_OFFSETS.has(offset) && wasWaiting);
    const cameFirst =
      spec !== null && spec.startUs <= (roles.get(copies.publisher.workload.nameId).spec?.startUs ?? 0);
    const isStored = (copies.flags.get(sequence) & CopyFlag.stored) !== 0;
    const isMeant =
      readsAll || (book === undefined ? cameFirst : sequence >= book.lowest || (cameFirst && !isStored));
    if (!isMeant) return [];
    const word = book?.flags.get(sequence) ?? 0;
    const own = jobs.getMark(book?.marks.get(sequence) ?? 0);
    const job = {
      queue,
      consumers: [workload],
      isPoison: (word & JobFlag.poison) !== 0,
      mark: own,
      repeatedUs: jobs.getMark(book?.repeats.get(sequence) ?? 0)?.timeUs,
      subscription: null,
    };
    const successes = countSuccesses(word);
    if (successes > 0)
      return [
        { ...job, state: successes > 1 ? 'processed_repeatedly' : 'processed_once', reason: 'processed' },
      ];
    if (stream.held === null)
      return [{ ...job, state: 'gone', reason: nameLoss(stream.mark), mark: stream.mark }];
    if (own?.reason === 'discarded') return [{ ...job, state: 'gone', reason: 'discarded' }];
    const resumption = book?.resumptions.find(({ highestReceived }) => sequence <= highestReceived);
    const isAbandoned = resumption !== undefined && (word & JobFlag.inHand) === 0;
    if (isAbandoned || sequence < (book?.highestSucceeded ?? -1))
      return [{ ...job, state: 'gone', reason: 'skipped', mark: resumption?.mark ?? own }];
    const reason = stream.held === 'unreachable' ? 'unreachable' : 'draining';
    return [{ ...job, state: 'waiting', reason, subscription: book?.subscription ?? subscription }];
  });
}
