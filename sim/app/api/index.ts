/** Watership as a library: `import { verify } from 'watership'`. docs/reference/library.md describes it. */
export { defineScenario } from '../../core/inputs/define-scenario.ts';
export { loadScenario, parseScenario } from '../../core/inputs/load.ts';
export { verify } from './verify.ts';
export { simulate } from './simulate.ts';
export { findFix } from './find-fix.ts';
export { renderReport } from './library-run.ts';
export { commands } from './commands.ts';
export { ScenarioError } from '../../core/scenario/problem.ts';
export { UsageError } from '../../core/inputs/usage-error.ts';
export { InvariantError } from '../../model/kernel/invariant.ts';

export * from './tools/index.ts';

export type { Scenario } from '../../core/scenario/model.ts';
export type { ScenarioDefinition } from '../../core/scenario/scenario-definition.ts';
export type { LoadOptions } from '../../core/inputs/load-options.ts';
export type {
  HandlerContext,
  HandlerMessage,
  HandlerPublication,
  HandlerResult,
  MessageHandler,
} from '../../core/engine/run/handler-api.ts';

export type { ScenarioInput } from '../../core/features/verify/subject.ts';
export type { Verification, VerifyOptions } from './verify.ts';

export type { LibraryRunOptions as SimulateOptions } from './simulate.ts';
export type { LibraryRun as ScenarioRun } from './library-run.ts';
export type { FindFixOptions } from './find-fix.ts';
export type { JsonResult as RunResult } from '../../core/analysis/result/json-result.ts';

export type { CommandOptions } from '../../core/experiments/runner.ts';
export type { Finding } from '../../core/analysis/result/finding.ts';
export type { GalleryRequest, GalleryResult } from '../../core/features/gallery/gallery.ts';
export type { TestRequest, TestResult } from '../../core/features/test/test.ts';
export type {
  PublicRunRequest as RunRequest,
  PublicSweepRequest as SweepRequest,
  PublicCompareRequest as CompareRequest,
  PublicRunsResult as RunsResult,
  PublicCompareResult as CompareResult,
  PublicFindResult as FindResult,
  PublicAlertsResult as AlertsResult,
  PublicAuditResult as AuditResult,
  PublicCapacityResult as CapacityResult,
  PublicIncidentResult as IncidentResult,
  PublicUpgradeResult as UpgradeResult,
} from './command-types.ts';
