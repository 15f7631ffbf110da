/** Lowers the traffic of a busy setup, so that it runs faster. Most damage shows at any rate. */
import { SECOND_US } from '../../time.ts';
import { computeDetectionUs } from '../../faults/catalog.ts';
import type { Scenario } from '../../scenario/model.ts';
import { toMap } from '../../scenario/text/document.ts';
import { describeRole, isOriginator } from '../../scenario/workload-roles.ts';
import type { Change } from '../edits/change.ts';
import { formatSeconds, readRows } from '../edits/draft.ts';
import { toScenarioData } from '../edits/reread.ts';

/** A scenario keeps its load up to these totals, because its run takes only a fraction of a second. */
const TOTAL_RATE_PER_SECOND_MAX = 25;
const TOTAL_BACKLOG_MAX = 1_000;
/** The light load: a rate for each routing key, clients for each publisher, and messages for each queue. */
const LIGHT = { ratePerSecond: 0.5, instances: 2, backlog: 20 };

/**
 * Lists the changes that lower the load. Empty if it is light enough. A sample of the queues no longer has its real
 * load, so it always gets less.
 */
export function lightenLoad(scenario: Scenario, isSample: boolean): readonly Change[] {
  return [
    ...lightenPublishers(scenario, isSample ? 0 : TOTAL_RATE_PER_SECOND_MAX),
    ...shortenBacklogs(scenario),
    ...(isSample ? startSooner(scenario) : []),
  ];
}

/** Without steps, starts the clients a second apart, in their order, because an added fault waits for the last. */
function startSooner({ workloads, chaos }: Scenario): readonly Change[] {
  if (chaos.length > 0) return [];
  const startsUs = [...new Set(workloads.map(({ startUs }) => startUs))].toSorted((a, b) => a - b);
  return workloads.flatMap(({ name, kind, startUs }) => {
    const soonerUs = startsUs.indexOf(startUs) * SECOND_US;
    return soonerUs < startUs
      ? { path: `workloads.${name}.${kind}.start`, value: formatSeconds(soonerUs) }
      : [];
  });
}

function lightenPublishers(scenario: Scenario, totalMax: number): readonly Change[] {
  // A burst gets the rate that it would have if it were spread over an added fault.
  const faultSeconds = computeDetectionUs(scenario) / SECOND_US;
  const publishers = scenario.workloads.filter(isOriginator).map((workload) => ({
    workload,
    rate: workload.ratePerSecond ?? (workload.messages ?? 0) / faultSeconds,
  }));
  if (publishers.reduce((sum, { workload, rate }) => sum + rate * workload.count, 0) <= totalMax) return [];
  return publishers.flatMap(({ workload, rate }) => {
    const { name, kind, count, numbered } = workload;
    const light = LIGHT.ratePerSecond * (describeRole(workload).publishes?.routingKeys.length ?? 1);
    return [
      ...(rate > light ? [{ path: `workloads.${name}.${kind}.rate`, value: `${light}/s` }] : []),
      ...(count > LIGHT.instances && numbered !== true
        ? [{ path: `workloads.${name}.count`, value: LIGHT.instances }]
        : []),
    ];
  });
}

function shortenBacklogs(scenario: Scenario): readonly Change[] {
  const total = scenario.topology.queues.reduce((sum, { backlog }) => sum + (backlog?.messages ?? 0), 0);
  if (total <= TOTAL_BACKLOG_MAX) return [];
  const queues = readRows(toScenarioData(scenario), 'queues')
    .map(toMap)
    .map((row) => {
      const backlog = toMap(row['backlog']);
      const isLong = Number(backlog['messages'] ?? row['backlog']) > LIGHT.backlog;
      return isLong ? { ...row, backlog: { ...backlog, messages: LIGHT.backlog } } : row;
    });
  return [{ path: 'queues', value: queues }];
}
