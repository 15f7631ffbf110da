/**
 * How partitions unfolded: when a node gave up on a peer, why it paused, and the rounds of autoheal. It also links the
 * records that cannot name their cause, because the process that writes them does not know it.
 */
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { autohealStartOverdue, partitionsListed } from '../../../world/records/announcements.ts';
import * as records from '../../../world/records/cluster.ts';
import type { FactLog, LostPeer, OutageFact } from './fact.ts';
import type { LostPeers } from './lost-peers.ts';
import type { NodeHistories } from './node-history.ts';
import type { NodeSeparation } from './separations.ts';
import { Spans } from './spans.ts';
import type { WaitHistory } from './wait-history.ts';

const ROUNDS_MAX = 1_000;
const PARTIAL_PARTITIONS_MAX = 1_000;

/** One decision of autoheal, and what became of it. */
export interface AutohealRound {
  readonly timeUs: number;
  readonly winner: string;
  readonly losers: readonly string[];
  /** The number of the record in which it was aborted; `NO_RECORD` if it was not. */
  abortRecordNumber: RecordNumber;
}

/** A node has lost a peer that a third node, the witness, can still reach. */
export interface PartialPartition {
  readonly timeUs: number;
  readonly node: string;
  readonly peer: string;
  readonly witness: string;
}

export class PartitionHistory {
  /** The first detections, in order of time. */
  readonly partial: PartialPartition[] = [];
  /** The periods in which the first node of a pair listed the second as partitioned. */
  readonly listings = new Spans<NodeSeparation>();
  readonly rounds: AutohealRound[] = [];
  /**
   * The latest record in which autoheal was aborted or refused to start, unless a round has begun since; else
   * `NO_RECORD`.
   */
  gaveUp = NO_RECORD;
  /** The latest request to start autoheal; null if no node made one. */
  request: { readonly timeUs: number; readonly node: string; readonly leader: string } | null = null;
  /** The pauses that followed the detection of a partial partition, by the number of their record. */
  private readonly partialPauses = new Set<RecordNumber>();
  /** The restarts in which the loser waited in vain for the winner, by the number of their record. */
  private readonly overdueRestarts = new Set<RecordNumber>();
  private readonly roundsOfRestarts = new Map<RecordNumber, AutohealRound>();

  constructor(
    private readonly journal: Journal,
    private readonly log: FactLog,
    private readonly nodes: NodeHistories,
    private readonly peers: LostPeers,
    private readonly waits: WaitHistory,
  ) {
    this.watchListings();
    this.watchAutoheal();
    this.linkMirrors();
    journal.on(records.partialPartitionDetected, ({ timeUs, node, peer, proxy }) => {
      if (this.partial.length >= PARTIAL_PARTITIONS_MAX) return;
      this.partial.push({
        timeUs,
        node: journal.text(node),
        peer: journal.text(peer),
        witness: journal.text(proxy),
      });
    });
  }

  /**
   * The time at which the node's connection to the peer timed out. The node monitor logs the loss later, when it has
   * finished its housekeeping for the peer's application.
   */
  findNoticedUs({ node, peer, timeUs, reason }: LostPeer): number {
    if (reason !== 'net_tick_timeout') return timeUs;
    const silence = this.waits
      .listFor('host', node, peer)
      .findLast(({ kind, untilUs }) => kind === 'silence' && untilUs <= timeUs);
    return silence?.untilUs ?? timeUs;
  }

  isPartialPause({ number }: OutageFact): boolean {
    return this.partialPauses.has(number);
  }

  isOverdueRestart({ number }: OutageFact): boolean {
    return this.overdueRestarts.has(number);
  }

  /** The round that restarted a node; undefined for other outages. */
  findRound({ number }: OutageFact): AutohealRound | undefined {
    return this.roundsOfRestarts.get(number);
  }

  private watchListings(): void {
    const { journal, listings } = this;
    const list = (timeUs: number, node: string, peers: readonly string[]): void => {
      const added = new Set(peers);
      for (const span of listings.lasting())
        if (span.between[0] === node && !added.delete(span.between[1])) span.untilUs = timeUs;
      for (const peer of added) listings.begin({ between: [node, peer], fromUs: timeUs, untilUs: Infinity });
    };
    journal.on(partitionsListed, ({ timeUs, node, members }) =>
      list(timeUs, journal.text(node), journal.text(members).split(' ').filter(Boolean)),
    );
    journal.on(records.nodeState, ({ timeUs, node, state }) => {
      if (!['running', 'frozen', 'booting'].includes(journal.text(state)))
        list(timeUs, journal.text(node), []);
    });
  }

  private watchAutoheal(): void {
    const { journal, log, nodes, rounds } = this;
    const linkToPartitions = (number: RecordNumber, names: readonly string[]): void => {
      for (const name of names)
        log.records.inferCause(number, nodes.get(name).partition?.number ?? NO_RECORD);
    };
    journal.on(records.autohealRequested, ({ timeUs, node, of }) => {
      this.request = { timeUs, node: journal.text(node), leader: journal.text(of) };
    });
    journal.on(records.autohealWinner, ({ timeUs, winner, losers }) => {
      if (rounds.length >= ROUNDS_MAX) rounds.shift();
      rounds.push({
        timeUs,
        winner: journal.text(winner),
        losers: journal.text(losers).split(' '),
        abortRecordNumber: NO_RECORD,
      });
      this.gaveUp = NO_RECORD;
    });
    journal.on(records.autohealAborted, ({ number, node }) => {
      const round = rounds.at(-1);
      if (round !== undefined) round.abortRecordNumber = number;
      this.gaveUp = number;
      linkToPartitions(number, [journal.text(node), ...(round?.losers ?? [])]);
    });
    journal.on(autohealStartOverdue, ({ node }) => {
      const restart = nodes.get(journal.text(node)).outages.all.findLast(({ how }) => how === 'autoheal');
      if (restart !== undefined) this.overdueRestarts.add(restart.number);
    });
    journal.on(records.autohealDenied, ({ number }) => {
      // A request that arrives while the losers restart is refused as a matter of course.
      if ([...nodes.all].some(({ outage }) => outage?.how === 'autoheal')) return;
      this.gaveUp = number;
      linkToPartitions(
        number,
        [...nodes.all].map(({ name }) => name),
      );
    });
    journal.on(records.outageBegan, ({ number, timeUs, node, kind }) => {
      const name = journal.text(node);
      if (journal.text(kind) === 'paused' && nodes.get(name).partialPartitionUs === timeUs)
        this.partialPauses.add(number);
      if (journal.text(kind) !== 'autoheal') return;
      const round = rounds.findLast(({ losers }) => losers.includes(name));
      if (round === undefined) return;
      this.roundsOfRestarts.set(number, round);
      // A loser may be restarted before it has noticed the partition itself.
      if (log.records.get(number)?.causes.length === 0)
        linkToPartitions(number, [round.winner, ...round.losers]);
      log.records.inferCause(number, round.abortRecordNumber);
    });
  }

  /** A replica learns from its group that it is no longer a member, or that another node leads, but not why. */
  private linkMirrors(): void {
    const { journal, log, nodes, peers, waits } = this;
    journal.on(records.contentErased, ({ number, leadership, ended }) => {
      if (ended === NO_RECORD) log.records.inferCause(number, leadership);
    });
    journal.on(records.replicaEnded, ({ number, node, kind, because }) => {
      if (because !== NO_RECORD) return;
      const name = journal.text(node);
      // A partition anywhere in the group can split it.
      const lost = peers.all.findLast(({ peer, untilUs }) => untilUs === Infinity && nodes.get(peer).isUp);
      const silence = waits.list('host', name).findLast((wait) => wait.kind === 'silence');
      const cause =
        lost ??
        (journal.text(kind) === 'outdated' ? silence?.record.causes[0] : undefined) ??
        // The link is back, but the sides have not merged.
        [nodes.get(name), ...nodes.all].find(({ partition }) => partition)?.partition;
      log.records.inferCause(number, cause?.number ?? NO_RECORD);
    });
  }
}
