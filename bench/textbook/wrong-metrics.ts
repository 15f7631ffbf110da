/** Repeats every run behind an answer, and compares the figures. */
import { isDeepStrictEqual } from 'node:util';
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import { measureScorecard, type Scorecard } from '../../sim/analysis/scorecard/scorecard.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import type { Override } from '../../sim/scenario/settings/overrides.ts';
import { checkAnswer } from '../checker/check.ts';
import type { RunRecording } from '../checker/recording.ts';
import { listComparedRuns } from '../checker/compared-runs.ts';
import type { RunWithScorecard } from '../../sim/analysis/result/claim.ts';

/** The `command` of each variation must be its overrides as JSON. The figures in sentences meet the journal instead. */
export function listWrongMetrics(
  answer: RunAnswer,
  recording: RunRecording,
  load: (overrides: readonly Override[]) => Scenario,
): readonly string[] {
  const { do_this: advice, variations = [] } = answer;
  const { scenario } = recording;
  const measure = (changed: Scenario, seed = scenario.seed): Scorecard =>
    measureScorecard(simulate(changed, { seed }).result);
  const isWrong = (run: RunWithScorecard): boolean =>
    run.command !== '' &&
    !isDeepStrictEqual(run.scorecard, measure(load(JSON.parse(run.command) as Override[]), run.seed));
  const compared = listComparedRuns(advice).flatMap(({ before, after }) => [before, after]);
  return [
    ...(recording.isIncomplete ? [] : checkAnswer(answer, recording)).map(
      ({ kind, problem }) => `${kind}: ${problem}`,
    ),
    ...[...variations, ...compared]
      .filter(isWrong)
      .map(({ seed, command }) => `seed ${seed} with ${command}`),
  ];
}
