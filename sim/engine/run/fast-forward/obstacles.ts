/**
 * The scenarios and cluster states in which traffic cannot be computed in bulk. Each obstacle is a phrase for the
 * result.
 */
import type { Scenario, Workload } from '../../../scenario/model.ts';
import { isForwarder, isPublisher, isSubscriber, passesIdsOn } from '../../../scenario/workload-roles.ts';
import { listDelayedExchanges } from '../../../scenario/delayed-exchanges.ts';
import { getLibrary } from '../../../clients/library.ts';
import type { Observation } from '../../../world/records/observation.ts';
import { computeLongestUs } from './consumer-load.ts';
import type { FlowFacts } from './steady-flow.ts';
import { PROTOCOL_TITLES } from '../../../world/records/protocols.ts';
import { SECOND_US } from '../../../time.ts';

/** The ledger's state words have room for this many replicas. */
const NODES_MAX = 12;
/** A period does not begin while messages wait for a shorter TTL, as retries do. A longer one ends as a surprise. */
const AWAITED_TTL_US = 120_000_000;

/** What keeps the whole run exact; null if nothing does. */
export function findScenarioObstacle(scenario: Scenario): string | null {
  const { nodes, links, clientLinks, workloads } = scenario;
  if (nodes.length > NODES_MAX) return `there are more than ${NODES_MAX} nodes`;
  if ([...links, ...clientLinks].some(({ loss = 0 }) => loss > 0)) return 'links lose packets';
  const [delaying] = listDelayedExchanges(scenario);
  if (delaying !== undefined) return `exchange "${delaying.name}" delays messages`;
  for (const workload of workloads) {
    const obstacle = findWorkloadObstacle(workload, workloads);
    if (obstacle !== null) return `workload "${workload.name}" ${obstacle}`;
  }
  return null;
}

/** Failures are always simulated, so whatever can cause them at random, or in every message, is an obstacle. */
function findWorkloadObstacle(workload: Workload, workloads: readonly Workload[]): string | null {
  if (workload.protocol !== undefined) return `uses ${PROTOCOL_TITLES[workload.protocol.name]}`;
  if (isPublisher(workload)) {
    if (workload.transaction !== undefined) return 'uses transactions';
    if (workload.arrivals === 'random') return 'publishes at random times';
    if (workload.exit !== undefined) return 'exits after its last message';
    const pauseUs = SECOND_US / (workload.ratePerSecond ?? Infinity);
    if (workload.blocksHeartbeats && pauseUs > (workload.heartbeatUs || Infinity))
      return 'may miss heartbeats';
    return workload.countdownUs === undefined ? null : 'delays its messages';
  }
  if (!isSubscriber(workload)) return 'is neither a publisher, a consumer nor a service';
  if (workload.fail > 0 || (workload.failFirst ?? 0) > 0 || (workload.poison ?? 0) > 0)
    return 'fails on some messages';
  if (workload.handlerModule !== undefined) return 'has a handler';
  if (passesIdsOn(workload)) return 'passes message IDs on';
  if (isForwarder(workload) && workload.publish.headers !== undefined) return 'sets headers';
  if (workload.pollUs !== undefined) return 'polls';
  if (workload.ack === 'never') return 'never acknowledges';
  const longestUs = computeLongestUs(workload.processingTime);
  if (longestUs > (workload.timeLimit?.us ?? Infinity)) return 'may exceed its time limit';
  const blocks = workload.blocksHeartbeats ?? getLibrary(workload).blocksWhileProcessing;
  if (blocks === true && longestUs > (workload.heartbeatUs || Infinity)) return 'may miss heartbeats';
  // A service copies the headers of its input, so they could decide the route of each output.
  const hasVaryingHeaders = workloads.some((each) => isPublisher(each) && each.headers.length > 1);
  const mayRouteByHeaders = isForwarder(workload) && workload.publish.exchange !== '' && hasVaryingHeaders;
  return mayRouteByHeaders ? 'forwards messages with varying headers' : null;
}

/** What shows that the cluster has not come to rest; null if nothing does. A node pauses while links are cut. */
export function findClusterObstacle(
  { nodes, running, queues }: Observation,
  areLinksCut: boolean,
): string | null {
  for (const [name, { state }] of Object.entries(nodes)) {
    if (state === 'booting' || state === 'frozen' || (state === 'paused' && !areLinksCut))
      return `${name} was ${state}`;
    if (running[name]?.some((peer) => nodes[peer]?.state !== 'running') === true)
      return 'a node failure had not been detected yet';
  }
  const syncing = Object.entries(queues).find(([, { state }]) => state === 'syncing');
  return syncing === undefined ? null : `queue "${syncing[0]}" was synchronising`;
}

/** Messages that expire soon would end a period as a surprise. */
export function findExpiring({ queues, findLeader }: FlowFacts): string | null {
  const isExpiring = (name: string): boolean =>
    queues[name]!.messages_ready > 0 && (findLeader(name)?.limits.messageTtlUs ?? Infinity) <= AWAITED_TTL_US;
  const name = Object.keys(queues).find(isExpiring);
  return name === undefined ? null : `queue "${name}" had messages that were about to expire`;
}

const EVENT_TEXTS: readonly (readonly [records: RegExp, text: string])[] = [
  [/^dead_letter/, 'messages were being dead-lettered'],
  [/^copy_ended$/, 'messages were expiring or being dropped'],
  [/^(?:nacked|publish_refused)$/, 'publishes were being nacked'],
  [/^(?:unroutable|returned)$/, 'messages were unroutable'],
  [/^(?:redelivered|deduplicated|copy_requeued)$/, 'messages were being redelivered'],
  [/^forwarded$/, 'a shovel or federation link was forwarding messages'],
];

/** The obstacle that recurring records of this name amount to. */
export function describeEvent(record: string): string {
  return (
    EVENT_TEXTS.find(([records]) => records.test(record))?.[1] ?? 'the cluster or its clients kept changing'
  );
}
