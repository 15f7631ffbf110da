/** The search for the fixes of one run, and its outcome as a part of the result. */
import type { Advice, Answer } from '../analysis/result/answer.ts';
import { isSerious } from '../analysis/scorecard/impact-order.ts';
import { buildRangesField } from '../analysis/scorecard/risk-ranges.ts';
import type { CauseRemedies } from '../analysis/result/result.ts';
import { compareDamage, sortByDamage } from '../analysis/result/ordering.ts';
import type { Scenario } from '../scenario/model.ts';
import { Advisor, type AdvisedFix } from './advisor.ts';
import { listCandidates } from './candidates.ts';
import { tryIfValid } from './change.ts';
import { createEdit, type Edit, type Edits, formatInstruction, isCorrection, listLines } from './edit.ts';
import { chooseFailoverFix, speedUpConsumers, type SteppedFix, toSteps } from './choose-fix.ts';
import { isBlindTuning, isMitigation, isPlainFailover } from './mitigations.ts';
import { SafetyGate } from './safety-gate.ts';
import type { FindingLister } from '../experiments/engine-types.ts';
import {
  GAIN_MIN,
  hasMoreToTry,
  isWorthSearching,
  measureGain,
  NEARLY_ALL,
  needsFix,
  repeatsAgainstExpectation,
} from './progress.ts';
import { listRepairs } from './repairs.ts';
import { JUDGED_MAX, Samples } from './samples.ts';
import { type CheckedFix, type RankingOptions, searchFixes } from './search.ts';
import { isAboutFailover } from './standard-setup.ts';
import { arrangeSteps, measureSteps } from './step-table.ts';
import { findShortcut } from './shortcut.ts';
import { type ScenarioRunner, type Steps, type Trial, Trials, type TriedRun } from './trials.ts';

/** The two fields that replace those of the run's result, and so reach the terminal and the report. */
export interface Sought {
  /** The answer, now with `do_this` and the table of trials. */
  readonly answer: Answer;
  /** The remedies of each of the worst causes, for `--details` and the charts of a report. */
  readonly remedies: readonly CauseRemedies[];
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

/** Advice on a run that is only slow is a bonus, and has to be worth reading. */
const SLOW_RUN_GAIN_MIN = 0.5;
const REPAIR_GAIN_MIN = 0.5;

/** About what the standard setup and the table take, in runs for each variation. */
const RUNS_PER_VARIATION = 8;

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
  const samples = new Samples(trials, hasMoreToTry(scenario, run) ? options.variationsMax : 0);
  const steps = advise(trials, samples, run, runner, options);
  let sampleRunsLeft = RUNS_PER_VARIATION * (1 + Math.min(JUDGED_MAX, samples.variationsMax));
  let step = steps.next();
  while (step.done !== true) {
    const { value: changed } = step;
    sampleRunsLeft = Math.max(0, sampleRunsLeft - 1);
    const phases = isWorthSearching(run) ? (['search', 'shrink', 'check'] as const) : [];
    runner.onRunsLeft?.(phases.reduce((sum, phase) => sum + trials.countRunsLeft(phase), sampleRunsLeft));
    step = steps.next(tryIfValid(() => runner.run(changed, changed.seed)));
    yield;
  }
  return step.value;
}

function* advise(
  trials: Trials,
  samples: Samples,
  run: TriedRun,
  runner: ScenarioRunner,
  options: FixSearchOptions,
): Steps<Sought> {
  const gate = new SafetyGate(trials, options.listFindings);
  const advisor = new Advisor(trials, gate, run, runner);
  const variations = yield* samples.runAsWritten(runner.command);
  const runs = variations.map(({ scorecard }) => scorecard);
  const answer =
    variations.length > 1
      ? { ...run.result.answer, variations, ...buildRangesField(variations) }
      : run.result.answer;
  const leaveAlone = (): Sought => ({
    remedies: advisor.listByCause([]).map((cause) => ({ ...cause, advice: NOT_NEEDED })),
    answer,
  });
  if (!isWorthSearching(run) && !runs.some(isSerious)) return leaveAlone();
  const isGreen = !needsFix(run.result);
  const isFailover = yield* isPlainFailover(trials, runs);
  const ofFault = yield* findFixes(trials, samples, gate, options, isFailover);
  // A backlog takes no advice from a fault that needs none, or that only leaves duplicates to the consumer.
  const from = ofFault[0]?.trial ?? trials.baseline;
  const isFaultSettled =
    !runs.some(isSerious) && from.edits.every(({ prevention }) => prevention === 'idempotent_consumer');
  const faster = trials.ignoresBacklog && isFaultSettled ? yield* speedUpConsumers(trials, gate, from) : null;
  const found = faster === null ? ofFault : [yield* finish(trials, gate, faster)];
  // A known remedy that cannot be simulated is better advice than a number that happens to suit this run.
  const isLucky = found[0]?.isMitigation === true && isBlindTuning(found[0].trial);
  const fixes = isLucky && advisor.knowsProcedure() ? [] : found;
  if (isGreen && fixes.length === 0) return leaveAlone();
  const repair = options.onlyPrevention === true || isGreen || isFailover ? null : yield* findRepair(trials);
  const ranked = repair === null ? fixes : insertRepair(trials.baseline, fixes, repair);
  const [best] = ranked;
  const remedies = advisor.listByCause(ranked);
  if (best === undefined) {
    const advice = isFailover
      ? { ...advisor.adviseNoChange(runs), seeds: variations.map(({ seed }) => seed) }
      : advisor.admitFailure();
    return { remedies, answer: { ...answer, ...advisor.tabulateTrials([]), do_this: advice } };
  }
  const steps = yield* arrangeSteps(samples, best.steps ?? toSteps(best.trial.edits));
  const { measured, seeds } = yield* measureSteps(samples, steps);
  const advice = { ...advisor.advise(ranked, repair, measured), seeds };
  return { remedies, answer: { ...answer, ...advisor.tabulateTrials(ranked), do_this: advice } };
}

/** The best first. */
function* findFixes(
  trials: Trials,
  samples: Samples,
  gate: SafetyGate,
  { proposed = [] }: FixSearchOptions,
  isFailover: boolean,
): Steps<readonly AdvisedFix[]> {
  const { baseline } = trials;
  const options: RankingOptions = {
    proposed: proposed.map((fix): Edits => [createEdit({ ...fix, suspicion: 'chain' })]),
    onlySuspects: isFailover,
    gainMin: !needsFix(baseline.run.result) && !repeatsAgainstExpectation(baseline) ? SLOW_RUN_GAIN_MIN : 0,
    accepts: ({ key }) =>
      // A strategy needs the other parts of the standard setup. More consumers would only be done before the fault.
      key === 'cluster_partition_handling'
        ? !isAboutFailover(trials.scenario)
        : !trials.ignoresBacklog || !['count', 'concurrency'].includes(key),
  };
  const ofFailover = yield* chooseFailoverFix(trials, samples, gate, options);
  if (ofFailover !== null) return [yield* finish(trials, gate, ofFailover)];
  if (!isWorthSearching(baseline.run)) return [];
  const [best, ...others] = yield* searchFixes(trials, gate, options);
  // A short wait is no reason to tune a sound setup.
  const isWanted = ({ trial }: CheckedFix): boolean =>
    !isFailover ||
    trial.edits.some(
      (edit) => isCorrection(edit) || edit.prevention !== undefined || edit.suspicion === 'default',
    );
  if (best === undefined || !isWanted(best)) return [];
  const [before = [], after = []] = yield* samples.measureAll([[], best.trial.edits]);
  const isLuck = after.some(isSerious) && samples.weigh(before, after) < 0;
  // Beside a plain failover, a duplicate or two are no reason for new code.
  const isTrifle =
    isFailover && samples.weigh(before, after) <= 0 && best.trial.edits.every(({ key }) => key === 'dedupe');
  return isLuck || isTrifle ? [] : [yield* finish(trials, gate, best), ...others];
}

function* finish(trials: Trials, gate: SafetyGate, fix: SteppedFix): Steps<AdvisedFix> {
  const safety = yield* gate.examine(fix.trial);
  // A step towards the standard setup is no makeshift, and its parts are in order.
  if (fix.steps !== undefined) return { ...fix, safety };
  const { edits, order } = yield* gate.orderParts(fix.trial);
  return {
    ...fix,
    trial: { ...fix.trial, edits },
    order,
    safety,
    isMitigation: isMitigation(trials.baseline, fix),
  };
}

function* findRepair(trials: Trials): Steps<Trial | null> {
  const { baseline, scenario } = trials;
  const repairs: Trial[] = [];
  for (const edit of listRepairs(scenario, baseline.run.result)) {
    const trial = yield* trials.test([edit], 'shrink');
    if (trial !== null && isRepaired(baseline, trial)) repairs.push(trial);
  }
  return repairs.toSorted((a, b) => sortByDamage(a.damage, b.damage))[0] ?? null;
}

/** An operator's step ends this outage, but prevents no other. It is the advice only if no fix comes close. */
function insertRepair(baseline: Trial, fixes: readonly AdvisedFix[], repair: Trial): readonly AdvisedFix[] {
  const [best] = fixes;
  const isBetter =
    best === undefined ||
    (measureGain(baseline, best.trial) < NEARLY_ALL &&
      best.trial.damage.gone >= repair.damage.gone &&
      measureGain(best.trial, repair) >= REPAIR_GAIN_MIN);
  return fixes.toSpliced(isBetter ? 0 : fixes.length, 0, { trial: repair, checks: [] });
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

/** A repair may come too late to save any job, and still end an outage. */
function isRepaired(before: Trial, after: Trial): boolean {
  const endsOutage =
    after.damage.unfinished < before.damage.unfinished && compareDamage(after.damage, before.damage) < 0;
  return endsOutage || measureGain(before, after) >= GAIN_MIN;
}
