/** The search for a fix as part of a feature: it reports progress and can be cancelled. */
import { formatReplayCommand } from '../../engine/replay.ts';
import { ENGINE } from '../../runner/engine-key.ts';
import type { PlannedSet } from '../../runner/plan.ts';
import type { Session } from '../../runner/runner.ts';
import { hasMoreToTry } from '../../fixes/measures/needs-fix.ts';
import type { BatchRuns, TrialBatch } from '../../fixes/trials/trials.ts';
import type { BrokenTrial } from './trial-command.ts';
import type { Scenario } from '../../scenario/model.ts';
import { ScenarioError } from '../../scenario/problem.ts';
import { selectCritical } from '../../runs/setup-risks.ts';
import type { NarratedRun, ScenarioRun } from '../../output/scenario-run.ts';
import type { RemedyOptions } from '../with-remedies.ts';
import { applyFindings, describeRun, type SearchOutcome } from '../../output/describe-run.ts';
import type { AsyncFeature } from '../../runner/rounds.ts';
import type { Advice } from '../../analysis/result/answer.ts';
import type { Edits } from '../../fixes/edits/edit.ts';
import { formatNumber } from '../../text/phrases.ts';
import { findBlame } from './check-blame.ts';

type FixedSet = Pick<PlannedSet, 'file' | 'scenario'>;

export interface AddFixOptions extends Pick<
  RemedyOptions,
  | 'goal'
  | 'check'
  | 'variationsMax'
  | 'onlyPrevention'
  | 'undo'
  | 'effort'
  | 'madeTrials'
  | 'onRecovery'
  | 'onFix'
> {
  /** Gets a trial that throws, before the error is passed on. */
  readonly onBrokenTrial?: (trial: BrokenTrial) => void;
  /** Gets the advice so far, if the search is cancelled after it has chosen a step. */
  readonly onCancelled?: (advice: Advice) => void;
}

/** Confirms the blame of a run, searches for its fix, and describes the run with both. */
export async function* addFix(
  run: ScenarioRun,
  plan: FixedSet,
  session: Session,
  options: AddFixOptions = {},
): AsyncFeature<ScenarioRun> {
  const blame = yield* findBlame(plan.scenario, run);
  const search = await searchForFix(applyFindings(run, { blame }), plan, session, options);
  const { offerFixedRun } = await import('./fixed-run.ts');
  return offerFixedRun(plan.scenario, describeRun(run, { blame, search }), await session[ENGINE].load());
}

export async function searchForFix(
  run: NarratedRun,
  { file, scenario }: FixedSet,
  session: Session,
  options: AddFixOptions,
): Promise<SearchOutcome> {
  const { [ENGINE]: engine, loadRules, interruptibly, trackProgress } = session;
  await engine.load();
  // Loaded on demand, because sweeps and passing tests do not need it.
  const { searchInSteps } = await import('../with-remedies.ts');
  const { awaitTrial } = await import('../../fixes/trials/perform-steps.ts');
  const { formatLabel } = await import('../../output/fix-text/instructions.ts');
  const findRisks = hasMoreToTry(scenario, run) ? await loadRules?.() : undefined;
  const { seed } = run.result;
  const { source } = scenario;
  const { allowUnmodelled = false } = source;
  const { describeUnverified } = await import('../../output/advice/unverified.ts');
  let trials = 0;
  /** The estimate of all trials. Unknown while the search plans a recovery. */
  let expected: number | null = null;
  let chosen: readonly Edits[] = [];
  const runHere = async (changed: Scenario): Promise<ScenarioRun> => {
    trials += 1;
    const rest =
      expected === null || expected <= trials ? '' : `, about ${formatNumber(expected - trials)} more`;
    const onProgress = trackProgress(`Testing fixes, trial ${trials}${rest}`, changed, changed.seed);
    const stagesUs: number[] = [];
    const onStage = (timeUs: number): void => void stagesUs.push(timeUs);
    try {
      return await engine.simulateInSlices(changed, { seed: changed.seed, onProgress, onStage });
    } catch (error) {
      if (!(error instanceof ScenarioError) && !session.signal.aborted)
        options.onBrokenTrial?.({ scenario: changed, stagesUs });
      throw error;
    }
  };
  const runBatch = async (batch: TrialBatch): Promise<BatchRuns> => {
    session.announce({ unconfirmed: formatLabel(batch.edits) });
    const runs = paysForWorkers(batch, session) ? [...(await runOnWorkers(batch, session))] : [];
    trials += runs.length;
    for (const changed of batch.scenarios.slice(runs.length)) runs.push(await awaitTrial(runHere(changed)));
    return runs;
  };
  const steps = searchInSteps(scenario, run, {
    ...options,
    onProgress: (progress) => {
      chosen = progress.steps;
      expected = trials + progress.runsLeft;
    },
    listFindings: findRisks && ((changed) => selectCritical(findRisks(changed))),
    command: (changes, own = seed) =>
      formatReplayCommand({ file, seed: own, ...changes, allowUnmodelled, source }),
  });
  let made: BatchRuns | undefined;
  try {
    for (;;) {
      const { done, value } = await interruptibly(() => steps.next(made));
      if (done === true) return value;
      made = value && (await runBatch(value));
    }
  } finally {
    if (session.signal.aborted && chosen.length > 0) options.onCancelled?.(describeUnverified(chosen));
    session.announce({ unconfirmed: '' });
  }
}

/** This process has optimised the engine already. A worker needs about as long for that as for so many events. */
const WORKER_START_EVENTS = 1_200_000;

function paysForWorkers({ scenarios, events }: TrialBatch, { parallelism }: Session): boolean {
  const workers = Math.min(parallelism, Math.floor(scenarios.length / 2));
  return workers > 1 && events - events / workers > WORKER_START_EVENTS;
}

/** Ends before the first run without a result. This process repeats that one, and so meets its error itself. */
async function runOnWorkers({ scenarios }: TrialBatch, session: Session): Promise<BatchRuns> {
  const runs: (ScenarioRun | null)[] = [];
  await session.runRound({ scenarios, onRun: (_, run) => void runs.push(run as ScenarioRun | null) });
  return runs.includes(null) ? runs.slice(0, runs.indexOf(null)) : runs;
}
