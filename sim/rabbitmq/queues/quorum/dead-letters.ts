/**
 * Dead letters that a quorum queue keeps until their targets have confirmed them (`rabbit_fifo_dlx`). They are a part
 * of the replicated state, with a queue of their own and one consumer, the worker beside the leader (QQ-25). This file
 * changes the state; `dead-letter-worker` sends the commands. As in RabbitMQ, commands do not name their worker. So a
 * late settlement of an earlier worker settles dead letters of its successor with the same numbers.
 */
import { RingQueue } from '../../../kernel/ring-queue.ts';
import type { DeathReason } from '../../../world/records/messages.ts';
import type { DeadLetterWorkerPid } from './dead-letter-worker.ts';
import type { QueuedMessage } from './waiting-messages.ts';

export interface DeadLetter {
  readonly queued: QueuedMessage;
  readonly reason: DeathReason;
}

/** A dead letter on its way to the worker. `id` counts the deliveries to one worker. */
export interface DeadLetterItem {
  readonly id: number;
  readonly letter: DeadLetter;
}

interface WorkerCheckout {
  readonly pid: DeadLetterWorkerPid;
  readonly prefetch: number;
  nextId: number;
  readonly out: Map<number, DeadLetter>;
}

export class DeadLetters {
  private waiting = new RingQueue<DeadLetter>();
  private worker: WorkerCheckout | null = null;
  /** Size of all dead letters, including those that the worker holds. */
  bytes = 0;

  /** Number of all dead letters, including those that the worker holds. */
  get count(): number {
    return this.waiting.length + (this.worker?.out.size ?? 0);
  }

  /** The worker that registered last, dead or alive. */
  get workerPid(): DeadLetterWorkerPid | null {
    return this.worker?.pid ?? null;
  }

  add(letter: DeadLetter): void {
    this.waiting.push(letter);
    this.bytes += letter.queued.bytes;
  }

  /** Registers a new worker. Dead letters that the earlier worker held go back to the front, in their old order. */
  attach(pid: DeadLetterWorkerPid, prefetch: number): void {
    const held = [...(this.worker?.out ?? [])].toSorted(([a], [b]) => a - b);
    if (held.length > 0) {
      const waiting = new RingQueue<DeadLetter>();
      for (const [, letter] of held) waiting.push(letter);
      for (const letter of this.waiting) waiting.push(letter);
      this.waiting = waiting;
    }
    this.worker = { pid, prefetch, nextId: 0, out: new Map() };
  }

  /** Gives the worker as many dead letters as it may hold. Empty if there is no worker. */
  handOut(): DeadLetterItem[] {
    const { worker } = this;
    const items: DeadLetterItem[] = [];
    if (worker === null) return items;
    while (worker.out.size < worker.prefetch) {
      const letter = this.waiting.shift();
      if (letter === undefined) break;
      const id = worker.nextId;
      worker.nextId += 1;
      worker.out.set(id, letter);
      items.push({ id, letter });
    }
    return items;
  }

  /** Removes dead letters that have reached their targets. Numbers that the worker does not hold are ignored. */
  settle(ids: readonly number[]): DeadLetter[] {
    const settled: DeadLetter[] = [];
    for (const id of ids) {
      const letter = this.worker?.out.get(id);
      if (letter === undefined) continue;
      this.worker!.out.delete(id);
      this.bytes -= letter.queued.bytes;
      settled.push(letter);
    }
    return settled;
  }

  /** Removes and returns all dead letters. The worker still publishes those that it has received. */
  takeAll(): DeadLetter[] {
    const all = [...this.all()];
    this.waiting = new RingQueue();
    this.worker?.out.clear();
    this.bytes = 0;
    return all;
  }

  /** All dead letters, those that the worker holds last. */
  *all(): IterableIterator<DeadLetter> {
    yield* this.waiting;
    if (this.worker !== null) yield* this.worker.out.values();
  }

  copy(): DeadLetters {
    const copy = new DeadLetters();
    for (const letter of this.waiting) copy.waiting.push(letter);
    copy.worker = this.worker === null ? null : { ...this.worker, out: new Map(this.worker.out) };
    copy.bytes = this.bytes;
    return copy;
  }
}
