/**
 * The memory of an idempotent consumer (CLI-20). In any other consumer it recognises nothing. A shared store has a
 * unique key, which is committed together with the handler's effect: of two copies that run at once, the later one is
 * rolled back. A handler that publishes commits only when the broker has taken its output.
 */
import { rulesByName } from '../catalog/rules/registry.ts';
import type { BasicMessage } from '../rabbitmq/broker/amqp/basic-message.ts';
import { getNthMessage, type MessageRun } from '../rabbitmq/queues/shared/backlog.ts';
import { deduplicated } from '../world/records/messages.ts';
import type { QueueId } from '../world/records/names.ts';
import type { ConsumerHost } from './consumer-host.ts';
import { HandledMessages } from './handled-messages.ts';
import { findApplicationId, formatId } from './job-headers.ts';
import type { Job } from './lane.ts';
import type { Settler } from './settler.ts';
import type { ConsumeOptions } from './workload-options.ts';

const { CLI_20 } = rulesByName;

export class Deduplicator {
  private readonly handled: HandledMessages | undefined;

  constructor(
    private readonly owner: ConsumerHost,
    private readonly settler: Settler,
    isIdempotent: boolean,
    /** The store that the consumer shares with the others of a queue, if it does. */
    private readonly findStore: (queueId: QueueId) => HandledMessages | undefined,
  ) {
    this.handled = isIdempotent ? new HandledMessages() : undefined;
  }

  add(message: BasicMessage, queueId: QueueId): void {
    if (this.handled === undefined) return;
    const id = findApplicationId(message);
    this.handled.add(id);
    this.findStore(queueId)?.add(id);
  }

  /** Writes the job's key in a transaction that ends with its channel. Returns the function to commit or roll back. */
  lock({ message, queueId, lane, generation }: Job): (commits: boolean) => void {
    const { locks } = this.findStore(queueId) ?? this.handled!;
    const key = formatId(findApplicationId(message));
    locks.set(key, () => lane.generation === generation);
    return (commits) => {
      locks.delete(key);
      if (commits) this.add(message, queueId);
    };
  }

  /**
   * A real copy waits for the lock. Here it is dropped at once, because the holder's delivery comes again after a
   * rollback. A redelivery can be that very delivery, so it runs.
   */
  private isLocked({ message, queueId, redelivered }: Job): boolean {
    if (this.handled === undefined || redelivered) return false;
    const { locks } = this.findStore(queueId) ?? this.handled;
    return locks.size > 0 && locks.get(formatId(findApplicationId(message)))?.() === true;
  }

  addRun(run: MessageRun, queueId: QueueId): void {
    if (this.handled === undefined) return;
    for (let nth = 0; nth < run.count; nth += 1) this.add(getNthMessage(run, nth), queueId);
  }

  forget(message: BasicMessage): void {
    this.handled?.delete(findApplicationId(message));
  }

  /** Counts a message as handled on arrival. Returns true for a repeat. */
  remember(job: Job): boolean {
    if (this.isRepeat(job)) return true;
    this.add(job.message, job.queueId);
    return false;
  }

  /** True if the application is idempotent, and would recognise the message. */
  hasHandled(message: BasicMessage, queueId: QueueId): boolean {
    if (this.handled === undefined) return false;
    const id = findApplicationId(message);
    return this.handled.has(id) || this.findStore(queueId)?.has(id) === true;
  }

  isRepeat(job: Job): boolean {
    if (!this.hasHandled(job.message, job.queueId) && !this.isLocked(job)) return false;
    this.owner.markRule(CLI_20);
    // The record precedes an acknowledgement, unless the broker needs none.
    if (job.isAcked || this.settler.canAnswer(job))
      this.owner.simulation.journal.record(deduplicated, this.settler.identify(job));
    return true;
  }
}

/** True if a message counts as handled when it arrives, and not when its handler has succeeded. */
export function remembersOnArrival({ ack, sharesDedupeStore }: ConsumeOptions): boolean {
  return ack !== 'manual' && sharesDedupeStore !== true;
}
