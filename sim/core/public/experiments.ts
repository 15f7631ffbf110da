/**
 * Runs many scenarios for a tool. A tool is a generator that yields rounds, and the runner provides workers, progress,
 * cancellation and budgets. It hides the engine: a tool gets results, never a journal or a running cluster. Pages
 * cannot import this module.
 */

// The runner
export { requireHeap } from '../engine/heap-check.ts';
export { readPackageVersion } from '../engine/package.ts';
export { Deadline } from '../experiments/deadline.ts';
export { estimateRemainingMs, type FeatureProgress } from '../experiments/progress.ts';
export {
  type BrokenRun,
  type Budget,
  type CommandOptions,
  type FeatureOptions,
  getClock,
  runFeature,
  type Session,
} from '../experiments/runner.ts';

// Rounds of runs, and probes that read a run in its worker
export type { JobEnd } from '../experiments/job.ts';
export { formatCell } from '../experiments/plan.ts';
export { defineProbe, type ProbeContext } from '../experiments/probe.ts';
export { type AsyncFeature, measureAll, type Rounds, runAll } from '../experiments/rounds.ts';

// The map of a matrix
export { planFault } from '../features/run/plan-fault.ts';
export { exportMap } from '../features/run/map/export-map.ts';

// The search for failures
export {
  type Procedure,
  type StagedProcedure,
  stageProcedure,
} from '../adapters/procedures/stage-procedure.ts';
export {
  type ClusterReader,
  computeSettledUs,
  findFailureScenarios,
  type SearchSettings,
  type WeaknessKind,
} from '../features/find/index.ts';
export { predictFlows } from '../features/survival/predict-flows.ts';

// The grid of `survives`, as an audit runs it
export { AuditGrid } from '../adapters/audit/audit-grid.ts';
export type { AuditedRun, CellDamage } from '../adapters/audit/cell-damage.ts';
export type { AuditCell } from '../faults/selections/audit-cells.ts';

// The static risks that the core gets from the rules
export { type SetupRisks, type StoredRisk, surveyQueues } from '../experiments/setup-risks.ts';

// The usual faults
export { chainFaults, type FaultStep, stepAt, sudden } from '../faults/fault.ts';
export { describeOmittedFaults } from '../faults/omitted.ts';
export {
  clusterRestart,
  consumerCrashes,
  killed,
  LAG_S,
  nodeLost,
  partitioned,
  powerLoss,
  type Target,
  type TrialFailure,
  whileBehind,
  zoneUnreachable,
} from '../faults/selections/audit.ts';
export { selectSearchFaults } from '../faults/selections/search.ts';
export { adviseOnHazard } from '../output/words/unavoidable-hazards.ts';
