/** Supplies a causal chain with the obstacles that a client had to wait for, each with its reason. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { Span } from '../../facts/cluster/spans.ts';
import { LONG_WAIT_US, SHORT_WAIT_US } from '../../facts/messages/accounts.ts';
import { type Reason, listRecords } from '../evidence/explanation.ts';
import { findStep } from '../evidence/trace.ts';
import { createEnding, findTimerNode, type WaitEnding } from '../evidence/wait-ending.ts';
import type { WaitReason } from '../evidence/wait-reason.ts';
import { follows, type HeldPeriod, intersect, measureSpansUs } from '../waits/obstacles/obstacle.ts';
import type { ExplainedPiece, Obstacles } from '../waits/obstacles/obstacles.ts';
import { resolveReason } from '../waits/resolve-reason.ts';

/** The timers after which a client gives up a connection, or opens the next one. */
const CONNECTION_TIMERS: ReadonlySet<WaitEnding['kind']> = new Set([
  'heartbeat_timeout',
  'proxy_idle_timeout',
  'connect_timeout',
  'reconnect_delay',
]);

export interface ResolvedPiece extends Omit<ExplainedPiece, 'reason'> {
  readonly reason: Reason | null;
}

export class WaitExplainer {
  constructor(
    private readonly history: History,
    private readonly obstacles: Obstacles,
  ) {}

  divide(period: HeldPeriod): readonly ResolvedPiece[] {
    const resolved = new Map<WaitReason | null, Reason | null>();
    const pieces = absorbIdleTimers(dropIdlePhases(this.obstacles.divide(period))).map((piece) => {
      const concurrent = explainConcurrent(piece);
      // A piece without an ending is described by its reason, which must then be the fault's.
      const reason = (piece.ending ? null : concurrent) ?? piece.reason;
      return {
        ...piece,
        step: (concurrent && findStep(listRecords(concurrent), this.history)) ?? this.findFault(piece),
        reason: getOrInsert(resolved, reason, () => this.resolve(reason)),
      };
    });
    return dropIdleAttempts(joinAttempts(pieces.flatMap((piece) => this.splitAtFreeze(piece))));
  }

  explain(period: HeldPeriod): Reason | null {
    return this.resolve(this.obstacles.explain(period));
  }

  explainHeldDelivery(period: HeldPeriod): Reason | null {
    return this.resolve(this.obstacles.explainHeldDelivery(period));
  }

  /** A piece belongs to the fault behind its ending. A later fault that finds a timer running does not prolong it. */
  private findFault({ ending, step, fromUs }: ExplainedPiece): ExplainedPiece['step'] {
    const ofEnding = ending?.because === undefined ? null : this.history.behind(ending.because, 'step');
    return ofEnding !== null && ofEnding.timeUs <= fromUs + SHORT_WAIT_US ? ofEnding : step;
  }

  /** A timer cannot expire while its node is frozen, so it only explains the time after the freeze. */
  private splitAtFreeze(piece: ResolvedPiece): readonly ResolvedPiece[] {
    const { ending, fromUs, untilUs } = piece;
    const node = ending && findTimerNode(ending);
    if (node === undefined) return [piece];
    const freeze = this.history
      .node(node)
      .outages.between(fromUs, untilUs)
      .findLast((outage) => outage.how === 'frozen' && outage.untilUs <= untilUs);
    if (freeze === undefined) return [piece];
    const frozen = {
      ...piece,
      ...intersect(freeze, piece),
      ending: createEnding('node_thawed', [node]),
      step: this.history.behind(freeze.number, 'step'),
    };
    return [
      { ...piece, untilUs: frozen.fromUs, ending: undefined },
      frozen,
      { ...piece, fromUs: frozen.untilUs },
    ].filter((each) => each.fromUs < each.untilUs);
  }

  private resolve(reason: WaitReason | null): Reason | null {
    return reason && resolveReason(this.history, reason);
  }
}

/**
 * Drops the ending of a phase that has freed nothing, such as the return of a node: the obstacle that it was a phase of
 * went on for long, and neither it nor another phase ended then.
 */
function dropIdlePhases(pieces: readonly ExplainedPiece[]): readonly ExplainedPiece[] {
  const kept: ExplainedPiece[] = [];
  for (const piece of pieces.toReversed()) {
    const next = kept.at(-1);
    const isIdle =
      next?.ending === undefined &&
      next?.reason === piece.reason &&
      piece.reason !== null &&
      piece.path.length > next.path.length &&
      measureSpansUs([next]) >= LONG_WAIT_US;
    if (isIdle) kept[kept.length - 1] = { ...next, fromUs: piece.fromUs };
    else kept.push(piece);
  }
  return kept.toReversed();
}

/** A node tries to connect again for each call to a lost peer, so a series of attempts only ends with its absence. */
function joinAttempts(pieces: readonly ResolvedPiece[]): readonly ResolvedPiece[] {
  const joined: ResolvedPiece[] = [];
  for (const [nth, piece] of pieces.entries()) {
    const { series } = pieces[nth - 1]?.ending ?? {};
    const own = piece.ending?.series;
    // The last attempt of a series succeeds if the partition heals meanwhile.
    const isLast = pieces[nth - 2]?.ending?.series !== undefined && piece.ending?.kind === 'partition_ended';
    // Attempts that time out together, such as those to two peers, are one round.
    if (series === undefined || (own === undefined && !isLast) || follows(piece.untilUs, piece.fromUs)) {
      joined.push(piece);
      continue;
    }
    const before = joined.pop()!;
    if (isLast || own!.untilUs <= piece.untilUs + SHORT_WAIT_US)
      joined.push({ ...piece, fromUs: before.fromUs, ending: (own ?? series).ending });
    // If the work resumed while the peer was still away, it had waited for this attempt to fail.
    else if (follows(pieces.at(-1)!.untilUs, piece.untilUs))
      joined.push({ ...before, ending: undefined }, piece);
    else joined.push({ ...piece, fromUs: before.fromUs, ending: undefined });
  }
  return joined;
}

/** A node's failed attempt to connect has freed nothing if the next obstacle was already there and lasted long. */
function dropIdleAttempts(pieces: readonly ResolvedPiece[]): readonly ResolvedPiece[] {
  return pieces.map((piece, nth) => {
    const next = pieces[nth + 1];
    if (piece.ending?.kind !== 'net_setup_timeout' || !next?.reason) return piece;
    if (measureSpansUs([next]) < LONG_WAIT_US) return piece;
    const wasThere = ({ fromUs, untilUs }: Span): boolean =>
      fromUs < piece.untilUs - SHORT_WAIT_US && untilUs >= piece.untilUs + LONG_WAIT_US;
    const isIdle = next.path.every(({ obstacle }) => obstacle.spans.some(wasThere));
    return isIdle ? { ...piece, ending: undefined } : piece;
  });
}

/**
 * A consumer's timer has freed nothing if the consumer then waits long for a publisher that was already held up when
 * the timer began. That time goes to the publisher's obstacle.
 */
function absorbIdleTimers(pieces: readonly ExplainedPiece[]): readonly ExplainedPiece[] {
  const kept: ExplainedPiece[] = [];
  for (const piece of pieces.toReversed()) {
    const next = kept.at(-1);
    if (next !== undefined && isIdleBefore(piece, next))
      kept[kept.length - 1] = { ...next, fromUs: piece.fromUs };
    else kept.push(piece);
  }
  return kept.toReversed();
}

function isIdleBefore(
  { ending, upstream, reason, fromUs, untilUs }: ExplainedPiece,
  next: ExplainedPiece,
): boolean {
  if (upstream !== undefined || next.upstream === undefined || measureSpansUs([next]) < LONG_WAIT_US)
    return false;
  const isTimed =
    ending === undefined ? reason === null && follows(untilUs, fromUs) : CONNECTION_TIMERS.has(ending.kind);
  const holdsThroughout = (span: Span): boolean =>
    span.fromUs <= fromUs + SHORT_WAIT_US && span.untilUs > untilUs;
  return isTimed && next.path.every(({ obstacle }) => obstacle.spans.some(holdsThroughout));
}

function explainConcurrent({ path }: ExplainedPiece): WaitReason | null {
  const found = path.find(({ obstacle }) => obstacle.isConcurrent);
  return found ? found.obstacle.explain!(found.period) : null;
}
