/** `--vary-faults`: the further runs of a case, aimed as those of `run` are, with a larger budget. */
import { describeFaultLengths, isUpperLimit, keepStrictLimits } from '../../analysis/verdict/index.ts';
import {
  type FaultVariation,
  findMainFault,
  listFaults,
  resizeFault,
} from '../../experiments/fault-lengths.ts';
import type { PlannedSet } from '../../experiments/plan.ts';
import { formatReplayCommand } from '../../engine/replay.ts';
import type { Rounds } from '../../experiments/rounds.ts';
import type { VariationBudget } from '../../experiments/aim-variations.ts';
import { toRereadOptions } from '../../fixes/edits/change.ts';
import { reread } from '../../fixes/edits/reread.ts';
import { applyVariation, planVariations } from '../../fixes/trials/try-variations.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import type { Expectations, MetricExpectation, Scenario } from '../../scenario/model.ts';
import type { ScenarioRun } from '../../experiments/engine-types.ts';
import { findColumnHazards } from '../survival/index.ts';

export interface VariedRun {
  readonly variation: FaultVariation;
  /** With only those expectations that hold for any fault. */
  readonly scenario: Scenario;
  readonly replay: string;
}

export interface VariedPlan {
  readonly runs: readonly VariedRun[];
  /** Why a case with faults has no further runs; null if it has some, or no fault. */
  readonly obstacle: string | null;
}

/** For each seed of the case. With its pilot runs, that stays below 100 runs. */
const BUDGET: VariationBudget = { aimed: 55, endsPerSeed: 2, asWritten: 4, messages: 600_000 };
/** All variations of a suite are in memory at once. */
const FACTOR_MAX = 20;

export function* planVariedRuns({ file, scenario, firstSeed, seeds }: PlannedSet): Rounds<VariedPlan> {
  if (scenario.expect === null || listFaults(scenario).length === 0) return { runs: [], obstacle: null };
  const expect = keepUpperLimits(scenario.expect);
  if (expect === null)
    return { runs: [], obstacle: 'it expects no upper limit for the whole run, such as "lost: 0"' };
  const { allowUnmodelled = false } = scenario.source;
  const factor = Math.min(seeds, FACTOR_MAX);
  const budget = { ...BUDGET, aimed: BUDGET.aimed * factor, messages: BUDGET.messages * factor };
  const variations = yield* planVariations(scenario, firstSeed, budget);
  const runs = variations
    .filter(({ seed, changes }) => changes.length > 0 || seed >= firstSeed + seeds)
    .flatMap((variation) => {
      const varied = applyVariation(scenario, variation);
      const { seed, changes } = variation;
      const replay = formatReplayCommand({
        file,
        seed,
        ...toRereadOptions(scenario, changes),
        allowUnmodelled,
      });
      return varied === null ? [] : { variation, scenario: { ...varied, expect }, replay };
    });
  if (runs.some(({ variation }) => variation.changes.length > 0)) return { runs, obstacle: null };
  if (variations.length === 0) return { runs, obstacle: 'the scenario is too large to repeat' };
  return { runs, obstacle: 'no fault has a fixed time and a length that could vary' };
}

/** The scenario of a variation that has run. `seconds` is undefined for the fault as written. */
export function rebuildVariation(scenario: Scenario, seconds: number | undefined): Scenario {
  const resized =
    seconds === undefined
      ? null
      : resizeFault(scenario, findMainFault(scenario)!, Math.round(seconds * 1_000_000));
  const varied = resized === null ? scenario : reread(scenario, resized.changes);
  return { ...varied, expect: keepUpperLimits(scenario.expect!) };
}

/** Times, events and exact counts were written for the fault as it is. Null if nothing else is expected. */
function keepUpperLimits(expect: Expectations): Expectations | null {
  const isZero = ({ bounds }: MetricExpectation): boolean =>
    bounds.every(({ comparison, than }) => comparison === '=' && than === 0);
  const scorecard = (expect.scorecard ?? []).filter(isUpperLimit);
  const messages = expect.messages.filter(isZero);
  const work = (expect.work ?? []).map((each) => ({ ...each, figures: each.figures.filter(isZero) }));
  const { line, guarantee } = expect;
  const count = scorecard.length + messages.length + work.flatMap(({ figures: metrics }) => metrics).length;
  if (count === 0 && guarantee === undefined && expect.strictness === undefined) return null;
  const none = { availability: [], workloads: [], queues: [], at: [], timeline: [], anyOf: [] };
  return {
    ...none,
    line,
    scorecard,
    messages,
    work,
    ...(guarantee && { guarantee }),
    ...keepStrictLimits(expect),
    allReached: false,
    sometimes: null,
  };
}

/** The run without the failures that the scenario's `accept` covers, and the names that it needed. */
export function waiveAcceptedHazards(
  { expect }: Scenario,
  run: ScenarioRun,
): { readonly run: ScenarioRun; readonly accepted: readonly string[] } {
  const { result, judgement } = run;
  const names = expect?.survival?.accepted ?? [];
  const waived = judgement.checked.flatMap(({ held, column, expected }) => {
    const hazards = held || column === undefined ? [] : findColumnHazards(run, column);
    return hazards.length > 0 && hazards.every((name) => names.includes(name)) ? { expected, hazards } : [];
  });
  if (waived.length === 0 || result.verdict === 'unknown') return { run, accepted: [] };
  const isInForce = ({ expected }: { readonly expected: string }): boolean =>
    !waived.some((each) => each.expected === expected);
  const failures = result.failures.filter(isInForce);
  return {
    run: {
      ...run,
      result: { ...result, failures, verdict: failures.length === 0 ? 'passed' : 'failed' },
      judgement: {
        ...judgement,
        checked: judgement.checked.filter(isInForce),
        failures: judgement.failures.filter(isInForce),
      },
    },
    accepted: [...new Set(waived.flatMap(({ hazards }) => hazards))],
  };
}

/** `with seed 4 and a partition of 75 s`. */
export function describeVariation({ seed, fault, faultSeconds, changes }: FaultVariation): string {
  if (changes.length === 0) return `with seed ${seed}`;
  return `with seed ${seed} and ${describeFaultLengths(fault, [faultSeconds!])}`;
}

/** The note on a pass that rests on one run of a fault whose outcome is a race; null if there is no such fault. */
export function describeOneSample({ scenario, seeds }: PlannedSet): string | null {
  const race = listFaults(scenario).find(({ action }) => getVerb(action).silencesNodes);
  if (race === undefined || seeds > 1) return null;
  const { verb } = race.action;
  const fault = verb === 'freeze' || verb === 'nemesis' ? verb : 'partition';
  return `The ${fault} ran with one seed; --vary-faults tries more.`;
}
