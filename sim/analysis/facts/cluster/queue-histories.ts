/**
 * Builds the history of each queue from the journal: who led it, when it was unavailable, and when it was deleted. The
 * analysis later asks these histories why a message was lost or a client had to wait.
 *
 * Records are the entries of the journal, and are identified by number. `because` is the number of the record that
 * caused another, and `NO_RECORD` means none. Records hold names as interned numbers, which `journal.text` turns back
 * into text. A queue is "gone" if it is deleted or has no leader.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { teardownBegan } from '../../../world/records/announcements.ts';
import * as records from '../../../world/records/cluster.ts';
import { linkRouted, linkRunning, linkTerminated } from '../../../world/records/links.ts';
import type { QueueTypeName } from '../../../world/records/queue-types.ts';
import { rules } from '../../../catalog/rules/registry.ts';
import type { Fact, FactBase, FactLog, Leadership, QueueGone } from './fact.ts';
import type { WaitHistory } from './wait-history.ts';
import type { LostPeers } from './lost-peers.ts';
import type { NodeHistories } from './node-history.ts';
import { type OnQueueChange, QueueHistory, type QueueLookup } from './queue-history.ts';
import { QueueMembers } from './members.ts';
import {
  watchBacklogs,
  watchDepths,
  watchRareEvents,
  watchSynchronisations,
} from './watch-queue-disruptions.ts';
import { watchMembers, watchReplicaRoles } from './watch-replicas.ts';

/** Reasons for which a queue ends when nobody uses it anymore. */
const UNUSED_REASONS = new Set(['auto_delete', 'expired', 'exclusive_owner_down']);
/** The reasons for which a queue is removed from the cluster's metadata while its process keeps running. */
const DELETIONS_THAT_ORPHAN: ReadonlySet<string> = new Set<records.QueueDeletion>([
  'node_unreachable',
  'node_silent',
  'late_removal',
  'home_away',
  'abandoned',
]);

// These limits bound the memory of each queue's history.
const PROMOTIONS_MAX = 10_000;
const DELETIONS_MAX = 100;
const OUTAGES_MAX = 100;

export class QueueHistories implements QueueLookup {
  private readonly byName = new Map<string, QueueHistory>();
  private readonly listeners: OnQueueChange[] = [];
  private isTearingDown = false;
  /** Kept apart from `byName`, because members start before their queue is declared, and would reorder `all`. */
  private readonly members = new Map<string, QueueMembers>();

  constructor(
    private readonly journal: Journal,
    private readonly log: FactLog,
    private readonly peers: LostPeers,
    private readonly nodes: NodeHistories,
    private readonly waits: WaitHistory,
  ) {
    journal.on(teardownBegan, () => void (this.isTearingDown = true));
    watchReplicaRoles(journal, this, nodes);
    watchMembers(journal, this);
    watchSynchronisations(journal, this, log);
    this.watchLeaders();
    this.watchEndsOfReplicas();
    watchRareEvents(journal, this, log);
    this.watchQueues();
    watchDepths(journal, this);
    watchBacklogs(journal, this);
  }

  get(name: string): QueueHistory {
    return getOrInsert(this.byName, name, () => new QueueHistory(name, this.changed, this.getMembers(name)));
  }

  find(name: string): QueueHistory | undefined {
    return this.byName.get(name);
  }

  /** All histories, including queues that were looked up but never declared. */
  get known(): Iterable<QueueHistory> {
    return this.byName.values();
  }

  getMembers(name: string): QueueMembers {
    return getOrInsert(this.members, name, () => new QueueMembers());
  }

  /** All queues that were ever declared, in the order of their declaration. */
  get all(): readonly QueueHistory[] {
    return [...this.byName.values()].filter(({ replicas }) => replicas.claimants.latest !== undefined);
  }

  /** Calls `listener` whenever the leaders or the state of a queue change. */
  onChange(listener: OnQueueChange): void {
    this.listeners.push(listener);
  }

  private readonly changed: OnQueueChange = (timeUs, queue) => {
    // A mirror synchronisation ends unfinished if its leader no longer leads.
    const { latest } = queue.synchronisations;
    const isUnderWay = latest !== undefined && (latest.untilUs === Infinity || latest.awaited.length > 0);
    if (isUnderWay && !queue.isLedBy(latest.node)) {
      latest.untilUs = timeUs;
      latest.isFinished = false;
      latest.awaited = [];
    }
    if (queue.lostSight !== null && queue.replicas.leading().length === 0) {
      // The other nodes already considered the queue down. Now its leader has really ended, so an outage begins.
      this.beginOutage(queue, timeUs, queue.lostSight);
      queue.lostSight = null;
      queue.replicas.enter(timeUs, 'down');
    }
    for (const listener of this.listeners) listener(timeUs, queue);
  };

  /** The nodes that lead a classic queue now, if there are several, as after a partition. Otherwise empty. */
  listRivalLeaders(name: string): readonly string[] {
    const { type, replicas } = this.get(name);
    const leaders = type === 'classic' ? replicas.leading() : [];
    return leaders.length > 1 ? leaders : [];
  }

  /**
   * Returns the number of the record that explains why the queue is missing now: it is gone, other nodes cannot reach
   * its leader, or an import left it out. Returns `NO_RECORD` if there is none. `queue` is an interned name.
   */
  findGoneRecord(queue: number): RecordNumber {
    const history = this.byName.get(this.journal.text(queue));
    return (history?.gone ?? history?.lostSight ?? history?.notImported)?.number ?? NO_RECORD;
  }

  /**
   * Returns the number of the record with which the queue was last gone, even if it is back; `NO_RECORD` if it never
   * was.
   */
  findLastGoneRecord(queue: number): RecordNumber {
    return this.byName.get(this.journal.text(queue))?.lastGone?.number ?? NO_RECORD;
  }

  /** Finds a queue that is gone because of the record with this number; null if there is none. */
  goneThrough(because: RecordNumber): QueueHistory | null {
    return [...this.byName.values()].find(({ gone }) => gone?.because === because) ?? null;
  }

  /**
   * The number of the record by which this node took over the queue (both are interned names); `NO_RECORD` if the node
   * has led the queue since its declaration, or never led it.
   */
  findTakeover(queue: number, node: number): RecordNumber {
    const leadership = this.byName.get(this.journal.text(queue))?.leaderships.get(this.journal.text(node));
    return leadership === undefined || leadership.how === 'declared' ? NO_RECORD : leadership.number;
  }

  /** True if the queue was removed from the metadata while its process kept running, and has had no new leader. */
  isOrphaned(queue: string, atUs: number): boolean {
    const history = this.find(queue);
    const deletion = history?.findDeletion(atUs);
    if (history === undefined || deletion === undefined || !DELETIONS_THAT_ORPHAN.has(deletion.why))
      return false;
    return [...history.leaderships.values()].every(({ timeUs }) => timeUs <= deletion.timeUs);
  }

  /** True if the deletion was intended: by a command, or because the queue's only user did not need it anymore. */
  wasGivenUp({ why, because }: QueueGone): boolean {
    return why === 'deleted' || (UNUSED_REASONS.has(why) && this.log.at(because)?.because === NO_RECORD);
  }

  /**
   * True if the queue ended because its last user disconnected cleanly or deleted it. A deletion by a step of the
   * scenario does not count.
   */
  wasLeft(gone: QueueGone): boolean {
    const isByUser = gone.why === 'deleted' || (UNUSED_REASONS.has(gone.why) && gone.why !== 'expired');
    const cause = this.log.at(gone.because);
    return (
      isByUser && (gone.because === NO_RECORD || (cause?.because === NO_RECORD && cause.kind !== 'step'))
    );
  }

  /**
   * Finds the latest record of a member that the leader has lost: its node is unreachable or down, or the member was
   * stopped. A loss that is over is only returned if none lasts.
   */
  lastMemberLost({ leader, memberStopped, replicas }: QueueHistory): Fact | null {
    const lost = this.peers.findLast(leader ?? '');
    const outages = replicas.membersAway.map((node) => this.nodes.get(node).outage);
    const lasting = [lost?.untilUs === Infinity ? lost : null, memberStopped, ...outages];
    return findLatest(lasting) ?? lost;
  }

  private beginOutage(history: QueueHistory, fromUs: number, gone: QueueGone): void {
    history.gone = gone;
    history.downSinceUs = fromUs;
    if (history.outages.length < OUTAGES_MAX) history.outages.push({ gone, fromUs, untilUs: Infinity });
  }

  private endOutage({ outages, sightLosses }: QueueHistory, timeUs: number): void {
    for (const outage of [...outages, ...sightLosses])
      if (outage.untilUs === Infinity) outage.untilUs = timeUs;
  }

  /**
   * Returns the number of the record that caused an election: the former leader ended, or the winner or another member
   * could not reach it.
   */
  private findElectionCause(
    { gone, leaderships, replicas }: QueueHistory,
    winner: string,
    former: string,
  ): RecordNumber {
    if (gone !== null) return gone.number;
    const findSeparation = (node: string): RecordNumber | undefined => {
      const silence = this.waits.listFor('host', node, former).at(-1);
      if (silence?.kind === 'silence' && silence.untilUs === Infinity)
        return silence.record.causes[0]?.number;
      return this.peers.findLatest(node, former, leaderships.get(former)?.timeUs ?? 0)?.number;
    };
    const members = new Set([winner, ...replicas.mirrors.all.map(({ node }) => node)]);
    return [...members].map(findSeparation).find((number) => number !== undefined) ?? NO_RECORD;
  }

  /** Notes that a replica has become the leader of the queue, which is an interned name. */
  private beginLeadership(
    queue: number,
    leadership: FactBase & Pick<Leadership, 'how'> & Partial<Omit<Leadership, 'kind'>>,
  ): void {
    const history = this.get(this.journal.text(queue));
    const end = history.ends.get(leadership.node);
    const fact = this.log.keep<Leadership>({
      kind: 'leadership',
      after: NO_RECORD,
      former: '',
      synchronised: true,
      why: '',
      listed: [],
      crashedMirror: '',
      forced: NO_RECORD,
      ...leadership,
      // A queue that restarts empty after a crash records no cause, so the crash is filled in here.
      because: leadership.because || (end?.how === 'crash' ? end.number : NO_RECORD),
    });
    history.leaderships.set(fact.node, fact);
    history.ends.delete(fact.node);
    history.droppedMirrors.delete(fact.node);
    history.crashedMirrors.delete(fact.node);
    history.runningOn.add(fact.node);
    history.leader = fact.node;
    history.exists = true;
    history.downSinceUs = null;
    this.endOutage(history, leadership.timeUs);
    history.gone = null;
    history.lostSight = null;
    history.wedged = null;
    if (fact.how !== 'promoted') return;
    if (history.promotions.length >= PROMOTIONS_MAX) history.promotions.splice(0, PROMOTIONS_MAX / 2);
    history.promotions.push(fact);
  }

  private watchLeaders(): void {
    const { journal } = this;
    const text = (name: number): string => journal.text(name);
    journal.on(records.queueDeclared, ({ timeUs, queue, node, type, durable }) => {
      this.beginLeadership(queue, { how: 'declared', ...this.log.named(timeUs, NO_RECORD, node) });
      const history = this.get(text(queue));
      history.type = text(type) as QueueTypeName;
      history.durable = durable;
    });
    journal.on(records.queueRecovered, ({ timeUs, queue, node, ended, forced }) => {
      const end = this.log.at(ended);
      const after = end?.kind === 'replica_ended' ? end.leadership : NO_RECORD;
      const history = this.get(text(queue));
      const crashedMirror = history.crashedMirrors.has(text(node)) ? text(node) : '';
      // A mirror can crash when two other nodes are partitioned. It only restarts as the leader because no leader is
      // left, so the loss of the leader is the cause.
      const because = ended || (crashedMirror === '' ? NO_RECORD : (history.gone?.number ?? NO_RECORD));
      this.beginLeadership(queue, {
        how: 'recovered',
        after,
        forced,
        crashedMirror,
        ...this.log.named(timeUs, because, node),
      });
    });
    journal.on(records.leaderLost, ({ timeUs, node, leadership, promote, emptied, because }) => {
      this.log.keep({
        kind: 'leader_lost',
        leadership,
        promote: text(promote),
        emptied,
        ...this.log.named(timeUs, because, node),
      });
    });
    journal.on(records.queuePromoted, ({ timeUs, queue, node, synchronised, why, because, listed }) => {
      const isElected = text(why) === 'election';
      const lost = this.log.at(because);
      const history = this.get(text(queue));
      const lastLeadership = findLatest([...history.leaderships.values()]);
      const former = lost?.kind === 'leader_lost' ? lost.node : (lastLeadership?.node ?? text(node));
      this.beginLeadership(queue, {
        how: 'promoted',
        former,
        after: lost?.kind === 'leader_lost' ? lost.leadership : NO_RECORD,
        synchronised,
        why: text(why),
        listed: text(listed).split(' '),
        crashedMirror: history.droppedMirrors.get(text(node)) ?? '',
        ...this.log.named(
          timeUs,
          isElected ? this.findElectionCause(history, text(node), former) : because,
          node,
        ),
      });
    });
  }

  private watchEndsOfReplicas(): void {
    const { journal } = this;
    const text = (name: number): string => journal.text(name);
    journal.on(records.replicaEnded, ({ timeUs, queue, node, kind, leadership, because }) => {
      const end = this.log.keep({
        kind: 'replica_ended',
        how: text(kind),
        leadership,
        ...this.log.named(timeUs, because, node),
      });
      const history = this.get(text(queue));
      history.endedInTeardown ||=
        this.isTearingDown && (UNUSED_REASONS.has(end.how) || end.how === 'deleted');
      if (history.endedInTeardown) return;
      const { ends, runningOn, droppedMirrors } = history;
      history.hasLeaderCrashed ||=
        end.how === 'crash' && history.leaderships.get(end.node)?.number === leadership;
      droppedMirrors.delete(end.node);
      ends.set(end.node, end);
      runningOn.delete(end.node);
    });
    journal.on(records.contentErased, ({ timeUs, node, leadership, ended }) => {
      this.log.keep({ kind: 'content_erased', leadership, ...this.log.named(timeUs, ended, node) });
    });
  }

  /** Follows deletions and outages, new mirrors, and the shovels and federation links that consume each queue. */
  private watchQueues(): void {
    const { journal } = this;
    const getQueue = (name: number): QueueHistory => this.get(journal.text(name));
    const noteGone = (
      timeUs: number,
      queue: number,
      node: number,
      why: string,
      because: RecordNumber,
    ): QueueGone => {
      const history = getQueue(queue);
      history.lastGone = this.log.keep({
        kind: 'queue_gone',
        why,
        ...this.log.named(timeUs, because, node),
      });
      return history.lastGone;
    };
    journal.on(records.queueDeleted, ({ timeUs, queue, node, why, because }) => {
      const history = getQueue(queue);
      history.exists = false;
      const end = history.ends.get(history.leader ?? '');
      history.endedInTeardown ||= this.isTearingDown && end === undefined;
      if (history.endedInTeardown) return;
      if (DELETIONS_THAT_ORPHAN.has(journal.text(why)))
        for (const name of history.runningOn) history.abandonedOn.add(name);
      // A queue that ended by itself keeps its reason, even if a node removes the records of the queue later.
      const deletion =
        end !== undefined && UNUSED_REASONS.has(end.how)
          ? noteGone(timeUs, queue, node, end.how, end.number)
          : noteGone(timeUs, queue, node, journal.text(why), because);
      history.gone = deletion;
      if (history.deletions.length < DELETIONS_MAX) history.deletions.push(deletion);
    });
    journal.on(records.queueNotImported, ({ timeUs, queue, node, rule, because }) => {
      getQueue(queue).notImported = this.log.add('not_imported', timeUs, node, because, rule);
    });
    journal.on(records.queueDown, ({ timeUs, queue, node, why, because }) => {
      const history = getQueue(queue);
      const record = noteGone(timeUs, queue, node, journal.text(why), because);
      if (history.replicas.leading().length === 0) this.beginOutage(history, timeUs, record);
      else if (history.isLedBy(journal.text(node))) {
        history.lostSight = record;
        if (history.sightLosses.length < OUTAGES_MAX)
          history.sightLosses.push({ gone: record, fromUs: timeUs, untilUs: Infinity });
      } else history.steppedDown = record;
    });
    journal.on(records.queueUp, ({ timeUs, queue }) => {
      const history = getQueue(queue);
      history.downSinceUs = null;
      history.lostSight = null;
      this.endOutage(history, timeUs);
    });
    journal.on(records.mirrorAdded, ({ queue, node }) => {
      const history = getQueue(queue);
      const name = journal.text(node);
      history.mirrored = true;
      history.refilled = history.ends.get(name) ?? null;
      if (history.runningOn.has(name)) history.abandonedOn.add(name);
      history.runningOn.add(name);
    });
    journal.on(linkRouted, ({ queue, from }) => void getQueue(queue).linkSources.add(getQueue(from)));
    /** For each shovel or federation link: its source queue, and the link that consumed that queue before it. */
    const previousLinks = new Map<number, { source: QueueHistory; link: string | null; type: string }>();
    journal.on(linkTerminated, ({ link, reason }) => {
      const previous = previousLinks.get(link);
      if (previous === undefined || journal.text(reason) !== 'autodelete') return;
      const { source } = previous;
      // A temporary shovel from a queue to itself merges the two sides of a split-brain. Its messages stay in the
      // queue, so the queue gets its previous link back.
      if (!source.linkSources.has(source)) return;
      source.link = previous.link;
      source.linkType = previous.type;
    });
    journal.on(linkRunning, ({ link, type, queue, ackMode, rule }) => {
      const source = getQueue(queue);
      if (!previousLinks.has(link))
        previousLinks.set(link, { source, link: source.link, type: source.linkType });
      source.link = journal.text(link);
      source.linkType = journal.text(type);
      if (journal.text(ackMode) !== 'no-ack') return;
      source.unacknowledgedLink = { link: journal.text(link), rule: rules[rule]?.id ?? '' };
    });
  }
}

/** The fact with the highest number; null if there is none. */
function findLatest(facts: readonly (Fact | null)[]): Fact | null {
  return facts.reduce(
    (last, fact) => ((fact?.number ?? NO_RECORD) > (last?.number ?? NO_RECORD) ? fact : last),
    null,
  );
}
