/** Collects what a scenario declares in its brokers, without what brokers declare themselves (federation). */
import { DEFAULT_VHOST, toResourceName } from '../world/records/resource-name.ts';
import { readQueueType } from './checks/arguments.ts';
import { findClusterKey } from './clusters.ts';
import type { Binding, Queue, Scenario } from './model.ts';
import type { FieldTable } from './model-parts.ts';
import { listClientSpecs } from './workload-clients.ts';
import { listOwnObjects } from './workload-roles.ts';
import type { QueueTypeName } from '../world/records/queue-types.ts';

interface BrokerObject {
  readonly cluster: string;
  readonly name: string;
}

export interface DeclaredQueue extends BrokerObject {
  readonly type: QueueTypeName;
}

export interface DeclaredExchange extends BrokerObject {
  /** Type of the exchange. Some types (`headers`) do not route by the routing key alone. */
  readonly type: string;
  readonly arguments: FieldTable;
}

type BindingSource = Required<Pick<Binding, 'cluster' | 'source' | 'routingKey'>>;

export interface Declarations {
  readonly queues: readonly DeclaredQueue[];
  readonly exchanges: readonly DeclaredExchange[];
  readonly bindings: readonly BindingSource[];
}

/** Rows of a topology, or of definitions that a step imports. */
interface DeclaredRows {
  readonly queues: readonly DeclaredRow[];
  readonly exchanges: readonly (DeclaredRow & { readonly type: string })[];
  readonly bindings: readonly Pick<Binding, 'cluster' | 'vhost' | 'source' | 'routingKey'>[];
}

type DeclaredRow = Pick<Queue, 'cluster' | 'vhost' | 'name' | 'arguments'>;

export function collectDeclarations(scenario: Scenario): Declarations {
  const queues: DeclaredQueue[] = [];
  const exchanges: DeclaredExchange[] = [];
  const bindings: BindingSource[] = [];
  const clusterAt = createHostClusterLookup(scenario);
  const add = (rows: Partial<DeclaredRows>, at = ''): void => {
    for (const { cluster = at, vhost, name, arguments: table } of rows.queues ?? [])
      queues.push({ cluster, name: toResourceName(vhost, name), type: readQueueType(table) });
    for (const { cluster = at, vhost, name, type, arguments: table } of rows.exchanges ?? [])
      exchanges.push({ cluster, name: toResourceName(vhost, name), type, arguments: table });
    for (const { cluster = at, vhost, source, routingKey } of rows.bindings ?? [])
      bindings.push({ cluster, source: toResourceName(vhost, source), routingKey });
  };
  add(scenario.topology);
  for (const workload of scenario.workloads.flatMap(listClientSpecs)) {
    const { vhost = DEFAULT_VHOST, via } = workload;
    const own = listOwnObjects(workload);
    const rows = {
      queues: own.queues.map(({ queue, arguments: table }) => ({ vhost, name: queue, arguments: table })),
      exchanges: own.exchanges.map((each) => ({
        vhost,
        name: each.exchange,
        type: each.exchangeType,
        arguments: each.arguments ?? {},
      })),
      bindings: own.bindings.map(({ exchange: source, routingKey }) => ({ vhost, source, routingKey })),
    };
    add(rows, clusterAt(via[0]!.name));
  }
  for (const { action } of scenario.chaos) {
    if (action.verb === 'rabbitmqctl' && action.imports !== undefined)
      add(action.imports.definitions, clusterAt(action.on));
    if (action.verb !== 'amqp') continue;
    const { call, vhost = DEFAULT_VHOST } = action;
    const at = clusterAt(action.via);
    if (call.method === 'queue.declare') add({ queues: [{ ...call, vhost, name: call.queue }] }, at);
    if (call.method === 'exchange.declare') add({ exchanges: [{ ...call, vhost, name: call.exchange }] }, at);
    if (call.method === 'queue.bind') add({ bindings: [{ ...call, vhost, source: call.exchange }] }, at);
    if (call.method === 'exchange.bind') add({ bindings: [{ ...call, vhost }] }, at);
  }
  return { queues, exchanges, bindings };
}

/** True if the topology, a client or a step declares a queue of this type. */
export function declaresQueueType(scenario: Scenario, type: QueueTypeName): boolean {
  return collectDeclarations(scenario).queues.some((queue) => queue.type === type);
}

export function createHostClusterLookup({
  nodes,
  proxies,
}: Pick<Scenario, 'nodes' | 'proxies'>): (host: string) => string {
  const behind = new Map(proxies.map(({ name, servers }) => [name, servers[0] ?? name]));
  return (host) => findClusterKey(nodes, behind.get(host) ?? host);
}
