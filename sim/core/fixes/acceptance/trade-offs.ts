/** The failures of the safety gate in which a fix is worse. */
import type { Scorecard } from '../../analysis/verdict/index.ts';
import type { OtherFailure } from '../../faults/selections/fixes.ts';
import type { Scenario } from '../../scenario/model.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import type { Safety } from '../safety/safety-gate.ts';
import { failsWorse, measureGain, measurePenalty } from './penalty.ts';

export interface TradeOff {
  readonly failure: OtherFailure;
  readonly before: Scorecard;
  readonly after: Scorecard;
}

/** With so little traffic, fewer points say nothing. */
const TRADE_OFF_POINTS = 3;

export function listTradeOffs(
  { runs = [] }: Safety,
  scenario: Scenario,
  fixed: Scenario,
): readonly TradeOff[] {
  return runs.flatMap(({ failure, before, after, isLossier, endsWorse }) => {
    const [from, to] = [measurePenalty(before, before), measurePenalty(after, before)];
    // Without confirms, a publisher does not notice that its messages wait.
    const comparable =
      countConfirming(fixed) > countConfirming(scenario)
        ? { ...to, outage: from.outage, latency: from.latency }
        : to;
    const isWorse =
      isLossier || endsWorse || failsWorse(from, to) || measureGain(comparable, from) > TRADE_OFF_POINTS;
    return isWorse ? { failure, before: from.scorecard, after: to.scorecard } : [];
  });
}

function countConfirming({ workloads }: Scenario): number {
  return workloads.filter((workload) => isPublisher(workload) && workload.confirms).length;
}
