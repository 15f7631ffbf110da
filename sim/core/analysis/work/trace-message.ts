/**
 * Finds the jobs of one message, and the state of each. The message's copies form a graph: dead-lettering, links and
 * republishing lead from queue to queue. Each consumed queue that the message reaches first is the home of one job,
 * which also owns every copy that follows from there.
 */
import type { JobState } from '../../scenario/results.ts';
import type { History } from '../history/history.ts';
import type { CopyAccount } from '../accounts/accounts.ts';
import { listHolders } from '../accounts/copy-fate.ts';
import { CopyFlag, IdFlag } from '../accounts/message-flags.ts';
import type { QueueEnd } from '../accounts/queue-end.ts';
import {
  type Continuation,
  type JobAccounts,
  type JobBook,
  JobFlag,
  type JobMark,
  type MessageKey,
  ONE_FAILURE,
  type Subscription,
} from './job-accounts.ts';
import type { ServiceInput } from './open-outputs.ts';
import type { Roles } from './roles.ts';
import type { Subscribers } from './subscribers.ts';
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
}

export interface TraceContext {
  readonly jobs: JobAccounts;
  readonly subscribers: Subscribers;
  readonly roles: Roles;
  readonly history: History;
  readonly getQueueEnd: (queue: string) => QueueEnd | null;
  readonly listContinuations: (message: MessageKey) => readonly Continuation[];
}

/** All instances of a message in one queue, including republished ones. */
class Stop {
  readonly targets = new Set<Stop>();
  successes = 0;
  attempts = 0;
  isRecognised = false;
  isPoison = false;
  /** `queued` includes messages that a consumer is working on. */
  held: 'queued' | 'unreachable' | null = null;
  mark: JobMark | null = null;
  repeatedUs: number | undefined;
  /** It came by dead-lettering or republishing. */
  isSetAside = false;
  /** The queue keeps it as a dead letter that its target has not confirmed. */
  isKept = false;

  constructor(
    readonly copies: CopyAccount,
    readonly sequence: number,
  ) {}

  get queue(): string {
    return this.copies.queue.name;
  }
}

/** A job that has been attempted this often without success is going round in circles. */
const CIRCLING_ATTEMPTS = 3;

/** The queues to which the publisher routed the message. */
export function listRoots(jobs: JobAccounts, { publisher, sequence }: MessageKey): readonly CopyAccount[] {
  return publisher.copyAccounts.filter(
    (copies) =>
      copies.flags.get(sequence) !== 0 &&
      (jobs.getCopyJobs(copies).flags.get(sequence) & JobFlag.movedIn) === 0,
  );
}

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
      for (const stop of [...listReachable(home), ...passed]) stops.add(stop);
      homes.set(equivalent ?? home, stops);
    }
  }
  const isShared = (stop: Stop): boolean => [...homes.values()].filter((stops) => stops.has(stop)).length > 1;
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
    const job = judge(context, home, own, successes);
    // A job that moved on to the home of another job is not lost: it shares the fate of the copies there.
    const hasMovedOn = job.state === 'gone' && isMove(job.mark, own);
    traced.push(hasMovedOn ? judge(context, home, [...stops], successes) : job);
  }
  return traced;
}

/** Returns the stops to which the publisher routed the message. */
function buildGraph(context: TraceContext, original: MessageKey): readonly Stop[] {
  const { jobs } = context;
  const stops = new Map<string, Stop>();
  const getStop = (copies: CopyAccount, sequence: number): Stop => {
    const { name } = copies.queue;
    if (!stops.has(name)) stops.set(name, new Stop(copies, sequence));
    return stops.get(name)!;
  };
  const roots = listRoots(jobs, original).map((copies) => getStop(copies, original.sequence));
  // The list grows while it is read.
  const messages: MessageKey[] = [original];
  for (const message of messages) {
    const { publisher, sequence } = message;
    const continuations = context.listContinuations(message);
    for (const copies of publisher.copyAccounts) {
      if (copies.flags.get(sequence) === 0) continue;
      const stop = getStop(copies, sequence);
      const isPassedOn = continuations.some((each) => each.source === copies && each.followsSuccess);
      addInstance(context, stop, copies, sequence, isPassedOn);
      for (const target of jobs.listTargets(copies, sequence)) stop.targets.add(getStop(target, sequence));
    }
    for (const next of continuations) {
      const source = getStop(next.source, sequence);
      source.mark = pickLater(source.mark, next.mark);
      for (const copies of listRoots(jobs, next)) {
        const target = getStop(copies, next.sequence);
        target.isSetAside = true;
        source.targets.add(target);
      }
      messages.push(next);
    }
  }
  return roots;
}

function addInstance(
  context: TraceContext,
  stop: Stop,
  copies: CopyAccount,
  sequence: number,
  isPassedOn: boolean,
): void {
  const { jobs } = context;
  const book = jobs.getCopyJobs(copies);
  const word = book.flags.get(sequence);
  const copy = copies.flags.get(sequence);
  const mark = jobs.getMark(book.marks.get(sequence));
  if (!isPassedOn) stop.successes += countSuccesses(word);
  for (const reader of book.readers.values())
    stop.successes = Math.max(stop.successes, countSuccesses(reader.flags.get(sequence)));
  stop.repeatedUs ??= jobs.getMark(book.repeats.get(sequence))?.timeUs;
  stop.attempts += Math.max(copy & CopyFlag.deliveries, (word & JobFlag.failures) / ONE_FAILURE);
  stop.isRecognised ||= (word & JobFlag.recognised) !== 0;
  stop.isPoison ||= (word & JobFlag.poison) !== 0;
  stop.isSetAside ||= (copy & CopyFlag.deadLetter) !== 0;
  stop.isKept ||= (word & JobFlag.kept) !== 0;
  stop.held ??= mark?.isAfterEnd === true ? 'queued' : findHeld(context, copies, sequence, word);
  if (mark?.isAfterEnd === false) stop.mark = pickLater(stop.mark, mark);
}

function countSuccesses(word: number): number {
  return (word & JobFlag.succeeded) + ((word & JobFlag.repeated) === 0 ? 0 : 1);
}

function pickLater(a: JobMark | null, b: JobMark | null): JobMark | null {
  if (a === null || b === null) return a ?? b;
  return b.timeUs > a.timeUs || (b.timeUs === a.timeUs && b.record > a.record) ? b : a;
}

/** Says whether a queue or its consumer still has the copy at the end. */
function findHeld(context: TraceContext, copies: CopyAccount, sequence: number, word: number): Stop['held'] {
  const copy = copies.flags.get(sequence);
  if ((word & JobFlag.inHand) !== 0 || (copy & CopyFlag.drained) !== 0) return 'queued';
  const hasLeft = (copy & CopyFlag.finished) !== 0 || (word & JobFlag.departed) !== 0;
  const end = context.getQueueEnd(copies.queue.name);
  if (end === null || (hasLeft && (copy & CopyFlag.several) === 0)) return null;
  const holders = listHolders(sequence, copy, copies);
  if (holders.length === 0) return null;
  if (!end.readable) return 'unreachable';
  return !end.empty && end.leaders.some((leader) => holders.includes(leader)) ? 'queued' : null;
}

/** Says whether the queue of a service still has its input at the end. */
export function findHeldInput(context: TraceContext, { copies, sequence }: ServiceInput): Stop['held'] {
  const stop = new Stop(copies, sequence);
  addInstance(context, stop, copies, sequence, false);
  return stop.held;
}

function listReachable(start: Stop): ReadonlySet<Stop> {
  const stops = new Set([start]);
  for (const stop of stops) for (const target of stop.targets) stops.add(target);
  return stops;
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
  const stripCluster = ({ queue }: Stop): string => queue.replace(/@[^@]*$/, '');
  const { clients } = subscribers.get(a.queue);
  const isPrivate = (stop: Stop): boolean => stop.queue.includes('amq.gen-');
  return (
    stripCluster(a) === stripCluster(b) ||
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
      state: 'waiting',
      reason: isCircling ? 'circling' : usual,
      queue: isCircling ? home.queue : active.queue,
      // A job that has moved to a queue with consumers now waits for these.
      consumers: isConsumed && !isCircling ? workloads : job.consumers,
      subscription: isDelay && !hasLink ? null : jobs.getCopyJobs(active.copies).subscription,
    };
  }
  const kept = holding.find(({ held }) => held === 'queued');
  if (kept !== undefined)
    return {
      ...job,
      state: 'parked',
      reason: kept.isSetAside ? 'set_aside' : 'no_consumer',
      queue: kept.queue,
    };
  if (holding.length > 0)
    return { ...job, state: 'waiting', reason: 'unreachable', queue: holding[0]!.queue };
  return { ...job, state: 'gone', reason: nameLoss(last.mark), queue: last.queue };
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
