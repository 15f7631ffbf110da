/** How bad is it, and does it pass? All that code outside the analysis may use of this stage. */
export { satisfies } from './expectations/expect-metrics.ts';
export { checkColumns, isUpperLimit } from './expectations/expect-columns.ts';
export { createFlowMatcher } from './expectations/expect-flows.ts';
export { listWindowEdgesUs } from './expectations/expect-series.ts';
export type { Judgement } from './expectations/expectations.ts';
export { type AllowedDamage, failoverCosts, judgeDamage } from './expectations/judge-damage.ts';
export { judgeSeeds, keepForSeeds, type SeedsExpectation } from './expectations/judge-seeds.ts';
export { keepRule } from './expectations/passing-rule.ts';
export { listStandingAlarms, Timeline } from './expectations/timeline.ts';
export { listCauses, type RecordedProblem, selectAdverse, selectColumn } from './problems/problem.ts';
export {
  findColumnHazards,
  findHazardsOfColumns,
  unavoidableHazards,
} from './problems/unavoidable-hazards.ts';
export { findUnawarePublishers } from './problems/unaware-publishers.ts';
export { reachVerdict } from './reach-verdict.ts';
export { createClaim, findWorseKind, readMeasure } from './scorecard/claims.ts';
export { compareScorecards } from './scorecard/compare-scorecards.ts';
export { compareSeverity, findDecisiveColumn, isSerious, seriousColumns } from './scorecard/run-order.ts';
export {
  type BadEnding,
  badEndings,
  type CountColumn,
  countColumns,
  findEnding,
  getColumn,
  isGrave,
  measureScorecard,
  type Scorecard,
  type ScorecardColumn,
  scorecardColumns,
  hasImpact,
  mergeScorecards,
} from './scorecard/scorecard.ts';
export { compareProblems, listGrownProblems, listRemainingProblems } from './scorecard/compare-problems.ts';
export { findLostDeadLetters } from './setup-notes/dead-letters.ts';
export { listUnusedBindings, nameBinding } from './setup-notes/setup-coverage.ts';
export { NoteMoments } from './setup-notes/moments.ts';
export { isEvident } from './setup-notes/no-effect.ts';
export { disturbs, listFileNotes } from './setup-notes/of-file.ts';
export {
  computeQuantile,
  computeQuantileInterval,
  computeShareInterval,
  type Interval,
} from './sweep/intervals.ts';
export {
  compareCells,
  countRunsWith,
  countUnfinishedRuns,
  selectEligible,
  weighStake,
  toContender,
} from './sweep/measures.ts';
export { compareRuns, type RankedRun, rankRun } from './sweep/ranked-run.ts';
export { recommend } from './sweep/recommendation.ts';
export { compareByRisks } from './sweep/risk-order.ts';
export { computeShare, computeStatistics } from './sweep/statistics.ts';
export type {
  MeanRange,
  MetricSpread,
  OutcomeShare,
  Recommendation,
  ConfigurationRisk,
  ConfigurationTraits,
  DrawnRun,
  SeedPoint,
  CountedFailure,
  SweepCell,
  SweepOutcome,
  SweepReport,
  WorstRun,
  WrittenFault,
} from './sweep/sweep.ts';
export { findGroupColumn } from './scorecard/scorecard.ts';

export { countsDamage } from './expectations/named-damage.ts';
export { openExactLimits, selectUpperLimits } from './expectations/upper-limits.ts';
