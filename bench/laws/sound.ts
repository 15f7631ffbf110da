/** Sound: what is named as a cause matters. Taken out or made safe, alone or with others, it shrinks the effect. */
import type { RunResult } from '../../sim/analysis/result/result.ts';
import type { ChaosRow } from '../../sim/scenario/model.ts';
import type { Violation } from '../checker/violation.ts';
import { checkDeletedQueue, checkStallBeginning } from './cause-periods.ts';
import { type ExplainedDamage, isNamed, listDamage, listSteps } from './damage.ts';
import type { AnswerLaw } from './law.ts';
import type { AnswerTrial } from './trial.ts';

const SEEDS = 3;
/** The share of the explained damage that has to go with a cause. */
const SHRINKAGE_MIN = 0.1;

export const checkSound: AnswerLaw = (trial) => {
  const damage = listDamage(trial.result).filter(({ lines }) => lines.length > 0);
  if (damage.length === 0) return null;
  return [
    ...damage.flatMap((each) => [...checkSteps(trial, each), ...checkQueues(trial, each)]),
    ...checkStallBeginning(trial),
    ...checkDeletedQueue(trial),
  ];
};

function shrinks(damage: ExplainedDamage, before: RunResult | null, after: RunResult | null): boolean {
  // A run that hits a limit refutes nothing.
  if (before === null || after === null) return true;
  return damage.measure(before) - damage.measure(after) >= damage.explainedSize * SHRINKAGE_MIN;
}

/** Two steps may each suffice, so a step counts if it makes the difference once others are taken out. */
function checkSteps(trial: AnswerTrial, damage: ExplainedDamage): readonly Violation[] {
  const steps = listSteps(trial.scenario);
  const matters = (step: readonly ChaosRow[]): boolean => {
    const others = steps.filter((other) => other !== step);
    const subsets = others.reduce<readonly (readonly ChaosRow[])[]>(
      (known, other) => [...known, ...known.map((rows) => [...rows, ...other])],
      [[]],
    );
    const differs = (rows: readonly ChaosRow[], seed?: number): boolean =>
      shrinks(damage, trial.runWithout(rows, seed), trial.runWithout([...rows, ...step], seed));
    return subsets.some((rows) => differs(rows)) || trial.listSeeds(SEEDS).some((seed) => differs([], seed));
  };
  return steps
    .filter((step) => isNamed(step, damage) && !matters(step))
    .map(([row]) => ({
      kind: `idle step blamed: ${damage.column}, ${damage.isOfHeadline ? 'headline' : 'side line'}`,
      claim: `${damage.column}: due to line ${row!.line}: ${row!.text}`,
      problem: 'it is no smaller without that step, beside any of the others',
    }));
}

/** A blamed queue that no client reads is made safe. Taking out the steps already vouches for the clients' own. */
function checkQueues(trial: AnswerTrial, damage: ExplainedDamage): readonly Violation[] {
  const { result, scenario, recording } = trial;
  const fromUs = Math.min(
    ...recording
      .events('fault_began')
      .flatMap(({ fields, timeUs }) => (damage.lines.includes(Number(fields['line'])) ? timeUs : [])),
  );
  const isUsed = (queue: string): boolean =>
    recording.deliveries.some(({ copy }) => copy.queue === queue) ||
    recording.copies.some((copy) => copy.queue === queue && copy.routedUs >= fromUs);
  const isIdle = (queue: string): boolean => {
    const data = trial.readData();
    const declared = data.queues?.find(({ name }) => name === queue);
    const safe = { name: queue, arguments: declared?.['arguments'], type: 'quorum' };
    const queues = [...(data.queues ?? []).filter((each) => each !== declared), safe];
    return trial
      .listSeeds(SEEDS)
      .every(
        (seed) => !shrinks(damage, trial.runWithout([], seed), trial.runEdited({ ...data, queues }, seed)),
      );
  };
  if (damage.column !== 'outage' || scenario.nodes.length < 3) return [];
  return [...new Set(damage.actors)]
    .filter((actor) => result.queues[actor]?.type === 'classic' && !isUsed(actor) && isIdle(actor))
    .map((queue) => ({
      kind: 'idle queue blamed: outage',
      claim: `outage: due to queue ${queue}`,
      problem: 'nobody used it, and the outage is no shorter if it is a quorum queue',
    }));
}
