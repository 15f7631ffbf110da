/** What other features may import: the staging of faults, and the search for those with an impact. */
export { findFailureScenarios } from './failure-scenarios.ts';
export type { WeaknessKind } from './impact-judge.ts';
export type { ClusterReader, SearchSettings } from './search-plan.ts';
export { computeSettledUs, Stage, type TimedFault } from './stage.ts';
