/**
 * Deliveries of one channel that the client has not acknowledged, by delivery tag. Tags ascend, so the first entry is
 * the oldest.
 */
import { IntMap } from '../../../kernel/int-map.ts';
import type { QueueClient, QueueDelivery } from '../queue-type.ts';

/** A delivery, with the client of the queue type that must be told how the delivery was settled. */
export class Unacked {
  constructor(
    readonly client: QueueClient,
    readonly delivery: QueueDelivery,
    readonly tag: number,
    readonly deliveredAtUs: number,
    readonly isGet: boolean,
  ) {}
}

export class UnackedDeliveries {
  private readonly byTag = new IntMap<Unacked>();

  get size(): number {
    return this.byTag.size;
  }

  add(unacked: Unacked): void {
    this.byTag.set(unacked.tag, unacked);
  }

  /** Puts deliveries back that were taken out, in the order of their tags. */
  reinstate(taken: readonly Unacked[]): void {
    const open = Array.from(this.byTag, ([, unacked]) => unacked);
    const all = [...open, ...taken].toSorted((a, b) => a.tag - b.tag);
    this.byTag.clear();
    for (const unacked of all) this.add(unacked);
  }

  /** Takes out one delivery. Returns undefined if the tag is not open. */
  take(tag: number): Unacked | undefined {
    const unacked = this.byTag.get(tag);
    if (unacked !== undefined) this.byTag.delete(tag);
    return unacked;
  }

  /** Takes out all deliveries up to a tag, oldest first; 0 means all. Undefined: the tag is not open (BRK-31). */
  takeUpTo(tag: number): Unacked[] | undefined {
    if (tag !== 0 && this.byTag.get(tag) === undefined) return undefined;
    const taken: Unacked[] = [];
    for (const [current, unacked] of this.byTag) {
      if (tag !== 0 && current > tag) break;
      taken.push(unacked);
      this.byTag.delete(current);
    }
    return taken;
  }

  oldest(): Unacked | undefined {
    const tag = this.byTag.firstNumber();
    return tag === undefined ? undefined : this.byTag.get(tag);
  }
}

/** Deliveries that are settled together, because they belong to the same queue process and consumer. */
export interface SettleGroup {
  readonly client: QueueClient;
  readonly first: QueueDelivery;
  readonly isGet: boolean;
  readonly messageIds: number[];
}

/**
 * Groups deliveries by queue process and consumer. The order within a group stays. Each `basic.get` is a group of its
 * own, and these come before the consumers of their queue, which are ordered by tag (BRK-64).
 */
export function groupByConsumer(taken: readonly Unacked[]): SettleGroup[] {
  const groups: SettleGroup[] = [];
  for (const { client, delivery, isGet } of taken) {
    const group = isGet
      ? undefined
      : groups.find(
          ({ first }) =>
            first.queuePid === delivery.queuePid &&
            first.queue === delivery.queue &&
            first.consumerTag === delivery.consumerTag,
        );
    if (group === undefined)
      groups.push({ client, first: delivery, isGet, messageIds: [delivery.messageId] });
    else group.messageIds.push(delivery.messageId);
  }
  return groups.length < 2 ? groups : groups.toSorted(compareGroups);
}

function compareGroups(a: SettleGroup, b: SettleGroup): number {
  if (a.first.queue !== b.first.queue) return a.first.queue < b.first.queue ? -1 : 1;
  if (a.isGet || b.isGet) return Number(b.isGet) - Number(a.isGet);
  return (
    Number(a.first.consumerTag > b.first.consumerTag) - Number(a.first.consumerTag < b.first.consumerTag)
  );
}
