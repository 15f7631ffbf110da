/** Verifies a result against the journals of its run and of the same scenario without faults. */
import { checkWork } from '../check-work.ts';
import { checkArrivals, checkStages } from './check-arrivals.ts';
import type { ControlFindings, ControlPair } from './pair.ts';
import { checkBursts } from '../check-bursts.ts';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import { checkSilences } from './check-silences.ts';

/** A run that hit a limit has messages in flight, and is not checked. */
export function checkAgainstControl(pair: ControlPair, result = pair.run.run.result): ControlFindings {
  if (pair.run.isIncomplete) return { violations: [], checked: [] };
  const all = [checkArrivals, checkStages, checkSilences, checkLossTimes].map((check) => check(pair, result));
  return {
    violations: [...all.flatMap(({ violations }) => violations), ...checkWork(result.work, pair.run)],
    checked: [...new Set(all.flatMap(({ checked }) => checked))],
  };
}

function checkLossTimes({ run }: ControlPair, result: RunResult): ControlFindings {
  const { lost, unconfirmed, duplicated, redelivered } = result.series;
  return {
    violations: checkBursts(run, run.run.report!(''), result),
    checked: [
      ...(lost.length + unconfirmed.length > 0 ? ['bursts of losses'] : []),
      ...(duplicated.length + redelivered.length > 0 ? ['bursts of duplicates or redeliveries'] : []),
    ],
  };
}
