/** Watership as a library: `import { verify } from 'watership'`. docs/reference/library.md describes it. */
export { defineScenario } from '../../core/inputs/define-scenario.ts';
export { loadScenario, parseScenario } from '../../core/inputs/load.ts';
export { verify } from './verify.ts';
export { simulate } from './simulate.ts';
export { findFix } from './find-fix.ts';
export { renderHtmlReport as renderReport } from '../../core/engine/html-report.ts';
export { commands } from './commands.ts';
export { ScenarioError } from '../../core/scenario/problem.ts';
export { UsageError } from '../../core/inputs/usage-error.ts';
export { InvariantError } from '../../model/kernel/invariant.ts';

export * from './tools/index.ts';
export * from './deprecated.ts';

export type { ScenarioDefinition } from '../../core/scenario/scenario-definition.ts';
export type { ScenarioInput } from '../../core/features/verify/subject.ts';
export type { Verification, VerifyOptions } from './verify.ts';
export type { LoadOptions } from '../../core/inputs/load-options.ts';
export type { RemedyOptions } from '../../core/fixes/with-remedies.ts';
export type {
  HandlerContext,
  HandlerMessage,
  HandlerPublication,
  HandlerResult,
  MessageHandler,
} from '../../core/engine/run/handler-api.ts';
export type { OutcomeRow } from '../../core/analysis/result/outcome-rows.ts';
export type { ScenarioRun, SimulateOptions } from '../../core/engine/scenario-run.ts';
export type { FeatureProgress } from '../../core/experiments/progress.ts';
export type { BrokenRun, Budget, FeatureOptions } from '../../core/experiments/runner.ts';
export type {
  Finding,
  FindingLocation,
  FindingStatus,
  Fix,
  Severity,
} from '../../core/analysis/result/finding.ts';
export type { HazardId } from '../../model/catalog/rules/hazard-id.ts';
export type { Answer } from '../../core/analysis/result/answer.ts';
export type { Chain, ChainLink, ChainSetting } from '../../core/analysis/result/chain.ts';
export type { RunRequest, SweepRequest } from '../../core/features/run/plan.ts';
export type { ConfigurationResult, RunsResult } from '../../core/features/run/run.ts';
export type { RunbookStep } from '../../core/features/run/runbook/try-runbook.ts';
export type { GalleryRequest, GalleryResult } from '../../core/features/gallery/gallery.ts';
export type { CompareRequest, CompareResult } from '../../core/features/compare/compare.ts';
export type { FindResult } from '../../core/features/find/find.ts';
export type { TestRequest, TestResult } from '../../core/features/test/test.ts';
export type { CheckedExpectation } from '../../core/analysis/result/checked-expectation.ts';
export type { StoryLine, StoryStep } from '../../core/analysis/answer/index.ts';
export type {
  AvailabilityFigures,
  CauseFigures,
  CauseRemedies,
  ClassicQueueAtEnd,
  ClientOutage,
  ExpectationCounts,
  Failure,
  FastForwardFigures,
  Foreseen,
  Gravity,
  HandlerLogLine,
  Headline,
  HeadlineKind,
  MessageFigures,
  MessageOutcome,
  NodeAtEnd,
  NodeResources,
  NodeState,
  NoteFigures,
  OutcomeKind,
  QueueAtEnd,
  QueueState,
  QueueView,
  QuorumQueueAtEnd,
  Remedy,
  ResourceSeries,
  RunOutcome,
  RunResult,
  RunSeries,
  Scalar,
  SeriesKind,
  SeriesPoint,
  Stall,
  StallKind,
  Standstill,
  StandstillKind,
  StoredResult,
  TimelineEvent,
  UnconfirmedFigures,
  UnroutableFigures,
  UsageSeries,
  Verdict,
  WorstClients,
} from '../../core/analysis/result/result.ts';
export type { HitServices } from '../../core/analysis/result/hit-services.ts';
export type {
  InheritedDamage,
  OwnDamage,
  ServiceDamage,
  ServiceGraph,
  ServiceNode,
  ServiceOutcome,
  ServiceGraphQueue,
  ServiceSource,
} from '../../core/analysis/result/services.ts';
export type { StepOutcome } from '../../core/analysis/result/step-outcome.ts';
export type { ProofGap, RunProof } from '../../core/analysis/result/proof.ts';
export type { Judgement, SeedsExpectation } from '../../core/analysis/verdict/index.ts';
export type { Scenario } from '../../core/scenario/model.ts';
export type { Place, Problem } from '../../core/scenario/problem.ts';
