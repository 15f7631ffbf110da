/** Watership as a library: `import { verify } from 'watership'`. docs/reference/library.md describes it. */
export { defineScenario } from '../../inputs/define-scenario.ts';
export { loadScenario, parseScenario } from '../../inputs/load.ts';
export { verify } from './verify.ts';
export { simulate } from './simulate.ts';
export { findFix } from './find-fix.ts';
export { renderReport } from './library-run.ts';
export { commands } from './commands.ts';
export { ScenarioError } from '../../scenario/problem.ts';
export { UsageError } from '../../inputs/usage-error.ts';
export { InvariantError } from '../../kernel/invariant.ts';

export * from './tools/index.ts';

export type { Scenario } from '../../scenario/model.ts';
export type { ScenarioDefinition } from '../../scenario/scenario-definition.ts';
export type { LoadOptions } from '../../inputs/load-options.ts';
export type {
  HandlerContext,
  HandlerMessage,
  HandlerPublication,
  HandlerResult,
  MessageHandler,
} from '../../engine/run/handler-api.ts';

export type { ScenarioInput } from '../../commands/verify/subject.ts';
export type { Verification, VerifyOptions } from './verify.ts';

export type { LibraryRunOptions as SimulateOptions } from './simulate.ts';
export type { LibraryRun as ScenarioRun } from './library-run.ts';
export type { FindFixOptions } from './find-fix.ts';
export type { JsonResult as RunResult } from '../../analysis/result/json-result.ts';

export type { CommandOptions } from '../../runner/runner.ts';
export type { Finding } from '../../analysis/result/finding.ts';
export type { GalleryRequest, GalleryResult } from '../../commands/gallery/gallery.ts';
export type { TestRequest, TestResult } from '../../commands/test/test.ts';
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
