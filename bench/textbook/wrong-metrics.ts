/** Repeats every run behind an answer, and compares the figures. */
import type { Answer, AnswerRow, AnswerTable } from '../../sim/core/analysis/result/answer.ts';
import { formatScorecardCell } from '../../sim/core/analysis/verdict/scorecard/scorecard-table.ts';
import {
  measureScorecard,
  type Scorecard,
  type ScorecardColumn,
} from '../../sim/core/analysis/verdict/scorecard/scorecard.ts';
import { simulate } from '../../sim/core/engine/simulate.ts';
import { stageFailure } from '../../sim/core/fixes/trials/other-failures.ts';
import { CASE_SEED } from '../../sim/core/fixes/trials/trials.ts';
import type { Scenario } from '../../sim/core/scenario/model.ts';
import { type Override, parseOverride } from '../../sim/core/scenario/settings/overrides.ts';
import { checkAnswer } from '../checker/check.ts';
import type { RunRecording } from '../checker/recording.ts';
import { selectFixFaults } from '../../sim/core/faults/selections/fixes.ts';

/** The `command` of each variation must be its overrides as JSON. The figures in sentences meet the journal instead. */
export function listWrongMetrics(
  answer: Answer,
  recording: RunRecording,
  load: (overrides: readonly Override[]) => Scenario,
): readonly string[] {
  const { do_this: advice, variations = [] } = answer;
  const { scenario } = recording;
  const measure = (changed: Scenario, seed = scenario.seed): Scorecard =>
    measureScorecard(simulate(changed, { seed }).result);
  const rerun = (set: readonly string[], { command, seed }: { command: string; seed: number }): Scorecard =>
    measure(load([...set.map(parseOverride), ...(JSON.parse(command) as Override[])]), seed);
  const asWritten = new Map(variations.map((each) => [each, rerun([], each)]));

  const rerunStep = ({ set, role }: AnswerRow, seeds?: readonly number[]): readonly Scorecard[] => {
    // The last row has to be that of the change which the user gets.
    const own = role === 'advice' ? advice!.set! : set;
    if (variations.length === 0) return [measure(load(own.map(parseOverride)))];
    return variations
      .filter(({ seed }) => seeds?.includes(seed) ?? true)
      .map((each) => (own.length === 0 ? asWritten.get(each)! : rerun(own, each)));
  };
  const rerunOtherFailure = ({ name, role }: AnswerRow): readonly Scorecard[] => {
    const check = advice!.checks?.find(({ fault }) => name.startsWith(`${fault},`));
    if (check !== undefined) return [measure(load(check.set.map(parseOverride)))];
    const fixed = load(advice!.set!.map(parseOverride));
    return selectFixFaults(scenario, fixed, scenario.topology.queues[0]!.declareOn)
      .filter((failure) => name.startsWith(`${failure.name},`))
      .map((failure) => measure(stageFailure(role === 'as_it_is' ? scenario : fixed, failure)!, CASE_SEED));
  };
  return [
    ...(recording.isIncomplete ? [] : checkAnswer(answer, recording)).map(
      ({ kind, problem }) => `${kind}: ${problem}`,
    ),
    ...variations
      .filter((each) => JSON.stringify(each.scorecard) !== JSON.stringify(asWritten.get(each)))
      .map(({ seed }) => `the variation with seed ${seed}`),
    ...listWrongCells(advice?.comparison, rerunStep),
    ...(advice?.steps === advice?.comparison
      ? []
      : listWrongCells(advice?.steps, (row) => rerunStep(row, advice?.seeds))),
    ...listWrongCells(advice?.worse_in, rerunOtherFailure),
  ];
}

function listWrongCells(
  table: AnswerTable | undefined,
  rerun: (row: AnswerRow) => readonly Scorecard[],
): readonly string[] {
  return (table?.rows ?? []).flatMap((row) => {
    const runs = rerun(row);
    return table!.columns.flatMap((column, nth) => {
      const [shown, fresh] = [
        row.cells[nth]!.text,
        formatScorecardCell(runs, column as ScorecardColumn).text,
      ];
      return fresh === shown ? [] : `${row.name}: ${column} ${shown}, but ${fresh} in a rerun`;
    });
  });
}
