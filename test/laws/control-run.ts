/** Observed: what the consumers miss against the same scenario without faults is in the counts and the waits. */
import { isPublisher } from '../../sim/core/scenario/workload-roles.ts';
import { checkAgainstControl } from '../checker/control/check-against-control.ts';
import { recordControl } from '../checker/control/pair.ts';
import type { AnswerLaw } from './law.ts';

/** The checks need one steady publisher, one client for each queue, and a control run that processes everything. */
export const checkControlRun: AnswerLaw = (trial) => {
  const { workloads } = trial.scenario;
  const [publisher, ...others] = workloads.filter(isPublisher);
  const isSteady = publisher?.messages === null && publisher.ratePerSecond !== null && others.length === 0;
  if (!isSteady || workloads.some(({ count }) => count > 1) || !trial.includes('control run', 0.5))
    return null;
  const pair = recordControl(trial.recording);
  const { work, messages } = pair.control.run.result;
  const isClean = messages.delivered > 0 && work.gone + work.waiting + work.refused === 0;
  return isClean ? checkAgainstControl(pair).violations : null;
};
