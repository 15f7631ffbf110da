/** The history of one queue: its state during the run, and the records that explain it. */
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { QueueTypeName } from '../../../world/records/queue-types.ts';
import type { Leadership, DecisionMoment, OtherFact, QueueGone, ReplicaEnded } from './fact.ts';
import { QueueMembers } from './members.ts';
import { Replicas } from './replicas.ts';
import { type Span, Spans } from './spans.ts';
import { SECOND_US } from '../../../time.ts';

export interface FailedAttempt extends DecisionMoment {
  /** The queue that nacked the output of a service, if that is why it failed. */
  readonly refusedBy?: string | undefined;
}

const SYNCHRONISATIONS_MAX = 100;

/** A period in which nobody led the queue. `gone` is the record that explains why. */
export interface QueueOutage extends Span {
  readonly gone: QueueGone;
}

/** A leader copied its messages to mirrors. */
export interface Synchronisation extends Span {
  /** The number of the record with which it began. */
  readonly record: RecordNumber;
  /** The node of the leader. */
  readonly node: string;
  /** The record of the alarm or the limit that last held it up; `NO_RECORD` if none did. */
  obstacle: RecordNumber;
  /** The leader sent all messages. Otherwise the synchronisation lasts, was cancelled, or ended with its leader. */
  isFinished: boolean;
  /** The mirrors that have not received all messages yet. The synchronisation ends with the last of them. */
  awaited: readonly string[];
}

/** Called whenever the leaders or the state of a queue change. */
export type OnQueueChange = (timeUs: number, queue: QueueHistory) => void;

export interface QueueLookup {
  /** All histories, including queues that were looked up but never declared. */
  readonly known: Iterable<QueueHistory>;
  /** Begins a history if there is none, which `find` does not. */
  get(name: string): QueueHistory;
  find(name: string): QueueHistory | undefined;
  getMembers(name: string): QueueMembers;
}

/** The present state of a queue, and the records that explain it. */
export class QueueHistory {
  /** The replicas over time, in the roles that they claim. */
  readonly replicas: Replicas;
  readonly synchronisations = new Spans<Synchronisation>(SYNCHRONISATIONS_MAX);
  type: QueueTypeName = 'classic';
  durable = true;
  /** True if the queue was declared, and has not been deleted since. */
  exists = true;
  leader: string | null = null;
  mirrored = false;
  hasLeaderCrashed = false;
  prioritised = false;
  /** The time at which a member of an earlier queue with the same name joined this queue; null if none did. */
  formerBackUs: number | null = null;
  /** The moment at which a replica's messages first diverged from its leader's; null if none did. */
  astray: DecisionMoment | null = null;
  /**
   * Nodes whose mirror the leader has dropped although it still runs, each with the node of a mirror that has crashed
   * since (MIR-54), or an empty name.
   */
  readonly droppedMirrors = new Map<string, string>();
  /** Nodes whose mirror crashed when a dropped mirror returned (MIR-54), and has not been replaced yet. */
  readonly crashedMirrors = new Set<string>();
  /** The moment at which a partitioned channel first resent its publishes to the leader that it still saw (QQ-30). */
  leaderAskedOnce: DecisionMoment | null = null;
  /** The time at which a member first could not read its log anymore (U-35); null if each member can. */
  brokenSinceUs: number | null = null;
  /** Nodes whose member was too old for the queue at their last start, with the time since which this is so (U-36). */
  readonly outdated = new Map<string, number>();
  downSinceUs: number | null = null;
  /** The latest long period in which the leader had unacknowledged deliveries without a break, if any. */
  held: Span | null = null;
  /** The most messages that the queue has held, ready or unacknowledged. */
  depthMax = 0;
  /** The long periods in which a leader had messages ready for delivery without a break. */
  readonly backlogs = new Spans<Span>();
  /** Nodes on which a replica of a classic queue runs. */
  readonly runningOn = new Set<string>();
  /** Nodes with a replica that nobody finds any more: a new mirror took its place, or its record was deleted. */
  readonly abandonedOn = new Set<string>();
  /** True if the queue only ended because the run closed its clients. That does not count as a deletion. */
  endedInTeardown = false;
  /** The first `DELETIONS_MAX` deletions of the queue. */
  readonly deletions: QueueGone[] = [];
  /** The record of why the queue is deleted or has no leader; null while the queue is there. */
  gone: QueueGone | null = null;
  /** The latest such record, which stays when the queue is back; null if there is none. */
  lastGone: QueueGone | null = null;
  /** The record of why other nodes cannot reach the present leader; null if they can, or if there is none. */
  lostSight: QueueGone | null = null;
  /** The last record of a leader that stepped down because another node led already; null if there is none. */
  steppedDown: QueueGone | null = null;
  /** The first `OUTAGES_MAX` periods in which the queue had no leader. */
  readonly outages: QueueOutage[] = [];
  /** The first `OUTAGES_MAX` periods in which other nodes considered the queue down although it had a leader. */
  readonly sightLosses: QueueOutage[] = [];
  readonly promotions: Leadership[] = [];
  readonly leaderships = new Map<string, Leadership>();
  /** The last replica that ended on each node. The entry is removed when the node leads the queue again. */
  readonly ends = new Map<string, ReplicaEnded>();
  /** The first `CONSUMERS_LOST_MAX` consumers that the queue lost although they had not cancelled. */
  readonly consumersLost: OtherFact[] = [];
  /** The causes of failed attempts, and of answers on the wrong channel, each time that they changed. */
  readonly failedAttempts: FailedAttempt[] = [];
  readonly staleAnswers: DecisionMoment[] = [];
  /**
   * For each record of a requeue, the workloads that had held the messages. Only kept if workloads compete for the
   * queue.
   */
  readonly requeuedFrom = new Map<RecordNumber, Set<string>>();
  /** The record since which the queue was forced to go on with a single member; null if there is none. */
  forcedToOne: OtherFact | null = null;
  /** The record since which the stream cannot choose a writer; null if there is none. */
  wedged: OtherFact | null = null;
  /** The last record of a follower that was stopped on a running node (quorum queues); null if there is none. */
  memberStopped: OtherFact | null = null;
  /** The last record of a replica that took part again while it was being deleted (streams); null if there is none. */
  revived: OtherFact | null = null;
  /** The last record in which a replica that was being deleted helped to choose the writer; null if there is none. */
  chosenByRevived: OtherFact | null = null;
  /** The records in which a channel resent to a new writer under the wrong numbers (streams). */
  readonly renumberings: OtherFact[] = [];
  /** The records in which a channel began to publish to the writer of a deleted predecessor (streams). */
  readonly deletedWriterUses: OtherFact[] = [];
  /** The last record in which the queue permanently lost sight of consumers; null if there is none. */
  leftOut: OtherFact | null = null;
  notImported: OtherFact | null = null;
  /** The record `leftOut`, if the queue delivered nothing from then until the workloads ended; otherwise null. */
  starvedBy: OtherFact | null = null;
  /** The end of the earlier replica on the node that last got a mirror; null if there was none. */
  refilled: ReplicaEnded | null = null;
  /** The shovel or federation link that last consumed the queue; null if none did. */
  link: string | null = null;
  /** The kind of that link. */
  linkType = '';
  /** The queues from which shovels and federation links have forwarded messages to this one. */
  readonly linkSources = new Set<QueueHistory>();
  /** The periods in which other queues held dead letters for this one without sending them, by their names. */
  readonly heldLetters = new Map<string, Span[]>();
  /** A shovel or federation link that consumes the queue without acknowledgements; null if there is none. */
  unacknowledgedLink: { readonly link: string; readonly rule: string } | null = null;

  constructor(
    readonly name: string,
    onChange: OnQueueChange,
    readonly members = new QueueMembers(),
  ) {
    this.replicas = new Replicas((timeUs) => onChange(timeUs, this));
  }

  /**
   * The time since which the queue is down for the cluster; null if it works. The last leader of a classic queue may
   * still run, while the other nodes consider the queue down.
   */
  get awaySinceUs(): number | null {
    const { downSinceUs, lastGone, leader, leaderships, type } = this;
    if (downSinceUs !== null || lastGone === null || type !== 'classic') return downSinceUs;
    const ledSince = leaderships.get(leader ?? '')?.number ?? NO_RECORD;
    return lastGone.number > ledSince ? lastGone.timeUs : null;
  }

  /**
   * The latest loss of the queue and its bindings. No record deletes a transient queue that ends with the last node.
   */
  findDeletion(untilUs: number): QueueGone | undefined {
    const deletion = this.deletions.findLast(({ timeUs }) => timeUs <= untilUs);
    const { durable, lastGone } = this;
    return deletion ?? (!durable && lastGone !== null && lastGone.timeUs <= untilUs ? lastGone : undefined);
  }

  /** A queue drops its messages and records its deletion a moment apart. */
  findDeletionAt(timeUs: number): QueueGone | undefined {
    const isNear = (each: QueueGone): boolean => Math.abs(each.timeUs - timeUs) < SECOND_US;
    // Only the first of very many deletions are kept, besides the current one.
    const latest = this.exists ? null : this.gone;
    return this.deletions.find(isNear) ?? (latest !== null && isNear(latest) ? latest : undefined);
  }

  /** The latest period around this time in which the queue was down, at least for some nodes. */
  findAbsence(timeUs: number, toleranceUs: number): QueueOutage | undefined {
    const isMeant = ({ fromUs, untilUs }: Span): boolean =>
      fromUs <= timeUs + toleranceUs && untilUs >= timeUs - toleranceUs;
    return this.outages.findLast(isMeant) ?? this.sightLosses.findLast(isMeant);
  }

  /** True if the node leads the queue now. After a split, several nodes lead it. */
  isLedBy(node: string): boolean {
    return this.replicas.leading().includes(node);
  }
}
