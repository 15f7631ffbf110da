/** Finds out how far the clocks of nodes differ, from events that two nodes note in the same moment. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { SLOT_MS } from './activity.ts';
import type { TimedEvent } from './log-book.ts';

/** Two nodes that find each other note that within so much time. */
const togetherMs = 2_000;
/** Smaller differences are not worth a correction. */
const shiftLeastMs = 1_500;
/** A larger difference means a wrong time zone, or there are two different incidents. */
const clockErrorMaxMs = 15 * 60_000;
const zoneMaxMs = 14 * 3_600_000;
/** Time zones differ by whole quarters of an hour. */
const quarterMs = 15 * 60_000;
/** A clock with a wrong time zone can be wrong by so much besides. */
const errorInZoneMs = 2 * 60_000;
/** Enough pairs to see the difference, also in the logs of a cluster that loses its links all day. */
const momentsMax = 300;

const agreementMs = 500;

const mutual = new Set(['nodeup', 'rabbit_up']);

export interface ClockShifts {
  /** The node whose clock counts: most other nodes agree with this clock. Null without nodes. */
  readonly reference: string | null;
  /** The correction for the times of each node, in milliseconds. Nodes that agree with the reference are left out. */
  readonly shifts: ReadonlyMap<string, number>;
}

/** `covers`: whether the log of a node has lines before and after a moment. */
export function estimateClockShifts(
  events: readonly TimedEvent[],
  covers: (node: string, ms: number) => boolean,
): ClockShifts {
  const moments = new Map<string, number[]>();
  const nodes = new Set<string>();
  for (const { event, node, peer = '', atMs } of events) {
    nodes.add(node);
    if (!mutual.has(event)) continue;
    // While a node starts, other nodes can find the node several times. These events count as one moment.
    const its = getOrInsert(moments, `${event} ${node} ${peer}`, () => []);
    if (atMs - (its.at(-1) ?? -Infinity) > togetherMs) its.push(atMs);
  }
  /** How much later `a` noted events than `b`, for each event of `a` with each of `b`. */
  const differences = (a: string, b: string): readonly number[] => {
    const pairs = [...mutual].map((event) => {
      const ofA = (moments.get(`${event} ${a} ${b}`) ?? []).slice(-momentsMax);
      const ofB = (moments.get(`${event} ${b} ${a}`) ?? []).slice(-momentsMax);
      return ofA.flatMap((mine) =>
        ofB.map((other) => ({ ms: mine - other, isCovered: covers(b, mine) || covers(a, other) })),
      );
    });
    const slots = pairs.map((each) => new Set(each.map(({ ms }) => Math.round(ms / agreementMs))));
    // Two excerpts can show different moments. That is ruled out if one of them lacks a line that it should have, or
    // if both kinds of event differ by the same time.
    return pairs
      .flat()
      .filter(
        ({ ms, isCovered }) =>
          isCovered ||
          Math.abs(ms) < shiftLeastMs ||
          Math.abs(ms) > clockErrorMaxMs ||
          slots.every((each) => each.has(Math.round(ms / agreementMs))),
      )
      .map(({ ms }) => ms);
  };
  return estimateShifts([...nodes].toSorted(), differences);
}

/** Compares node after node with the nodes whose clocks are known, the surest comparison first. */
function estimateShifts(
  nodes: readonly string[],
  differences: (a: string, b: string) => readonly number[],
): ClockShifts {
  const agreeing = (node: string): number =>
    nodes.filter((other) => {
      if (other === node) return false;
      const { count, shiftMs } = findCommonest(differences(node, other));
      return count > 0 && Math.abs(shiftMs) < shiftLeastMs;
    }).length;
  const [first] = nodes.toSorted((a, b) => agreeing(b) - agreeing(a));
  const shifts = new Map<string, number>();
  /** Compares a node with all nodes whose shifts are known. */
  const compared = (node: string) => {
    const against = [...shifts].flatMap(([known, shiftMs]) =>
      differences(known, node).map((difference) => difference + shiftMs),
    );
    const agreeing = against.filter((difference) => Math.abs(difference) < shiftLeastMs).length;
    return { node, agreeing, ...findCommonest(against) };
  };
  const open = new Set(nodes);
  for (let next = first; next !== undefined;) {
    open.delete(next);
    if (!shifts.has(next)) shifts.set(next, 0);
    const [surest] = [...open].map(compared).toSorted((a, b) => b.count - a.count);
    if (surest !== undefined && isCredible(surest)) shifts.set(surest.node, surest.shiftMs);
    next = surest?.node;
  }
  // Whole slots of `Activity`, so that the lines of a node stay where its events are.
  const rounded = [...shifts].flatMap(([node, shiftMs]) => {
    const slots = Math.round(shiftMs / SLOT_MS);
    return slots === 0 ? [] : [[node, slots * SLOT_MS] as const];
  });
  return { reference: first ?? null, shifts: new Map(rounded) };
}

/** `count` pairs of events support the shift, and `agreeing` pairs need none. */
function isCredible({ shiftMs, count, agreeing }: Record<'shiftMs' | 'count' | 'agreeing', number>): boolean {
  if (Math.abs(shiftMs) < shiftLeastMs) return false;
  // Nodes that restart one after the other seem to agree at a wrong time, too.
  if (count <= 2 * agreeing) return false;
  // One pair of events may belong to two different moments. Only a whole time zone is believed from one pair.
  const isTimeZone = Math.abs(shiftMs) > clockErrorMaxMs && subtractZoneMs(shiftMs) <= togetherMs;
  return count > 1 || isTimeZone;
}

/** The difference that most pairs of events have in common, and their number. */
function findCommonest(differences: readonly number[]): { readonly count: number; readonly shiftMs: number } {
  const possible = differences.filter(isPossible).toSorted((a, b) => a - b);
  let best = { count: 0, shiftMs: 0 };
  let from = 0;
  for (let to = 0; to < possible.length; to++) {
    while (possible[to]! - possible[from]! > togetherMs) from++;
    const count = to - from + 1;
    const shiftMs = possible[from + (count >> 1)]!;
    if (count > best.count || (count === best.count && Math.abs(shiftMs) < Math.abs(best.shiftMs)))
      best = { count, shiftMs };
  }
  return best;
}

function isPossible(difference: number): boolean {
  const size = Math.abs(difference);
  return size <= clockErrorMaxMs || (size <= zoneMaxMs && subtractZoneMs(difference) <= errorInZoneMs);
}

/** The part of a difference that no time zone explains. */
function subtractZoneMs(difference: number): number {
  const rest = Math.abs(difference) % quarterMs;
  return Math.min(rest, quarterMs - rest);
}
