/** Asks for the advice on an incident, as a plain `run` does. */
import { cpuUsage } from 'node:process';
import { findFix } from '../../sim/app/shared/find-fix.ts';
import type { Advice } from '../../sim/analysis/result/answer.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { describeChange } from '../../sim/output/document/advice.ts';
import { renderTerminal } from '../../sim/output/document/terminal/render-terminal.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { applyAdvice } from '../../sim/commands/run/apply-advice.ts';
import type { Scenario } from '../../sim/scenario/model.ts';

export interface CureScore {
  /** Null if the measure does not apply to the incident. */
  readonly problems: readonly string[] | null;
  /** The advice as people read it. */
  readonly text?: string;
  readonly cpuSeconds?: number;
}

interface AskedAdvice {
  readonly result: RunResult;
  readonly advice: Advice | null;
  readonly patched: Scenario;
  readonly text: string;
  readonly cpuSeconds: number;
}

export function askForCure(scenario: Scenario, { onlyPrevention = true } = {}): AskedAdvice {
  const began = cpuUsage();
  const { result } = findFix(scenario, simulate(scenario), {
    goal: 'damage',
    onlyPrevention,
  });
  const cpuSeconds = cpuUsage(began).user / 1_000_000;
  const { do_this: advice } = result.answer;
  const patched = advice?.step_table ? applyAdvice(scenario, advice.set!) : scenario;
  return { result, advice, patched, cpuSeconds, text: renderTerminal(describeChange(result.answer)) };
}
