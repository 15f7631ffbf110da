/** The periods in which the consumers of one subscriber had room for a message, and got no new one. */
import type { Workload } from '../../../scenario/model.ts';
import { computeLongestWorkUs, isPoller, isSubscriber } from '../../../scenario/workload-roles.ts';
import { SHORT_WAIT_US } from '../messages/accounts.ts';
import { compareByLength, type GapSpan } from '../messages/gap-meter.ts';
import { HandlerPool, hasPredictableWork, hasOpenEndedWork } from './handler-pool.ts';

/** So many of the longest gaps are kept. */
const GAPS_MAX = 100;
/** Gaps that differ by less than this are the pace of sparse traffic. */
const JITTER_US = 100_000;
/** Even a busy consumer spends this share of its time on round trips. */
const IDLE_SHARE_MAX = 0.1;

export interface DeliveryGap extends GapSpan {
  /** When the last new message before it came. The consumers were busy from then until the gap. */
  readonly servedUs: number;
  /** When the oldest of the messages that were delivered late was due; Infinity if there is none. */
  dueUs: number;
  /** When the message that ended the gap was due; Infinity if it came on time. */
  readonly lastDueUs: number;
}

export class DeliveryGaps {
  private gaps: DeliveryGap[] = [];
  /** The number of messages that keeps a client of each workload busy. */
  private readonly slots: number;
  private readonly workUs: number;
  /** For so long, even the most eager consumer does not ask for a message. */
  readonly pollUs: number;
  /** Null if any running handler has to count as busy, or if handlers are too quick to hide a wait. */
  private readonly pool: HandlerPool | null;
  /** True if the processing time does not bound for how long a consumer works on a delivery. */
  private readonly mayWorkLonger: boolean;
  /** True if one instance may be idle while another works. `BusyPeriods` knows when all of them were busy. */
  private readonly mayBePartlyIdle: boolean;
  private inHand = 0;
  private lastEventUs = 0;
  private lastNewUs = 0;
  private lastPauseUs = 0;
  private firstNewUs = 0;
  private newMessages = 0;
  /** Since the last new message: when a slot became free, and when the consumers were last seen idle. */
  private freeUs = 0;
  private idleUntilUs = -1;
  /** The time since `idleUntilUs` that no work accounts for. */
  private idleUs = 0;
  private isBusyAgain = false;
  /** A duplicate has come to idle consumers, so their work on it does not put off the start of the gap. */
  private hasIdled = false;
  /** One of several handlers has finished, and nothing has come since. The others do not make the consumer busy. */
  private hasRoom = false;

  constructor(consumers: readonly Workload[], clients: number) {
    this.slots = consumers.reduce((sum, each) => sum + countSlots(each), 0);
    this.workUs = Math.max(...consumers.map(computeLongestWorkUs));
    this.pollUs = Math.min(...consumers.map(findPollUs));
    this.mayWorkLonger = this.slots === 1 && consumers.every(hasOpenEndedWork);
    const isPredictable = consumers.length === 1 && hasPredictableWork(consumers[0]!);
    this.mayBePartlyIdle = isPredictable && clients > 1 && this.workUs > JITTER_US;
    this.pool =
      isPredictable && this.slots > 1 && this.workUs > JITTER_US
        ? new HandlerPool(this.slots, this.workUs)
        : null;
  }

  /** Takes over the past of a queue that has become a stream. */
  continueFrom(earlier: DeliveryGaps): void {
    this.gaps = earlier.gaps.map((gap) => ({ ...gap }));
    this.serveUntil(earlier.lastNewUs);
  }

  /** When the last new message came; 0 if none did. */
  get servedUs(): number {
    return this.lastNewUs;
  }

  deliverNew(timeUs: number, dueUs: number): void {
    this.passTime(timeUs, false);
    const isLate = timeUs - dueUs >= SHORT_WAIT_US + this.pollUs;
    const pauseUs = timeUs - this.lastNewUs;
    if (this.newMessages === 0) this.firstNewUs = timeUs;
    if (isLate || !this.isPace(pauseUs))
      this.endGap(timeUs, timeUs - dueUs >= JITTER_US + this.pollUs ? dueUs : Infinity);
    if (isLate) this.markOverdue(dueUs);
    this.lastPauseUs = pauseUs;
    this.newMessages += 1;
    this.inHand += 1;
    this.pool?.take(timeUs);
    this.serveUntil(timeUs);
  }

  deliverAgain(timeUs: number): void {
    this.passTime(timeUs, false);
    this.inHand += 1;
    this.pool?.take(timeUs);
    this.isBusyAgain ||= this.inHand >= this.slots;
    this.hasIdled ||= this.idleUs > Math.max(JITTER_US, (timeUs - this.lastNewUs) * IDLE_SHARE_MAX);
  }

  /** Notes that a client is done with a delivery, whatever came of it. It had no free handler until `busyUntilUs`. */
  finish(timeUs: number, hasSucceeded: boolean, busyUntilUs: number): void {
    // Deliveries that would fill one client leave room if they are spread over several.
    if (this.pool !== null && busyUntilUs < this.lastEventUs) {
      this.inHand = Math.min(this.inHand, this.slots - 1);
      this.hasRoom = true;
    }
    if (this.mayWorkLonger) this.lastEventUs = timeUs;
    this.passTime(timeUs, !this.hasRoom && (this.pool?.isFull(this.lastEventUs) ?? true));
    this.hasRoom = hasSucceeded && this.slots > 1;
    if (this.idleUntilUs === -1 && !this.hasIdled && this.inHand >= this.slots) this.freeUs = timeUs;
    if (this.inHand > 0) this.inHand -= 1;
  }

  /** Notes that new messages have come without a gap up to this time. */
  serveUntil(timeUs: number): void {
    this.lastNewUs = timeUs;
    this.lastEventUs = timeUs;
    this.freeUs = timeUs;
    this.hasIdled = false;
    this.idleUntilUs = -1;
    this.idleUs = 0;
  }

  /** Call once. */
  close(endUs: number): readonly DeliveryGap[] {
    this.passTime(endUs, false);
    this.endGap(endUs);
    return this.gaps;
  }

  /** Two silences in a row can be equally long too, but those are longer than the average pause before them. */
  private isPace(pauseUs: number): boolean {
    if (Math.abs(pauseUs - this.lastPauseUs) >= JITTER_US || this.newMessages < 2) return false;
    return pauseUs < (this.lastNewUs - this.firstNewUs) / (this.newMessages - 1) + JITTER_US;
  }

  /** A message that others have overtaken was overdue in the gaps before them. */
  private markOverdue(dueUs: number): void {
    for (let nth = this.gaps.length - 1; nth >= 0; nth -= 1) {
      const gap = this.gaps[nth]!;
      if (dueUs >= Math.min(gap.dueUs, gap.untilUs)) return;
      gap.dueUs = dueUs;
    }
  }

  private passTime(timeUs: number, wasWorking: boolean): void {
    const busyUs = wasWorking || this.inHand >= this.slots ? this.workUs : 0;
    this.idleUs += Math.max(0, timeUs - this.lastEventUs - busyUs - this.pollUs);
    this.lastEventUs = timeUs;
    this.hasRoom = false;
    if (this.idleUs < SHORT_WAIT_US) return;
    this.idleUntilUs = timeUs;
    this.idleUs = 0;
    this.isBusyAgain = false;
    // Deliveries that are lost with a connection are never finished.
    if (busyUs > 0 || this.workUs === 0) this.inHand = 0;
  }

  private endGap(timeUs: number, lastDueUs = Infinity): void {
    if (this.idleUntilUs === -1) return;
    if (this.gaps.length === 2 * GAPS_MAX)
      this.gaps = this.gaps
        .toSorted(compareByLength)
        .slice(0, GAPS_MAX)
        .toSorted((a, b) => a.fromUs - b.fromUs);
    const tailUs = timeUs - this.idleUntilUs;
    const endsBusy = this.isBusyAgain && tailUs >= JITTER_US && this.idleUs <= tailUs * IDLE_SHARE_MAX;
    this.gaps.push({
      servedUs: this.lastNewUs,
      fromUs: this.mayBePartlyIdle ? this.lastNewUs : this.freeUs,
      untilUs: endsBusy ? this.idleUntilUs : timeUs,
      dueUs: Infinity,
      lastDueUs,
    });
  }
}

function countSlots(consumer: Workload): number {
  if (!isSubscriber(consumer)) return 1;
  const { concurrency = 1, channels = 1, prefetch } = consumer;
  return channels * Math.min(concurrency || Infinity, prefetch || Infinity);
}

/** For how long a healthy consumer may leave a message in its queue. */
function findPollUs(consumer: Workload): number {
  if (isPoller(consumer)) return consumer.everyUs;
  return isSubscriber(consumer) ? (consumer.pollUs ?? 0) : 0;
}
