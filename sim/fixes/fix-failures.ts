/** Searches for one fix with which a setup survives several failures. The caller sets up and judges each failure. */
import { getOrInsert } from '../kernel/get-or-insert.ts';
import type { AnalysedResult } from '../analysis/result/result.ts';
import type { ScorecardColumn } from '../analysis/scorecard/scorecard.ts';
import type { Scenario } from '../scenario/model.ts';
import { tryIfValid } from './edits/change.ts';
import { type Edits, identifyEdits, listChanges } from './edits/edit.ts';
import { createReader, reread } from './edits/reread.ts';
import { adviseOnFix } from './advice/advise.ts';
import { StepChooser } from './search/choose-steps.ts';
import type { ChosenFix } from './search/choose-fix.ts';
import { type FixCase, createCase } from './search/fix-case.ts';
import { CHECK_LIMITS } from './search/goals.ts';
import { listChoices } from './search/offers.ts';
import { FixSearcher } from './search/searcher.ts';
import { measureFailed } from './search/sizes.ts';
import { listUndoMoves } from './search/undo.ts';
import { createExtender } from './large-clusters/extend-edits.ts';
import { SafetyGate } from './safety/safety-gate.ts';
import type { FixSearchOptions } from './search-request.ts';
import {
  joinSteps,
  type ScenarioRunner,
  type Steps,
  type Trial,
  Trials,
  type TriedRun,
  toRounds,
} from './trials/trials.ts';
import type { AnalysedRounds } from '../runs/analysed-rounds.ts';
import type { FoundAdvice } from './found-fix.ts';
import type { StandardPractice } from '../catalog/rules/practices.ts';
import { changesCheck } from '../scenario/settings/check-keys.ts';
import { extendFaultsTo } from './candidates/extend-faults.ts';
import { choosePrecautions } from './precautions.ts';
import { makeCaseSubject } from './trials/case-subject.ts';

export interface JudgedFailure<Run> {
  /** A noun phrase. */
  readonly name: string;
  readonly seed: number;
  /** The failure in the setup with a fix; null if it does not fit. */
  readonly stage: (fixed: Scenario) => Scenario | null;
  /** Lists the scorecard columns in which the run fails. A null entry is a failure without a column. */
  readonly judge: (fixed: Scenario, run: Run) => readonly (ScorecardColumn | null)[];
  /** Lists the practices that lessen what `judge` leaves out, because no setting prevents it. */
  readonly listLessening?: (fixed: Scenario, run: Run) => readonly StandardPractice[];
}

export interface FailuresToFix<Run> extends Pick<FixSearchOptions, 'undo' | 'effort' | 'listFindings'> {
  readonly scenario: Scenario;
  /** The worst first. */
  readonly failed: readonly JudgedFailure<Run>[];
  /** The scenario with the worst failure as overrides. Needed if reading its staged form again loses the failure. */
  readonly withWorst?: Scenario;
  /** The failures that the setup survives already. It has to survive them with the fix too. */
  readonly passed: readonly JudgedFailure<Run>[];
  /** If true, values that are the user's to choose count towards passing. */
  readonly allowsChoices: boolean;
  /** Counts the risks of a setup that fail the caller's check without a run. */
  readonly countRisks?: ((fixed: Scenario) => number) | undefined;
  readonly command?: ScenarioRunner['command'];
}

export interface FixForFailures<Run> {
  readonly edits: Edits;
  /** The steps that are safe by themselves. */
  readonly listParts: () => AnalysedRounds<readonly Edits[], Run>;
  readonly advise: () => AnalysedRounds<FoundAdvice | null, Run>;
}

/** Searches for one fix of all the failures. Returns null if no change helps. */
export function* fixFailures<Run extends TriedRun>(
  request: FailuresToFix<Run>,
): AnalysedRounds<FixForFailures<Run> | null, Run> {
  const { scenario, failed, passed, undo = [], allowsChoices, command = () => '' } = request;
  // The whole runs are kept here, because the caller's judge reads more than a trial stores.
  const wholeRuns = new WeakMap<AnalysedResult, Run>();
  const perform = <Result>(steps: Steps<Result>) =>
    toRounds(steps, (run: Run) => void wholeRuns.set(run.result, run));
  const worst = { ...(request.withWorst ?? failed[0]!.stage(scenario)!), seed: failed[0]!.seed };
  const run = yield* perform(runOnce(worst));
  if (run === null || run.result.verdict === 'unknown') return null;
  const trials = new Trials(worst, run, createReader(worst), request.effort);
  const applyEdits = createFixer(scenario, trials.baseline);
  const toCase = ({ name, seed, stage, judge }: JudgedFailure<Run>): FixCase => {
    const measure = ({ edits, run: { result } }: Trial) =>
      measureFailed(result, judge(applyEdits(edits)!, wholeRuns.get(result)!));
    return createCase(
      trials,
      { subject: makeCaseSubject('judged', name), traffic: 'own', judge: measure },
      (_, edits) => {
        const fixed = applyEdits(edits);
        return fixed === null ? undefined : { seed, changes: [], stage: () => stage(fixed) };
      },
    );
  };
  const own: FixCase = { ...toCase(failed[0]!), check: 'same_fault' };
  const others = [...failed.slice(1), ...passed].map(toCase);
  const gate = new SafetyGate(trials, request.listFindings);
  const searcher = new FixSearcher(trials, own, gate, {
    meetsFailovers: true,
    proposed: listUndoMoves(worst, undo),
  });
  const limits = CHECK_LIMITS;
  const all = { limits, cases: [own, ...others], isBatch: true };
  const chooser = new StepChooser(searcher, { hardens: true });
  yield* perform(chooser.meet([{ limits, cases: [own] }, all]));
  const left = yield* perform(joinSteps(all.cases.map((each) => searcher.run(chooser.plan, each))));
  const lessening = [...failed, ...passed].flatMap(({ listLessening }, nth) => {
    const trial = left[nth];
    return (trial && listLessening?.(applyEdits(trial.edits)!, wholeRuns.get(trial.run.result)!)) ?? [];
  });
  const goal = { lessening, countRisks: request.countRisks ?? (() => 0), applyEdits };
  const precautions = yield* perform(choosePrecautions(searcher, chooser.plan, all.cases, goal));
  const steps = [...chooser.steps, ...precautions.map((move) => ({ moves: [move] }))];
  const plan = [...chooser.plan, ...precautions];
  const choosing = new StepChooser(searcher, { base: plan, offer: listChoices });
  if (allowsChoices) yield* perform(choosing.meet([all]));
  if (choosing.plan.length === 0) return null;
  const cases = {
    own,
    varied: [],
    worse: [],
    others: others.slice(0, failed.length - 1),
    longer: [],
    isHarmless: false,
    failsElsewhere: false,
    check: null,
  };
  const fix = {
    searcher,
    cases,
    limits,
    steps,
    choices: choosing.steps,
    hardening: null,
  };
  return {
    edits: omitFaults(searcher.complete(plan)),
    listParts: () => perform(listSafeParts(fix)),
    advise: () => perform(adviseOnFix({ fix, scenario: worst, run, runner: { command }, options: {} })),
  };
}

function* runOnce(scenario: Scenario): Steps<TriedRun | null> {
  const [run = null] = yield { scenarios: [scenario], edits: [], events: 0 };
  return run;
}

/** Drops the edits' changes to `chaos`, because each failure is staged with steps of its own. */
function omitFaults(edits: Edits): Edits {
  return edits.map((edit) => ({
    ...edit,
    changes: edit.changes.filter(({ path }) => !changesCheck(path)),
  }));
}

/** Applies edits of the staged scenario to the setup itself, which may have more queues. */
function createFixer(scenario: Scenario, staged: Trial): (edits: Edits) => Scenario | null {
  const scenarioCache = new Map<string, Scenario | null>([['', scenario]]);
  const isGrouped = staged.scenario.source.text !== scenario.source.text;
  const extend = isGrouped ? createExtender(staged, { scenario, run: staged.run }) : (edits: Edits) => edits;
  return (edits) =>
    getOrInsert(scenarioCache, identifyEdits(edits), () =>
      tryIfValid(() => {
        const changes = listChanges(omitFaults(extend(edits)));
        const fixed = reread(scenario, changes);
        const ofFaults = extendFaultsTo(fixed, scenario);
        return ofFaults.length === 0 ? fixed : reread(scenario, [...changes, ...ofFaults]);
      }),
    );
}

function* listSafeParts({ searcher, steps }: ChosenFix): Steps<readonly Edits[]> {
  const parts: Edits[] = [];
  for (const { moves } of steps.length > 1 ? steps : [])
    if ((yield* searcher.run(moves)) !== null && (yield* searcher.isSafe(moves)))
      parts.push(omitFaults(searcher.complete(moves)));
  return parts;
}
