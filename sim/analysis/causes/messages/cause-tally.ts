/**
 * Counts messages by cause: how many there are, how many of them are confirmed, and which came first. Each cause keeps
 * ranges of ids instead of ids, because a million messages can share one cause.
 */
import { deliveryOutcomes, rankDelivery } from '../../result/delivery-outcomes.ts';
import type { Cause } from './cause.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { CauseIndex, IdRange } from './cause-index.ts';
import type { CauseSummary } from '../../result/result.ts';

/** Consecutive messages that were lost or duplicated within one bin of `MessageSeries`, or skipped at once. */
export interface DatedRange {
  readonly publisher: IdRange['publisher'];
  readonly from: number;
  readonly count: number;
  /** The times of the first message and of the last one. */
  readonly atUs: number;
  readonly untilUs: number;
  /** The cause of exactly these messages. The cause of their group may be an earlier occurrence of the same fault. */
  cause: Cause;
  readonly isConfirmed: boolean;
  readonly isNacked: boolean;
}

/** Messages of one queue that met the same outcome for the same reason. */
export interface CauseGroup {
  /** The cause of the first message, or of the first message whose cause names a step of the scenario. */
  cause: Cause;
  /** The name of the queue; empty for messages that reached no queue. */
  readonly queue: string;
  messages: number;
  confirmed: number;
  /** Of the unconfirmed messages, the broker refused `nacked`, and never read `unread` from their connection. */
  nacked: number;
  unread: number;
  /** The time of the earliest message, which says nothing about the others: see `listGroupBursts`. */
  timeUs: number;
  /** The ranges of messages with their times. Empty for messages that were only reordered or held back. */
  readonly dated: DatedRange[];
  readonly first: string;
  /** The first ranges of the group, at most `RANGES_MAX`. */
  readonly ranges: IdRange[];
  /** The further ranges. A tally without an index counts while the run goes on, and so keeps only the last of them. */
  readonly laterRanges: IdRange[];
}

const RANGES_MAX = 128;

export class CauseTally {
  private readonly groups = new Map<string, CauseGroup>();

  /** `index` also learns of every message that is counted here. */
  constructor(private readonly index?: CauseIndex) {}

  sorted(): CauseGroup[] {
    return [...this.groups.values()].toSorted(compareCauseGroups);
  }

  /** Counts the messages [from, to) of a publisher under this cause. */
  add(cause: Cause, queue: string, range: IdRange, confirmed: boolean): CauseGroup {
    const key = `${cause.outcome} ${cause.rule} ${queue} ${cause.key}`;
    const messages = range.to - range.from;
    this.index?.add(cause, queue, range);
    let group = this.groups.get(key);
    if (group === undefined) {
      group = {
        cause,
        queue,
        messages: 0,
        confirmed: 0,
        nacked: 0,
        unread: 0,
        timeUs: cause.timeUs,
        first: range.publisher.formatName(range.from),
        dated: [],
        ranges: [],
        laterRanges: [],
      };
      this.groups.set(key, group);
    }
    group.messages += messages;
    if (confirmed) group.confirmed += messages;
    if (cause.timeUs < group.timeUs) group.timeUs = cause.timeUs;
    const isEarlier = cause.timeUs < group.cause.timeUs && cause.fault?.timeUs === group.cause.fault?.timeUs;
    if (isEarlier || (group.cause.fault === null && cause.fault !== null)) group.cause = cause;
    if (group.ranges.length < RANGES_MAX) group.ranges.push(range);
    else if (this.index === undefined) group.laterRanges[0] = range;
    else group.laterRanges.push(range);
    return group;
  }

  include(other: CauseTally): void {
    for (const [key, group] of other.groups) this.groups.set(key, group);
  }

  /** Replaces the rule of each cause by the rule that `ruleFor` returns for it. */
  cite(ruleFor: (rule: string) => string): void {
    const cited = new Map<Cause, Cause>();
    for (const group of this.groups.values())
      for (const each of [group, ...group.dated])
        each.cause = getOrInsert(cited, each.cause, () => ({
          ...each.cause,
          rule: ruleFor(each.cause.rule),
        }));
  }

  /** The metrics of the result: groups joined by hazard, rule and outcome, worst first. */
  summarise(): CauseSummary[] {
    type Sum = { -readonly [K in keyof CauseSummary]: CauseSummary[K] };
    const metrics = new Map<string, Sum>();
    for (const group of this.sorted()) {
      const { hazard, rule, outcome } = group.cause;
      const key = `${hazard} ${rule} ${outcome}`;
      const { messages, confirmed, first } = group;
      const none: Sum = { hazard, rule, outcome, messages: 0, confirmed: 0, first };
      const metric = getOrInsert(metrics, key, () => none);
      metric.messages += messages;
      metric.confirmed += confirmed;
      // A step is named only if it is behind all joined groups.
      const { fault } = group.cause;
      if (metric === none && fault !== null)
        metric.fault = { line: fault.line, time: fault.timeUs / 1_000_000 };
      else if (metric.fault?.line !== fault?.line) delete metric.fault;
    }
    return [...metrics.values()];
  }
}

/** Compares groups: the worst problem first, then most confirmed messages, most messages, and the earliest decision. */
export function compareCauseGroups(a: CauseGroup, b: CauseGroup): number {
  return (
    rankDelivery(a.cause.outcome, a.confirmed > 0) - rankDelivery(b.cause.outcome, b.confirmed > 0) ||
    deliveryOutcomes.indexOf(a.cause.outcome) - deliveryOutcomes.indexOf(b.cause.outcome) ||
    b.confirmed - a.confirmed ||
    b.messages - a.messages ||
    a.timeUs - b.timeUs ||
    (a.first < b.first ? -1 : 1)
  );
}
