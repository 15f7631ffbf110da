import { describeRun } from '../../../sim/output/describe-run.ts';
import type { NarratedRun, ScenarioRun } from '../../../sim/output/scenario-run.ts';

/** The run as if the engine had measured these values, so that they are in every later description too. */
export function alterResult<Run extends ScenarioRun>(run: Run, values: Partial<NarratedRun['result']>): Run {
  return describeRun({ ...run, basis: { ...run.basis, result: { ...run.basis.result, ...values } } });
}
