/** What other features may import: the check of `survives`, and the coverage of any check. */
export { formatAcceptance } from './acceptance.ts';
export { formatFaultId } from '../../faults/selections/survives.ts';
export { type CellState, cellStates, cellVerdicts, formatSurvived } from './cell-state.ts';
export {
  assessCoverage,
  type CheckCoverage,
  describeIdleParts,
  type SetupEvidence,
  toSetupEvidence,
} from './coverage.ts';
export { addedFaultNames, describeGrid, formatCellVerdict } from './document.ts';
export { type CellOutcome, GridCell } from './grid-cell.ts';
export { listAddedFaults, SurvivalGrid } from './grid.ts';
export { judgeCellRun, type JudgedCellRun } from './judge-cell.ts';
export { removeFaults } from './setup-steps.ts';
export { describeFixedCells, describeGridFix, extendAdviceToGrid } from './grid-advice.ts';
export { describeRiskFixes } from './risk-fixes.ts';
export { listFailureRoutes } from './failure-routes.ts';
export { planCell } from './single-cell.ts';
export { repeatFailedCells, runGrids } from './run-grids.ts';
export { listPodSafeguards, listSafeguards, type Safeguard, safeguardEffects } from './safeguards.ts';
export { SurvivalCheck } from './survival-check.ts';
export { announceRisks, abridgeRisks, listLeadingRisks, toLeadingRisk } from './leading-risks.ts';
export { compareFailures } from './failure-order.ts';
export { INHERITED_COLUMNS } from './cell-limits.ts';

/** The search is loaded on demand, because passing tests do not need it. */
export function loadGridSearch() {
  return import('./grid-fix.ts');
}
