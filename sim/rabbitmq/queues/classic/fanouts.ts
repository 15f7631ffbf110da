/**
 * Finds the bodies that the classic queues of a node share, in memory and in the message store (DSK-2). Messages of one
 * publisher with the same routing key and headers reach the same queues, in the same order. So the node holds as many
 * of their bodies as the longest of these queues does, and no table of single messages is needed.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { SizedMessage } from '../../../world/erlang/resources.ts';

export interface Holder {
  readonly bodyBytes: number;
  shareChanged(): void;
}

export class Fanout {
  readonly holdings = new Set<Holder>();
  isChanged = false;
  private lastShare = 1;

  constructor(
    readonly properties: object,
    readonly routingKey: string,
  ) {}

  /** The share of its bodies with which each queue is charged. */
  share(): number {
    if (!this.isChanged) return this.lastShare;
    this.isChanged = false;
    let [most, all] = [0, 0];
    for (const { bodyBytes } of this.holdings) {
      most = Math.max(most, bodyBytes);
      all += bodyBytes;
    }
    const share = all === 0 ? 1 : most / all;
    if (share !== this.lastShare) for (const holding of this.holdings) holding.shareChanged();
    this.lastShare = share;
    return share;
  }
}

export class Fanouts {
  /** A publisher's messages with equal properties share one object. */
  private readonly byProperties = new Map<object, Map<string, Fanout>>();
  private latest: Fanout | undefined;

  /** Null for a message that can only reach one queue, or that has properties of its own. */
  of({ exchange, routingKey, properties, flow }: SizedMessage): Fanout | null {
    if (exchange === '' || !flow || properties.correlationId !== undefined) return null;
    if (this.latest?.properties === properties && this.latest.routingKey === routingKey) return this.latest;
    const byKey = getOrInsert(this.byProperties, properties, () => new Map<string, Fanout>());
    this.latest = getOrInsert(byKey, routingKey, () => new Fanout(properties, routingKey));
    return this.latest;
  }

  leave(fanout: Fanout, holding: Holder): void {
    const { holdings, properties, routingKey } = fanout;
    holdings.delete(holding);
    fanout.isChanged = true;
    if (holdings.size > 0) return void fanout.share();
    const byKey = this.byProperties.get(properties)!;
    byKey.delete(routingKey);
    if (byKey.size === 0) this.byProperties.delete(properties);
    if (this.latest === fanout) this.latest = undefined;
  }
}
