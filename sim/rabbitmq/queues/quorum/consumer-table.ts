/**
 * The active consumers of a quorum queue, in the order of their arrival. A lost node sends one notice for each of its
 * channels, so handling a notice must not visit all consumers.
 */
import type { Pid } from '../../../world/erlang/message.ts';
import type { ConsumerId } from './commands.ts';

export class ConsumerTable<Consumer extends { readonly id: ConsumerId }> {
  private readonly byKey = new Map<string, Consumer>();
  private readonly byChannel = new Map<Pid, readonly Consumer[]>();
  /** Nodes on which no consumer has come up since they were lost. */
  private readonly lostNodes = new Set<string>();

  get size(): number {
    return this.byKey.size;
  }

  get(key: string): Consumer | undefined {
    return this.byKey.get(key);
  }

  has(key: string): boolean {
    return this.byKey.has(key);
  }

  values(): IterableIterator<Consumer> {
    return this.byKey.values();
  }

  listOnChannel(pid: Pid): readonly Consumer[] {
    return this.byChannel.get(pid) ?? [];
  }

  /** It takes the place of a consumer with the same key. */
  add(consumer: Consumer): void {
    const { key, pid } = consumer.id;
    const others = this.listOnChannel(pid);
    const known = this.byKey.get(key);
    this.byChannel.set(pid, known ? others.with(others.indexOf(known), consumer) : others.concat(consumer));
    this.byKey.set(key, consumer);
    this.noteUp(pid.node);
  }

  delete(key: string): void {
    const pid = this.byKey.get(key)?.id.pid;
    if (pid === undefined) return;
    this.byKey.delete(key);
    const others = this.listOnChannel(pid).filter(({ id }) => id.key !== key);
    if (others.length === 0) this.byChannel.delete(pid);
    else this.byChannel.set(pid, others);
  }

  /** Returns the consumers on a lost node, or none if the loss is no news. */
  noteLost(node: string): readonly Consumer[] {
    if (this.lostNodes.has(node)) return [];
    this.lostNodes.add(node);
    return [...this.values()].filter(({ id }) => id.pid.node === node);
  }

  /** Must be called when a consumer on this node is up again. */
  noteUp(node: string): void {
    this.lostNodes.delete(node);
  }
}
