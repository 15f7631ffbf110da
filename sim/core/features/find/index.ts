/** What other features may import: faults, and the search for those with an impact. */
export { findFailureScenarios } from './failure-scenarios.ts';
export type { Fault, FaultStep } from './fault.ts';
export { type JudgedImpact, judgeRun, type WeaknessKind } from './impact-judge.ts';
export type { ClusterReader, SearchSettings } from './search-plan.ts';
export {
  computeDetectionUs,
  consumersCrash,
  consumersHang,
  freezeNode,
  isolateNode,
  killNode,
  powerOffNode,
  restartInTurn,
} from './faults.ts';
export { computeSettledUs, Stage, type TimedFault } from './stage.ts';
export { deletePodsInTurn, powerOffWorker, restartByRollout } from './pod-faults.ts';
