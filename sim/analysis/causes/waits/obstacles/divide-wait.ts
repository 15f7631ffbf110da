/**
 * Divides a wait into consecutive pieces, each with the path of obstacles that held up the work. For example:
 *
 *   the channel waits for rabbit3 to confirm    20 s ───────────────── 89 s
 *     rabbit1 gets no response from rabbit3     20 s ───────────────── 89 s    ended by a net tick timeout
 *   the client waits to reconnect                                      89 s ─ 94 s
 *
 * A piece goes to the obstacle that lasts longest from its beginning, since the work could not have resumed sooner. So
 * a fault that comes and goes meanwhile gets no piece. The obstacles behind the chosen one divide its piece in turn.
 */
import { measureOverlapUs, type Span } from '../../../facts/cluster/spans.ts';
import { LONG_WAIT_US, SHORT_WAIT_US } from '../../../facts/messages/accounts.ts';
import type { WaitEnding } from '../../evidence/wait-ending.ts';
import { follows, intersect, type WaitObstacle } from './obstacle.ts';

/** An obstacle, and the period in which it held up the work. */
export interface PathStep {
  readonly obstacle: WaitObstacle;
  readonly period: Span;
}

export interface WaitPiece extends Span {
  /** The obstacles from the client to the deepest one. Empty if no record shows what held up the work. */
  readonly path: readonly PathStep[];
  /** What ended the piece. Absent if its obstacles lasted beyond it. */
  readonly ending?: WaitEnding | undefined;
}

/** Lists the obstacles at one distance from the client. Of two that hold for the same time, the first is chosen. */
export type ObstacleTier = () => readonly WaitObstacle[];

/** One span of an obstacle, clipped to the spans of the obstacles that led to it. `route` ends with the obstacle. */
interface ObstacleSpan extends Span {
  readonly route: readonly WaitObstacle[];
  /** The end of the span before it was clipped. */
  readonly ownEndUs: number;
}

/** Limits the length of a path, because obstacles can wait for each other, as a queue and its declaring channel do. */
const DEPTH_MAX = 12;
/** Obstacles that begin within this time count as simultaneous, as the effects of one fault are. */
const SIMULTANEOUS_US = 100_000;

/**
 * Divides the period. A farther tier only gets the time that the nearer ones leave. If the work `hasResumed` at the
 * end, obstacles that lasted beyond that are tried last, because they cannot have decided the length of the wait.
 */
export function divideWait(
  tiers: readonly ObstacleTier[],
  period: Span,
  hasResumed = false,
): readonly WaitPiece[] {
  const listed = tiers.map((tier) => {
    let spans: readonly ObstacleSpan[] | undefined;
    return () => (spans ??= listExplained(tier(), { fromUs: -Infinity, untilUs: Infinity }, period, []));
  });
  const outlasts = ({ untilUs }: Span): boolean => hasResumed && untilUs > period.untilUs + SHORT_WAIT_US;
  // An upstream obstacle that began before the wait and outlasts it is ignored, because messages from other workloads
  // kept coming despite it.
  const isBackground = ({ route, fromUs }: ObstacleSpan): boolean =>
    route.some(({ upstream }) => upstream !== undefined) && fromUs < period.fromUs - 2 * SHORT_WAIT_US;
  const choices = [
    ...listed.map((list) => () => list().filter((span) => !outlasts(span))),
    ...listed.map((list) => () => list().filter((span) => outlasts(span) && !isBackground(span))),
  ];
  return cover(choices, period, []);
}

/** The spans of the obstacles. One without `explain` is replaced by the obstacles behind it. */
function listExplained(
  obstacles: readonly WaitObstacle[],
  limit: Span,
  period: Span,
  route: readonly WaitObstacle[],
): readonly ObstacleSpan[] {
  return listSpans(obstacles, limit, period, route).flatMap((span) => {
    const { explain, listBehind } = span.route.at(-1)!;
    if (explain !== undefined) return span;
    if (listBehind === undefined || route.length >= DEPTH_MAX) return [];
    return listExplained(listBehind(intersect(span, period)), span, period, span.route);
  });
}

function listSpans(
  obstacles: readonly WaitObstacle[],
  limit: Span,
  period: Span,
  route: readonly WaitObstacle[],
): readonly ObstacleSpan[] {
  return obstacles.flatMap((obstacle) =>
    obstacle.spans
      .map((span) => ({ route: [...route, obstacle], ownEndUs: span.untilUs, ...intersect(span, limit) }))
      .filter((span) => measureOverlapUs(span, period) > 0),
  );
}

/** Covers the period with pieces. Time that no obstacle covers becomes a piece whose path is just `path`. */
function cover(
  choices: readonly (() => readonly ObstacleSpan[])[],
  period: Span,
  path: readonly PathStep[],
): readonly WaitPiece[] {
  const pieces: WaitPiece[] = [];
  for (let fromUs = period.fromUs; fromUs < period.untilUs;) {
    const chosen = choose(choices, { fromUs, untilUs: period.untilUs });
    if (chosen === undefined) {
      const nextUs = findNextUs(choices, { fromUs, untilUs: period.untilUs });
      pieces.push(createPiece({ fromUs, untilUs: nextUs }, path));
      fromUs = nextUs;
      continue;
    }
    const successor = findSuccessor(choices, chosen, { fromUs, untilUs: period.untilUs });
    const pieceSpan = { fromUs, untilUs: Math.min(successor?.fromUs ?? chosen.untilUs, period.untilUs) };
    const held = intersect(chosen, pieceSpan);
    const longer = [...path, ...chosen.route.map((obstacle) => ({ obstacle, period: held }))];
    const { listBehind } = chosen.route.at(-1)!;
    const behind = listBehind && longer.length < DEPTH_MAX ? listSpans(listBehind(held), held, held, []) : [];
    pieces.push(...cover([() => behind], pieceSpan, longer));
    const ending = successor?.route.at(-1)!.beginning;
    if (ending !== undefined) pieces.push({ ...pieces.pop()!, ending });
    fromUs = pieceSpan.untilUs;
  }
  return absorbMoments(pieces, path.length);
}

/** Of the obstacles that hold from the start of the period, the longest in the nearest tier that has any. */
function choose(choices: readonly (() => readonly ObstacleSpan[])[], period: Span): ObstacleSpan | undefined {
  for (const list of choices) {
    const holding = list().filter((span) => holdsFrom(span, period));
    if (holding.length === 0) continue;
    const findEndUs = ({ untilUs }: Span): number => Math.min(untilUs, period.untilUs);
    const endUs = Math.max(...holding.map(findEndUs));
    const longest = holding.filter(
      (span) => endUs - findEndUs(span) <= Math.min(SHORT_WAIT_US, (endUs - period.fromUs) / 2),
    );
    const ending = longest.filter((span) => follows(findEndUs(span), span.ownEndUs));
    if (ending.length === 0) return longest[0];
    // The one that began first wins, because a later one found the work waiting already.
    const firstUs = Math.max(period.fromUs, Math.min(...ending.map(({ fromUs }) => fromUs)));
    return ending.find(({ fromUs }) => fromUs <= firstUs + SIMULTANEOUS_US);
  }
  return undefined;
}

/**
 * The obstacle that takes over from `chosen`: it begins meanwhile, outlasts it, and either is of a nearer tier or stops
 * the work altogether. The end of `chosen` then freed nothing, so its piece ends where the successor begins.
 */
function findSuccessor(
  choices: readonly (() => readonly ObstacleSpan[])[],
  chosen: ObstacleSpan,
  period: Span,
): ObstacleSpan | undefined {
  const tier = choices.findIndex((list) => list().includes(chosen));
  const endUs = Math.min(chosen.untilUs, period.untilUs);
  return choices
    .slice(0, tier + 1)
    .flatMap((list, nth) => list().filter(({ route }) => nth < tier || route.at(-1)!.beginning))
    .filter(({ fromUs }) => fromUs > period.fromUs && fromUs < endUs)
    .filter(({ route, fromUs, untilUs }) =>
      route.at(-1)!.beginning
        ? untilUs + 2 * SHORT_WAIT_US >= chosen.untilUs && untilUs - fromUs >= LONG_WAIT_US
        : untilUs > chosen.untilUs + LONG_WAIT_US,
    )
    .toSorted((a, b) => a.fromUs - b.fromUs)[0];
}

function holdsFrom(span: Span, period: Span): boolean {
  return span.fromUs <= period.fromUs + SHORT_WAIT_US && measureOverlapUs(span, period) > 0;
}

function findNextUs(choices: readonly (() => readonly ObstacleSpan[])[], { fromUs, untilUs }: Span): number {
  return choices
    .flatMap((list) => list())
    .reduce((nextUs, span) => (span.fromUs > fromUs ? Math.min(nextUs, span.fromUs) : nextUs), untilUs);
}

function createPiece(span: Span, path: readonly PathStep[]): WaitPiece {
  for (const { obstacle } of path.toReversed()) {
    const ending = obstacle.findEnding?.(span.untilUs);
    if (ending !== undefined) return { ...span, path, ending };
    // A timer that expires while a fault lasts has freed nothing.
    if (obstacle.isConcurrent) break;
  }
  return { ...span, path };
}

/** Adds an unexplained last moment to the piece before it, because work needs a moment to resume after an obstacle. */
function absorbMoments(pieces: readonly WaitPiece[], depth: number): readonly WaitPiece[] {
  const [before, last] = [pieces.at(-2), pieces.at(-1)];
  if (before === undefined || last!.path.length > depth || !follows(last!.untilUs, last!.fromUs))
    return pieces;
  return [
    ...pieces.slice(0, -2),
    { ...before, untilUs: last!.untilUs, ending: before.ending ?? last!.ending },
  ];
}
