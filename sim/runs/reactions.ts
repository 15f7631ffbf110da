/**
 * Until a fault ends, a run is the same for every length. So one long run of a seed shows when the cluster reacts, and
 * the ends that can differ lie between those reactions.
 */
import { groupBy } from '../kernel/get-or-insert.ts';
import type { TimelineEvent } from '../analysis/result/result.ts';

/** The time between two reactions, in seconds since the fault began. */
export interface ReactionGap {
  readonly seed: number;
  readonly fromS: number;
  readonly untilS: number;
  /** The kinds of reactions so far, sorted. Gaps that agree in them are alike, whatever their seeds. */
  readonly state: readonly string[];
  /** The reactions so far to nodes that have not reacted to any peer themselves. */
  readonly oneSided: number;
}

export interface AimedEnd {
  readonly seed: number;
  readonly lengthS: number;
}

/** Events that follow each other more quickly are steps of one reaction. */
const GAP_MIN_S = 0.3;
/** How far ends reach before the first reaction and beyond the last. */
const MARGIN_S = 2;
/** The middle of a gap, and on later visits to its state just before and just after a reaction. */
const GAP_SHARES = [0.5, 0.85, 0.15];
/** Fates of messages are no reactions, and an election also appears as `queue_promoted`. */
const IGNORED: ReadonlySet<string> = new Set(['message_lost', 'message_duplicated', 'leader_elected']);
const RETREATS: ReadonlySet<string> = new Set(['node_paused', 'node_stopped', 'node_killed']);

/** The gaps of one run, whose fault began at `atS` and lasted `lastsS`. Empty if nothing reacted. */
export function listReactionGaps(
  timeline: readonly TimelineEvent[],
  { seed, atS, lastsS }: { readonly seed: number; readonly atS: number; readonly lastsS: number },
): readonly ReactionGap[] {
  const firsts = new Map<string, TimelineEvent>();
  for (const entry of timeline) {
    const { time, event, node, peer } = entry;
    // A retry is no new reaction, and neither is the same one for a further queue or client.
    const key = JSON.stringify([event, node, peer]);
    if (time >= atS && time < atS + lastsS && !IGNORED.has(event) && !firsts.has(key))
      firsts.set(key, { ...entry, time: time - atS });
  }
  const reactions = [...firsts.values()];
  const gaps: ReactionGap[] = [];
  const state = new Set<string>();
  let fromS = Math.max(0, (reactions[0]?.time ?? 0) - MARGIN_S);
  const ofPeers: { readonly node: unknown; readonly peer: unknown }[] = [];
  const closeGap = (untilS: number): void => {
    if (untilS - fromS < GAP_MIN_S) return;
    const oneSided = ofPeers.filter(({ peer }) => !ofPeers.some(({ node }) => node === peer)).length;
    gaps.push({ seed, fromS, untilS, state: [...state].toSorted(), oneSided });
  };
  for (const { event, time, node, peer } of reactions) {
    closeGap(time);
    state.add(event);
    if (peer !== undefined) ofPeers.push({ node, peer });
    fromS = time;
  }
  if (reactions.length > 0) closeGap(fromS + MARGIN_S);
  return gaps;
}

/** Ranks a gap: lower numbers come first, and later ones break ties. Null rules it out. */
type GapRanking = (gap: ReactionGap) => readonly number[] | null;

/** At most one end in each gap, the most telling first. Several aims take turns, so any prefix has some of each. */
export function* aimEnds(gaps: readonly ReactionGap[], endsPerSeed: number): Generator<AimedEnd> {
  const bySeed = groupBy(gaps, ({ seed }) => seed);
  const ends = new Map<number, number>();
  const visits = new Map<string, number>();
  const countVisits = ({ state }: ReactionGap): number => visits.get(state.join()) ?? 0;
  // An old leader that has noticed nothing still confirms messages, although the others have moved on without it.
  const earlyFailover: GapRanking = (gap) =>
    mayHaveTwoLeaders(gap) ? [-gap.oneSided, gap.state.length, -measureGap(gap)] : null;
  const longRivalry: GapRanking = (gap) => (mayHaveTwoLeaders(gap) ? [-measureGap(gap)] : null);
  // TCP backs off, so the first reaction can still come after the end, and is then the only one.
  const loneReaction: GapRanking = ({ seed, state }) =>
    state.length === 0 ? [bySeed.get(seed)!.find(mayHaveTwoLeaders)?.state.length ?? Infinity] : null;
  const newState: GapRanking = (gap) => [countVisits(gap), -measureGap(gap)];
  // Few seeds fail over early, so that aim chooses twice before the others use them up.
  const turns = [earlyFailover, earlyFailover, longRivalry, loneReaction, newState];
  for (let open = gaps, turn = 0; open.length > 0; turn++) {
    const gap = findBestGap(open, turns[turn % turns.length]!) ?? findBestGap(open, newState)!;
    const { seed } = gap;
    yield { seed, lengthS: placeEnd(gap, GAP_SHARES[countVisits(gap) % GAP_SHARES.length]!) };
    visits.set(gap.state.join(), countVisits(gap) + 1);
    ends.set(seed, (ends.get(seed) ?? 0) + 1);
    open = open.filter((each) => (ends.get(seed) === endsPerSeed ? each.seed !== seed : each !== gap));
  }
}

function findBestGap(gaps: readonly ReactionGap[], rank: GapRanking): ReactionGap | undefined {
  let best: { readonly gap: ReactionGap; readonly ranks: readonly number[] } | undefined;
  for (const gap of gaps) {
    const ranks = rank(gap);
    if (ranks === null) continue;
    const nth = ranks.findIndex((value, at) => value !== best?.ranks[at]);
    if (best === undefined || (nth !== -1 && ranks[nth]! < best.ranks[nth]!)) best = { gap, ranks };
  }
  return best?.gap;
}

/** A queue has a new leader, and no node has stepped back yet. */
function mayHaveTwoLeaders({ state }: ReactionGap): boolean {
  return state.includes('queue_promoted') && !state.some((event) => RETREATS.has(event));
}

function measureGap({ fromS, untilS }: ReactionGap): number {
  return untilS - fromS;
}

/** A whole second where the gap has room for that, and otherwise a tenth. */
function placeEnd(gap: ReactionGap, share: number): number {
  const exactS = gap.fromS + share * measureGap(gap);
  const wholeS = Math.round(exactS);
  const isInside = Math.min(wholeS - gap.fromS, gap.untilS - wholeS) >= GAP_MIN_S;
  return isInside ? wholeS : (share < 0.5 ? Math.ceil : Math.floor)(exactS * 10) / 10;
}
