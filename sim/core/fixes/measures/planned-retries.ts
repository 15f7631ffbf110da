/** Measures how long a scenario plans to delay a message that its handler fails on. */
import { SECOND_US } from '../../../model/time.ts';
import { computeRetryDelayUs } from '../../../model/world/clients/retries.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';

/** Further attempts are not summed up, because a handler that fails by chance hardly needs so many. */
const ATTEMPTS_MAX = 10;

/** The longest sum of retry delays in seconds, among the consumers whose handlers fail without any fault. */
export function measurePlannedRetries({ workloads }: Scenario): number {
  return workloads.reduce((most, each) => Math.max(most, sumDelaysUs(each)), 0) / SECOND_US;
}

function sumDelaysUs(workload: Workload): number {
  if (!('retry' in workload) || workload.retry === undefined) return 0;
  const { retry, fail, failFirst = 0 } = workload;
  const retries = Math.min((retry.attempts ?? Infinity) - 1, fail > 0 ? ATTEMPTS_MAX : failFirst);
  return Array.from({ length: retries }, (_, nth) => computeRetryDelayUs(retry, nth + 1)).reduce(
    (sum, delayUs) => sum + delayUs,
    0,
  );
}
