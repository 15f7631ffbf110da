/**
 * Causes of lost messages: no client received them, and no policy ended them. `LossCauses` finds the decision that took
 * the messages away. `findLossCause` adds the records behind the decision: the end of the replica, the outage, the
 * leader that went on without the copy. The first row of `table` that holds for this case is the cause.
 */
import { NO_RECORD } from '../../../kernel/record-values.ts';
import type { Fact, Leadership, ReplicaEnded } from '../../facts/cluster/fact.ts';
import type { History } from '../../facts/cluster/history.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { CopyAccount, PublisherAccount } from '../../facts/messages/accounts.ts';
import { listHolders } from '../../facts/messages/copy-fate.ts';
import { hasAnyFlag, hasFlag } from '../../facts/messages/flags.ts';
import { CopyFlag, IdFlag } from '../../facts/messages/message-flags.ts';
import type { QueueEnd } from '../../facts/messages/queue-end.ts';
import {
  type RangeCopies,
  findLastForwarding,
  type MessageRange,
} from '../../facts/messages/message-range.ts';
import { deadLetterUnrouted } from '../../../world/records/messages.ts';
import type { IdRange } from './cause-index.ts';
import { findUnsentCause } from './causes-stuck.ts';
import { type Cause, lookUpCause, indexByKind, UNEXPLAINED } from './cause.ts';
import { assumeDropped, type Decisions, NO_DECISION } from '../../facts/messages/decisions.ts';
import { inAnyQueue } from './lost-in-any-queue.ts';
import { inClassicQueues } from './lost-in-classic-queues.ts';
import { inMqtt } from './lost-in-mqtt.ts';
import { inQuorumQueues } from './lost-in-quorum-queues.ts';
import { inStompAndAmqp10 } from './lost-in-stomp-and-amqp10.ts';
import { inStreams } from './lost-in-streams.ts';
import {
  atEnd,
  holdingUp,
  findHomeNode,
  type KnownCase,
  type LostCase,
  type LossCauseRows,
} from './lost-case.ts';
import { asDeadLetters, asUnstoredLetters, beforeQueues } from './lost-between-queues.ts';
import { onTheWay } from './lost-on-the-way.ts';
import { whileDelayed } from './lost-while-delayed.ts';
import { findClientDialect } from '../evidence/client-dialects.ts';
import { type RouteFailure, findMissingRouteOfLetters } from '../evidence/missing-route.ts';
import type { CauseNames } from '../evidence/cause-names.ts';

/**
 * Rows run from the particular to the general: commands of operators, partition strategies, promotions, content in the
 * memory of a VM that died, messages on a lost connection.
 */
const table: LossCauseRows = [
  ...whileDelayed,
  ...asDeadLetters,
  ...beforeQueues,
  ...inMqtt,
  ...inStompAndAmqp10,
  ...inStreams,
  ...inQuorumQueues,
  ...inAnyQueue,
  ...inClassicQueues,
  ...asUnstoredLetters,
  ...onTheWay,
];

const unexplained = indexByKind({
  no_record: {
    identity: ['queue'],
    hazard: 'unexplained',
  },
  unknown_end: {
    identity: ['node', 'queue'],
    hazard: 'unexplained',
  },
});

/** The cause of a loss, and the queue that lost the messages; empty if the messages reached no queue. */
interface Loss {
  readonly cause: Cause;
  readonly queue: string;
}

interface LossOfCopy extends Loss {
  /** The number of the decision that last took the copy away. */
  readonly endDecision: number;
  /** The message went on to another queue, as a dead letter or over a link, and is a separate copy there. */
  readonly hasGoneOn: boolean;
}

/**
 * Finds the causes of losses. Decisions are passed by their numbers, `NO_DECISION` for none; `decisions.at` has their
 * fields.
 */
export class LossCauses {
  /** Causes found so far. The key holds everything on which a cause depends, so equal cases are examined once. */
  private readonly causes = new Map<string, Cause>();

  constructor(
    private readonly decisions: Decisions,
    private readonly history: History,
    private readonly queueEnds: ReadonlyMap<CopyAccount, QueueEnd | null>,
    private readonly endUs: number,
    private readonly estimatePublishUs: (publisher: PublisherAccount, sequence: number) => number,
  ) {}

  /**
   * The losses of the messages of a range. If no record says more about an unconfirmed publish, the publish was lost
   * with the next connection that its client lost. Therefore the range is divided where connections were lost.
   */
  *listLosses(range: MessageRange): Iterable<Loss & { readonly range: IdRange }> {
    const { publisher, isConfirmed } = range;
    for (let { from } = range; from < range.to;) {
      const connection = publisher.connectionsLost.find(({ highest }) => highest >= from);
      const to = connection === undefined ? range.to : Math.min(range.to, connection.highest + 1);
      const byConnection = isConfirmed ? NO_DECISION : (connection?.decision ?? NO_DECISION);
      const { cause, queue } = this.deciding(range, range.publishEnd || byConnection);
      yield { cause, queue, range: { publisher, from, to } };
      from = to;
    }
  }

  /** Chooses the loss that explains these messages: the loss of a copy, or of the publish if there was no copy. */
  private deciding(range: MessageRange, publishEnd: number): Loss {
    // If no copy was stored and the last attempt was unroutable, that attempt explains the loss.
    const isUnroutable = this.decisions.at(publishEnd)?.kind === 'unroutable' && !range.copies.some(isStored);
    if (range.copies.length === 0 || isUnroutable) return this.judgePublish(range, publishEnd);
    const refused = range.isConfirmed ? undefined : this.findRefusedCopy(range);
    if (refused !== undefined) return this.judgeCopy(refused, range, publishEnd);
    return range.copies
      .map((copy) => this.judgeCopy(copy, range, publishEnd))
      .reduce((deciding, loss) => (decidesOver(loss, deciding) ? loss : deciding));
  }

  /** The copy whose queue refused the publish. That decides its outcome, whatever became of the other copies. */
  private findRefusedCopy({ copies, publishEnd }: MessageRange): RangeCopies | undefined {
    const target = this.decisions.at(publishEnd)?.target;
    return copies.find(({ account }) => account.queue.name === target);
  }

  /** True if a queue of another type or classic leader refused the publish, which says nothing here. */
  private wasRefusedElsewhere(copy: RangeCopies, range: MessageRange): boolean {
    const refused = this.findRefusedCopy(range) ?? copy;
    const [own, other] = [copy, refused].map(({ account }) => this.history.queue(account.queue.name));
    return (
      own !== other &&
      (own!.type !== other!.type || (own!.type === 'classic' && own!.leader !== other!.leader))
    );
  }

  /** The loss of one copy. `publishEnd` is the decision that ended the publish. */
  judgeCopy(copy: RangeCopies, range: MessageRange, publishEnd: number): LossOfCopy {
    const { decisions } = this;
    const queue = copy.account.queue.name;
    const forwarded = findLastForwarding(range, decisions);
    const endDecision = this.lastDecision(copy, range, forwarded || publishEnd);
    const dialect = findClientDialect(this.history, range.publisher.name);
    const publishedUs = range.publisher.sendTimes.of(range.from);
    const knownUs = publishedUs === -1 ? this.estimatePublishUs(range.publisher, range.from) : publishedUs;
    const sentUs = isStored(copy) ? -1 : knownUs;
    const outageFromUs =
      sentUs === -1
        ? undefined
        : this.history.queue(queue).outages.find(({ untilUs }) => untilUs > sentUs)?.fromUs;
    const nextDeletion =
      endDecision === NO_DECISION && publishedUs !== -1
        ? this.history.queue(queue).deletions.find(({ timeUs }) => timeUs >= publishedUs)
        : undefined;
    const separation = endDecision === NO_DECISION ? this.findSeparation(copy, range) : undefined;
    const key = `copy ${separation?.number} ${nextDeletion?.number} ${outageFromUs} ${queue} ${dialect} ${range.flags} ${copy.flags} ${endDecision} ${forwarded}`;
    const cause = getOrInsert(this.causes, key, () =>
      findLossCause({
        ...this.plainCase(range, endDecision),
        outageFromUs,
        nextDeletion,
        separation,
        copyFlags: copy.flags,
        forwarded: decisions.at(forwarded),
        queue: this.history.queue(queue),
        heldBy: listHolders(range.from, copy.flags, copy.account),
        queueIsReadable: this.queueEnds.get(copy.account)?.readable === true,
      }),
    );
    const { kind, ackMode } = decisions.at(endDecision) ?? {};
    // A link that drops a message decides without a mode of acknowledgement.
    const wasForwarded = kind === 'forwarded' && Boolean(ackMode);
    const isStoredElsewhere = range.copies.some((other) => other !== copy && isStored(other));
    const hasGoneOn = kind === 'dead_lettered' || (wasForwarded && isStoredElsewhere);
    return { cause, queue, endDecision, hasGoneOn };
  }

  /** What kept a copy from a queue that was deleted at another time: its node was down, or unreachable. */
  private findSeparation(
    copy: RangeCopies,
    { publisher, from, isConfirmed }: MessageRange,
  ): Fact | undefined {
    const { history } = this;
    const queue = history.queue(copy.account.queue.name);
    if (isStored(copy) || isConfirmed || queue.deletions.length === 0) return undefined;
    const sentUs = this.estimatePublishUs(publisher, from);
    if (queue.findDeletionAt(sentUs) !== undefined) return undefined;
    const home = queue.replicas.claimants.at(sentUs)[0]?.node;
    if (home === undefined) return queue.findAbsence(sentUs, 0)?.gone;
    const entry = history.getWorkload(publisher.name).nodeAt(sentUs) ?? '';
    return (
      history.peers.behindSend(home, history.findServer(entry, publisher.name, sentUs), sentUs) ?? undefined
    );
  }

  /**
   * The decision that last took the copy away. Most copies have their own, for example from the record
   * `copy_destroyed`. A copy that no queue stored was lost with the connection of its publisher or link: `onItsWay`.
   */
  private lastDecision(copy: RangeCopies, range: MessageRange, onItsWay: number): number {
    // A dead letter or a delayed message that was sent and has arrived did not end by being sent.
    const kind = this.decisions.at(copy.endDecision)?.kind;
    const hasArrived = isStored(copy) && (kind === 'letter_sent' || kind === 'delay_ended');
    if (copy.endDecision !== NO_DECISION && !hasArrived) return copy.endDecision;
    if (
      !isStored(copy) &&
      onItsWay === range.publishEnd &&
      !range.isConfirmed &&
      this.wasRefusedElsewhere(copy, range)
    )
      return NO_DECISION;
    // A stored copy cannot be lost with a connection.
    return isStored(copy) ? range.publishEnd : onItsWay;
  }

  /** The loss of a publish that never became a copy. */
  private judgePublish(range: MessageRange, publishEnd: number): Loss {
    const { flags, publisher } = range;
    const decision = this.decisions.at(publishEnd);
    const isUnsent = decision === null && !hasAnyFlag(flags, IdFlag.routed | IdFlag.confirmed);
    const key = isUnsent ? `unsent ${publisher.name}` : `publish ${publisher.name} ${flags} ${publishEnd}`;
    const cause = getOrInsert(this.causes, key, () => {
      if (isUnsent) return this.judgeUnread(range);
      const { awaited, isAwaitedQueueUp } = this.awaitedBy(range, decision?.node ?? '');
      return findLossCause({ awaited, isAwaitedQueueUp, ...this.plainCase(range, publishEnd) });
    });
    return { cause, queue: decision?.queue ?? '' };
  }

  /** A connection whose channel waits for a queue reads nothing, and does not notice that the run closes its client. */
  private judgeUnread(range: MessageRange): Cause {
    const { history, endUs } = this;
    const { name } = range.publisher;
    const node = history.findServer(history.getWorkload(name).nodeAt(endUs - 1) ?? '', name, endUs - 1);
    const waiting = this.awaitedBy(range, node);
    const isServed = node !== '' && !history.node(node).outage && history.blockedSince(name) === null;
    if (!isServed || waiting.awaited === null) return findUnsentCause(name, waiting.awaited, history, endUs);
    return findLossCause({
      ...waiting,
      ...this.plainCase(range, NO_DECISION),
      decision: assumeDropped(node, endUs + 1),
    });
  }

  /** The queue for which the publisher's channel on `node` still waits at the end of the run. */
  private awaitedBy(
    { publisher }: MessageRange,
    node: string,
  ): Required<Pick<LostCase, 'awaited' | 'isAwaitedQueueUp'>> {
    const queues = publisher.copyAccounts.map((account) => ({
      queue: this.history.queue(account.queue.name),
      isReadable: this.queueEnds.get(account)?.readable !== false,
    }));
    const away = queues.find(
      ({ queue, isReadable }) => queue.wedged !== null || queue.downSinceUs !== null || !isReadable,
    );
    if (away !== undefined) return { awaited: away.queue, isAwaitedQueueUp: false };
    // A channel also waits for a leader that stepped down and never committed its publishes, and for a stream that
    // forgot the channel when its node lost a peer.
    const lostPeer = this.history.peers.findLast(node) !== null;
    const silent = queues.find(
      ({ queue }) => queue.steppedDown !== null || (queue.type === 'stream' && lostPeer),
    );
    return { awaited: silent?.queue ?? null, isAwaitedQueueUp: true };
  }

  /** Returns the fields that all cases have. `judgeCopy` adds the fields that describe a copy in a queue. */
  private plainCase({ flags, publisher }: MessageRange, endDecision: number): KnownCase {
    return {
      idFlags: flags,
      decision: this.decisions.at(endDecision),
      blocked: this.history.blockedSince(publisher.name),
      hasConfirms: publisher.hasConfirms,
      publisher: publisher.name,
      history: this.history,
      endUs: this.endUs,
      copyFlags: 0,
      forwarded: null,
      queue: null,
      heldBy: [],
      queueIsReadable: false,
    };
  }
}

function isStored({ flags }: RangeCopies): boolean {
  return hasFlag(flags, CopyFlag.stored);
}

/**
 * True if the loss `one` explains the loss of the message rather than the loss `other`. A known cause comes before an
 * unexplained one. A copy whose message did not go on to another queue comes before one whose message did. Then the
 * later loss decides.
 */
function decidesOver(one: LossOfCopy, other: LossOfCopy): boolean {
  const isKnown = one.cause.hazard !== UNEXPLAINED;
  if (isKnown !== (other.cause.hazard !== UNEXPLAINED)) return isKnown;
  if (one.hasGoneOn !== other.hasGoneOn) return other.hasGoneOn;
  if (one.cause.timeUs !== other.cause.timeUs) return one.cause.timeUs > other.cause.timeUs;
  return one.endDecision >= other.endDecision;
}

/**
 * The cause by the first row of `table` that holds: its kind, hazard and rule. The rule of the row comes
 * before the rule that the record cites. The `fault` of the cause is the step at the end of the chain of `because`.
 */
function findLossCause(known: KnownCase): Cause {
  const lost = completeCase(
    isErasureHarmless(known) || isRestored(known) ? { ...known, decision: null } : known,
  );
  const { decision, queue, forwarded, heldBy, successor } = lost;
  // If a replica still has the copy and no row explains the decision, the cause is sought without it.
  if (decision?.kind === 'destroyed' && heldBy.length > 0 && !table.some(({ when }) => when(lost)))
    return findLossCause({ ...known, decision: null });
  const link = decision?.kind === 'forwarded' ? decision : forwarded;
  return lookUpCause(table, {
    outcome: 'lost',
    message: lost,
    history: lost.history,
    names: {
      node: decision?.node ?? '',
      queue: queue?.name ?? (decision?.queue || holdingUp(lost)?.name || ''),
      leader: (successor ?? findFollowed(lost))?.node ?? '',
      synchronised: successor?.listed.filter((name) => name !== '' && name !== successor.node) ?? [],
      holders: heldBy,
      client: lost.history.protocols.findSession(queue?.name ?? decision?.queue)?.client ?? '',
      dialect: findClientDialect(lost.history, lost.publisher),
      home: findHomeNode(lost),
      link:
        link?.link ?? queue?.unacknowledgedLink?.link ?? lost.history.queue(decision?.queue ?? '').link ?? '',
      ackMode: link?.ackMode ?? '',
      other: successor?.crashedMirror ?? '',
      target: decision?.target ?? '',
      missingRoute: findLetterRoute(lost),
      exchange: decision?.exchange ?? '',
      deletedExchange: decision?.deletedExchange ?? '',
      reply:
        decision?.kind === 'publish_dropped'
          ? findCloseReply(lost.publisher, decision.timeUs, lost.history)
          : null,
    },
    moment: atEnd(lost),
    otherwise: decision === null ? unexplained.no_record : unexplained.unknown_end,
  });
}

/** Finds out why a dead letter was unroutable. Null for any other loss. */
function findLetterRoute({ decision, history }: LostCase): RouteFailure | null {
  if (decision?.kind !== 'letter_unrouted') return null;
  const alike = history.records.selectSeries(deadLetterUnrouted, {
    from: decision.queue,
    queue: decision.target,
  });
  return alike.length === 0 ? null : findMissingRouteOfLetters(history, alike);
}

/** True if a mirror erased a copy that its leader has. The loss is then due to a later promotion. */
function isErasureHarmless(known: KnownCase): boolean {
  const { decision, heldBy, queue } = known;
  if (decision === null) return false;
  const isOnLeader =
    decision.why === 'erased'
      ? heldBy.includes(findFollowed(known)?.node ?? '')
      : decision.why === 'sync_interrupted' && heldBy.length > 0;
  return (
    isOnLeader &&
    queue?.promotions.some(({ synchronised, timeUs }) => !synchronised && timeUs > decision.timeUs) === true
  );
}

/** A mirror that ended and was synchronised again has its copy back, so its end took nothing away. */
function isRestored({ decision, heldBy }: KnownCase): boolean {
  return decision?.why === 'mirror_ended' && heldBy.includes(decision.node);
}

/** The leadership for which a node erased its copy; null if it erased none. */
function findFollowed({ history, decision }: KnownCase): Fact | null {
  return history.at(history.behind(decision?.because, 'content_erased')?.leadership);
}

/** The error with which the broker closed the publisher's channel around this time; null if none is known. */
function findCloseReply(publisher: string, timeUs: number, history: History): CauseNames['reply'] {
  const errors = history.getWorkload(publisher).troubles.all.filter(({ code }) => code >= 400);
  const error = errors.find(({ lastUs }) => lastUs >= timeUs) ?? errors.at(-1);
  return error === undefined ? null : { code: error.code, text: error.text };
}

/**
 * Completes a case with the records behind its last decision. The history keeps such records as facts, by their
 * numbers: `outage_began` is the fact `outage`, whose `how` is `autoheal`, for example. `history.behind` follows the
 * chain of `because` back to the first fact of a kind.
 */
function completeCase(known: KnownCase): LostCase {
  const { history, decision, idFlags } = known;
  const because = decision?.kind === 'destroyed' ? decision.because : NO_RECORD;
  const replica = history.behind(because, 'replica_ended');
  const outage = history.behind(because, 'outage', ({ node }) => node === decision?.node);
  return {
    confirmed: hasFlag(idFlags, IdFlag.confirmed),
    replica,
    outage,
    successor: findSuccessor(known, replica),
    ...known,
  };
}

/**
 * The leader that went on without the copy. Example: rabbit1 and rabbit2 both led a queue after a split, then autoheal
 * restarted rabbit1, and rabbit1 erased its copy to follow rabbit2. The successor is the leadership of rabbit2 that
 * began with the split: the first one that rabbit1 had not followed. If a node still has the copy, the successor is the
 * latest leader on another node.
 */
function findSuccessor(known: KnownCase, replica: ReplicaEnded | null): Leadership | null {
  const { history, decision, heldBy, queue } = known;
  if (decision?.kind !== 'destroyed') {
    if (heldBy.length === 0 || queue === null) return null;
    const others = [...queue.leaderships.values()].filter(
      ({ node, how }) => !heldBy.includes(node) && how !== 'declared',
    );
    return others.reduce<Leadership | null>(
      (last, one) => (last !== null && last.number > one.number ? last : one),
      null,
    );
  }
  if (replica === null || queue === null) return null;
  const erasure = history.behind(decision.because, 'content_erased');
  if (erasure === null) {
    // A replica that is dropped, or a mirror whose crash leaves an outdated one, ends before its successor is promoted.
    // A replica that ends in another way has an earlier successor only in a split.
    const next = queue.promotions.find(({ after }) => after === replica.leadership);
    if (next === undefined) return null;
    const madeWay = decision.why === 'dropped' || next.crashedMirror === replica.node;
    return madeWay || next.number < replica.number ? next : null;
  }
  const followed = new Set([...history.lineage(replica.leadership)].map(({ number }) => number));
  let first: Leadership | null = null;
  for (const leadership of history.lineage(erasure.leadership)) {
    if (followed.has(leadership.number)) break;
    first = leadership;
  }
  return first;
}
