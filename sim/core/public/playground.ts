/**
 * Edits and runs a scenario that exists only as text, also in a page or its worker. It hides the schema, the YAML tree,
 * the report's data and the steps of the search for a fix: edits return a new text with the old comments and layout,
 * and a run describes itself in plain data that a worker can send.
 */

// Loading
export {
  isChanged,
  loadChosenCell,
  type PlayExperiment,
  type PlaySource,
} from '../adapters/playground/experiment.ts';
export { tryIfValid } from '../fixes/edits/change.ts';
export { migrateExperiment } from '../adapters/playground/migrate-experiment.ts';

// Editing
export { explainKey, listKeysAt, listValuesAt } from '../adapters/playground/key-help.ts';
export {
  applyOverrides,
  changeValues,
  findCellIndex,
  listCells,
  writeCell,
} from '../adapters/playground/plain-scenario.ts';
export { parsePathValue, type PathValue, removeRow, setValues } from '../adapters/playground/rewrite.ts';
export { isRepairStep } from '../scenario/chaos/verbs.ts';

// Running
export {
  type ChaosStep,
  listSteps,
  type PlayedDetails,
  type PlayedNode,
  type PlayedOutcome,
  type PlayedRun,
} from '../adapters/playground/played-run.ts';
export { PlayRunner } from '../adapters/playground/runner.ts';

// Comparing outcomes
export {
  compareOutcomes,
  findWorstOutcome,
  type PlaySummary,
  tallySeeds,
} from '../adapters/playground/summary.ts';
export { outcomeMarks } from '../output/words/outcome-words.ts';
export { redactSource } from '../scenario/redaction/scenario-text.ts';
