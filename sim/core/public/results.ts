/**
 * What a run found, and the answers and findings that a tool builds from it. Rank outcomes with the functions here, so
 * that all commands agree on what is worse.
 */

// The result of a run
export type { ScenarioRun } from '../engine/scenario-run.ts';
export type {
  Observation,
  ObservedClientState,
  ObservedQueue,
} from '../../model/world/records/observation.ts';
export type { TimelineLine } from '../output/index.ts';
export type {
  Rating,
  Headline,
  HeadlineKind,
  QueueAtEnd,
  RunResult,
  SeriesKind,
  TimelineEvent,
} from '../analysis/result/result.ts';
export type { CountLane, RunLanes } from '../analysis/result/lanes.ts';
export type { JobGroup, JobReason, WorkCounts } from '../analysis/result/work.ts';

// Judging and ranking
export {
  compareSeverity,
  judgeDamage,
  measureScorecard,
  type Scorecard,
  type ScorecardColumn,
} from '../analysis/verdict/index.ts';
export { classifyGroup } from '../analysis/result/job-outcomes.ts';
export { rateGroup } from '../analysis/result/ordering.ts';

// Shares of many runs
export { computeShareInterval, type Interval } from '../analysis/verdict/index.ts';

// Impacts
export { listCauses, type RecordedProblem } from '../analysis/verdict/index.ts';
export { isNoticeable, pickLongerOutage } from '../analysis/result/key-metrics.ts';
export {
  findSharedQueue,
  listLongestWaits,
  measureLongestWait,
  measureSeconds,
  omitQueueWaits,
  toLaneWait,
} from '../analysis/result/waits.ts';
export { getPeriod, lastsToEnd, listStalls, type WaitCause } from '../analysis/result/stall.ts';

// Answers
export { buildAdviceLines } from '../output/index.ts';
export type {
  Advice,
  AdviceDiff,
  AdviceLine,
  Answer,
  AnswerCell,
  AnswerRow,
  AnswerTable,
} from '../analysis/result/answer.ts';
export { createAnswer } from '../output/words/create-answer.ts';

// Findings
export {
  createSkippedFinding,
  type Finding,
  type FindingLocation,
  type Fix,
  rankFindings,
  type Severity,
  SEVERITY_RANK,
} from '../analysis/result/finding.ts';
export { type QueueRisk, SURVEYED_QUEUES_MIN } from '../analysis/result/queue-risks.ts';

// The rules and hazards that they cite
export { type CitedHazard, type HazardId, isHazardId } from '../../model/catalog/rules/hazard-id.ts';
export { idPattern } from '../../model/catalog/rules/registry.ts';
export { collectAssumed } from '../output/words/assumed.ts';
export { formatOutage } from '../output/words/outages.ts';
export {
  renameFormerMetric,
  renameFormerMetrics,
  renameFormerMetricsOfEach,
} from '../analysis/result/former-metrics.ts';
