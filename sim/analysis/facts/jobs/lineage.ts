/**
 * The lineage of a message: all its copies, as a graph of queues. Dead-lettering, shovels, federation and the
 * republishing of a consumer lead from one queue to the next.
 */
import type { History } from '../cluster/history.ts';
import type { CopyAccount } from '../messages/accounts.ts';
import { listHolders } from '../messages/copy-fate.ts';
import { hasFlag } from '../messages/flags.ts';
import { CopyFlag, countDeliveries } from '../messages/message-flags.ts';
import type { QueueEnd } from '../messages/queue-end.ts';
import type { Demand } from './demand.ts';
import {
  type Continuation,
  countInHand,
  isFinished,
  type JobAccounts,
  JobFlag,
  type JobMark,
  type MessageKey,
  countFailures,
} from './job-accounts.ts';
import type { Roles } from './roles.ts';
import type { Subscribers } from './subscribers.ts';
import {
  countCompletions,
  countSuccesses,
  findDuplicateUs,
  joinDeliveries,
  NO_DELIVERIES,
  readDeliveries,
} from './repetitions.ts';

/** The point at which the lineage of a job goes wrong, although every step did what it was told. */
export type LineageBreak =
  | { readonly kind: 'misrouted'; readonly target: string; readonly isDeadLetter: boolean }
  | { readonly kind: 'retry_never_returns'; readonly lacks: string }
  | { readonly kind: 'deduplicated_without_output'; readonly service: string }
  | { readonly kind: 'refused_output'; readonly service: string; readonly refusal: OutputRefusal }
  | { readonly kind: 'endless_loop'; readonly services: readonly string[] };

export type OutputRefusal = 'returned' | 'nacked' | 'unconfirmed';

export interface TraceContext {
  readonly jobs: JobAccounts;
  readonly subscribers: Subscribers;
  readonly demand: Demand;
  readonly roles: Roles;
  readonly history: History;
  readonly getQueueEnd: (queue: string) => QueueEnd | null;
  readonly listContinuations: (message: MessageKey) => readonly Continuation[];
}

/** All instances of a message in one queue, including republished ones. */
export class Stop {
  readonly targets = new Set<Stop>();
  /** How often a handler has run to its end, and whether it has also published what it had to. */
  completions = 0;
  isFinished = false;
  attempts = 0;
  /** The deliveries from this queue, except to the readers of a stream. */
  received = NO_DELIVERIES;
  isRecognised = false;
  isPoison = false;
  /** `queued` includes messages that a consumer is working on. `not_due`: a delayed exchange holds it. */
  held: 'queued' | 'unreachable' | 'not_due' | null = null;
  mark: JobMark | null = null;
  repeatedUs: number | undefined;
  /** It came by dead-lettering or republishing. */
  isSetAside = false;
  /** The queue keeps it as a dead letter that its target has not confirmed. */
  isKept = false;
  /** The newest copy that a consumer has republished from here. */
  republishedAs: Continuation | undefined;

  constructor(
    readonly copies: CopyAccount,
    readonly sequence: number,
  ) {}

  /** A handler that could not publish has not finished the job, but its work is repeated if another one does. */
  get successes(): number {
    return this.isFinished ? this.completions : 0;
  }

  get owesOutput(): boolean {
    return !this.isFinished && this.completions > 0;
  }

  get queue(): string {
    return this.copies.queue.name;
  }
}

/** The queues to which the publisher routed the message. */
export function listRoots(jobs: JobAccounts, { publisher, sequence }: MessageKey): readonly CopyAccount[] {
  return publisher.copyAccounts.filter(
    (copies) =>
      copies.flags.get(sequence) !== 0 &&
      !hasFlag(jobs.getCopyJobs(copies).flags.get(sequence), JobFlag.movedIn),
  );
}

/** Returns the stops to which the publisher routed the message. */
export function buildGraph(context: TraceContext, original: MessageKey): readonly Stop[] {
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
      source.republishedAs = next;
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
  const jobFlags = book.flags.get(sequence);
  const copyFlags = copies.flags.get(sequence);
  const mark = jobs.getMark(book.marks.get(sequence));
  if (!isPassedOn) {
    stop.completions += countCompletions(book, sequence);
    stop.isFinished ||= isFinished(jobFlags);
  }
  for (const reader of book.readers.values()) {
    stop.completions = Math.max(stop.completions, countSuccesses(reader, sequence));
    stop.isFinished ||= isFinished(reader.flags.get(sequence));
  }
  stop.received = joinDeliveries(stop.received, readDeliveries(jobs, copies, book, sequence));
  stop.repeatedUs ??= findDuplicateUs(jobs, book, sequence);
  stop.attempts += Math.max(countDeliveries(copyFlags), countFailures(jobFlags));
  stop.isRecognised ||= hasFlag(jobFlags, JobFlag.recognised);
  stop.isPoison ||= hasFlag(jobFlags, JobFlag.poison);
  stop.isSetAside ||= hasFlag(copyFlags, CopyFlag.deadLetter);
  stop.isKept ||= hasFlag(jobFlags, JobFlag.kept);
  if (mark?.reason === 'not_due' || mark?.reason === 'unreachable')
    stop.held ??= findHeld(context, copies, sequence, jobFlags) ?? mark.reason;
  else stop.held ??= mark?.isAfterEnd === true ? 'queued' : findHeld(context, copies, sequence, jobFlags);
  if (mark?.isAfterEnd === false) stop.mark = pickLater(stop.mark, mark);
}

export function pickLater(a: JobMark | null, b: JobMark | null): JobMark | null {
  if (a === null || b === null) return a ?? b;
  return b.timeUs > a.timeUs || (b.timeUs === a.timeUs && b.record > a.record) ? b : a;
}

/** Says whether a queue or its consumer still has the copy at the end. */
function findHeld(
  context: TraceContext,
  copies: CopyAccount,
  sequence: number,
  jobFlags: number,
): Stop['held'] {
  const copyFlags = copies.flags.get(sequence);
  if (countInHand(jobFlags) > 0 || hasFlag(copyFlags, CopyFlag.drained)) return 'queued';
  const hasLeft = hasFlag(copyFlags, CopyFlag.finished) || hasFlag(jobFlags, JobFlag.departed);
  const end = context.getQueueEnd(copies.queue.name);
  if (end === null || (hasLeft && !hasFlag(copyFlags, CopyFlag.several))) return null;
  const holders = listHolders(sequence, copyFlags, copies);
  if (holders.length === 0) return null;
  if (!end.readable) return 'unreachable';
  if (end.leaders.some((leader) => holders.includes(leader))) return end.empty ? null : 'queued';
  return end.strandedOn.some((node) => holders.includes(node)) ? 'unreachable' : null;
}

/** Lists `start` and the stops that follow from it. It does not go past a stop that `mayEnter` refuses. */
export function listReachable(
  start: Stop,
  mayEnter: (stop: Stop) => boolean = () => true,
): ReadonlySet<Stop> {
  const stops = new Set([start]);
  for (const stop of stops) for (const target of stop.targets) if (mayEnter(target)) stops.add(target);
  return stops;
}
