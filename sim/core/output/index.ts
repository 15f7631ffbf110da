/** The exports of the stage that builds answers. Code outside the analysis may use only these. */
export { answerRun } from './answer-run.ts';
export { describeStakes } from './caveats/luck-caveats.ts';
export { listOldReleaseCaveats } from './caveats/version-caveats.ts';
export {
  buildPairAnswer,
  comparePair,
  labelBetter,
  type PairedRun,
  type PairTraits,
} from './comparison/answer-of-pair.ts';
export { judgeCases, type JudgedCases } from './comparison/answer-of-cases.ts';
export { buildSweepAnswer, listChoiceLines } from './comparison/answer-of-sweep.ts';
export { describeCircumstances, nameWithinCase } from './comparison/case-names.ts';
export { describeMapLead, explainChangedChoice, type MappedFacts } from './comparison/map-headline.ts';
export { stackLanes } from './timeline/stack-lanes.ts';
export { buildAdviceLines } from './fix-text/advice-lines.ts';
export {
  ByteReader,
  type ClientLane,
  type ClientWaitSpan,
  type ClusterMoment,
  type DamagedRoots,
  type DepthPoint,
  type DepthSeries,
  type EventRows,
  type FaultSpan,
  type FixedRunReport,
  type FlowFate,
  type FlowStepKind,
  type LeaderLaneSpan,
  LIFE_STEPS_MAX,
  type LifeCause,
  type LifeStep,
  MESSAGE_LIVES_MAX,
  type MessageFlow,
  type MessageLife,
  type MessageTimelines,
  type MirrorLaneSpan,
  type NodeLane,
  type NodeLaneSpan,
  type NodeSnapshot,
  type NodeSpan,
  type Pile,
  type QueueLane,
  type QueueSnapshot,
  type ReportSpan,
  type CountedMessages,
  type RowGroup,
  type RowListing,
  type RunReport,
  type StopSpan,
  TIMELINE_EVENTS_MAX,
  type TimelineCell,
  type TimelineKind,
  type TimelineLine,
  type TimelineStep,
} from './report-data/format/run-report.ts';
export {
  type CausedCells,
  describeFates,
  groupByCause,
  spanCells,
} from './report-data/format/fate-events.ts';
export type { ExhibitCell, GalleryReport, HazardDemo } from './report-data/gallery.ts';
export { TimelineBuilder } from './report-data/key-events/timeline-builder.ts';
export { buildNodeLanes } from './report-data/lanes/lanes.ts';
export {
  CONSUMER_KINDS,
  GONE_TITLE,
  LANE_TITLES,
  hasLane,
  listStuckGroups,
  nameLane,
  type ResultLane,
  toTimelineKind,
} from './report-data/format/result-lanes.ts';
export { RunReportBuilder } from './report-data/run-report-builder.ts';
export { logBeginnings, logSteps } from './report-data/steps/lives.ts';
export { StepLog } from './report-data/steps/step-log.ts';
export {
  hasSequence,
  LISTED_RANGES_MAX,
  type ListedRange,
  readListing,
  roundToUs,
} from './report-data/format/row-listings.ts';
export { countJobs } from './single-run/message-sentences.ts';
export { describeJobs } from './single-run/message-sentences.ts';
export { joinSentence } from './single-run/problem-sentences.ts';
export {
  formatLength,
  summariseScorecards,
  summariseWorst,
  formatColumn,
  describeOtherRuns,
  findWorstVariation,
  formatLengths,
  describeFaultLengths,
  contrastScorecards,
} from './scorecard/scorecard-words.ts';
export {
  columnHeadings,
  formatScorecardCell,
  listShownColumns,
  buildScorecardTable,
  endingNames,
  formatBadEndings,
  nameColumn,
  nameTableColumns,
  nameAmount,
} from './scorecard/scorecard-table.ts';
export {
  dependsOnLength,
  classifyMapCell,
  formatColumnHeading,
  formatMapCell,
  listMapOutcomes,
  MAP_OUTCOMES,
  type MapOutcome,
  describeMapMethod,
  formatMapLegend,
  describeMapRisk,
  findMeasure,
  listPlacedMaps,
  describeMapLengths,
  findWorstColumn,
  isCleanRow,
  nameMapRun,
  rankMapOutcome,
  isWorseRow,
} from './sweep/map-outcomes.ts';
export {
  hasWinner,
  mapWrittenRuns,
  markRows,
  type RowMarks,
  isInconclusive,
  buildMapRow,
  describeWrittenWorst,
  type LengthSample,
  toMapContender,
  pickWorstPlacement,
} from './sweep/map-rows.ts';
export { describeOtherSeeds } from './sweep/other-seeds.ts';
export {
  describeSeedEndings,
  summariseDrawnRun,
  toDrawnRun,
  DrawableRuns,
  formatWorstOutcome,
} from './sweep/endings.ts';
export { formatSomeRuns, formatMean } from './sweep/remarks.ts';
export { summariseStalls } from './clauses/stall-texts.ts';
export { describeWorstRange, buildRangesField, type MappedRun } from './scorecard/risk-ranges.ts';
export {
  quoteIfNeeded,
  describeFurtherLead,
  describeLead,
  listWrittenFaultCaveats,
} from './sweep/recommendation-words.ts';
export { tabulateOtherRuns } from './scorecard/other-runs-table.ts';
export { assignBlame } from './single-run/assign-blame.ts';
export { summariseNote } from './notes/note-texts.ts';

export { describeCheck, describeSeedChecks, NOT_JUDGED } from './checks/describe-check.ts';
export { describeVerdict } from './checks/describe-verdict.ts';
export { findWorseClaim } from './scorecard/worse-claim.ts';
export { collectWarnings } from './notes/file-warnings.ts';
export {
  type CheckedRunSummary,
  summariseChecks,
  acceptServices,
  chooseLimit,
  type ExpectChange,
  formatAcceptingLine,
} from './checks/accepting-line.ts';
export { describeBlindSpots } from './notes/blind-spot-caveats.ts';
export { StepRemarks } from './notes/step-remarks.ts';
export { describePass, listDamageColumns } from './checks/describe-pass.ts';
export { listUnmodelledNames } from './caveats/ignored-settings.ts';
