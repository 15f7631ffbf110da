/** Merges the pieces of a wait, one for each recorded obstacle, into the few parts that an answer shows. */
import { SECOND_US } from '../../../time.ts';
import type { LocateSetting } from '../../../scenario/queries/setting-places.ts';
import { measureOverlapUs } from '../../facts/cluster/spans.ts';
import { LONG_WAIT_US, SHORT_WAIT_US } from '../../facts/messages/accounts.ts';
import type { LaneWait } from '../../result/lanes.ts';
import type { WaitDivision, WaitPart } from '../../result/wait-parts.ts';
import {
  createEnding,
  extendEnding,
  identifyEnding,
  isRepair,
  isTimeout,
  type WaitEnding,
} from '../evidence/wait-ending.ts';
import { follows, measureSpansUs } from '../waits/obstacles/obstacle.ts';
import type { ResolvedPiece } from './wait-explainer.ts';

/** Pieces that are shorter than this share of their wait are merged with their neighbours. */
export const PART_SHARE_MIN = 0.1;
/** A part only cites a timer that ran for at least this share of it. */
const TIMER_SHARE_MIN = 1 / 3;
/** A shorter remainder at the end of a wait, such as a reconnect, is added to the part before it. */
const REST_US = 1.5 * SECOND_US;
/** A shorter piece is not counted as a round, because it only ended together with the one before it. */
const ROUND_MIN_US = SECOND_US / 10;

/**
 * Endings that can repeat, so that their rounds are counted. Other equal endings are stages of one thing, such as a
 * boot.
 */
const REPEATABLE: ReadonlySet<WaitEnding['kind']> = new Set([
  'reconnect_delay',
  'connect_timeout',
  'connect_failed',
  'retry_delay',
  'batch_timeout',
  'watchdog',
  'heartbeat_timeout',
  'call_timeout',
  'fsync_done',
  'alarm_cleared',
]);

/** A piece with the event that ended it. The ending is `unknown` if no record shows it. */
type EndedPiece = ResolvedPiece & { readonly ending: WaitEnding };

/** A part of a wait, with the event that ended it in place of a sentence. */
export interface TracedWaitPart extends Omit<WaitPart, 'text'> {
  readonly ending: WaitEnding;
}

export function joinPieces(
  pieces: readonly ResolvedPiece[],
  end: LaneWait['end'],
  locate: LocateSetting,
): WaitDivision<TracedWaitPart> {
  const ended = joinAlike(endPieces(pieces, end));
  const recordedUs = measureSpansUs(ended.filter(({ ending }) => ending.kind !== 'unknown'));
  const parts = joinUnknown(mergeSmall(ended, PART_SHARE_MIN * measureSpansUs(pieces))).map(
    (part): TracedWaitPart => {
      const { fromUs, untilUs, ending, step, upstream } = part;
      return {
        from: fromUs / SECOND_US,
        until: untilUs / SECOND_US,
        kind: ending.kind,
        ...((ending.isPlanned || ending.kind === 'successor_started') && { is_planned: true }),
        ...(ending.rounds !== undefined && { rounds: ending.rounds }),
        ...(upstream !== undefined && { behind: upstream }),
        ending,
        settings: listDecidingTimers(part)
          .map(locate)
          .filter(({ value }) => value !== ''),
        ...(step &&
          ending.kind !== 'unknown' && { fault: { line: step.line, time: step.timeUs / SECOND_US } }),
      };
    },
  );
  return { parts, recorded_seconds: recordedUs / SECOND_US };
}

/**
 * Gives each piece its ending. A piece is merged into the next if its obstacle lasts, or if it is brief and
 * unexplained.
 */
function endPieces(pieces: readonly ResolvedPiece[], end: LaneWait['end']): readonly EndedPiece[] {
  const ended: EndedPiece[] = [];
  for (const each of pieces.toReversed().flatMap(splitAtTimer)) {
    const next = ended.at(-1);
    const isIdle = end !== 'recovered' && next !== undefined && isIdleRepair(each, ended[0]!);
    const piece = isIdle ? { ...each, ending: undefined } : each;
    const goesOn = piece.reason !== null && piece.ending === undefined && next !== undefined;
    const isMoment = next !== undefined && piece.reason === null && follows(piece.untilUs, piece.fromUs);
    // The events between an idle repair and the last piece are brief, and must not take over its time.
    const mayJoin = goesOn && (!isIdle || ended.length === 1);
    if (isMoment || (mayJoin && accountsFor(next, piece)))
      ended[ended.length - 1] = { ...next, fromUs: piece.fromUs };
    else if (goesOn || (end === 'recovered' && isLeftBehind(piece, pieces[0]!)))
      ended.push(endWithReason(piece));
    else {
      const ending = findEnding(piece, next === undefined ? end : 'recovered');
      ended.push({ ...piece, ending: ending.kind === 'no_heartbeat' ? ending : { timer: piece, ...ending } });
    }
  }
  return ended.toReversed();
}

/** A repair has freed nothing if the work then waits long and in vain, and no other fault is to blame for that. */
function isIdleRepair({ ending, step, untilUs }: ResolvedPiece, last: EndedPiece): boolean {
  if (ending === undefined || !isRepair(ending) || last.fromUs - untilUs >= LONG_WAIT_US) return false;
  return (last.step === null || last.step === step) && measureSpansUs([last]) >= LONG_WAIT_US;
}

/**
 * True if the work resumed although its obstacle lasted, as a consumer does that leaves one side of a split-brain. An
 * obstacle that is older than the wait does not count, because the work had gone on despite it.
 */
function isLeftBehind({ ending, reason }: ResolvedPiece, first: ResolvedPiece): boolean {
  return ending === undefined && reason !== null && reason.timeUs >= first.fromUs - SHORT_WAIT_US;
}

/** True if the piece's fault came so long after this time that it cannot stand for the wait since then. */
function hasLaterFault({ step }: ResolvedPiece, fromUs: number): boolean {
  return step !== null && step.timeUs - fromUs >= LONG_WAIT_US;
}

/** Splits off the time before a piece's timer was started. The later piece comes first. */
function splitAtTimer(piece: ResolvedPiece): readonly ResolvedPiece[] {
  const { ending, fromUs, untilUs } = piece;
  const startUs = ending && isTimeout(ending) ? (ending.timer?.fromUs ?? fromUs) : fromUs;
  if (startUs - fromUs < REST_US || startUs >= untilUs) return [piece];
  return [
    { ...piece, fromUs: startUs },
    { ...piece, untilUs: startUs, ending: undefined },
  ];
}

/** True if what ended `next` also explains the piece before it: its timer was already running, or it has that fault. */
function accountsFor(next: EndedPiece, piece: ResolvedPiece): boolean {
  if (next.reason === null || hasLaterFault(next, piece.fromUs)) return false;
  if (isTimeout(next.ending)) return next.ending.timer!.fromUs - piece.fromUs < REST_US;
  return next.step === piece.step || measureSpansUs([piece]) < LONG_WAIT_US;
}

/** Gives an ending to a piece of a wait that no event ended: its reason, if it has one. */
function endWithReason(piece: ResolvedPiece): EndedPiece {
  const ending = piece.reason
    ? { ...createEnding('obstacle', []), before: piece.reason }
    : createEnding('unknown', []);
  return { ...piece, ending };
}

function findEnding({ reason, ending }: ResolvedPiece, end: LaneWait['end']): WaitEnding {
  if (reason === null) return createEnding('unknown', []);
  // The earlier reason is added, because the freeze does not say what the work had waited for until then.
  if (ending?.kind === 'client_frozen') return extendEnding(ending, { before: reason });
  if (end === 'recovered') return ending ?? createEnding('unknown', []);
  if (end === 'cut_short') return ending && isTimeout(ending) ? ending : createEnding('traffic_ended', []);
  const disabled =
    reason.kind === 'wait_silence' ? reason.record!.settings.filter(({ value }) => value === '0s') : [];
  return disabled.length > 0 ? createEnding('no_heartbeat', [], disabled) : createEnding('run_ended', []);
}

/** Merges neighbouring pieces with the same ending, such as attempts to connect, and counts their rounds. */
function joinAlike(pieces: readonly EndedPiece[]): readonly EndedPiece[] {
  const runs: EndedPiece[][] = [];
  for (const piece of pieces) {
    const last = runs.at(-1);
    if (last && endAlike(last.at(-1)!, piece)) last.push(piece);
    else runs.push([piece]);
  }
  return runs.map((run) => {
    const [first, last] = [run[0]!, run.at(-1)!];
    // Pieces that end at about the same time are not rounds, because one event can end several obstacles.
    const isRepeated = !follows(last.untilUs, first.untilUs) && REPEATABLE.has(last.ending.kind);
    const rounds = run.filter((piece) => measureSpansUs([piece]) >= ROUND_MIN_US).length;
    const [beginsClosed, ...laterClosed] = run.map(({ reason }) => reason?.kind === 'wait_reopen');
    const wasChannelClosed = !beginsClosed && laterClosed.includes(true);
    const leadingPiece = isRepeated
      ? { ...last, ending: extendEnding(last.ending, { rounds: Math.max(2, rounds), wasChannelClosed }) }
      : first;
    return { ...leadingPiece, fromUs: first.fromUs, untilUs: last.untilUs };
  });
}

/** The ends of two faults are different events, even if they have the same words. */
function endAlike(before: EndedPiece, piece: EndedPiece): boolean {
  const isOtherRepair =
    isRepair(piece.ending) && before.step !== piece.step && !follows(before.untilUs, piece.untilUs);
  return !isOtherRepair && identifyEnding(before.ending) === identifyEnding(piece.ending);
}

function joinUnknown(parts: readonly EndedPiece[]): readonly EndedPiece[] {
  const joined: EndedPiece[] = [];
  for (const part of parts) {
    const isAlike = part.ending.kind === 'unknown' && joined.at(-1)?.ending.kind === 'unknown';
    joined.push(isAlike ? { ...part, fromUs: joined.pop()!.fromUs } : part);
  }
  return joined;
}

function listDecidingTimers(part: EndedPiece): WaitEnding['settings'] {
  const { timer = part, settings } = part.ending;
  return measureOverlapUs(timer, part) >= TIMER_SHARE_MIN * measureSpansUs([part])
    ? settings.slice(0, 1)
    : [];
}

/**
 * Adds small pieces to the next large one, so that each part still ends when its text says. Small pieces that are long
 * enough together form a part of their own, and so do those that would make a timer or a fault seem longer than it is.
 */
function mergeSmall(pieces: readonly EndedPiece[], leastUs: number): readonly EndedPiece[] {
  const parts: EndedPiece[] = [];
  let small: EndedPiece[] = [];
  for (const piece of pieces) {
    if (measureSpansUs([piece]) < leastUs) {
      small.push(piece);
      continue;
    }
    if (measureSpansUs(small) >= leastUs || inflates(small, piece, pieces[0]!))
      parts.push(...divideSmall(small.splice(0), pieces[0]!));
    parts.push({ ...piece, fromUs: small[0]?.fromUs ?? piece.fromUs });
    small = [];
  }
  if (small.length === 0) return parts;
  const rest = joinSmall(small);
  const last = parts.at(-1);
  if (last === undefined || measureSpansUs([rest]) >= REST_US)
    return [...parts, ...divideSmall(small, pieces[0]!)];
  const { ending } = rest.ending.kind === 'run_ended' ? rest : last;
  return [...parts.slice(0, -1), { ...last, untilUs: rest.untilUs, ending }];
}

/**
 * True if the pieces before `piece` would noticeably prolong its timeout, or began long before its fault. An
 * unexplained first piece does not count, because a wait begins with the last success, a turn before the work stops.
 */
function inflates(before: readonly EndedPiece[], piece: EndedPiece, first: EndedPiece): boolean {
  const counted = before.filter((each) => each !== first || each.reason !== null);
  if (counted.length > 0 && hasLaterFault(piece, counted[0]!.fromUs)) return true;
  return isTimeout(piece.ending) && measureSpansUs(counted) >= REST_US;
}

/** One part for these small pieces, or two if they end with a timer or a fault that covers only some of them. */
function divideSmall(pieces: readonly EndedPiece[], first: EndedPiece): readonly EndedPiece[] {
  const last = findLastKnown(pieces);
  const before = pieces.slice(0, pieces.indexOf(last));
  if (!inflates(before, last, first)) return [joinSmall(pieces)];
  const lastExplained = findLastKnown(before);
  const [longest] = before.toSorted((a, b) => measureSpansUs([b]) - measureSpansUs([a]));
  const isMixed = inflates(before.slice(0, before.indexOf(lastExplained)), lastExplained, first);
  return [
    joinSmall(before, isMixed ? endWithReason(longest!) : lastExplained),
    { ...last, untilUs: pieces.at(-1)!.untilUs },
  ];
}

function joinSmall(pieces: readonly EndedPiece[], model = findLastKnown(pieces)): EndedPiece {
  return { ...model, fromUs: pieces[0]!.fromUs, untilUs: pieces.at(-1)!.untilUs };
}

/** The last of these small pieces that has a known ending, or an unknown one if most time is unexplained. */
function findLastKnown(pieces: readonly EndedPiece[]): EndedPiece {
  const endUs = pieces.at(-1)!.untilUs;
  const explainedPieces = pieces.filter(
    ({ ending, fromUs }, nth) => ending.kind !== 'unknown' && (nth === 0 || endUs - fromUs >= REST_US),
  );
  return 2 * measureSpansUs(explainedPieces) > measureSpansUs(pieces)
    ? explainedPieces.at(-1)!
    : (pieces.findLast(({ ending }) => ending.kind === 'unknown') ?? pieces.at(-1)!);
}
