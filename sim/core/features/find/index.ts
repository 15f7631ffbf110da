/** What other features may import: faults, and the search for those with an impact. */
export { findFailureScenarios } from './failure-scenarios.ts';
export type { Fault, FaultStep } from './fault.ts';
export { type JudgedImpact, judgeRun, type WeaknessKind } from './impact-judge.ts';
export type { ClusterReader, SearchSettings } from './search-plan.ts';
export { computeSettledUs } from './stage.ts';
