/**
 * Numbers the copies of a message in each queue, and follows which node holds which. A queue has several copies if the
 * message reaches it more than once. They are identical, and records do not tell them apart, so the numbers follow the
 * order in which a queue stores copies and hands them out.
 */
import { getOrInsert } from '../../sim/kernel/get-or-insert.ts';
import type { TraceStep } from './steps.ts';

export interface HeldCopy {
  readonly queue: string;
  readonly node: string;
  readonly copy: number;
  /** The node has delivered the copy, and waits for the acknowledgement. */
  readonly isOut: boolean;
  readonly wasOut: boolean;
}

export interface FollowedStep extends TraceStep {
  /** The position among all steps of the trace. */
  readonly index: number;
  /** The number of the copy in `queue`; 0 if the step is about no particular copy. */
  readonly copy: number;
  /** The node from which the copy came; empty if it did not move, or if that is unknown. */
  readonly source: string;
  /** True if a leader stored a copy that the queue did not have. */
  readonly isNew: boolean;
  /**
   * True for a delivery that never reached a consumer, and for an acknowledgement that did not prevent a redelivery.
   */
  isCut?: boolean;
  /** All copies after this step. */
  readonly held: readonly HeldCopy[];
}

type CopyOfStep = Partial<Pick<FollowedStep, 'copy' | 'source' | 'isNew'>>;

/** The ways in which a leader stores what a channel has sent. */
const AT_LEADER: readonly (string | undefined)[] = ['publish', 'commit'];
const REMOVALS: readonly string[] = ['copy_finished', 'copy_ended', 'copy_destroyed'];
export const STORES: readonly string[] = ['copy_stored', 'bulk_stored'];
export const RECEIPTS: readonly string[] = ['delivered', 'drained', 'forwarded'];

class QueueCopies {
  /** The highest number so far. */
  count = 0;
  /** The nodes that routed the message here, for each arrival that no leader has stored yet. */
  readonly arrivals: string[] = [];
  /** The leader that stored each copy. */
  readonly leaders = new Map<number, string>();
  /** The copies that each node has ever stored. */
  readonly seen = new Map<string, Set<number>>();
  /** Copies that a leader has removed, each with the way in which it ended. */
  readonly removed = new Map<number, string | undefined>();
  /** Deliveries that are on their way to a consumer. */
  underWay: FollowedStep[] = [];
  /** Deliveries that their consumer has not answered, and those whose answer the leader has not handled. */
  readonly received: FollowedStep[] = [];
  readonly answered: FollowedStep[] = [];
  isDeadLetterArriving = false;
  lastCopy = 1;
}

export function followCopies(steps: readonly TraceStep[]): readonly FollowedStep[] {
  const tracker = new CopyTracker(steps);
  const followed = steps.map((step, index) => tracker.follow(step, index));
  for (const { underWay } of tracker.queues.values()) for (const step of underWay) step.isCut = true;
  return followed;
}

function takeFirst<Item>(items: Item[], isWanted: (item: Item) => boolean): Item | undefined {
  const index = items.findIndex(isWanted);
  return index === -1 ? undefined : items.splice(index, 1)[0];
}

class CopyTracker {
  readonly queues = new Map<string, QueueCopies>();
  private held: readonly HeldCopy[] = [];
  private index = 0;

  constructor(private readonly steps: readonly TraceStep[]) {}

  follow(step: TraceStep, index: number): FollowedStep {
    this.index = index;
    // The omitted steps may have ended any delivery.
    if (step.record === 'left_out') for (const each of this.queues.values()) each.underWay = [];
    const copies = getOrInsert(this.queues, step.queue, () => new QueueCopies());
    const found = step.isContext || step.queue === '' ? {} : this.apply(step, copies);
    const followed = { ...step, index, copy: 0, source: '', isNew: false, ...found, held: this.held };
    copies.lastCopy = followed.copy || copies.lastCopy;
    if (step.record === 'copy_taken') copies.underWay.push(followed);
    if (step.record === 'delivered') copies.received.push(followed);
    if (step.record === 'acked' || step.record === 'reject_sent') copies.answered.push(followed);
    return followed;
  }

  private apply(step: TraceStep, copies: QueueCopies): CopyOfStep {
    const { record, node, how } = step;
    const own = this.listHeld(step.queue, node);
    const choose = (isPreferred: (each: HeldCopy) => boolean): number =>
      (own.find(isPreferred) ?? own[0])?.copy ?? copies.lastCopy;
    const chooseAnswered = (answer: string, isOut: boolean): number =>
      takeFirst(copies.answered, (each) => each.record === answer && each.source === node)?.copy ??
      choose((each) => each.isOut === isOut);
    if (STORES.includes(record)) return this.store(step, copies);
    if (RECEIPTS.includes(record)) return receive(step, copies);
    switch (record) {
      case 'routed':
      case 'dead_letter_routed':
        copies.arrivals.push(node);
        copies.isDeadLetterArriving = record !== 'routed';
        return {};
      case 'copy_taken': {
        const isAgain = step.redelivered === true;
        const copy =
          own.find((each) => !each.isOut && each.wasOut === isAgain)?.copy ?? choose(({ isOut }) => !isOut);
        this.put(step, copy, true);
        return { copy };
      }
      case 'copy_requeued': {
        const copy = chooseAnswered('reject_sent', true);
        const overtaken = takeFirst(copies.answered, (each) => each.record === 'acked' && each.copy === copy);
        if (overtaken !== undefined) overtaken.isCut = true;
        this.put(step, copy, false);
        return { copy };
      }
      case 'acked':
      case 'reject_sent': {
        const ofClient = copies.received.filter((each) => each.node === node);
        // A consumer answers in order, but not for what it had received before its channel closed.
        const open = ofClient.find(({ copy, source }) =>
          this.listHeld(step.queue, source).some((each) => each.copy === copy && each.isOut),
        );
        const last = ofClient.findLast(({ copy }) => copy === (open ?? ofClient.at(-1))!.copy);
        for (const each of ofClient)
          if (each.copy === last?.copy) takeFirst(copies.received, (one) => one === each);
        return { copy: last?.copy ?? copies.lastCopy, source: last?.source ?? '' };
      }
      case 'copy_finished':
      case 'copy_ended': {
        const copy =
          record === 'copy_finished' ? chooseAnswered('acked', true) : chooseAnswered('reject_sent', false);
        copies.removed.set(copy, how);
        this.held = this.held.filter(
          (each) =>
            each.queue !== step.queue || each.copy !== copy || (each.node !== node && this.isKept(each)),
        );
        return { copy };
      }
      case 'copy_destroyed':
        this.held = this.held.filter((each) => each !== own[0]);
        return { copy: own[0]?.copy ?? 0 };
      case 'publish_refused':
        copies.arrivals.shift();
        return {};
      case 'copy_confirmed':
        return { copy: own.at(-1)?.copy ?? copies.lastCopy };
      default:
        return { copy: copies.received.find((each) => each.node === node)?.copy ?? 0 };
    }
  }

  private store(step: TraceStep, copies: QueueCopies): CopyOfStep {
    const { queue, node, how } = step;
    const seen = getOrInsert(copies.seen, node, () => new Set<number>());
    const isHeld = (copy: number): boolean => this.listHeld(queue, node).some((each) => each.copy === copy);
    const known = [...copies.leaders.keys()];
    const unseen = known.filter((copy) => !seen.has(copy));
    const latestLeader = copies.leaders.get(known.at(-1) ?? 0);
    const isNew =
      known.length === 0 ||
      (copies.arrivals.length > 0 && (AT_LEADER.includes(how) || (how === 'apply' && unseen.length === 0)));
    let copy: number;
    let source = '';
    if (isNew) {
      // A message that comes back from a retry queue is still the same copy.
      const returning = known.find((each) => copies.removed.get(each) === 'dead_lettered');
      copy = (copies.isDeadLetterArriving ? returning : undefined) ?? (copies.count += 1);
      source = copies.arrivals.pop() ?? '';
      copies.removed.delete(copy);
      copies.leaders.set(copy, node);
      for (const each of copies.seen.values()) each.delete(copy);
    } else if (how === 'recover') {
      const recovered = this.steps.slice(0, this.index).filter((each) => isSameAct(each, step)).length;
      copy = this.listHeld(queue, node)[recovered]?.copy ?? [...seen].at(-1) ?? copies.lastCopy;
    } else {
      copy =
        unseen.find((each) => copies.leaders.get(each) === latestLeader) ??
        known.find((each) => !isHeld(each) && !copies.removed.has(each)) ??
        copies.lastCopy;
      source = AT_LEADER.includes(how) || how === undefined ? '' : (copies.leaders.get(copy) ?? '');
    }
    seen.add(copy);
    // A follower that lags behind removes the copy again at once.
    const isGone = copies.removed.has(copy) && how !== 'recover' && !AT_LEADER.includes(how);
    this.put(step, copy, false);
    const stored = this.listHeld(queue, node).find((each) => each.copy === copy)!;
    if (isGone && !this.isKept(stored)) this.held = this.held.filter((each) => each !== stored);
    return { copy, source: source === node && !isNew ? '' : source, isNew };
  }

  /**
   * Followers drop a copy that their leader has removed without a record. So a follower keeps it only if its later
   * steps show that it still had the copy, as on the other side of a split-brain.
   */
  private isKept({ queue, node }: HeldCopy): boolean {
    let others = this.listHeld(queue, node).length - 1;
    for (const step of this.steps.slice(this.index + 1)) {
      if (step.queue !== queue || step.node !== node) continue;
      const needsCopy =
        REMOVALS.includes(step.record) || step.record === 'copy_taken' || step.how === 'recover';
      if (needsCopy && others === 0) return true;
      if (REMOVALS.includes(step.record)) others -= 1;
      else if (step.record === 'copy_stored' && !needsCopy) others += 1;
    }
    return false;
  }

  private listHeld(queue: string, node: string): readonly HeldCopy[] {
    return this.held.filter((each) => each.queue === queue && each.node === node);
  }

  private put({ queue, node }: TraceStep, copy: number, isOut: boolean): void {
    const before = this.listHeld(queue, node).find((each) => each.copy === copy);
    const after = { queue, node, copy, isOut, wasOut: isOut || before?.wasOut === true };
    this.held =
      before === undefined
        ? [...this.held, after]
        : this.held.map((each) => (each === before ? after : each));
  }
}

function isSameAct(one: TraceStep, other: TraceStep): boolean {
  return (['timeUs', 'how', 'queue', 'node'] as const).every((key) => one[key] === other[key]);
}

/** A stream records no deliveries, and each of its consumers reads every copy. */
function receive(step: TraceStep, copies: QueueCopies): CopyOfStep {
  const alike = copies.underWay.filter(({ redelivered }) => redelivered === step.redelivered);
  const taken = alike.findLast(({ copy }) => copy === alike[0]!.copy) ?? copies.underWay.at(-1);
  if (taken !== undefined) {
    copies.underWay = copies.underWay.filter((each) => each !== taken);
    return { copy: taken.copy, source: taken.node };
  }
  const read = getOrInsert(copies.seen, `read by ${step.node}`, () => new Set<number>());
  const copy = [...copies.leaders.keys()].find((each) => !read.has(each)) ?? copies.lastCopy;
  read.add(copy);
  return { copy };
}
