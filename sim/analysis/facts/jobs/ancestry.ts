/**
 * Tracks where each message that a service publishes comes from. Its input is the message that the service was
 * processing, and its root is the original message at the start of the chain of services.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { PublisherAccount } from '../messages/accounts.ts';
import type { PagePool } from '../messages/state-table.ts';
import { findRangeFrom } from './loss-clock.ts';
import { type MessageKey, MessageMap } from './message-map.ts';

/** Fast-forwarded outputs [from, to). Their inputs begin with this message, and are `stride` apart. */
interface BulkAncestry extends MessageKey {
  readonly from: number;
  to: number;
  readonly stride: number;
}

export class Ancestry {
  private readonly inputs: MessageMap;
  /** Stored, because a loop makes chains of any length. */
  private readonly roots: MessageMap;
  private readonly keptIds: MessageMap;
  private readonly bulk = new Map<PublisherAccount, BulkAncestry[]>();

  constructor(pool: PagePool) {
    this.inputs = new MessageMap(pool);
    this.roots = new MessageMap(pool);
    this.keptIds = new MessageMap(pool);
  }

  add(output: MessageKey, input: MessageKey, keepsId: boolean): void {
    if (keepsId) this.keptIds.set(output, this.findId(input));
    this.inputs.set(output, input);
    this.roots.set(output, this.findRoot(input));
  }

  addBulk(
    { publisher, sequence: from }: MessageKey,
    input: MessageKey,
    messages: number,
    stride: number,
  ): void {
    const ranges = getOrInsert(this.bulk, publisher, () => []);
    const last = ranges.at(-1);
    const isContinued =
      last?.to === from &&
      last.publisher === input.publisher &&
      last.stride === stride &&
      last.sequence + (from - last.from) * stride === input.sequence;
    if (isContinued) last.to += messages;
    else ranges.push({ ...input, from, to: from + messages, stride });
  }

  hasOutputs(publisher: PublisherAccount): boolean {
    return this.inputs.hasAny(publisher) || this.bulk.has(publisher);
  }

  /** Returns the message that a service processed to produce this output. Undefined if it began its chain. */
  findInput(output: MessageKey): MessageKey | undefined {
    const { publisher, sequence } = output;
    const ranges = this.bulk.get(publisher);
    const range = ranges && findRangeFrom(ranges, sequence);
    if (range === undefined || range.from > sequence) return this.inputs.get(output);
    return { publisher: range.publisher, sequence: range.sequence + (sequence - range.from) * range.stride };
  }

  /** The message whose ID applications see on this one. */
  findId(message: MessageKey): MessageKey {
    return this.keptIds.get(message) ?? message;
  }

  findRoot(message: MessageKey): MessageKey {
    const root = this.roots.get(message);
    if (root !== undefined) return root;
    const input = this.findInput(message);
    return input === undefined ? message : this.findRoot(input);
  }
}
