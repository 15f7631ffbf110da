/**
 * Recognises messages that stand for the same work. A service that processes an input twice publishes two outputs, and
 * every later service does the same with each of them.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { PublisherAccount } from '../messages/accounts.ts';
import type { PagePool } from '../messages/state-table.ts';
import { ComputedOutputs, type StridedMessages } from './computed-outputs.ts';
import { type MessageKey, MessageMap } from './message-map.ts';

/** All outputs for one input, in order. They share one array, whose identity stands for their work. */
export type SiblingOutputs = readonly MessageKey[];

export class RepeatedOutputs<Subscriber> {
  private readonly firstOutputs = new Map<Subscriber, MessageMap>();
  private readonly computed = new Map<Subscriber, ComputedOutputs>();
  /** Each output that has or is a repeat. */
  private readonly repeated = new Map<PublisherAccount, Map<number, MessageKey[]>>();

  constructor(private readonly pool: PagePool) {}

  get isEmpty(): boolean {
    return this.repeated.size === 0;
  }

  add(subscriber: Subscriber, input: MessageKey, output: MessageKey): void {
    const work = this.findFirst(input);
    const firstOutputs = getOrInsert(this.firstOutputs, subscriber, () => new MessageMap(this.pool));
    const first = this.findOutput(subscriber, work);
    if (first === undefined) return firstOutputs.set(work, output);
    const shared = getOrInsert(this.getRepeated(first.publisher), first.sequence, () => [first]);
    shared.push(output);
    this.getRepeated(output.publisher).set(output.sequence, shared);
  }

  /**
   * Notes outputs that fast-forward computed. The subscriber must get the inputs for the first time, and without
   * siblings.
   */
  addComputed(subscriber: Subscriber, inputs: StridedMessages, firstOutput: MessageKey): void {
    getOrInsert(this.computed, subscriber, () => new ComputedOutputs()).add(inputs, firstOutput);
  }

  hasOutput(subscriber: Subscriber, input: MessageKey): boolean {
    return this.findOutput(subscriber, this.findFirst(input)) !== undefined;
  }

  /** Finds all outputs for the same input as this one. Undefined if there is no other. */
  findAll(publisher: PublisherAccount, sequence: number): SiblingOutputs | undefined {
    return this.repeated.get(publisher)?.get(sequence);
  }

  /** The sequence numbers of a client's outputs that were published again later. */
  listReplaced(publisher: PublisherAccount): readonly number[] {
    return [...(this.repeated.get(publisher) ?? [])].flatMap(([sequence, [first]]) =>
      first!.publisher === publisher && first!.sequence === sequence ? sequence : [],
    );
  }

  /** Splits the messages [from, to) into single ones that have siblings, and the ranges between them. */
  split(
    publisher: PublisherAccount,
    from: number,
    to: number,
    visit: (from: number, to: number, siblings?: SiblingOutputs) => void,
  ): void {
    const repeated = this.repeated.get(publisher);
    if (repeated === undefined) return visit(from, to);
    // After fast-forward, there are many more messages than repeats.
    const sequences =
      to - from < repeated.size
        ? Array.from({ length: to - from }, (_, nth) => from + nth).filter((each) => repeated.has(each))
        : [...repeated.keys()].filter((each) => from <= each && each < to).toSorted((a, b) => a - b);
    let start = from;
    for (const sequence of sequences) {
      if (start < sequence) visit(start, sequence);
      start = sequence + 1;
      visit(sequence, start, repeated.get(sequence));
    }
    if (start < to) visit(start, to);
  }

  private findOutput(subscriber: Subscriber, work: MessageKey): MessageKey | undefined {
    return this.firstOutputs.get(subscriber)?.get(work) ?? this.computed.get(subscriber)?.find(work);
  }

  private findFirst(message: MessageKey): MessageKey {
    return this.findAll(message.publisher, message.sequence)?.[0] ?? message;
  }

  private getRepeated(publisher: PublisherAccount): Map<number, MessageKey[]> {
    return getOrInsert(this.repeated, publisher, () => new Map<number, MessageKey[]>());
  }
}
