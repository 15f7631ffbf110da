/** The search for the fixes of one run, and its outcome as a part of the result. */
import type { Advice, Answer } from '../analysis/result/answer.ts';
import { buildRangesField } from '../analysis/scorecard/risk-ranges.ts';
import { isSerious } from '../analysis/scorecard/impact-order.ts';
import { measureScorecard } from '../analysis/scorecard/scorecard.ts';
import type { CauseRemedies } from '../analysis/result/result.ts';
import type { FindingLister } from '../experiments/engine-types.ts';
import type { Scenario } from '../scenario/model.ts';
import { Advisor } from './advisor.ts';
import { Alternatives } from './alternatives.ts';
import { listCandidates } from './candidates.ts';
import { toRereadOptions, tryIfValid } from './change.ts';
import { createEdit, type Edit, type Edits, formatInstruction, listLines } from './edit.ts';
import { Judge } from './judge.ts';
import { hasMoreToTry, isWorthSearching } from './needs-fix.ts';
import { SafetyGate } from './safety-gate.ts';
import { searchFix } from './search.ts';
import { findShortcut } from './shortcut.ts';
import { type ScenarioRunner, type Steps, Trials, type TriedRun } from './trials.ts';

/** `answer` and `remedies` replace those of the run's result, and so reach the terminal and the report. */
export interface Sought {
  /** The answer, now with `do_this` and the table of trials. */
  readonly answer: Answer;
  /** The remedies of each of the worst causes, for `--details` and the charts of a report. */
  readonly remedies: readonly CauseRemedies[];
  /** Those of the advice, if it is a change. */
  readonly edits?: Edits | undefined;
}

/** A search that pauses after each run, so that the caller can do other work. */
export type RemedySearch = Generator<void, Sought>;

/** A fix that the caller expects to help. It is plain data, because it is sent to workers. */
export type ProposedFix = Pick<Edit, 'label' | 'instruction' | 'changes'> & Partial<Pick<Edit, 'lines'>>;

export interface FixSearchOptions {
  /** If true, what only ends this outage, such as starting a node, is not tried. */
  readonly onlyPrevention?: boolean | undefined;
  /** Tried before everything else, and judged, shrunk and checked like everything else. */
  readonly proposed?: readonly ProposedFix[] | undefined;
  /** The share of the usual budget of trials; 1 if absent. */
  readonly effort?: number | undefined;
  /** The most runs with other seeds and fault lengths; by default as many as the size of the scenario allows. */
  readonly variationsMax?: number | undefined;
  /** For Watership's own features: the rules of `audit`, so that no fix brings a new finding. */
  readonly listFindings?: FindingLister | undefined;
}

const NOT_NEEDED = 'No fix is needed, because every message was processed.';

export function* searchRemedies(
  scenario: Scenario,
  run: TriedRun,
  runner: ScenarioRunner,
  options: FixSearchOptions = {},
): RemedySearch {
  const { result } = run;
  if (result.verdict === 'unknown') return { remedies: [], answer: result.answer };
  const shortcut = yield* findShortcut(scenario, run, runner);
  const trials = new Trials(scenario, run, runner.read, shortcut, options.effort);
  return yield* performSteps(advise(trials, run, runner, options), trials, runner);
}

/** Makes the runs that the steps ask for, and pauses after each. */
export function* performSteps<Result>(
  steps: Steps<Result>,
  trials: Trials,
  runner: ScenarioRunner,
): Generator<void, Result> {
  let step = steps.next();
  while (step.done !== true) {
    const { value: changed } = step;
    runner.onRunsLeft?.(trials.countRunsLeft());
    step = steps.next(tryIfValid(() => runner.run(changed, changed.seed)));
    yield;
  }
  return step.value;
}

function* advise(
  trials: Trials,
  run: TriedRun,
  runner: ScenarioRunner,
  options: FixSearchOptions,
): Steps<Sought> {
  const { scenario } = trials;
  const judge = new Judge(trials);
  if (hasMoreToTry(scenario, run)) yield* judge.prepare(options.variationsMax);
  const variations = [...judge.variations].map(([{ changes }, { variation, trial }]) => ({
    configuration: '',
    seed: variation.seed,
    fault: variation.fault,
    faultSeconds: variation.faultSeconds,
    isResized: changes.length > 0,
    scorecard: measureScorecard(trial.run.result),
    command: runner.command(toRereadOptions(scenario, changes), variation.seed),
  }));
  const answer =
    variations.length > 1
      ? { ...run.result.answer, variations, ...buildRangesField(variations) }
      : run.result.answer;
  const isWanted =
    variations.some(({ scorecard }) => isSerious(scorecard)) ||
    [...judge.variations].some(
      ([{ changes }, { trial }]) => changes.length === 0 && isWorthSearching(trial.run),
    );
  const gate = new SafetyGate(trials, options.listFindings);
  const proposed = options.proposed?.map((fix) => [createEdit({ ...fix, suspicion: 'chain' })]);
  const found = isWanted ? yield* searchFix(judge, gate, proposed) : null;
  const advised =
    found && (yield* new Advisor(judge, gate, found, run, runner).advise(options.onlyPrevention));
  const alternatives = new Alternatives(trials, runner, advised?.trial ?? null, found?.refused ?? []);
  const remedies = alternatives.listByCause(run);
  if (advised === null)
    return { remedies: remedies.map((cause) => ({ ...cause, advice: NOT_NEEDED })), answer };
  return {
    remedies,
    answer: { ...answer, ...alternatives.tabulate(), do_this: advised.advice },
    edits: advised.trial?.edits,
  };
}

/** For a run that cannot be repeated: the first change on its causal chain, or else the first prevention. */
export function suggestUntested(scenario: Scenario, run: TriedRun): Advice | null {
  const candidates = tryIfValid(() => listCandidates(scenario, run));
  const edits = candidates?.onChain[0] ?? candidates?.preventions[0] ?? [];
  if (edits.length === 0) return null;
  const coverage = 'This fix was not tested, because the run cannot be repeated with different settings.';
  return {
    sentence: `${formatInstruction(edits)}.`,
    gain: '',
    price: '',
    coverage,
    lines: listLines(edits),
    command: '',
    checks: [],
  };
}
