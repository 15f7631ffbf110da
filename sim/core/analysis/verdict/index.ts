/** How bad is it, and does it pass? All that code outside the analysis may use of this stage. */
export {
  acceptServices,
  chooseLimit,
  type ExpectChange,
  formatAcceptingLine,
  formatExpectEntry,
  type StrictRun,
  toStrictRun,
} from './expectations/accepting-line.ts';
export { satisfies } from './expectations/expect-metrics.ts';
export { checkColumns, isUpperLimit } from './expectations/expect-columns.ts';
export { createFlowMatcher } from './expectations/expect-flows.ts';
export { listWindowEdgesUs } from './expectations/expect-series.ts';
export type { Judgement } from './expectations/expectations.ts';
export { type AllowedDamage, failoverCosts, judgeDamage } from './expectations/judge-damage.ts';
export { judgeSeeds, keepForSeeds, NOT_JUDGED, type SeedsExpectation } from './expectations/judge-seeds.ts';
export { Overlooked } from './expectations/overlooked.ts';
export { keepStrictLimits, listForbiddenGaps } from './expectations/strict.ts';
export { listStandingAlarms, Timeline } from './expectations/timeline.ts';
export { listCauses, type RecordedProblem, selectAdverse, selectColumn } from './problems/problem.ts';
export {
  adviseOnHazard,
  describeWayOut,
  findColumnHazards,
  findHazardsOfColumns,
  unavoidableHazards,
} from './problems/unavoidable-hazards.ts';
export { findUnawarePublishers } from './problems/unaware-publishers.ts';
export { reachVerdict } from './reach-verdict.ts';
export { createClaim, findWorseClaim, findWorseKind, readMeasure } from './scorecard/claims.ts';
export {
  compareMeans,
  compareScorecards,
  computeRange,
  TIMING_SLACK_MESSAGES,
  TIMING_SLACK_SECONDS,
} from './scorecard/compare-scorecards.ts';
export {
  compareRunsByImpact,
  findDecisiveColumn,
  findTier,
  impactOrder,
  isSerious,
  measureImpact,
  seriousColumns,
} from './scorecard/impact-order.ts';
export { buildRangesField, describeWorstRange, type MappedRun } from './scorecard/risk-ranges.ts';
export {
  buildScorecardTable,
  columnHeadings,
  endingNames,
  formatBadEndings,
  formatScorecardCell,
  hasImpact,
  listShownColumns,
  mergeScorecards,
  nameAmount,
  nameColumn,
  nameTableColumns,
} from './scorecard/scorecard-table.ts';
export {
  contrastScorecards,
  describeFaultLengths,
  describeOtherRuns,
  findWorstVariation,
  formatColumn,
  formatLength,
  formatLengths,
  summariseScorecards,
  summariseWorst,
} from './scorecard/scorecard-words.ts';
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
} from './scorecard/scorecard.ts';
export { compareProblems, listRemainingProblems } from './problems/compare-problems.ts';
export { findProblemColumn } from './problems/problem-column.ts';
export { describeBlindSpots } from './setup-notes/blind-spots.ts';
export { findLostDeadLetters } from './setup-notes/dead-letters.ts';
export { listUnusedBindings, nameBinding } from './setup-notes/setup-coverage.ts';
export { NoteMoments } from './setup-notes/moments.ts';
export { isEvident } from './setup-notes/no-effect.ts';
export { summariseNote } from './setup-notes/note-texts.ts';
export { collectWarnings, disturbs, listFileNotes } from './setup-notes/of-file.ts';
export { StepRemarks } from './setup-notes/step-outcomes.ts';
export {
  computeQuantile,
  computeQuantileInterval,
  computeShareInterval,
  type Interval,
} from './sweep/intervals.ts';
export {
  classifyMapCell,
  dependsOnLength,
  describeMapLengths,
  describeMapMethod,
  describeMapRisk,
  formatMapCell,
  rankMapOutcome,
  findWorstColumn,
  formatColumnHeading,
  formatMapLegend,
  isCleanRow,
  isWorseRow,
  listPlacedMaps,
  listMapOutcomes,
  findMeasure,
  MAP_OUTCOMES,
  type MapOutcome,
  nameMapRun,
} from './sweep/map-outcomes.ts';
export {
  buildMapRow,
  describeWrittenWorst,
  type LengthSample,
  mapWrittenRuns,
  hasWinner,
  isInconclusive,
  markRows,
  pickWorstPlacement,
  type RowMarks,
  toMapContender,
} from './sweep/map-rows.ts';
export {
  compareCells,
  countRunsWith,
  countUnfinishedRuns,
  selectEligible,
  weighStake,
  toContender,
} from './sweep/measures.ts';
export { compareRuns, type RankedRun, rankRun } from './sweep/ranked-run.ts';
export {
  describeFurtherLead,
  describeLead,
  listWrittenFaultCaveats,
  quoteIfNeeded,
} from './sweep/recommendation-words.ts';
export { recommend } from './sweep/recommendation.ts';
export { compareByRisks } from './sweep/risk-order.ts';
export { formatMean, formatSomeRuns } from './sweep/remarks.ts';
export {
  describeSeedEndings,
  DrawableRuns,
  formatWorstOutcome,
  summariseDrawnRun,
  toDrawnRun,
} from './sweep/endings.ts';
export { describeOtherSeeds } from './sweep/other-seeds.ts';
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
  SweepCell,
  SweepOutcome,
  SweepReport,
  WorstRun,
  WrittenFault,
} from './sweep/sweep.ts';
export { tabulateOtherRuns } from './scorecard/other-runs-table.ts';
export { findGroupColumn } from './scorecard/scorecard.ts';
export { findMainCause, formatMainCause } from './problems/main-cause.ts';
