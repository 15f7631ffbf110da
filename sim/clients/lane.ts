/** The work of a consumer on one channel: deliveries that wait, handlers that run, and what they publish. */
import { RingQueue } from '../kernel/ring-queue.ts';
import type { EventHandle } from '../kernel/virtual-clock.ts';
import { NO_RECORD } from '../kernel/record-values.ts';
import type { BasicMessage } from '../rabbitmq/broker/amqp/basic-message.ts';
import type { Wait } from '../world/records/reasons.ts';
import type { QueueId } from '../world/records/names.ts';
import type { ClientChannel } from './client.ts';
import type { Attempt, HandlerFailure, Handling } from './handler.ts';
import type { Outbox } from './outbox.ts';

export class Lane {
  readonly waiting = new RingQueue<Job>();
  readonly running: HandlerTask[] = [];
  /** Tasks from a lost channel that run to their end beside the others. */
  readonly detached = new Set<HandlerTask>();
  /** Messages that the application holds until they are due, with their timers. */
  readonly scheduled = new Map<Job, EventHandle>();
  /** The number of deliveries at the front of `waiting` that the library has taken to hand over in one go. */
  taken = 0;
  /** The number of channels that the lane has lost. A delivery tag is only valid on its own channel (CLI-6). */
  generation = 0;
  /** The latest recorded cause of a lost channel, or `NO_RECORD`. */
  lossRecord = NO_RECORD;
  /** The record of why it keeps its oldest unsettled delivery: a failure that it ignored, or a countdown. Else 0. */
  holdRecord = NO_RECORD;
  /** The same at the loss of its latest channel. */
  lastHoldRecord = NO_RECORD;
  /** The number of deliveries on this channel that the application will never answer. */
  unanswered = 0;
  /** The timer of an incomplete batch, and whether it has run out. */
  batchTimer: EventHandle = 0;
  isBatchDue = false;
  /** The number of batches so far, and the time at which the last one was closed. */
  batches = 0;
  lastBatchUs = 0;
  /** The latest period in which it worked at full capacity. */
  fullSinceUs = 0;
  fullUntilUs = -Infinity;

  constructor(
    readonly channel: ClientChannel,
    readonly outbox: Outbox,
    /** The wait during which the lane does no work. */
    readonly pause: Wait,
  ) {}

  /** The deliveries that wait or are being processed. */
  get messages(): number {
    return this.running.reduce(
      (sum, { jobs }) => sum + jobs.length,
      this.waiting.length + this.scheduled.size,
    );
  }

  get isIdle(): boolean {
    return this.running.length === 0 && this.outbox.isIdle;
  }
}

/** A delivery in the application, and its present attempt. */
export class Job implements Attempt {
  number = 1;
  /** True once the broker has removed the message, so that only this process has it. */
  isAcked = false;
  /** True if the library hands the delivery over although its channel has ended. */
  isLeftOver = false;
  /** True if an idempotent consumer has handled the message before. */
  isRepeat = false;
  /** The record of the dependency's outage when the attempt began, or `NO_RECORD`. */
  outage = NO_RECORD;
  /** Undefined until the attempt's failure has been drawn. */
  failure: HandlerFailure | null | undefined = undefined;
  /** True if the attempt ends at the time limit. */
  isTimedOut = false;
  /** The record of the latest failed attempt, or `NO_RECORD`. */
  failedRecord = NO_RECORD;
  handling: Handling = NO_WORK;
  /** When the present attempt began; -1 before the first. */
  startedUs = -1;
  /** For how long it was due while the lane worked at full capacity. */
  backlogUs = 0;
  readonly generation: number;

  constructor(
    readonly lane: Lane,
    readonly message: BasicMessage,
    readonly deliveryTag: number,
    readonly redelivered: boolean,
    readonly queue: string,
    readonly queueId: QueueId,
  ) {
    this.generation = lane.generation;
  }
}

export const NO_WORK: Handling = { durationUs: 0 };

/** The jobs that occupy one handler: a single one, or a batch. */
export interface HandlerTask {
  readonly jobs: readonly Job[];
  timer: EventHandle;
  /** The time at which the timer runs out. */
  endUs: number;
  /** True while the task waits between two attempts. */
  isResting: boolean;
  /** True while the task keeps the library from running. */
  isBlocking: boolean;
}
