/**
 * A probe is what a job wants from its run. It runs next to the simulation, usually in a worker process, where it can
 * make several runs or follow one closely. Its input and its output cross the process boundary, so both must be plain
 * data.
 */
import type { Scenario } from '../scenario/model.ts';
import type { SimulateOptions } from '../engine/scenario-run.ts';
import { ENGINE } from './engine-key.ts';
import type { SeededRunOptions, Simulate } from './engine-types.ts';
import type { RunWithHistory, ScenarioRun } from '../output/scenario-run.ts';

type SimulateWithHistory = (
  scenario: Scenario,
  options?: Partial<SeededRunOptions>,
) => Promise<RunWithHistory>;

/** What a probe can do in the process that runs it. */
export interface ProbeContext {
  /** Runs a scenario, with its own seed by default. Rejects if the feature is cancelled. */
  readonly simulate: (scenario: Scenario, options?: SimulateOptions) => Promise<ScenarioRun>;
  /** The same runs, with access to their journal and history. */
  readonly [ENGINE]: { readonly simulate: SimulateWithHistory };
  /** Call this between the steps of other long work. Rejects if the feature is cancelled. */
  readonly checkpoint: () => Promise<void>;
  /** Does long synchronous work, which Ctrl-C abandons at once. Rejects if the feature is cancelled. */
  readonly interruptibly: <Result>(work: () => Result) => Promise<Result>;
  /** Reports the virtual time of a run that the probe makes without `simulate`. */
  readonly onProgress: (timeUs: number) => void;
  /** The clock of this machine, only for a time budget. */
  readonly nowMs: () => number;
}

export interface Probe<Input, Output> {
  readonly name: string;
  measure(scenario: Scenario, input: Input, context: ProbeContext): Promise<Output>;
}

/** A probe with its input, as a worker receives it. */
export interface ProbeCall {
  readonly name: string;
  readonly input: unknown;
}

const probes = new Map<string, Probe<unknown, unknown>>();

/** Call this at the top level of a module that the public API imports, so that workers find the probe by its name. */
export function defineProbe<Input, Output>(
  name: string,
  measure: Probe<Input, Output>['measure'],
): Probe<Input, Output> {
  if (probes.has(name)) throw new Error(`two probes are named ${name}`);
  const probe = { name, measure };
  probes.set(name, probe);
  return probe;
}

export function runProbe(
  { name, input }: ProbeCall,
  scenario: Scenario,
  engine: Simulate,
  context: Omit<ProbeContext, 'simulate' | typeof ENGINE>,
): Promise<unknown> {
  const { checkpoint, onProgress } = context;
  const probe = probes.get(name);
  if (probe === undefined) throw new Error(`no probe is named ${name}: export its feature from the library`);
  const simulate: SimulateWithHistory = async (each, given) => {
    const options = { seed: each.seed, onProgress, ...given };
    return engine.inSlices?.(each, options, () => checkpoint().then(() => false)) ?? engine(each, options);
  };
  return probe.measure(scenario, input, { simulate, [ENGINE]: { simulate }, ...context });
}
