/** Lists what a run has guessed or left unchecked, in the order in which its answer says so. */
import { type RunCaveat, markAsLimits } from './run-caveat.ts';
import { describeHealedFailures, describeStakes } from './luck-caveats.ts';
import { listIgnoredSettingsCaveats, listNewFeatureCaveats, listPluginCaveats } from './ignored-settings.ts';
import { listKnownBugCaveats, listScenarioVersionCaveats } from './version-caveats.ts';
import { listRecoveryAssumptions, listSourceCaveats } from './library-caveats.ts';
import type { KnownGap } from '../../analysis/notes/known-gap.ts';
import type { SettledFacts } from '../../analysis/causes/settle-facts.ts';
import { describeUnsent } from '../words/early-end.ts';
import { describeUnsettled } from './unsettled-caveat.ts';
import { findRelease } from '../../scenario/series.ts';
import { getLastObservation } from '../../analysis/analyse-run.ts';
import { listFailingProbes } from '../../scenario/predictions/probes.ts';
import { listFastForwardCaveats } from '../words/fast-forward.ts';
import { listFrameworkCaveats } from './framework-caveats.ts';
import { listGapCaveats } from './known-gaps.ts';
import { listLoopCaveats } from './loop-caveat.ts';
import { listResourceCaveats } from './resource-caveats.ts';
import type { ProblemSummary } from '../../analysis/result/problem-summary.ts';

const SURVIVAL_CAVEAT =
  'This run has only the written steps. The faults of "survives" are runs of their own.';

export function listCaveatsOfRun(
  facts: SettledFacts,
  knownGaps: readonly KnownGap[],
  worst: ProblemSummary,
  usedRules: readonly string[],
): readonly RunCaveat[] {
  const { performedScenario: scenario, metrics, explainer } = facts;
  const observation = getLastObservation(facts);
  return [
    ...(scenario.expect?.survival ? [SURVIVAL_CAVEAT] : []),
    ...describeUnsettled(facts.unsettled, facts.durationUs),
    ...(scenario.lacking ?? []),
    ...listScenarioVersionCaveats(scenario, usedRules),
    ...markAsLimits(
      `known bugs of ${findRelease(scenario)}`,
      listKnownBugCaveats(scenario, observation, explainer.history),
    ),
    ...(scenario.bootCaveats ?? []),
    ...listPluginCaveats(scenario),
    ...listNewFeatureCaveats(scenario),
    ...markAsLimits('settings that are not modelled', listIgnoredSettingsCaveats(scenario)),
    ...listSourceCaveats(scenario.workloads, facts.metQuestions),
    ...markAsLimits('parts of the client framework', listFrameworkCaveats(scenario)),
    ...markAsLimits(
      'whether your own code reconnects',
      listRecoveryAssumptions(scenario.workloads, explainer),
    ),
    ...listFailingProbes(scenario),
    ...listGapCaveats(knownGaps),
    ...describeUnsent(facts.scenario.workloads, metrics.byWorkload),
    ...describeStakes({ scenario, worst, waitCauses: metrics.waitCauses, atStake: metrics.atStake }),
    ...describeHealedFailures(scenario.workloads, metrics.byWorkload),
    ...listResourceCaveats(scenario, facts.resources),
    ...listLoopCaveats(explainer.history.computedRedeliveries),
    ...markAsLimits('single messages during fast-forward', listFastForwardCaveats(facts.fastForward)),
  ];
}
