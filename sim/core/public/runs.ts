/** One run in this process, at once or step by step. For many runs, use `experiments.ts`. */

// A whole run
export type { RunWithHistory } from '../engine/scenario-run.ts';
export { OpenRun, type RunAgain } from '../engine/simulate-with-version.ts';
export type { ScenarioRun } from '../experiments/engine-types.ts';

// A cluster that the caller advances
export { createCluster } from '../engine/run/create-cluster.ts';
export { type Experiment, OpenExperiment } from '../engine/run/experiment.ts';
export { TIMER_SLACK_US } from '../engine/run/workloads.ts';
export { type EventHandle, Priority, Simulation } from '../../model/kernel/simulation.ts';

// The end of a run
export { Schedule } from '../engine/run/schedule.ts';
export { fixSettle } from '../scenario/planned-size.ts';
