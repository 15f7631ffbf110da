/** Simulates one run from scenario to verdict. */
import type { MessageMetrics } from '../analysis/result/result.ts';
import { fail } from '../kernel/invariant.ts';
import type { EndedRun } from '../analysis/facts/ended-run.ts';
import { gatherFacts } from '../analysis/facts/gather-facts.ts';
import type { History } from '../analysis/facts/cluster/history.ts';
import type { Journal } from '../kernel/journal.ts';
import { createCluster } from './run/create-cluster.ts';
import type { FastForwardPlan } from './run/fast-forward/fast-forward.ts';
import { OpenExperiment, runExperiment } from './run/experiment.ts';
import type { Scenario } from '../scenario/model.ts';
import { hasLargeCluster } from '../scenario/queries/planned-size.ts';
import { watchPhases } from './run-phases.ts';
import type { Experiment } from './run/finished-experiment.ts';
import type { RunOptions } from './scenario-run.ts';
import { JournalListeners } from './journal-listeners.ts';
import { computeTraceHash } from './trace-hash.ts';
import { listSubscriberWaits, writeSubscriberWait } from '../analysis/causes/waits/subscriber-waits.ts';
import { settleFacts } from '../analysis/causes/settle-facts.ts';
import { reachVerdict } from '../analysis/reach-verdict.ts';
import { tryRoutes } from './try-routes.ts';
import type { FinishedRun, RunReader, RunReading } from './run-reader.ts';
import { analyseRun } from '../analysis/analyse-run.ts';

/** Runs a scenario with one seed, and returns what `reader` makes of it. */
export function runToVerdict<Run>(reader: RunReader<Run>, scenario: Scenario, options: RunOptions = {}): Run {
  let last: OpenRun<Run> | undefined;
  for (last of generateAttempts(reader, scenario, options)) last.experiment.settle();
  return last!.close();
}

/** Fast-forward gives up after this many runs in which an event came at a time that it had not planned for. */
const ATTEMPTS_MAX = 3;

/**
 * Yields runs for the caller to settle, and the caller uses the last. Fast-forward repeats a run until no event
 * surprises it. Only the last run gets the caller's listeners.
 */
function* generateAttempts<Run>(
  reader: RunReader<Run>,
  given: Scenario,
  options: RunOptions,
): Generator<OpenRun<Run>, void> {
  const { fastForward: asked, ...exact } = given;
  if (!(options.fastForward ?? asked === true))
    return yield new OpenRun(reader, asked ? exact : given, options);
  const scenario: Scenario = { ...exact, fastForward: true };
  const { onTraceLine, onJournal, ...unheard } = options;
  let plan: FastForwardPlan = { surprisesUs: [] };
  for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt += 1) {
    const run = new OpenRun(reader, scenario, unheard, plan);
    yield run;
    const { surprisesUs } = run.experiment.fastForward!;
    if (run.experiment.isInterrupted) return;
    if (surprisesUs.length === 0) {
      if ((onTraceLine ?? onJournal) !== undefined) yield new OpenRun(reader, scenario, options, plan);
      return;
    }
    plan = { surprisesUs: [...plan.surprisesUs, ...surprisesUs] };
  }
  yield new OpenRun(reader, scenario, options, {
    ...plan,
    obstacle: 'events kept occurring at unforeseen times',
  });
}

/** Makes the same run. If `isInterrupted` becomes true between its slices, the result says what is known so far. */
export async function simulateInSlices<Run>(
  reader: RunReader<Run>,
  scenario: Scenario,
  options: RunOptions,
  isInterrupted: () => Promise<boolean>,
): Promise<Run> {
  const { guardStep = (work) => work(), checkpoint = isInterrupted } = options;
  let isTold = false;
  const pause = async (run: OpenRun<Run>): Promise<void> => {
    if (!(await isInterrupted()) || isTold) return;
    isTold = true;
    run.experiment.interrupt();
    options.onInterrupted?.(run.experiment.nowUs, run.messagesSoFar());
  };
  const runs = generateAttempts(reader, scenario, { ...options, formsInSlices: hasLargeCluster(scenario) });
  let last: OpenRun<Run> | undefined;
  for (let next; (next = guardStep(() => runs.next())).done !== true;) {
    const { experiment } = (last = next.value);
    // A cluster that has not formed has no result to keep, so its formation is simply abandoned.
    while (guardStep(() => experiment.formOn())) await checkpoint();
    while (guardStep(() => experiment.settleOn())) await pause(last);
  }
  const run = last!;
  while (guardStep(() => run.experiment.finishOn())) await pause(run);
  const steps = run.closeInSteps();
  for (;;) {
    const { done, value } = guardStep(() => steps.next());
    if (done === true) return value;
    await pause(run);
  }
}

/** Makes a run a second time. `listen` gets the new journal before its first record. */
export type RunAgain = (
  listen: (journal: Journal) => void,
  onProgress?: (timeUs: number) => void,
) => Experiment;

/**
 * A run in progress. Its listeners are attached, and the caller moves the clock of `experiment`. Throws the same errors
 * as `runToVerdict`.
 */
export class OpenRun<Run = unknown> {
  readonly experiment: OpenExperiment;
  private readonly reading: RunReading<Run>;
  private readonly scenario: Scenario;
  private readonly seed: number;
  private readonly options: RunOptions;
  private readonly listeners: JournalListeners;

  /** Without a `plan`, every message is simulated, whatever the scenario and the options say. */
  constructor(
    reader: RunReader<Run>,
    scenario: Scenario,
    options: RunOptions,
    private readonly plan?: FastForwardPlan,
  ) {
    const { seed = scenario.seed } = options;
    if (!Number.isSafeInteger(seed)) throw new RangeError(`a seed is a whole number, not ${seed}`);
    this.scenario = scenario;
    this.seed = seed;
    this.options = options;
    let listeners: JournalListeners | undefined;
    let reading: RunReading<Run> | undefined;
    this.experiment = new OpenExperiment(scenario, {
      seed,
      createCluster,
      fastForward: plan,
      onStage: options.onStage,
      isOutOfMemory: options.isOutOfMemory,
      formsInSlices: options.formsInSlices === true,
      countsMetrics: options.countsMetrics === true,
      takesInventory: options.takesInventory === true && !hasLargeCluster(scenario),
      keepsResourceSeries: options.forReport === true || options.keepsResourceSeries === true,
      prepare: (simulation) => {
        listeners = new JournalListeners(simulation, scenario, options);
        reading = reader(simulation.journal, listeners.history, scenario, options);
        if (options.onPhase !== undefined)
          watchPhases(simulation.journal, scenario, () => this.experiment.observe(), options.onPhase);
      },
      closing: () => listeners?.ledger.endWorkloads(),
      ...(options.onProgress && { progress: options.onProgress }),
      ...(options.forReport === true && {
        changed: (seen) => reading?.changed?.(seen),
        linkChanged: (...change) => reading?.linkChanged?.(...change),
      }),
    });
    this.listeners = listeners ?? fail('the experiment did not call prepare');
    this.reading = reading!;
  }

  /** The cluster over time, up to now. */
  get history(): History {
    return this.listeners.history;
  }

  /** The messages of all clients, counted from the beginning of the run up to now. */
  messagesSoFar(): MessageMetrics {
    return this.listeners.ledger.countsSoFar();
  }

  /** Number of confirmed messages that are lost in the present state of the cluster. */
  confirmedLostSoFar(): number {
    return this.listeners.ledger.confirmedLostSoFar(this.experiment.observe());
  }

  /**
   * Ends the experiment and judges the run. `again` makes the same run a second time; it is needed if the seed alone
   * does not.
   */
  close(again?: RunAgain): Run {
    const steps = this.closeInSteps(again);
    for (;;) {
      const { done, value } = steps.next();
      if (done === true) return value;
    }
  }

  /** The same, with pauses between the parts of the analysis that are slow for a large cluster. */
  *closeInSteps(again = createRerun(this.scenario, this.seed, this.plan)): Generator<void, Run> {
    const { listeners, plan } = this;
    const recorded = gatherFacts(this.end(), listeners);
    yield;
    // A rehearsal tries the routes itself, with the messages of its probes.
    const canContinue = this.options.hasOutsideInputs !== true && this.scenario.rehearsal === undefined;
    const routes = yield* tryRoutes(recorded, listeners.routes, canContinue ? { fastForward: plan } : null);
    const facts = settleFacts(recorded, routes, listeners);
    yield;
    const verdict = reachVerdict(facts, listeners);
    const { timeline, handlerLog, ledger } = listeners;
    const isChanged = this.options.isChanged === true;
    const { analysis, traced } = analyseRun(facts, verdict, { timeline, handlerLog, isChanged });
    const { flows, events, history, resourceSeries } = facts;
    const { outcomes, outcomeSeries } = facts.metrics;
    const run = {
      ...analysis,
      flows,
      events,
      history,
      outcomes: {
        series: outcomeSeries,
        waits: listSubscriberWaits(history, facts.metrics.waits).map(writeSubscriberWait),
        [Symbol.iterator]: outcomes.listRows.bind(outcomes),
      },
      judgement: verdict.judgement,
      ...(verdict.check && { check: verdict.check }),
      ...(this.experiment.rehearsal && { rehearsal: this.experiment.rehearsal }),
      ...(listeners.stages && { stages: listeners.stages.close() }),
      ...(resourceSeries && { resourceSeries }),
    };
    const rerun: FinishedRun['rerun'] = (listen, onProgress) => again(listen, onProgress).simulation.journal;
    return yield* this.reading.read({ run, facts, verdict, traced, ledger, rerun });
  }

  private end(): EndedRun {
    const { scenario, seed, experiment } = this;
    const { simulation, ...ended } = experiment.finish();
    const { journal } = simulation;
    return {
      ...ended,
      scenario,
      seed,
      journal,
      traceHash: computeTraceHash(seed, journal.hash()),
      resources: experiment.resources.summarise(),
      resourceSeries: experiment.resources.series(),
      fastForward: experiment.fastForward?.summarise(),
    };
  }
}

/** Makes the run of this seed again. */
function createRerun(scenario: Scenario, seed: number, fastForward?: FastForwardPlan): RunAgain {
  return (listen, progress) =>
    runExperiment(scenario, {
      seed,
      createCluster,
      fastForward,
      prepare: ({ journal }) => listen(journal),
      ...(progress && { progress }),
    });
}
