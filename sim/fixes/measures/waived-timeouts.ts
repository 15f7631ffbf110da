/** Keeps a step of a fix from getting credit for merely removing a timeout. What timed out then takes just as long. */
import type { ProblemChange } from '../../analysis/result/problems.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';

/** Leaves out the gains in timeouts of each service whose clients have no such timeout in `fixed`. */
export function omitWaivedTimeouts(
  gains: readonly ProblemChange[],
  fixed: Scenario,
): readonly ProblemChange[] {
  return gains.filter(({ kind, service }) => {
    const names = service.split(' + ');
    const lacksTimeout = (workload: Workload): boolean =>
      kind === 'confirm_timeouts'
        ? 'confirmTimeoutUs' in workload && workload.confirmTimeoutUs === null
        : kind === 'timed out' && 'timeoutUs' in workload && workload.timeoutUs === null;
    return !fixed.workloads.some((each) => names.includes(each.name) && lacksTimeout(each));
  });
}
