import {
  getPeriod,
  listStalledWorkloads,
  listStalls,
  type RunStalls,
} from '../../sim/analysis/result/stall.ts';

/** The standstills and the causes of waits, the worst first, each with who waited and when. */
export function summariseStalls(result: RunStalls) {
  return listStalls(result).map((stall) => ({
    ...stall,
    ...getPeriod(stall),
    clients: listStalledWorkloads(stall),
  }));
}
