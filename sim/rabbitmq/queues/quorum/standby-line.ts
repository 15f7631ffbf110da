/**
 * The consumers that wait to become the single active consumer, in the order of their arrival. Each subscription,
 * acknowledgement and lost channel consults the line, so none of these may visit all of it.
 */
import type { Pid } from '../../../world/erlang/message.ts';
import type { ConsumerId } from './commands.ts';

export class StandbyLine<Consumer extends { readonly id: ConsumerId; readonly priority: number }> {
  private readonly all = new Set<Consumer>();
  private readonly byChannel = new Map<Pid, readonly Consumer[]>();
  /** Nodes on which no consumer has come up since they were lost. */
  private readonly lostNodes = new Set<string>();
  /** No consumer in the line has a higher priority. */
  priorityBound = -Infinity;

  get size(): number {
    return this.all.size;
  }

  [Symbol.iterator](): IterableIterator<Consumer> {
    return this.all.values();
  }

  listOnChannel(pid: Pid): readonly Consumer[] {
    return this.byChannel.get(pid) ?? [];
  }

  push(consumer: Consumer): void {
    const { pid } = consumer.id;
    this.all.add(consumer);
    this.byChannel.set(pid, [...this.listOnChannel(pid), consumer]);
    this.priorityBound = Math.max(this.priorityBound, consumer.priority);
    this.noteUp(pid.node);
  }

  delete(consumer: Consumer): void {
    const { pid } = consumer.id;
    this.all.delete(consumer);
    const others = this.listOnChannel(pid).filter((each) => each !== consumer);
    if (others.length === 0) this.byChannel.delete(pid);
    else this.byChannel.set(pid, others);
  }

  /** Returns the consumers on a lost node, or none if the loss is no news. */
  noteLost(node: string): readonly Consumer[] {
    if (this.lostNodes.has(node)) return [];
    this.lostNodes.add(node);
    return [...this.all].filter(({ id }) => id.pid.node === node);
  }

  /** Must be called when a consumer on this node is up again. */
  noteUp(node: string): void {
    this.lostNodes.delete(node);
  }
}
