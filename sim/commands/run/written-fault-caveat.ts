/** Programs get a matrix run by run, without its map, so each of those answers has the caveat of the comparison. */
import type { RunResult } from '../../analysis/result/result.ts';
import { describeWrittenFault } from '../../runs/fault-lengths.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listWrittenFaultCaveats } from '../../output/sweep/recommendation-words.ts';

export function addWrittenFaultCaveat(result: RunResult, scenario: Scenario): RunResult {
  const { answer } = result;
  const added = listWrittenFaultCaveats([{ fault: describeWrittenFault(scenario) }]);
  return { ...result, answer: { ...answer, caveats: [...answer.caveats, ...added] } };
}
