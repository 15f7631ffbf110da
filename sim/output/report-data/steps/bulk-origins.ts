/**
 * Where the messages of a starting backlog or a fast-forwarded period came from. One record stands for many of them, so
 * a message gets these first steps only when it takes a step of its own.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal, RecordType } from '../../../kernel/journal.ts';
import { bulkPublished, bulkStored } from '../../../world/records/bulk.ts';
import type { StepKinds } from './step-kinds.ts';

interface OriginStep {
  readonly kind: number;
  readonly timeUs: number;
}

/** The step of `messages` messages, from `sequence` on and `stride` apart. */
interface BulkStep extends OriginStep {
  readonly sequence: number;
  readonly messages: number;
  readonly stride: number;
}

/** A long backlog has thousands of steps, and is consumed in order. So they are searched once for so many messages. */
const BLOCK_MESSAGES = 1_024;

export class BulkOrigins {
  readonly types: readonly RecordType[] = [bulkPublished, bulkStored];
  private readonly byPublisher = new Map<number, BulkStep[]>();
  /** By publisher: the steps that reach into the block of messages that was last asked for. */
  private readonly nearby = new Map<
    number,
    { readonly first: number; readonly steps: readonly BulkStep[] }
  >();
  /** The sequence number after each publisher's last message in bulk. */
  private readonly ends = new Map<number, number>();

  constructor(journal: Journal, kinds: StepKinds) {
    const [published, stored] = this.types.map((type) => kinds.types.indexOf(type)) as [number, number];
    if (published === -1) return;
    // The number of messages and the exact duration are no part of a kind.
    journal.on(bulkPublished, ({ timeUs, workload, publisher, sequence, messages, elapsedUs }) => {
      const kind = kinds.number(published, workload, 0, Math.sign(elapsedUs), 0, 0, 0);
      this.add(publisher, { kind, timeUs, sequence, messages, stride: 1 });
      this.ends.set(publisher, sequence + messages);
    });
    journal.on(bulkStored, ({ timeUs, publisher, sequence, messages, stride, queue, node }) => {
      const kind = kinds.number(stored, 0, 0, queue, node, 0, 0);
      this.add(publisher, { kind, timeUs, sequence, messages, stride });
    });
  }

  get isEmpty(): boolean {
    return this.ends.size === 0;
  }

  mayHave(publisher: number, sequence: number): boolean {
    return !this.isEmpty && sequence < (this.ends.get(publisher) ?? 0);
  }

  /** A replica that takes a backlog back records it again, so only the first step of each kind counts. */
  list(publisher: number, message: number): readonly OriginStep[] {
    const found: OriginStep[] = [];
    for (const step of this.listNearby(publisher, message)) {
      const nth = (message - step.sequence) / step.stride;
      const isIncluded = nth >= 0 && nth < step.messages && Number.isInteger(nth);
      if (isIncluded && !found.some(({ kind }) => kind === step.kind)) found.push(step);
    }
    return found;
  }

  private listNearby(publisher: number, message: number): readonly BulkStep[] {
    const first = message - (message % BLOCK_MESSAGES);
    const known = this.nearby.get(publisher);
    if (known?.first === first) return known.steps;
    const steps = (this.byPublisher.get(publisher) ?? []).filter(
      ({ sequence, messages, stride }) =>
        sequence < first + BLOCK_MESSAGES && first < sequence + messages * stride,
    );
    this.nearby.set(publisher, { first, steps });
    return steps;
  }

  private add(publisher: number, step: BulkStep): void {
    this.nearby.delete(publisher);
    if (step.kind !== -1) getOrInsert(this.byPublisher, publisher, () => []).push(step);
  }
}
