/** Searches for the fix of a large run on one queue of each class, and confirms it once on the whole scenario. */
import { recordChecks } from '../analysis/answer/index.ts';
import type { Advice, AnswerTable } from '../analysis/result/answer.ts';
import { formatCounted } from '../analysis/words/phrases.ts';
import type { Scenario } from '../scenario/model.ts';
import { tabulateFix } from './advice/advice-tables.ts';
import { tryIfValid } from './edits/change.ts';
import { listNamedQueues } from './edits/declarations.ts';
import { describeChange } from './advice/describe-change.ts';
import type { Edits } from './edits/edit.ts';
import { createExtender } from './large-clusters/extend-edits.ts';
import { reduceLargeRun } from './large-clusters/reduce-large-run.ts';
import { Judge } from './acceptance/judge.ts';
import { failsWorse, measurePenalty, type Penalty } from './acceptance/penalty.ts';
import { searchRemedies } from './remedies.ts';
import { type ScenarioRunner, type Steps, Trials, type TriedRun } from './trials/trials.ts';
import type { PlannedFix } from './steps/step-planner.ts';
import { type Pausing, performSteps } from './trials/perform-steps.ts';
import type { FixSearchOptions, Sought } from './search-request.ts';
import { attachToWholeRun } from './advice/alternatives.ts';
import { needsLoad } from './large-clusters/needs-load.ts';

const SEARCH = {
  /** One aimed length, another seed and a longer fault. */
  variations: 3,
  effort: 0.5,
};

/** Returns null if the run is small, or if its representatives do not lead to a cure of its impact. */
export function* searchOnRepresentatives(
  scenario: Scenario,
  run: TriedRun,
  createRunner: (scenario: Scenario) => ScenarioRunner,
  options: FixSearchOptions,
): Pausing<Sought | null> {
  const { answer } = run.result;
  const ofWhole = createRunner(scenario);
  const reduced = ofWhole.representatives === undefined ? reduceLargeRun(scenario, run) : null;
  const small = reduced && tryIfValid(() => ofWhole.run(reduced));
  yield;
  if (reduced === null || small === null || small.result.headline.gravity === 'good') return null;
  const [shown, real] = [measurePenalty(small.result, small.result), measurePenalty(run.result, run.result)];
  const isShown = (penalty: Penalty): boolean =>
    !failsWorse(shown, penalty) &&
    (['failed', 'shortages'] as const).every((key) => shown[key] > 0 || penalty[key] === 0);
  // A race that takes many queues may still end with the fix of a lesser impact. Load alone gives no such hope.
  if (!isShown(real) && needsLoad(scenario, run)) return null;
  const extend = createExtender({ scenario: reduced, run: small }, { scenario, run });
  const variationsMax = Math.min(SEARCH.variations, options.variationsMax ?? Infinity);
  const runner = { ...createRunner(reduced), whole: { scenario, extend } };
  const sought = yield* searchRemedies(reduced, small, runner, {
    ...options,
    variationsMax,
    effort: SEARCH.effort * (options.effort ?? 1),
  });
  const { do_this: found, table, trials: tried } = sought.answer;
  const isWorseWhole = !isShown(real) || real.down + real.expectations > shown.down;
  if (found === null || (sought.fix === undefined && isWorseWhole)) return null;
  const scope = `${listNamedQueues(reduced).length} of ${formatCounted(listNamedQueues(scenario).length, 'queue')}`;
  const label = (each: AnswerTable): AnswerTable => ({ ...each, title: `${each.title}, on ${scope}` });
  const {
    seeds: _,
    steps,
    comparison,
    worse_in: worse,
    remains = [],
    options: further = [],
    caveats = [],
    ...rest
  } = found;
  const labelled: Advice = {
    ...rest,
    ...(steps && comparison && { steps: label(steps), comparison: label(comparison) }),
    ...(worse && { worse_in: label(worse) }),
    gain: found.gain && `On ${scope}: ${found.gain}`,
    options: further.map((sentence) => `On ${scope}: ${sentence}`),
    caveats: [`Other seeds and faults were only tested on ${scope}.`, ...caveats],
    remains: remains.map((sentence, nth) => (nth === 0 ? `On ${scope}: ${sentence}` : sentence)),
    coverage:
      `The search ran on ${scope}, one of each class${needsLoad(scenario, run) ? '' : ', with light traffic'}. ${found.coverage ?? ''}`.trim(),
  };
  // However large the scenario, it gets this one run.
  const trials = new Trials(scenario, run, ofWhole.read, null, Infinity, options.madeTrials);
  const advice = sought.fix
    ? yield* performSteps(
        confirm(trials, extendFix(sought.fix, extend), labelled, ofWhole, isShown),
        trials,
        {
          ...ofWhole,
          onRunsLeft: () => ofWhole.onRunsLeft?.(0),
        },
      )
    : labelled;
  return (
    advice && {
      answer: {
        ...answer,
        table: table && label(table),
        ...(tried && { trials: label(tried) }),
        do_this: advice,
      },
      remedies: sought.remedies
        .flatMap((each) => attachToWholeRun(each, small, run))
        .map((each) => ({
          ...each,
          remedies: each.remedies.map((own) => ({ ...own, answer: `${own.answer}, on ${scope}` })),
        })),
    }
  );
}

/** Only the last step gets a run of the whole scenario. */
function extendFix({ edits, steps }: PlannedFix, extend: (edits: Edits) => Edits): PlannedFix {
  return {
    edits: extend(edits),
    steps: steps.map((step) => ({ ...step, edits: extend(step.edits), trial: null })),
  };
}

/**
 * The advice with the figures of the whole scenario. Null if it is not valid there, makes the run worse, or leaves an
 * impact that the representatives did not show.
 */
function* confirm(
  trials: Trials,
  fix: PlannedFix,
  advice: Advice,
  runner: ScenarioRunner,
  isShown: (penalty: Penalty) => boolean,
): Steps<Advice | null> {
  const { edits } = fix;
  const judge = new Judge(trials);
  const [before, after] = [yield* judge.measure([], trials.own), yield* judge.measure(edits, trials.own)];
  if (after === null || failsWorse(before!.penalty, after.penalty) || !isShown(after.penalty)) return null;
  if ((yield* judge.findObjection(edits)) !== null) return null;
  const { result } = after.trial.run;
  const change = yield* describeChange(judge, fix, runner);
  const { set, command } = change;
  const {
    comparison,
    one_run: oneRun,
    gain,
  } = yield* tabulateFix(judge, {
    steps: [[], edits],
    checks: [],
    tradeOffs: [],
    formatSet: () => set,
  });
  return {
    ...advice,
    ...change,
    // The search has also said whether the change is a cure.
    step_table: { ...change.step_table, remarks: advice.step_table?.remarks ?? change.step_table.remarks },
    one_run: oneRun!,
    comparison: comparison!,
    gain: `${gain} ${advice.gain}`,
    ...recordChecks(trials.baseline.run.result, [
      { kind: 'same_fault', fault: 'the same fault', holds: true, set, command, result },
    ]),
  };
}
