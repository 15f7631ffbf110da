import {
  getPeriod,
  listWaitingWorkloads,
  listWaitCauses,
  type RunWaitCauses,
  type WaitCauseSentences,
} from '../../sim/analysis/result/wait-cause.ts';

/** The standstills and the causes of waits, the worst first, each with who waited and when. */
export function summariseWaitCauses(result: RunWaitCauses<WaitCauseSentences>) {
  return listWaitCauses(result).map((waitCause) => ({
    ...waitCause,
    ...getPeriod(waitCause),
    clients: listWaitingWorkloads(waitCause),
  }));
}
