/** Complete: each step that the damage needs is in "Why". Damage that needs a step is never of unknown cause. */
import type { RunResult } from '../../sim/analysis/result/result.ts';
import type { ChaosRow } from '../../sim/scenario/model.ts';
import type { Violation } from '../checker/violation.ts';
import { type ExplainedDamage, isNamed, listDamage, listSteps } from './damage.ts';
import type { AnswerLaw } from './law.ts';
import type { AnswerTrial } from './trial.ts';

/** Taking out any step changes the outcome of races, so a need has to show with each of these seeds. */
const SEEDS = 4;
/** The share of the damage that may be left without a step that it needs. */
const REST_MAX = 0.1;
/** A shorter wait has no line in "Why". */
const OUTAGE_MIN_SECONDS = 10;

export const checkComplete: AnswerLaw = (trial) => {
  const { result } = trial;
  const damage = listDamage(result).filter(
    ({ column, measure }) => column !== 'outage' || measure(result) >= OUTAGE_MIN_SECONDS,
  );
  if (damage.length === 0) return null;
  return [...damage.flatMap((each) => checkSteps(trial, result, each)), ...checkKnownCauses(result)];
};

function checkSteps(
  trial: AnswerTrial,
  { answer }: RunResult,
  damage: ExplainedDamage,
): readonly Violation[] {
  const { column, lines, isOfHeadline } = damage;
  const claim = `${column}: due to lines [${lines.join(', ')}]`;
  const where = isOfHeadline ? 'headline' : 'side line';
  const steps = listSteps(trial.scenario);
  const omitted = steps.filter((step) => !isNamed(step, damage) && isNeeded(trial, step, damage));
  if (omitted.length > 0)
    return omitted.map(([row]) => ({
      kind: `step omitted: ${column}, ${where}`,
      claim,
      problem: `it needs line ${row!.line}: ${row!.text}`,
    }));
  const isTraced = lines.length > 0 || (isOfHeadline && answer.chain?.attribution?.cause === 'several_steps');
  if (isTraced || !isNeeded(trial, steps.flat(), damage)) return [];
  return [
    { kind: `no step named: ${column}, ${where}`, claim, problem: 'it does not occur without the steps' },
  ];
}

function isNeeded(trial: AnswerTrial, rows: readonly ChaosRow[], { measure }: ExplainedDamage): boolean {
  const size = measure(trial.recording.run.result);
  return trial.listSeeds(SEEDS).every((seed) => {
    const without = trial.runWithout(rows, seed);
    if (without === null || measure(without) > size * REST_MAX) return false;
    const withRows = trial.runWithout([], seed);
    return withRows !== null && measure(withRows) >= size / 2;
  });
}

function checkKnownCauses({ causes }: RunResult): readonly Violation[] {
  return causes
    .filter(({ hazard }) => hazard === 'unexplained')
    .map(({ outcome, messages }) => ({
      kind: `unknown cause: ${outcome}`,
      claim: `${messages} messages`,
      problem: 'no row of causes explains them',
    }));
}
