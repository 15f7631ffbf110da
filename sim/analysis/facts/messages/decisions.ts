/**
 * A decision is a record that decided a message's outcome, stored once for all messages that share it. For example,
 * mq1 boots and discards a million transient messages of "orders":
 *
 * 1. The first record adds entry 1: `destroyed` on mq1, in "orders", with its time, its reason and the record behind
 *    it.
 * 2. The other 999,999 say the same, so `add` returns 1 for each. A message's copy stores only that number.
 * 3. After the run, `at(1)` gives the cause of all these losses at once.
 *
 * Had the cluster changed in between, say by a partition, the later records would share entry 2: the cause of a loss
 * depends on the state of the cluster at its time.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { rules } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { FactLog } from '../cluster/fact.ts';
import { findBinStartUs } from './time-bins.ts';

/** Kinds of decisions, named after their records. `taken_again`: `copy_taken` of a copy that was delivered before. */
export type DecisionKind =
  | 'destroyed'
  | 'requeued'
  | 'finished'
  | 'delivery_lost'
  | 'dead_lettered'
  | 'letter_unrouted'
  | 'unroutable'
  | 'publish_dropped'
  | 'connection_lost'
  | 'nacked'
  | 'taken_again'
  | 'refused'
  | 'forwarded'
  | 'delegated'
  | 'sent_again'
  | 'published_again'
  | 'held_up'
  | 'letter_sent'
  | 'locked_up'
  | 'delay_ended'
  | 'delay_lost'
  | 'delay_pending'
  | 'delay_stranded'
  | 'jumped';

/** The names that only some kinds of decisions have. They are empty in the others. */
interface DecisionDetails {
  /** `destroyed`: a `CopyLoss`. */
  readonly why: string;
  /** `forwarded`: the link, and its acknowledgement mode. */
  readonly link: string;
  readonly ackMode: string;
  /**
   * `unroutable`: the exchange, empty for the default one, and the deleted exchange to which a hash ring led. For a
   * delay: the exchange that delayed the message.
   */
  readonly exchange: string;
  readonly deletedExchange: string;
  /** `jumped`: the consumer, and the `x-stream-offset` with which it has subscribed. */
  readonly consumer: string;
  readonly offset: string;
  /** `sent_again`: the queue that keeps the dead letter. */
  readonly source: string;
  /**
   * `letter_unrouted`: a queue to which the dead letter would have gone. `nacked`, `publish_dropped` and
   * `published_again`: the queue that refused the publish, or held it up.
   */
  readonly target: string;
  /** `taken_again`: the node whose leader had delivered the copy before. */
  readonly earlierNode: string;
  /** `finished` with automatic acknowledgement: the two ends of the consumer's connection. */
  readonly consumerHost: string;
  readonly consumerNode: string;
}

export interface Decision extends DecisionDetails {
  readonly index: number;
  readonly kind: DecisionKind;
  /** The number of the first of its records. */
  readonly record: RecordNumber;
  readonly timeUs: number;
  readonly node: string;
  readonly queue: string;
  /** The rule that the record cites; null if there is none. */
  readonly rule: string | null;
  /** The number of the record that caused this one, as named or inferred; `NO_RECORD` if there is none. */
  readonly because: RecordNumber;
  /** `because` for the kinds whose record names it; `NO_RECORD` if the ledger may have inferred it. */
  readonly recordedBecause: RecordNumber;
  /**
   * For `taken_again`, `basis` is the decision that requeued the copy (null if there is none), and `state` has bits of
   * `Again`. For `jumped`, `state` is 1 for a jump forward and 0 for a jump back. For `published_again`, it is 1 after
   * a confirm timeout, and `basis` is the refusal by a full queue, if that was the reason. For `requeued`, `basis` is
   * the decision by which a rival leader has requeued the same copy.
   */
  readonly basis: Decision | null;
  readonly state: number;
}

/** The state of the leaders when one of them delivered a copy again, as bits. */
export const Again = {
  /** The leader that had delivered the copy before still led, on another node. */
  bothLead: 1,
  /** The leader that had delivered the copy before had ended because its node paused. */
  otherPaused: 2,
  /** The leader that delivered the copy again had been a mirror. */
  promoted: 4,
} as const;

/** The kinds of decision that always take `because` from their own record. */
const NAME_THEIR_CAUSE: ReadonlySet<DecisionKind> = new Set([
  'destroyed',
  'requeued',
  'delivery_lost',
  'connection_lost',
  'nacked',
  'held_up',
  'locked_up',
  'delay_lost',
  'delay_stranded',
]);

/** Maximum number of distinct entries. Further records share entries whatever their time and cause. */
const DECISIONS_MAX = 100_000;
/** Decisions are numbered from 1, and tables of messages hold this for a message without one. */
export const NO_DECISION = 0;
/** The value for a name that a record does not have. */
const NO_NAME = -1;

/**
 * The fields of a record that make a decision, as in `Decision`. Names are interned numbers, `rule` is an index of the
 * registry, and `basis` is the index of a decision.
 */
interface Decided {
  readonly timeUs: number;
  readonly node?: number;
  readonly queue?: number;
  readonly rule?: number;
  readonly because?: RecordNumber;
  /** All records of one kind give the same details in the same order. */
  readonly details?: { readonly [Name in keyof DecisionDetails]?: number };
  readonly basis?: number;
  readonly state?: number;
  /** True for rare records whose messages have no other time. They only share an entry within one bin. */
  readonly keepsTime?: boolean;
}

const NO_DETAILS: DecisionDetails = {
  why: '',
  link: '',
  ackMode: '',
  exchange: '',
  deletedExchange: '',
  consumer: '',
  offset: '',
  source: '',
  target: '',
  earlierNode: '',
  consumerHost: '',
  consumerNode: '',
};

/** Stands in for the record that would drop a connection's unread publishes, if it outlives the run. */
export function assumeDropped(node: string, timeUs: number): Decision {
  const links = {
    index: NO_DECISION,
    record: NO_RECORD,
    rule: null,
    because: NO_RECORD,
    recordedBecause: NO_RECORD,
    basis: null,
    state: 0,
  };
  return { kind: 'publish_dropped', timeUs, node, queue: '', ...NO_DETAILS, ...links };
}

export class Decisions {
  private readonly list: Decision[] = [];
  private readonly indexes = new Map<string, number>();

  constructor(
    private readonly journal: Journal,
    private readonly history: Pick<FactLog, 'latest' | 'records'>,
  ) {}

  at(index = NO_DECISION): Decision | null {
    return this.list[index - 1] ?? null;
  }

  /** The index of the decision to which a record belongs. */
  add(kind: DecisionKind, record: Decided): number {
    const { timeUs, node = NO_NAME, queue = NO_NAME, rule = -1, because = NO_RECORD } = record;
    const { details, basis = NO_DECISION, state = 0 } = record;
    const names = details === undefined ? '' : Object.values(details).join();
    const isFull = this.list.length >= DECISIONS_MAX;
    const when = isFull
      ? ''
      : `${because} ${this.history.latest} ${record.keepsTime ? findBinStartUs(timeUs, []) : ''}`;
    const key = `${kind} ${node} ${queue} ${names} ${rule} ${basis} ${state} ${when}`;
    return getOrInsert(this.indexes, key, () =>
      this.list.push({
        index: this.list.length + 1,
        kind,
        record: this.history.records.pin(timeUs, NO_RECORD),
        timeUs,
        node: this.name(node),
        queue: this.name(queue),
        ...NO_DETAILS,
        ...Object.fromEntries(Object.entries(details ?? {}).map(([key, name]) => [key, this.name(name)])),
        rule: rules[rule]?.id ?? null,
        because,
        recordedBecause: NAME_THEIR_CAUSE.has(kind) ? because : NO_RECORD,
        basis: this.at(basis),
        state,
      }),
    );
  }

  private name(interned = NO_NAME): string {
    return interned < 0 ? '' : this.journal.text(interned);
  }
}
