/** Divides a wait among its obstacles. At each moment, the work waits for the first of them on which it depends. */
import type { History } from '../../../facts/cluster/history.ts';
import { measureOverlapUs, type Span } from '../../../facts/cluster/spans.ts';
import { LONG_WAIT_US, SHORT_WAIT_US } from '../../../facts/messages/accounts.ts';
import { listRecords, type Reason } from '../../clauses/explanation.ts';
import { findStep } from '../../clauses/trace.ts';
import type { StepFact } from '../../../facts/cluster/fact.ts';
import { measureSpansUs, subtractSpans, type WaitObstacle } from './obstacle.ts';

/** An obstacle, and the parts of a wait in which nothing else came before it. */
export interface ObstacleHold {
  readonly obstacle: WaitObstacle;
  readonly reason: Reason;
  readonly step: StepFact | null;
  readonly parts: Span[];
}

/** `obstacles` are in the order of dependency. The result begins with the longest hold of the longest fault. */
export function divideWait(
  history: History,
  obstacles: readonly WaitObstacle[],
  period: Span,
): readonly ObstacleHold[] {
  const holds: ObstacleHold[] = [];
  let open: readonly Span[] = [period];
  for (const obstacle of obstacles) {
    if (!obstacle.spans.some((span) => open.some((each) => measureOverlapUs(span, each) > 0))) continue;
    const rest = subtractSpans(open, obstacle.spans);
    const reason = obstacle.explain();
    const step = findStep(listRecords(reason), history);
    holds.push({ obstacle, reason, step, parts: [...subtractSpans(open, rest)] });
    open = rest;
  }
  for (const hold of holds)
    holds
      .find(
        (other) => (hasJoinedIn(hold, other) && !isIncidental(other, period)) || isFirstPhase(hold, other),
      )
      ?.parts.push(...hold.parts.splice(0));
  const measureFaultUs = (hold: ObstacleHold): number =>
    measureSpansUs(
      hold.step === null ? hold.parts : holds.flatMap(({ step, parts }) => (step === hold.step ? parts : [])),
    );
  return holds
    .filter(({ parts }) => parts.length > 0)
    .toSorted(
      (a, b) => measureFaultUs(b) - measureFaultUs(a) || measureSpansUs(b.parts) - measureSpansUs(a.parts),
    );
}

/** True if the work went on waiting for `whole` once the hold was over. */
function isFirstPhase({ step, obstacle }: ObstacleHold, whole: ObstacleHold): boolean {
  return (
    step === whole.step &&
    obstacle.spans.every((span) => whole.obstacle.phases?.includes(span)) &&
    measureSpansUs(whole.parts) > SHORT_WAIT_US
  );
}

/** True if the obstacle began long before the wait and holds only a moment of it, so it stopped no work. */
function isIncidental({ obstacle, parts }: ObstacleHold, period: Span): boolean {
  return (
    measureSpansUs(parts) <= SHORT_WAIT_US &&
    obstacle.spans.every(({ fromUs }) => fromUs < period.fromUs - LONG_WAIT_US)
  );
}

/** A later fault adds nothing if the work was already waiting for an obstacle that lasted at least as long. */
function hasJoinedIn({ step, parts }: ObstacleHold, earlier: ObstacleHold): boolean {
  return (
    step !== null &&
    // That a peer is gone does not show that anybody waited for it.
    earlier.reason.kind !== 'apart' &&
    earlier.step !== null &&
    earlier.step.timeUs < step.timeUs &&
    earlier.parts.some(({ fromUs }) => parts.every((part) => fromUs < part.fromUs)) &&
    subtractSpans(parts, earlier.obstacle.spans).length === 0
  );
}
