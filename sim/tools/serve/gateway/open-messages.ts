/**
 * Keeps the open messages of a real client's channel: publishes without a confirm, and deliveries that the client has
 * not settled.
 */
import type { PublishedMessage } from './clients.ts';

export class OpenPublishes {
  /** Publishes without a confirm, by their numbers. Null if the channel is not in confirm mode. */
  private unconfirmed: Map<number, { readonly message: PublishedMessage; readonly atUs: number }> | null =
    null;
  private lastNumber = 0;
  /** Messages that the present transaction has published. Null if the channel is not in transaction mode. */
  private transaction: PublishedMessage[] | null = null;
  /** The numbers of confirms that the client has not received yet. */
  private readonly news: number[] = [];

  beginConfirms(): void {
    this.unconfirmed ??= new Map();
  }

  beginTransactions(): void {
    this.transaction ??= [];
  }

  /** The time of the oldest publish without a confirm. */
  get waitingSinceUs(): number | undefined {
    return this.unconfirmed?.values().next().value?.atUs;
  }

  add(message: PublishedMessage, atUs: number): void {
    if (this.unconfirmed !== null) this.unconfirmed.set(++this.lastNumber, { message, atUs });
    else this.transaction?.push(message);
  }

  endTransaction(): readonly PublishedMessage[] {
    const messages = this.transaction ?? [];
    if (this.transaction !== null) this.transaction = [];
    return messages;
  }

  /** Removes publishes that the broker has confirmed. `sendConfirms` tells the client later. */
  *confirmed(number: number, multiple: boolean): Iterable<PublishedMessage> {
    for (const [open, message] of this.take(number, multiple)) {
      this.news.push(open);
      yield message;
    }
  }

  /** Removes publishes that the broker has answered: one number, or all numbers up to it. */
  *take(number: number, multiple: boolean): Iterable<readonly [number, PublishedMessage]> {
    const { unconfirmed } = this;
    for (const [open, publish] of multiple
      ? (unconfirmed ?? [])
      : [[number, unconfirmed?.get(number)] as const]) {
      if (publish === undefined || open > number) return;
      unconfirmed!.delete(open);
      yield [open, publish.message];
    }
  }

  /** Confirms all publishes below the first open one together, and the rest one by one (BRK-42). */
  sendConfirms(confirm: (number: number, multiple: boolean) => void): void {
    const { news } = this;
    if (news.length === 0) return;
    if (news.length === 1) confirm(news[0]!, false);
    else {
      news.sort((a, b) => a - b);
      const { value: firstOpen = Infinity } = this.unconfirmed!.keys().next();
      let together = 0;
      while (together < news.length && news[together]! < firstOpen) together += 1;
      if (together > 0) confirm(news[together - 1]!, together > 1);
      for (let i = together; i < news.length; i += 1) confirm(news[i]!, false);
    }
    news.length = 0;
  }
}

export interface OpenDelivery {
  readonly publisher: number;
  readonly sequence: number;
  readonly queueKey: string;
}

export class OpenDeliveries {
  private readonly byTag = new Map<number, OpenDelivery>();

  add(deliveryTag: number, delivery: OpenDelivery): void {
    this.byTag.set(deliveryTag, delivery);
  }

  /** Removes the delivery with this tag, or all up to it. Tag 0 with `multiple` means all deliveries. */
  *take(tag: number, multiple: boolean): Iterable<OpenDelivery> {
    const { byTag } = this;
    for (const [open, delivery] of multiple ? byTag : [[tag, byTag.get(tag)] as const]) {
      if (delivery === undefined || (tag !== 0 && open > tag)) return;
      byTag.delete(open);
      yield delivery;
    }
  }
}
