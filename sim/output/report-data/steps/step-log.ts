/**
 * A log of the steps of a run's messages. A report chooses its messages only when the run is over, so the steps of all
 * messages are logged. The size is limited. A full log forgets every second message, by a hash of the message's
 * publisher and number, and keeps no further steps of such messages. The rest is a fair sample of the whole run, and
 * each kept message has all its steps.
 */
import { presentRecord } from '../../../kernel/heard-record.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { BulkOrigins } from './bulk-origins.ts';
import type { StepKinds } from './step-kinds.ts';
import { MessageSteps, type MessageFilter, type OtherMessage } from './message-steps.ts';

/** Maximum number of steps during a run, which take 112 MB. */
const STEPS_MAX = 8_000_000;
/** Maximum number of steps for a report. */
const STEPS_NAMED_MAX = 1_500_000;

export class StepLog {
  steps = new MessageSteps();
  /** The log keeps one of this number of messages: 1, 2, 4 and so on. */
  oneOf = 1;
  /** True if the log holds all steps that were wanted. */
  isComplete = true;
  private readonly origins: BulkOrigins;

  /** Subscribes to the records of `kinds`, which logs of a run may share. `wanted` limits the log to some messages. */
  constructor(
    journal: Journal,
    readonly kinds: StepKinds,
    wanted: MessageFilter = () => true,
  ) {
    const origins = (this.origins = new BulkOrigins(journal, kinds));
    kinds.types.forEach((type, index) => {
      if (origins.types.includes(type)) return;
      // The message has two slots, at the beginning of the record or behind its first slot.
      const isFirst = kinds.messageSlots[index] === 0;
      const refers = kinds.referringTypes[index]!;
      journal.on(type, () => {
        const { timeUs, f0, f1, f2, f3, f4, f5, f6, f7 } = presentRecord;
        const publisher = isFirst ? f0 : f1;
        const sequence = isFirst ? f1 : f2;
        if (!wanted(publisher, sequence) || this.forgets(publisher, sequence)) return;
        if (origins.mayHave(publisher, sequence) && !this.steps.has(publisher, sequence))
          for (const origin of origins.list(publisher, sequence))
            this.steps.add(publisher, sequence, origin.kind, origin.timeUs);
        // A second message is no part of the kind.
        const second = refers ? ([f3, f4] as const) : undefined;
        const kind = kinds.number(index, isFirst ? f2 : f0, refers ? 0 : f3, refers ? 0 : f4, f5, f6, f7);
        if (kind === -1) this.isComplete = false;
        else this.steps.add(publisher, sequence, kind, timeUs, second);
        if (this.steps.count >= STEPS_MAX) this.thin();
      });
    });
  }

  get hasBulk(): boolean {
    return !this.origins.isEmpty;
  }

  /** Takes over the messages that this log has forgotten, from another log that still has them. */
  recall(log: StepLog): void {
    this.steps.adopt(log.steps, (publisher, sequence) => this.forgets(publisher, sequence));
  }

  thin(): void {
    this.isComplete = false;
    this.oneOf *= 2;
    this.keep((publisher, sequence) => !this.forgets(publisher, sequence));
  }

  /**
   * Limits the log to the number of steps that a report can hold. Messages whose lives the report shows are always
   * kept.
   */
  sample(hasLife: MessageFilter): void {
    const share = this.steps.count / STEPS_NAMED_MAX;
    let oneOf = this.oneOf;
    while (share * this.oneOf > oneOf) oneOf *= 2;
    if (oneOf === this.oneOf) return;
    this.oneOf = oneOf;
    this.keep(
      selectWithSuccessors(this.steps, (publisher, sequence) => !this.forgets(publisher, sequence), hasLife),
    );
  }

  private keep(isKept: MessageFilter): void {
    const kept = new MessageSteps();
    kept.adopt(this.steps, isKept);
    this.steps = kept;
  }

  private forgets(publisher: number, sequence: number): boolean {
    return this.oneOf > 1 && (hashMessage(publisher, sequence) & (this.oneOf - 1)) !== 0;
  }
}

/**
 * Samples only original messages. Retries and the outputs of services go with their original, and a needed message
 * with those that led to it, so that traces stay whole.
 */
export function selectWithSuccessors(
  steps: MessageSteps,
  isSampled: MessageFilter,
  isNeeded: MessageFilter,
): MessageFilter {
  const successors: {
    readonly step: number;
    readonly message: OtherMessage;
    readonly cause: OtherMessage;
  }[] = [];
  for (const publisher of steps.others.size === 0 ? [] : steps.last.keys())
    steps.eachMessage(publisher, (sequence, last) => {
      const step = steps.upTo(last)[0]!;
      const cause = steps.others.get(step);
      if (cause !== undefined && steps.has(...cause))
        successors.push({ step, message: [publisher, sequence], cause });
    });
  // A message begins after its cause. Both collections name a message by its last step.
  successors.sort((a, b) => a.step - b.step);
  const inherited = new Map<number, boolean>();
  const leadsToNeeded = new Set<number>();
  const isInSample: MessageFilter = (...message) =>
    inherited.get(steps.findLast(...message)) ?? isSampled(...message);
  const isWanted: MessageFilter = (...message) =>
    isNeeded(...message) || leadsToNeeded.has(steps.findLast(...message));
  for (const { message, cause } of successors)
    inherited.set(steps.findLast(...message), isInSample(...cause));
  for (const { message, cause } of successors.toReversed())
    if (isWanted(...message)) leadsToNeeded.add(steps.findLast(...cause));
  return (publisher, sequence) => isInSample(publisher, sequence) || isWanted(publisher, sequence);
}

/** The hash that decides which messages are kept. It is equal on every machine, and its low bits are good. */
function hashMessage(publisher: number, sequence: number): number {
  let hash = Math.imul(sequence, 0x9e3779b1) ^ Math.imul(publisher + 1, 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 15), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}
