/** Builds a workload's limits on `unprocessed`, `duplicates` and `outage`. */
import type { Checker } from '../checks/checker.ts';
import type { ServiceExpectation } from '../expect-model.ts';
import { type ServiceMeasure, serviceMeasures } from '../results.ts';
import type { WrittenLimits } from '../schema/expect.ts';
import type { Workload } from '../workload-model.ts';
import { describeRole, isCaller } from '../workload-roles.ts';
import { buildCount, buildOutage } from './expect-columns.ts';

/** The caller reports unknown names. */
export function buildServiceLimits(
  block: Checker,
  written: WrittenLimits,
  workloads: readonly Workload[],
): readonly ServiceExpectation[] {
  return Object.entries(written.workloads ?? {}).flatMap(([workload, limits]) =>
    serviceMeasures.flatMap((measure) => {
      const bound = limits[measure];
      if (bound === undefined) return [];
      const at = block.in('workloads', workload, measure);
      checkSubject(at.key, workload, measure, workloads);
      const build = measure === 'outage' ? buildOutage : buildCount;
      return { workload, measure, bounds: bound === 'any' ? [] : build(at, bound), line: at.line };
    }),
  );
}

function checkSubject(
  at: Checker,
  name: string,
  measure: ServiceMeasure,
  workloads: readonly Workload[],
): void {
  const workload = checkWholeWorkload(at, name, measure, workloads);
  if (workload === undefined) return;
  const { intake, originates } = describeRole(workload);
  if (intake === null && !originates)
    at.problem(
      `${measure} does not apply to "${name}", which neither publishes nor consumes`,
      'use longest_declaration',
    );
  else if (intake === null && measure !== 'outage')
    at.problem(
      `${measure} applies to consumers, and "${name}" is ${isCaller(workload) ? 'an RPC client' : 'a publisher'}`,
      'move it to a workload that consumes its messages',
    );
}

/** Returns the workload of this name. Reports the name of one of its instances. */
export function checkWholeWorkload(
  at: Checker,
  name: string,
  key: string,
  workloads: readonly Workload[],
): Workload | undefined {
  const find = (wanted: string) => workloads.find((each) => each.name === wanted);
  const whole = find(name) ? undefined : find(name.replace(/\.\d+$/, ''));
  if (whole !== undefined)
    at.problem(`${key} applies to a whole workload, and "${name}" is one instance`, `write "${whole.name}"`);
  return find(name);
}
