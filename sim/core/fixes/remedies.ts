/** The search for the fixes of one run, and its outcome as a part of the result. */
import type { Advice, Answer } from '../analysis/result/answer.ts';
import { describeStakes } from '../analysis/answer/index.ts';
import {
  buildRangesField,
  claimWorse,
  createClaim,
  findWorseClaim,
  isSerious,
  measureScorecard,
} from '../analysis/verdict/index.ts';
import { isResized, markMoreTraffic } from '../experiments/fault-lengths.ts';
import type { Scenario } from '../scenario/model.ts';
import { Advisor } from './advice/advisor.ts';
import { Alternatives } from './advice/alternatives.ts';
import { listCandidates } from './candidates/candidates.ts';
import { toRereadOptions, tryIfValid } from './edits/change.ts';
import { createEdit, findIntent, formatInstruction, listLines } from './edits/edit.ts';
import { type AssessedFix, Judge } from './acceptance/judge.ts';
import { hasMoreToTry, isLargeRun, isWorthSearching } from './measures/needs-fix.ts';
import { hasLostRoute, needsRecovery } from './recovery/end-state.ts';
import { addRecovery, planRecovery, RECOVERY_EFFORT } from './recovery/recover.ts';
import { SafetyGate } from './safety/safety-gate.ts';
import { searchFix } from './search/search.ts';
import { findShortcut } from './trials/shortcut.ts';
import { type ScenarioRunner, type Steps, Trials, type TriedRun } from './trials/trials.ts';
import { fitToRelease } from '../../model/catalog/versions/old-releases/fit-advice.ts';
import { hasOwnGuesses } from '../scenario/series.ts';
import type { PlannedFix } from './steps/step-planner.ts';
import { isQuotable } from '../analysis/result/skipped-steps.ts';
import { gainsClearly } from './acceptance/penalty.ts';
import { type FixSearchOptions, type Sought, fitToScenario } from './search-request.ts';
import { type Pausing, performSteps } from './trials/perform-steps.ts';

interface SoughtSteps extends Sought {
  /** The steps of the advice, if it is a change. */
  readonly fix?: PlannedFix | undefined;
}

const NOT_NEEDED = 'No fix is needed, because every message was processed.';

export function* searchRemedies(
  scenario: Scenario,
  run: TriedRun,
  runner: ScenarioRunner,
  options: FixSearchOptions = {},
): Pausing<SoughtSteps> {
  const { result } = run;
  if (result.verdict === 'unknown') return { remedies: [], answer: result.answer };
  const shortcut = yield* findShortcut(scenario, run, runner);
  const trials = new Trials(scenario, run, runner.read, shortcut, options.effort, options.madeTrials);
  return yield* performSteps(advise(trials, run, runner, options), trials, runner);
}

/** Plans the recovery from a bad ending, always on the whole run, and adds it to what `search` advises. */
export function* searchWithRecovery(
  scenario: Scenario,
  run: TriedRun,
  runner: ScenarioRunner,
  options: FixSearchOptions = {},
  search = (given: FixSearchOptions) => searchRemedies(scenario, run, runner, given),
): Pausing<Sought> {
  // A probe of a route repeats the run twice, without fast-forward.
  const probesRoute = hasLostRoute(run.result) && !isLargeRun(run);
  if (options.onlyPrevention === true || !(needsRecovery(run.result) || probesRoute))
    return fitToScenario(yield* search(options), run);
  const { effort = 1, madeTrials } = options;
  const isAssumed = hasOwnGuesses(scenario);
  const trials = new Trials(scenario, run, runner.read, null, RECOVERY_EFFORT * effort, madeTrials);
  const planned = yield* performSteps(planRecovery(trials, runner.command, isAssumed), trials, {
    ...runner,
    onRunsLeft: undefined,
  });
  const recovery = fitToRelease(planned, run.result.release);
  if (recovery.repair !== null) options.onRecovery?.(recovery.repair.first_step);
  const sought = fitToScenario(yield* search({ ...options, hasRecovery: recovery.repair !== null }), run);
  return {
    ...sought,
    answer: {
      ...sought.answer,
      do_this: addRecovery(sought.answer.do_this, recovery),
    },
  };
}

function* advise(
  trials: Trials,
  run: TriedRun,
  runner: ScenarioRunner,
  options: FixSearchOptions,
): Steps<SoughtSteps> {
  const { scenario } = trials;
  const judge = new Judge(trials);
  if (hasMoreToTry(scenario, run)) yield* judge.prepare(options.variationsMax);
  const isWanted = [...judge.variations].some(
    ([{ changes }, { trial }]) =>
      isSerious(measureScorecard(trial.run.result)) ||
      trial.run.result.at_stake !== undefined ||
      (changes.length === 0 && isWorthSearching(trial.run)),
  );
  const gate = new SafetyGate(trials, options.listFindings);
  const proposed = options.proposed?.map((fix) => [createEdit({ ...fix, isWritten: true, isCited: true })]);
  const found = isWanted ? yield* searchFix(judge, gate, proposed) : null;
  const advised = found && (yield* new Advisor(judge, gate, found, run, runner, options).advise());
  const alternatives = new Alternatives(
    trials,
    runner,
    advised?.trial ?? null,
    found?.refused ?? [],
    advised?.chosen ?? null,
    (trial) => gainsClearly(trials.baseline.run.result, trial.run.result),
  );
  const remedies = alternatives.listByCause(run, options.hasRecovery);
  const assessed = advised?.trial ? yield* judge.assess(advised.trial.edits) : null;
  const answer = { ...run.result.answer, ...describeVariations(judge, runner, run, assessed) };
  if (advised === null)
    return {
      remedies: remedies.map((cause) => ({ ...cause, advice: NOT_NEEDED })),
      answer: judge.variations.size > 1 || answer.claims !== undefined ? answer : run.result.answer,
    };
  return {
    remedies,
    answer: { ...answer, ...alternatives.tabulate(), do_this: advised.advice },
    fix: advised.fix,
  };
}

/** The runs as written that the advice was compared with, so that every figure is about the same set. */
function describeVariations(
  judge: Judge,
  runner: ScenarioRunner,
  { result }: TriedRun,
  assessed: AssessedFix | null,
): Pick<Answer, 'variations' | 'risk_ranges' | 'claims'> {
  const variations = [...judge.variations].map(([{ changes }, { variation, trial }]) => ({
    configuration: '',
    seed: variation.seed,
    fault: variation.fault,
    faultSeconds: variation.faultSeconds,
    isResized: isResized(variation),
    ...(variation.delaySeconds !== undefined && { delaySeconds: variation.delaySeconds }),
    ...markMoreTraffic(variation),
    ...(!isQuotable(trial.run.result) && { isUnsettled: true as const }),
    scorecard: measureScorecard(trial.run.result),
    command: runner.command(toRereadOptions(judge.trials.scenario, changes), variation.seed),
  }));
  const { reason = null, pairs = [] } = assessed ?? {};
  const cases = [...judge.variations.keys()];
  const worse =
    reason === null || !isQuotable(pairs[reason.index]!.before.run.result)
      ? findWorseClaim(variations)
      : claimWorse(variations[cases.indexOf(pairs[reason.index]!.each)]!, reason.measure);
  const own = { ...variations[0]!, scorecard: measureScorecard(result) };
  const claims = [
    ...describeStakes(result.at_stake ?? [])
      .filter((text) => result.answer.caveats.includes(text))
      .map((text) => createClaim('could_lose', text, 'at_stake', [own])),
    ...(worse === null ? [] : [worse]),
  ];
  return {
    ...(variations.length > 1 && { variations, ...buildRangesField(variations) }),
    ...(claims.length > 0 && { claims }),
  };
}

/** For a run that cannot be repeated: the first change on its causal chain, or else the first prevention. */
export function suggestUntested(scenario: Scenario, run: TriedRun): Advice | null {
  const candidates = tryIfValid(() => listCandidates(scenario, run));
  const moves = candidates === null ? [] : [...candidates.cited, ...candidates.preventions];
  const edits = moves.find((move) => findIntent(move) === undefined) ?? [];
  if (edits.length === 0) return null;
  const coverage = 'This fix was not tested, because the run cannot be repeated with different settings.';
  const advice = {
    sentence: `${formatInstruction(edits)}.`,
    gain: '',
    price: '',
    coverage,
    lines: listLines(edits),
    command: '',
    checks: [],
  };
  return fitToRelease(advice, run.result.release);
}
