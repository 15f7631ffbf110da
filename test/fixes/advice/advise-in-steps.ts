import { expect } from 'vitest';
import type { Advice } from '../../../sim/analysis/result/answer.ts';
import { simulate } from '../../../sim/engine/simulate.ts';
import { loadText } from '../../../sim/scenario/load.ts';
import { checkSteps } from '../../../bench/checker/check-steps.ts';
import { adviseWithCommands, createCommandRunner } from '../../../bench/checker/commands.ts';

/** The advice for a scenario, after fresh runs have confirmed each of its rows. */
export function adviseInSteps(text: string): Advice {
  const scenario = loadText('steps.yaml', `name: steps\n${text}`)[0]!;
  const options = { onlyPrevention: true, variationsMax: 2 };
  const { answer } = adviseWithCommands(scenario, simulate(scenario), options).result;
  expect(checkSteps(answer, createCommandRunner(scenario))).toEqual([]);
  return answer.do_this!;
}
