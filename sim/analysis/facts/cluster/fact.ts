/**
 * Declares and keeps facts: the journal records that other records can name as their cause, such as an outage or an
 * alarm. Each has a `number`, and `because` is the number of its own cause, or `NO_RECORD`.
 */
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { OutageKind, PeerLoss } from '../../../world/records/cluster.ts';
import type { OwnerKind, Resource, RetentionReason } from '../../../world/records/resources.ts';
import { rules } from '../../../catalog/rules/registry.ts';
import type { Span } from './spans.ts';
import { RecordLog } from './record-log.ts';

/** The time of a decision, and the number of the record behind it. */
export interface DecisionMoment {
  readonly timeUs: number;
  readonly because: RecordNumber;
}

export interface FactBase extends DecisionMoment {
  readonly number: RecordNumber;
  /** The name of the node; empty for steps of the scenario. */
  readonly node: string;
}

/** A row of `chaos`, or a step that the nemesis of that row drew. */
export interface StepFact extends FactBase, Span {
  readonly kind: 'step';
  readonly line: number;
  readonly label: string;
  /** The nemesis of the row drew the step. */
  readonly isDrawn: boolean;
}

export interface OutageFact extends FactBase, Span {
  readonly kind: 'outage';
  readonly how: OutageKind;
}

/**
 * A memory or disk alarm of a node. `because` is a step or a shortage; `NO_RECORD` if the idle node exceeds its limit.
 */
export interface AlarmFact extends FactBase, Span {
  readonly kind: 'alarm';
  /** `memory` or `disk`. */
  readonly resource: string;
  /** True if it was never cleared, because its node went down or stopped first. */
  endedWithNode?: true;
}

/** The workload has filled the memory or the disk of a node. See `ShortageCause` for the fields. */
export interface Shortage extends FactBase {
  readonly kind: 'shortage';
  /** `exceeded`: the node went on beyond its memory limit, because the scenario does not simulate OOM kills. */
  effect: 'alarm' | 'exceeded' | 'crash';
  readonly resource: Resource;
  readonly owner: OwnerKind;
  /** The queue of the owner; empty if it has none. */
  readonly queue: string;
  readonly retained: RetentionReason;
  readonly isFollower: boolean;
  readonly bytes: number;
  readonly usedBytes: number;
}

/** The span ends when the two nodes are connected again. */
export interface LostPeer extends FactBase, Span {
  readonly kind: 'lost_peer';
  readonly peer: string;
  readonly reason: PeerLoss;
  /** When the connection ended. A node that first dials its peers logs `nodedown` seconds later (V40-4). */
  readonly noticedUs: number;
}
/** A leadership: one leader of a queue, from the record of its beginning to its end. */
export interface Leadership extends FactBase {
  readonly kind: 'leadership';
  readonly how: 'declared' | 'recovered' | 'promoted';
  /** The number of the leadership whose content this one continues; `NO_RECORD` for a new queue. */
  readonly after: RecordNumber;
  /** The node of the leader that a promotion replaces; empty for other leaderships. */
  readonly former: string;
  /**
   * Fields of a promotion. `synchronised`: the promoted mirror was synchronised. `why`: how the previous leader had
   * ended. `listed`: the mirrors that were listed as synchronised.
   */
  readonly synchronised: boolean;
  readonly why: string;
  readonly listed: readonly string[];
  /**
   * The node of a mirror whose crash (MIR-54) let this leadership begin: by the promotion of a mirror that the leader
   * had dropped, or by the restart of the crashed one. Empty if there is none.
   */
  readonly crashedMirror: string;
  /** The number of the forced boot in which the queue was recovered; `NO_RECORD` if there was none. */
  readonly forced: RecordNumber;
}

export interface LeaderLost extends FactBase {
  readonly kind: 'leader_lost';
  readonly leadership: RecordNumber;
  readonly promote: string;
  readonly emptied: boolean;
}

/** The end of a replica. `leadership` is the number of the leadership that the replica led or followed. */
export interface ReplicaEnded extends FactBase {
  readonly kind: 'replica_ended';
  readonly how: string;
  readonly leadership: RecordNumber;
}

/**
 * The erasure of a replica's content, done so that the node can follow `leadership`. `because` is the end of the
 * replica that had the content.
 */
export interface ContentErased extends FactBase {
  readonly kind: 'content_erased';
  readonly leadership: RecordNumber;
}

/** The deletion of a queue, or the moment since which nobody can reach the queue. */
export interface QueueGone extends FactBase {
  readonly kind: 'queue_gone';
  readonly why: string;
}

/**
 * A fact without fields of its own. `left_out`: a queue stopped serving the consumers on a node. `not_imported`: an
 * import of definitions left out a queue, or the bindings that lead to the queue. `link_end`: the end of a shovel or
 * federation link. `forgotten`: a node was removed from the members of its cluster.
 */
export interface OtherFact extends FactBase {
  readonly kind:
    | 'partition'
    | 'forced_boot'
    | 'given_up'
    | 'overruled'
    | 'link_end'
    | 'consumer_lost'
    | 'exchange_lost'
    | 'wedged'
    | 'revived'
    | 'renumbered'
    | 'deleted_writer_used'
    | 'member_stopped'
    | 'left_out'
    | 'not_imported'
    | 'forgotten';
  /** The rule that the record cites; empty if there is none. */
  readonly rule: string;
}

export type Fact =
  | StepFact
  | OutageFact
  | AlarmFact
  | Shortage
  | LostPeer
  | Leadership
  | LeaderLost
  | ReplicaEnded
  | ContentErased
  | QueueGone
  | OtherFact;

type FactOf<Kind extends Fact['kind']> = Kind extends OtherFact['kind']
  ? OtherFact
  : Extract<Fact, { kind: Kind }>;

const FACTS_MAX = 100_000;

/** The latest facts, by the number of their record. */
export class FactLog {
  /** The number of the last record that was kept as a fact. */
  latest = NO_RECORD;
  private readonly byNumber = new Map<RecordNumber, Fact>();

  /** The records behind the facts, and all others that can be a cause. */
  readonly records: RecordLog;

  constructor(protected readonly journal: Journal) {
    this.records = new RecordLog(journal);
  }

  /** The fact with this record number, or else the nearest fact among its main causes; null if there is none. */
  at(number = NO_RECORD): Fact | null {
    const fact = this.byNumber.get(number);
    if (fact !== undefined) return fact;
    const [cause] = this.records.get(number)?.causes ?? [];
    return cause !== undefined && cause.number < number ? this.at(cause.number) : null;
  }

  /** The first fact of this kind for which `holds` is true, on the chain of causes from `number` on; null if none. */
  behind<Kind extends Fact['kind']>(
    number: RecordNumber | undefined,
    kind: Kind,
    holds: (fact: FactOf<Kind>) => boolean = () => true,
  ): FactOf<Kind> | null {
    for (let fact = this.at(number); fact !== null; fact = this.at(fact.because)) {
      const sought = fact as FactOf<Kind>;
      if (fact.kind === kind && holds(sought)) return sought;
    }
    return null;
  }

  /** The leadership with this number, and the earlier ones whose content it continues, the latest first. */
  *lineage(number: RecordNumber): IterableIterator<Leadership> {
    for (let fact = this.at(number); fact?.kind === 'leadership'; fact = this.at(fact.after)) yield fact;
  }

  /** The fields that all facts share, for the record that listeners receive now. */
  named(timeUs: number, because: RecordNumber, node?: number): FactBase {
    const name = node === undefined ? '' : this.journal.text(node);
    return { number: this.journal.recordsWritten, timeUs, node: name, because };
  }

  keep<F extends Fact>(fact: F): F {
    if (this.byNumber.size >= FACTS_MAX) {
      const oldest = this.byNumber.keys().next().value!;
      this.byNumber.delete(oldest);
      this.records.unpin(oldest);
    }
    this.records.pin(fact.timeUs, fact.because);
    this.byNumber.set(fact.number, fact);
    this.latest = fact.number;
    return fact;
  }

  /**
   * Keeps a fact that has no fields of its own, for the record that listeners receive now. `rule` is the index of the
   * rule that the record cites; -1 if there is none.
   */
  add(kind: OtherFact['kind'], timeUs: number, node: number, because: RecordNumber, rule = -1): OtherFact {
    return this.keep({ kind, rule: rules[rule]?.id ?? '', ...this.named(timeUs, because, node) });
  }
}
