/** Measures one case: with a dense sweep that knows nothing of reactions, and with the variations of the product. */
import { simulate } from '../../sim/runner/simulate.ts';
import type { Rounds } from '../../sim/runner/rounds.ts';
import { planVariedRuns } from '../../sim/commands/test/varied-faults.ts';
import type { MadeTrials } from '../../sim/fixes/trials/trials.ts';
import { addRemedies } from '../../sim/commands/with-remedies.ts';
import { parse } from '../../sim/inputs/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import type { LengthsCase } from './draw.ts';

export const SWEEP_RUNS = 80;
/** Far from the seeds of any variation. */
const SWEEP_SEED = 1_000_000;
/** After detection, a node waits this long for two attempts to connect before it decides. */
const DECIDING_S = 14;

export interface LossSearch {
  /** The whole budget, with the run as written and the pilot runs. */
  readonly runs: number;
  readonly findsLoss: boolean;
}

/** The runs that lose. Each has its own seed and length, evenly spaced from the earliest detection to the decision. */
export function sweepWindow({ ticktimeS, write }: LengthsCase): number {
  const [fromS, untilS] = [0.75 * ticktimeS, 1.25 * ticktimeS + DECIDING_S];
  return Array.from({ length: SWEEP_RUNS }).filter((_, nth) => {
    const lengthS = Number((fromS + ((untilS - fromS) * nth) / (SWEEP_RUNS - 1)).toFixed(2));
    return loses({ ...parse(write(lengthS))[0]!, seed: SWEEP_SEED + nth });
  }).length;
}

export function searchAsTest(scenario: Scenario): LossSearch {
  const { pilots, plan } = runPilots(
    planVariedRuns({ file: '', scenario, firstSeed: scenario.seed, seeds: 1 }),
  );
  const all = [scenario, ...plan.runs.map((run) => run.scenario)];
  return { runs: pilots + all.length, findsLoss: all.some(loses) };
}

/** Makes the whole answer of a plain `run`, and looks for a loss in the runs that it has made as written. */
export function searchAsRun(scenario: Scenario): LossSearch {
  const madeTrials: MadeTrials = new Map();
  const options = { goal: 'damage', onlyPrevention: true, madeTrials } as const;
  const { scorecard, answer } = addRemedies(scenario, simulate(scenario), options).result;
  const all = [scorecard, ...(answer.variations ?? []).map((each) => each.scorecard)];
  return { runs: 1 + madeTrials.size, findsLoss: all.some(({ lost }) => lost > 0) };
}

function loses(scenario: Scenario): boolean {
  return simulate(scenario).result.messages.confirmed_lost > 0;
}

function runPilots<Plan>(rounds: Rounds<Plan>): { readonly pilots: number; readonly plan: Plan } {
  for (let pilots = 0; ;) {
    const { done, value } = rounds.next();
    if (done === true) return { pilots, plan: value };
    value.scenarios.forEach((pilot, nth) => value.onRun(nth, simulate(pilot)));
    pilots += value.scenarios.length;
  }
}
