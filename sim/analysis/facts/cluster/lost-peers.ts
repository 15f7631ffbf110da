/** Tracks the periods in which a node had no connection to another node. */
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { nodedown, nodeup, type PeerLoss, rabbitDown, rabbitUp } from '../../../world/records/cluster.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { FactLog, LostPeer } from './fact.ts';
import type { Span } from './spans.ts';

/** The largest number of losses that are kept for a node. */
const LOST_PEERS_MAX = 1_000;

export class LostPeers {
  /** By the node that lost the peers, the latest loss last. */
  private readonly byNode = new Map<string, LostPeer[]>();

  constructor(
    private readonly journal: Journal,
    log: FactLog,
  ) {
    const text = (name: number): string => journal.text(name);
    const rabbitDowns = new Map<string, { readonly timeUs: number; readonly number: RecordNumber }>();
    journal.on(rabbitDown, ({ timeUs, number, node, peer }) =>
      rabbitDowns.set(`${node} ${peer}`, { timeUs, number }),
    );
    journal.on(nodedown, ({ timeUs, node, peer, reason, because }) => {
      const losses = getOrInsert(this.byNode, text(node), () => []);
      if (losses.length >= LOST_PEERS_MAX) losses.shift();
      const previousDown = rabbitDowns.get(`${node} ${peer}`);
      rabbitDowns.delete(`${node} ${peer}`);
      const isSameLoss =
        previousDown !== undefined &&
        text(reason) === 'net_tick_timeout' &&
        because !== NO_RECORD &&
        previousDown.number > because;
      losses.push(
        log.keep({
          kind: 'lost_peer',
          peer: text(peer),
          reason: text(reason) as PeerLoss,
          noticedUs: isSameLoss ? previousDown.timeUs : timeUs,
          fromUs: timeUs,
          untilUs: Infinity,
          ...log.named(timeUs, because, node),
        }),
      );
    });
    const isBack = (timeUs: number, node: string, peer: string): void => {
      const lost = this.byNode.get(node)?.findLast((each) => each.peer === peer);
      if (lost !== undefined) lost.untilUs = Math.min(lost.untilUs, timeUs);
    };
    // A paused node does not write that it sees its peers again. Later, one of them says that both are connected.
    for (const connected of [nodeup, rabbitUp])
      journal.on(connected, ({ timeUs, node, peer }) => {
        isBack(timeUs, text(node), text(peer));
        isBack(timeUs, text(peer), text(node));
      });
  }

  /** The losses of all nodes, in the order of their records. */
  get all(): readonly LostPeer[] {
    return [...this.byNode.values()].flat().toSorted((a, b) => a.number - b.number);
  }

  /** The losses of peers by this node that share some time with this period. */
  between(node: string, { fromUs, untilUs }: Span): readonly LostPeer[] {
    return (this.byNode.get(node) ?? []).filter((lost) => lost.fromUs < untilUs && lost.untilUs > fromUs);
  }

  /** The losses of peers that separated this node from other nodes at this time. */
  of(node: string, timeUs: number): readonly LostPeer[] {
    return (this.byNode.get(node) ?? []).filter((lost) => lost.timeUs <= timeUs && lost.untilUs >= timeUs);
  }

  /** The last loss of `peer` by `node`, if they were still apart at `sinceUs` or later; otherwise null. */
  findLatest(node: string, peer: string, sinceUs: number): LostPeer | null {
    const lost = this.byNode.get(node)?.findLast((each) => each.peer === peer);
    return lost !== undefined && lost.untilUs >= sinceUs ? lost : null;
  }

  /** The last loss of a peer by this node; null if there is none. */
  findLast(node: string): LostPeer | null {
    return this.byNode.get(node)?.at(-1) ?? null;
  }

  /**
   * The last loss of the node `peer` by any other node for a known reason; null if there is none. A connection that is
   * only opened again has no known reason.
   */
  lastOfPeer(peer: string): LostPeer | null {
    const losses = [...this.byNode.values()].flatMap(
      (list) => list.findLast((one) => one.peer === peer && one.because !== NO_RECORD) ?? [],
    );
    return losses.toSorted((a, b) => b.number - a.number)[0] ?? null;
  }

  /**
   * The loss of `peer` behind undelivered data that `node` sent at `sentUs`: the one of that time, or else the next.
   */
  behindSend(peer: string, node: string, sentUs: number): LostPeer | null {
    return this.byNode.get(node)?.find((lost) => lost.peer === peer && lost.untilUs > sentUs) ?? null;
  }

  /**
   * The number of the record in which this node (an interned name) last lost a peer, if that was at `sinceUs` or later;
   * otherwise `NO_RECORD`. Data that was under way to the peer was lost, too.
   */
  since(node: number, sinceUs: number): RecordNumber {
    const lost = this.findLast(this.journal.text(node));
    return lost !== null && sinceUs >= 0 && lost.timeUs >= sinceUs ? lost.number : NO_RECORD;
  }

  /**
   * The number of the loss that still separates this node (an interned name) from a peer; `NO_RECORD` if there is none.
   */
  lasting(node: number): RecordNumber {
    const lost = this.findLast(this.journal.text(node));
    return lost?.untilUs === Infinity ? lost.number : NO_RECORD;
  }
}
