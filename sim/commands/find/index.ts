/** What other features may import: the staging of faults, and the search for those that cause a problem. */
export { findFailureScenarios } from './failure-scenarios.ts';
export type { ClusterReader, SearchSettings } from './search-plan.ts';
export { computeSettledUs, Stage, type TimedFault } from './stage.ts';
