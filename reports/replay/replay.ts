/**
 * The replay of a run: the cluster over time. Every picture is a function of this data and a moment (`frame.ts`), be it
 * on a page, in an exported still or in the animation of the manual.
 */
import { formatMoment } from '../../sim/text/phrases.ts';
import type {
  ClientLane,
  ClientWaitSpan,
  NodeSpan,
  TimelineKind,
} from '../../sim/output/report-data/format/run-report.ts';
import type { NodeState } from '../../sim/analysis/result/result.ts';
import type { NodeCondition } from './node-conditions.ts';
import type { StoredVocabulary } from '../../sim/analysis/result/dialects.ts';

export interface ReplaySpan {
  readonly fromUs: number;
  readonly toUs: number;
}

/** A number of messages on a node: all, those that will be lost there, and those that will be delivered twice. */
export type PileEntry = readonly [fromUs: number, messages: number, toBeLost: number, toBeDuplicated: number];

/** A burst of messages that a node lost, up to `atUs`. The picture then lets them fall for `fallsUs`. */
export interface ReplayLoss {
  readonly atUs: number;
  readonly messages: number;
  readonly fallsUs: number;
  /** For a burst that takes time: how many of the messages went at each moment. */
  readonly steps?: readonly (readonly [atUs: number, messages: number])[];
}

/**
 * The role of a node in the queues. `none`: the node has no replica. `voter`: its quorum queue has a majority,
 * but no leader yet. `no_majority`: the node cannot reach a majority. `no_leader`: its queue has no leader.
 */
export type ShownRole =
  | 'leader'
  | 'stale_leader'
  | 'replica'
  | 'voter'
  | 'no_majority'
  | 'no_leader'
  | 'none';

/** A node, or several nodes with the same fate, which are one box of the picture. */
export interface ReplayNode {
  readonly name: string;
  readonly nodes: readonly string[];
  /** The side of the picture: 0 is left. */
  readonly side: 0 | 1;
  readonly states: readonly (readonly [fromUs: number, state: NodeState])[];
  readonly roles: readonly (readonly [fromUs: number, role: ShownRole])[];
  readonly leads: readonly ReplaySpan[];
  readonly losses: readonly ReplayLoss[];
  readonly zone: string | null;
  readonly zoneName?: string;
  readonly conditions: readonly NodeCondition[];
  readonly pile: readonly PileEntry[];
}

export interface ReplayLink {
  /** Places of the two nodes in the list of nodes. */
  readonly between: readonly [number, number];
  readonly cuts: readonly ReplaySpan[];
}

/** A workload, or a group of `size` workloads. */
export interface ReplayClient extends Pick<ClientLane, 'name' | 'kind' | 'connections'>, StoredVocabulary {
  readonly size: number;
  /** The boxes that a partition separates from it. */
  readonly cuts: readonly NodeSpan[];
  /** When it is on the smaller side of a partition. */
  readonly isolations: readonly ReplaySpan[];
  readonly waits: readonly ClientWaitSpan[];
  readonly impacts: readonly (readonly [fromUs: number, messages: number, kind: TimelineKind])[];
}

export interface ReplayProxy {
  readonly name: string;
  /** What is wrong from each moment on, such as `skips rabbit1`; empty if nothing is. */
  readonly states: readonly (readonly [fromUs: number, problem: string])[];
}

export interface ReplayStill {
  readonly atUs: number;
  /** The name of the picture on its button, such as `Before`. */
  readonly name: string;
}

/** A part of the run with the time that the replay takes for it, so that the replay is slow where things happen. */
export interface ReplayPart extends ReplaySpan {
  readonly seconds: number;
}

export interface Replay {
  readonly endUs: number;
  /** The queues that the picture shows. */
  readonly queues: readonly string[];
  /** The same in words, such as `Queue "orders"`. */
  readonly subject: string;
  /** What the replicas of these queues are called. */
  readonly replicaWord: string;
  readonly nodes: readonly ReplayNode[];
  readonly links: readonly ReplayLink[];
  readonly clients: readonly ReplayClient[];
  readonly proxies: readonly ReplayProxy[];
  /** The times within wait spans at which their clients wait. */
  readonly waits: readonly ReplaySpan[];
  /** The key events. */
  readonly captions: readonly (readonly [fromUs: number, words: string])[];
  /** Up to three pictures that summarise the run. */
  readonly stills: readonly ReplayStill[];
  /** The moment with which the page begins: that of one of the stills. */
  readonly worstUs: number;
  readonly parts: readonly ReplayPart[];
}

/** The last entry that is not later than this moment; the first one before all of them. */
export function findEntryAt<Entry extends readonly [number, ...unknown[]]>(
  entries: readonly Entry[],
  us: number,
): Entry | undefined {
  let from = 0;
  let to = entries.length;
  while (from < to) {
    const middle = (from + to) >> 1;
    if (entries[middle]![0] > us) to = middle;
    else from = middle + 1;
  }
  return entries[Math.max(0, from - 1)];
}

export function isWithin(ranges: readonly ReplaySpan[], us: number): boolean {
  return ranges.some(({ fromUs, toUs }) => us >= fromUs && us < toUs);
}

/** The last key event until a moment. It stays until the next one, so it names its time if that differs. */
export function findCaption({ captions }: Pick<Replay, 'captions'>, us: number): string {
  const caption = captions.findLast(([fromUs]) => fromUs <= us);
  if (caption === undefined) return 'No key event yet';
  const [own, now] = [caption[0], us].map((each) => formatMoment(each / 1_000_000));
  return own === now ? caption[1] : `Key event at ${own}: ${caption[1]}`;
}
