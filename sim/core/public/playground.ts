/** What the page of `play` needs to edit and run a scenario. */
export {
  findChosenCell,
  isChanged,
  loadAllCells,
  loadChosenCell,
  type PlayExperiment,
} from '../adapters/playground/experiment.ts';
export {
  applyOverrides,
  parseSetting,
  removeRow,
  setValue,
  setValues,
} from '../adapters/playground/rewrite.ts';
export { type PlaySummary, summariseResult } from '../adapters/playground/summary.ts';
