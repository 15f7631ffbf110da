/** A map from messages to messages, which costs little memory while both sides are numbered in step. */
import type { PublisherAccount } from '../messages/accounts.ts';
import { type PagePool, StateTable } from '../messages/state-table.ts';

export interface MessageKey {
  readonly publisher: PublisherAccount;
  readonly sequence: number;
}

/** The values for the messages of one publisher. */
interface MappedMessages {
  readonly publishers: PublisherAccount[];
  /** The place in `publishers`, from 1. */
  readonly places: StateTable;
  /** The sequence number of the value minus the sequence number of the key. */
  readonly offsets: StateTable;
}

export class MessageMap {
  private readonly byPublisher = new Map<PublisherAccount, MappedMessages>();

  constructor(private readonly pool: PagePool) {}

  hasAny(publisher: PublisherAccount): boolean {
    return this.byPublisher.has(publisher);
  }

  get({ publisher, sequence }: MessageKey): MessageKey | undefined {
    const mapped = this.byPublisher.get(publisher);
    const place = mapped?.places.get(sequence) ?? 0;
    if (mapped === undefined || place === 0) return undefined;
    return { publisher: mapped.publishers[place - 1]!, sequence: sequence + mapped.offsets.get(sequence) };
  }

  set({ publisher, sequence }: MessageKey, value: MessageKey): void {
    let mapped = this.byPublisher.get(publisher);
    if (mapped === undefined) {
      mapped = { publishers: [], places: new StateTable(this.pool), offsets: new StateTable(this.pool) };
      this.byPublisher.set(publisher, mapped);
    }
    mapped.places.set(
      sequence,
      mapped.publishers.indexOf(value.publisher) + 1 || mapped.publishers.push(value.publisher),
    );
    mapped.offsets.set(sequence, value.sequence - sequence);
  }
}
