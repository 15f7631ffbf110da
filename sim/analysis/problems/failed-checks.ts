/** Finds the problems on which expectations have failed. */
import type { JobState } from '../../scenario/results.ts';
import { getColumn } from '../result/scorecard-columns.ts';
import type { ServiceGraph, ServiceNode, ServiceOutcome } from '../result/services.ts';
import type { TracedCause } from '../causes/chain/cause-list.ts';
import type { DamageMeasure } from '../result/substantial.ts';
import type { JobGroup } from '../result/work.ts';
import type { JudgedCheck } from '../checks/judged-check.ts';
import { listCheckedColumns } from '../result/checked-expectation.ts';

/** The states of the messages that each metric counts. Metrics of waits are about their causes. */
const STATES: Readonly<Record<string, readonly JobState[] | undefined>> = {
  gone: ['gone'],
  lost: ['gone'],
  confirmed_lost: ['gone', 'waiting'],
  unconfirmed_lost: ['gone', 'refused'],
  unfinished: ['waiting'],
  waiting: ['waiting'],
  unreachable: ['waiting'],
  held_back: ['waiting'],
  parked: ['parked'],
  parked_healthy: ['parked'],
  refused: ['refused'],
  blocked: ['refused'],
  nacked: ['refused'],
  returned: ['refused'],
  skipped_while_disconnected: ['refused'],
  processed_repeatedly: ['processed_repeatedly'],
  duplicates: ['processed_repeatedly'],
  duplicated: ['processed_repeatedly'],
};

function listMetrics({ brokenMetrics, service, path }: JudgedCheck): readonly string[] {
  return brokenMetrics ?? service?.columns ?? [String(path.at(-1))];
}

/** True if an expectation has failed on this measure, or on a metric that counts these jobs. */
export function failsOn(
  checked: readonly JudgedCheck[],
  measure: DamageMeasure,
  groups: readonly JobGroup[],
): boolean {
  const counts = (metric: string): boolean =>
    metric === measure ||
    groups.some(({ state, reason }) => metric === reason || STATES[metric]?.includes(state));
  return checked.some(
    (check) =>
      !check.held &&
      isAbout(check, groups) &&
      ((check.column ?? check.service)
        ? listCheckedColumns(check).some((column) => column === measure)
        : listMetrics(check).some(counts)),
  );
}

/** False if the check has failed only on other messages. */
function isAbout({ brokenBy }: JudgedCheck, groups: readonly JobGroup[]): boolean {
  return brokenBy === undefined || groups.length === 0 || groups.some((group) => brokenBy.includes(group));
}

/** Returns the workload that an expectation is about, if it is about a single one. */
export function findCheckedWorkload({ service, path }: JudgedCheck): string | undefined {
  const at = path.indexOf('workloads');
  return service?.workload ?? (at === -1 ? undefined : String(path[at + 1]));
}

/** Lists the workloads of the expectations that `fails` selects. Undefined stands for the whole run. */
export function listFailedWorkloads(
  checked: readonly JudgedCheck[],
  fails: (checks: readonly JudgedCheck[]) => boolean,
): ReadonlySet<string | undefined> {
  return new Set(checked.filter((check) => fails([check])).map(findCheckedWorkload));
}

export function failsOnLatency(checked: readonly JudgedCheck[]): boolean {
  return checked.some(
    (check) => !check.held && listMetrics(check).some((name) => name.startsWith('end_to_end_latency')),
  );
}

export function failsOnWait(checked: readonly JudgedCheck[]): boolean {
  return checked.some(
    (check) =>
      !check.held && (listCheckedColumns(check)[0] === 'outage' || listMetrics(check).some(isWaitMetric)),
  );
}

function isWaitMetric(metric: string): boolean {
  return metric.startsWith('longest_');
}

export interface FailedCheck {
  readonly check: JudgedCheck;
  /** The service that it is about; undefined if it is about the whole run. */
  readonly node: ServiceNode | undefined;
}

export function listFailedChecks(
  checked: readonly JudgedCheck[],
  graph?: ServiceGraph,
): readonly FailedCheck[] {
  const nodes = new Map(graph?.nodes.flatMap((node) => node.workloads.map((name) => [name, node] as const)));
  return checked
    .filter(({ held }) => !held)
    .map((check) => {
      const workload = findCheckedWorkload(check);
      return { check, node: workload === undefined ? undefined : nodes.get(workload) };
    });
}

/** True if a check of the whole run, of the service or of one that inherits this damage has failed on it. */
export function failsAt(
  service: string,
  outcome: ServiceOutcome,
  groups: readonly JobGroup[],
  failed: readonly FailedCheck[],
): boolean {
  if (outcome === 'diverted' || outcome === 'queued' || outcome === 'intended') return false;
  const reaches = ({ name, inherited }: ServiceNode): boolean =>
    name === service || inherited.some((each) => each.origin === service && each.outcome === outcome);
  const relevantChecks = failed
    .filter(({ node }) => node === undefined || reaches(node))
    .map(({ check }) => check);
  return (
    failsOn(relevantChecks, getColumn(outcome), groups) ||
    (outcome === 'duplicates' && failsOn(relevantChecks, 'redelivered', []))
  );
}

/** The recorded cause of something that fails an expectation without being a problem, such as a change of order. */
export function findFailingCause(
  checked: readonly JudgedCheck[],
  causes: readonly TracedCause[],
): TracedCause | undefined {
  const failed = checked.filter(({ held, service }) => !held && service === undefined);
  const outcomes: readonly string[] = failed.flatMap(({ problems = [] }) =>
    problems.flatMap((each) => (each.wanted ? [] : each.outcomes)),
  );
  return causes.find(({ outcome }) => outcomes.includes(outcome));
}
