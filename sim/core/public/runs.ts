/** One run in this process, at once or step by step. For many runs, use `experiments.ts`. */

// A whole run
export { OpenRun, type RunAgain } from '../engine/simulate-with-version.ts';
export type { ScenarioRun } from '../experiments/engine-types.ts';

// A cluster that the caller advances
export { type Experiment, OpenExperiment } from '../engine/run/experiment.ts';
export { type EventHandle, Priority, Simulation } from '../../model/kernel/simulation.ts';

// The end of a run
export { Schedule } from '../engine/run/schedule.ts';
