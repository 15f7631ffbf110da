/** What other features may import: faults, and the search for those with an impact. */
export type { Fault, FaultStep } from './fault.ts';
export { ImpactJudge, type JudgedImpact, type WeaknessKind } from './impact-judge.ts';
export type { ClusterReader, SearchSettings } from './search-plan.ts';
export { explore } from './search.ts';
export { computeSettledUs, type TimedFault } from './stage.ts';
