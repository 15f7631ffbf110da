/** One run in this process, at once or step by step. For many runs, use `experiments.ts`. */

// A whole run
export { OpenRun } from '../engine/simulate-with-version.ts';

// A cluster that the caller advances
export { Priority, Simulation } from '../../model/kernel/simulation.ts';

// The end of a run
export { Schedule } from '../engine/run/schedule.ts';
