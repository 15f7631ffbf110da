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
    const own = this.byPublisher.get(publisher);
    const place = own?.places.get(sequence) ?? 0;
    if (own === undefined || place === 0) return undefined;
    return { publisher: own.publishers[place - 1]!, sequence: sequence + own.offsets.get(sequence) };
  }

  set({ publisher, sequence }: MessageKey, value: MessageKey): void {
    let own = this.byPublisher.get(publisher);
    if (own === undefined) {
      own = { publishers: [], places: new StateTable(this.pool), offsets: new StateTable(this.pool) };
      this.byPublisher.set(publisher, own);
    }
    own.places.set(
      sequence,
      own.publishers.indexOf(value.publisher) + 1 || own.publishers.push(value.publisher),
    );
    own.offsets.set(sequence, value.sequence - sequence);
  }
}
