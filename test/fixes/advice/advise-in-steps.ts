import { expect } from 'vitest';
import type { Advice } from '../../../sim/analysis/result/answer.ts';
import { checkSteps } from '../../../bench/checker/check-steps.ts';
import { adviseWithCommands, createCommandRunner } from '../../../bench/checker/commands.ts';
import { loadText, simulate } from '../../simulation.ts';

/** The advice for a scenario, after fresh runs have confirmed each of its rows. */
export function adviseInSteps(text: string): Advice {
  const scenario = loadText('steps.yaml', `name: steps\n${text}`)[0]!;
  const options = { onlyPrevention: true, variationsMax: 2 };
  const { answer } = adviseWithCommands(scenario, simulate(scenario), options).result;
  expect(checkSteps(answer, createCommandRunner(scenario))).toEqual([]);
  return answer.do_this!;
}
