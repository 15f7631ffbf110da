/** Mistakes in who consumes what. No column has to show them. */
import { SECOND_US } from '../../time.ts';
import { createFlowMatcher } from '../../analysis/checks/expect-flows.ts';
import {
  type ConsumerFlows,
  type CoverageGap,
  type RunFlows,
  toFlowId,
} from '../../analysis/result/flows.ts';
import { listPublishedFlows } from '../../analysis/facts/jobs/flows.ts';
import { capitalise, formatNounWithNames, formatNumber, quote } from '../../text/phrases.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import { takesOverFrom } from '../../scenario/queries/retired-clients.ts';
import { describeRole, isPublisher, isSubscriber } from '../../scenario/workload-roles.ts';

export function listWorkloadGaps(scenario: Scenario, flows: RunFlows): readonly CoverageGap[] {
  return [...listSharedQueues(scenario, flows), ...listSlowConsumers(scenario, flows)];
}

/**
 * Reports each queue whose messages several workloads divide among them. It is skipped if `receives` declares that, if
 * one workload takes over from the other, or if they are instances of one service.
 */
function listSharedQueues({ expect, workloads }: Scenario, { consumers }: RunFlows): readonly CoverageGap[] {
  const declares = ({ name, flows }: ConsumerFlows, queue: string): boolean => {
    const own = (expect?.flows ?? []).filter(({ consumer }) => consumer === name);
    const matches = createFlowMatcher(own.flatMap(({ patterns }) => patterns));
    return flows.some((flow) => flow.queues.includes(queue) && matches(flow));
  };
  const rivals = consumers.flatMap(({ competitors }) => competitors).filter(({ active }) => active);
  return [...new Set(rivals.map(({ queue }) => queue))].flatMap((queue): readonly CoverageGap[] => {
    const users = workloads.filter(({ name }) =>
      rivals.some((each) => each.queue === queue && each.name === name),
    );
    const staying = users.filter((former) => !users.some((next) => takesOverFrom(next, former)));
    const sharing = consumers.filter(({ name }) => staying.some((each) => each.name === name));
    // If only some declare it, `receives` fails by itself.
    if (sharing.length < 2 || sharing.some((each) => declares(each, queue))) return [];
    const names = sharing.map(({ name }) => name);
    if (areInstances(workloads.filter(({ name }) => names.includes(name)))) return [];
    return [
      {
        kind: 'shared_queue',
        subject: queue,
        line: workloads.find(({ name }) => name === names.at(-1))?.line,
        sentence: `${capitalise(formatNounWithNames('consumer', names))} share queue ${quote(queue)}, so each of them gets only some of its messages. For instances of one service, use "count", or names that differ only in a number, a letter, a compass direction, or their node or zone.`,
      },
    ];
  });
}

/**
 * True for instances of one service that are written as several workloads, as is necessary if they differ in their
 * zones or addresses. They do the same job, and their names differ only in a number, a letter or a place, like
 * `ledger-east` and `ledger-west`.
 */
function areInstances(workloads: readonly Workload[]): boolean {
  const countDistinct = (read: (workload: Workload) => string | undefined): number =>
    new Set(workloads.flatMap((each) => read(each) ?? [])).size;
  if (countDistinct(({ zone }) => zone) === workloads.length) return true;
  const nameService = ({ name, via, zone }: Workload): string => {
    const places = new Set([zone ?? '', ...via.map((each) => each.name)].flatMap(splitWords));
    return splitWords(name)
      .filter((word) => !places.has(word) && !LETTER_OR_DIRECTION.test(word))
      .join(' ');
  };
  return (
    countDistinct(identifyJob) === 1 && countDistinct(nameService) === 1 && nameService(workloads[0]!) !== ''
  );
}

/** Only names can tell instances from services, so this is a convention that the manual states. Any other word fails. */
const LETTER_OR_DIRECTION = /^(?:[a-z]|north|south|east|west)$/;

function splitWords(name: string): readonly string[] {
  return (name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g) ?? []).map((word) => word.toLowerCase());
}

function identifyJob(workload: Workload): string {
  const { consumes, publishes } = describeRole(workload);
  return JSON.stringify([workload.kind, consumes, publishes?.exchange, publishes?.routingKeys]);
}

/** A run ends well only because its publishers stop. Inflow is a lower bound here, and capacity an upper one. */
function listSlowConsumers({ workloads }: Scenario, { consumers }: RunFlows): readonly CoverageGap[] {
  const rates = sumSteadyRates(workloads);
  const byName = new Map(workloads.map((each) => [each.name, each]));
  return consumers.flatMap(({ name, flows, competitors }): readonly CoverageGap[] => {
    const inflow = flows.reduce((sum, flow) => sum + flow.share * (rates.get(toFlowId(flow)) ?? 0), 0);
    const team = new Set([name, ...competitors.map((each) => each.name)]);
    const capacity = [...team].reduce((sum, each) => sum + computeCapacity(byName.get(each)!), 0);
    if (capacity >= inflow) return [];
    return [
      {
        kind: 'risk',
        subject: `slow_consumer:${name}`,
        line: byName.get(name)!.line,
        sentence: `Consumer ${quote(name)} gets ${formatRate(inflow)}, but can process only ${formatRate(capacity)}, so it never catches up after a fault.`,
      },
    ];
  });
}

/** Messages per second by flow, of the publishers that are at work until the last one stops. The others are bursts. */
function sumSteadyRates(workloads: readonly Workload[]): ReadonlyMap<string, number> {
  const publishers = workloads.filter(isPublisher).filter(({ messages }) => messages === null);
  const endUs = Math.max(...publishers.map(({ stopUs }) => stopUs ?? Infinity));
  const rates = new Map<string, number>();
  for (const publisher of publishers.filter(({ stopUs }) => (stopUs ?? Infinity) === endUs)) {
    const ids = listPublishedFlows(publisher).map(toFlowId);
    const each = ((publisher.ratePerSecond ?? 0) * publisher.count) / ids.length;
    for (const id of ids) rates.set(id, (rates.get(id) ?? 0) + each);
  }
  return rates;
}

/** Messages per second; infinite if the scenario does not show a limit. */
function computeCapacity(workload: Workload): number {
  if (!isSubscriber(workload) || workload.handlerModule !== undefined) return Infinity;
  const { count, channels = 1, concurrency = 1, batch, processingTime: time } = workload;
  const handlers = count * channels * (concurrency || Infinity);
  return (handlers * (batch?.size ?? 1) * SECOND_US) / (time.kind === 'fixed' ? time.us : time.medianUs);
}

function formatRate(perSecond: number): string {
  return `${formatNumber(Number(perSecond.toPrecision(3)))} messages/s`;
}
