/** Finds out where the publishers' messages go, by sending one of each kind through the cluster. */
import type { Rounds } from '../../runner/rounds.ts';
import { measureRoutes } from '../adapters/measurements/routes.ts';
import { DEFAULT_VHOST, formatDisplayName } from '../../world/records/resource-name.ts';
import type { QueueTypeName } from '../../world/records/queue-types.ts';
import { getWorkloadClients, getWorkloadQueues } from '../../scenario/workload-clients.ts';
import type { Scenario } from '../../scenario/model.ts';
import { type ConsumeWorkload, makeInstant, countLanes, LEAD_US, type PublishWorkload } from './clients.ts';
import { removeLimits } from './queue-limits.ts';
import type { Setup } from './setup.ts';
import { AMPLE_DISK, AMPLE_MEMORY, applySizes } from './sizes.ts';
import { SECOND_US } from '../../time.ts';

/** What arrives in one queue. */
export interface Inflow {
  /** The name as results show it, with its virtual host. */
  readonly queue: string;
  readonly vhost: string;
  readonly name: string;
  readonly type: QueueTypeName;
  /** True if the queue is deleted when its consumers leave. */
  readonly isTemporary: boolean;
  readonly perSecond: number;
  /** Message bodies only, which is what `max-length-bytes` counts. */
  readonly bytesPerSecond: number;
  readonly publishers: readonly PublishWorkload[];
  readonly feeds: readonly Feed[];
  /** The nodes that hold its messages, the leader first. */
  readonly nodes: readonly string[];
  /** The starting backlog. */
  readonly initial: { readonly messages: number; readonly bytes: number };
}

/** What one client sends to a queue. */
interface Feed {
  readonly client: string;
  readonly publisher: PublishWorkload;
  readonly perSecond: number;
  /** True if some of the client's messages reach several queues. */
  readonly isFanout: boolean;
}

export interface MeasuredTraffic {
  /** The queues that receive messages, the busiest first. */
  readonly inflows: readonly Inflow[];
  readonly restingBytes: Readonly<Record<string, number>>;
}

/** Enough for a client to connect and publish, even through a proxy or over a slow link. */
const ROUTING_US = 15 * SECOND_US;

/** Of identical clients, one sends every kind of message. The others only take up their connections. */
function sampleClients(publisher: PublishWorkload): readonly PublishWorkload[] {
  const sender = { ...publisher, ratePerSecond: null, messages: countLanes(publisher), bodyBytes: 1 };
  if (publisher.numbered === true || publisher.count === 1) return [sender];
  return [
    { ...sender, count: 1 },
    { ...sender, name: `${publisher.name} connected`, count: publisher.count - 1, messages: 1 },
  ];
}

/** The cluster with these clients, empty queues and no limits. */
export function buildSampleScenario(scenario: Scenario, workloads: Scenario['workloads']): Scenario {
  const queues = scenario.topology.queues.map(({ backlog: _backlog, ...queue }) => queue);
  const empty = { ...scenario, workloads, topology: { ...scenario.topology, queues } };
  return removeLimits(applySizes(empty, { ...AMPLE_DISK, ...AMPLE_MEMORY }));
}

export function* measureTraffic(setup: Setup): Rounds<MeasuredTraffic, unknown> {
  const { scenario, publishers, consumers, declarers } = setup;
  if (publishers.length === 0) return { inflows: [], restingBytes: {} };
  const declaring = [...consumers, ...declarers].filter(({ declare }) => declare !== null);
  const workloads = [
    ...declaring.map((consumer) => makeInstant(consumer, null)),
    ...publishers.flatMap(sampleClients),
  ];
  const { routes, restingBytes } = yield* measureRoutes(
    buildSampleScenario(scenario, workloads),
    LEAD_US + ROUTING_US,
  );
  const ofClient = new Map(
    publishers.flatMap((publisher) => {
      const clients = getWorkloadClients(publisher);
      const weight = publisher.numbered === true ? 1 : publisher.count;
      return getWorkloadClients(sampleClients(publisher)[0]!).map(
        ({ name }, nth) => [name, { publisher, weight, client: clients[nth]!.name }] as const,
      );
    }),
  );
  const declared = new Map(
    scenario.topology.queues.map((each) => [formatDisplayName(each.vhost, each.name), each]),
  );
  const temporary = new Set(declaring.filter(declaresTemporary).flatMap(listConsumedQueues));
  const inflows = new Map<string, Inflow>();
  for (const { queue, vhost, name, type, nodes, isFanout, client: sender, messages } of routes) {
    const sampled = ofClient.get(sender);
    if (sampled === undefined) continue;
    const { publisher, weight, client } = sampled;
    const perSecond = (weight * publisher.ratePerSecond! * messages) / countLanes(publisher);
    const { autoDelete = false, backlog } = declared.get(queue) ?? {};
    const known = inflows.get(queue);
    inflows.set(queue, {
      queue,
      vhost,
      name,
      type,
      isTemporary: autoDelete || temporary.has(queue),
      perSecond: (known?.perSecond ?? 0) + perSecond,
      bytesPerSecond: (known?.bytesPerSecond ?? 0) + perSecond * publisher.bodyBytes,
      publishers: [...new Set([...(known?.publishers ?? []), publisher])],
      feeds: [...(known?.feeds ?? []), { client, publisher, perSecond, isFanout }],
      nodes,
      initial: {
        messages: backlog?.messages ?? 0,
        bytes: backlog ? backlog.messages * backlog.bodyBytes : 0,
      },
    });
  }
  return {
    inflows: [...inflows.values()].toSorted((a, b) => b.bytesPerSecond - a.bytesPerSecond),
    restingBytes,
  };
}

export function sumRates(inflows: readonly Inflow[], rate: 'perSecond' | 'bytesPerSecond'): number {
  return inflows.reduce((sum, inflow) => sum + inflow[rate], 0);
}

export function declaresTemporary({ declare }: ConsumeWorkload): boolean {
  return declare !== null && (declare.exclusive || declare.autoDelete);
}

/** The queues of a consumer, named as in `Inflow.queue`. */
export function listConsumedQueues(consumer: ConsumeWorkload): readonly string[] {
  return getWorkloadQueues(consumer).map((name) => formatDisplayName(consumer.vhost ?? DEFAULT_VHOST, name));
}

/** True if the queue's backlog grows while its consumers are away. A stream grows whether they are away or not. */
export function backsUp({ type, isTemporary }: Inflow): boolean {
  return type !== 'stream' && !isTemporary;
}
