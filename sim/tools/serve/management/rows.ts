/** Objects in the JSON form of RabbitMQ's HTTP API. Metrics that the simulator does not have are left out. */
import { createHash } from 'node:crypto';
import type { BindingRecord } from '../../../rabbitmq/broker/routing/binding.ts';
import type { ClusterStatus } from '../../../rabbitmq/node/node-commands.ts';
import type { ExchangeRecord } from '../../../rabbitmq/broker/routing/exchange.ts';
import type { ListedQueue } from '../../adapters/broker/queries.ts';
import type { SimulatedNode } from '../../adapters/broker/simulated-node.ts';
import { getVhost, toPlainName } from '../../../world/records/resource-name.ts';
import type { PolicyRecord } from '../../../rabbitmq/broker/policies/policies.ts';
import type { FieldTable } from '../../../scenario/model.ts';
import type { ClientGateway } from '../gateway/client-gateway.ts';

/** An object as it is sent. */
export type ApiObject = Readonly<Record<string, unknown>>;

export const toFullName = (node: string): string => `rabbit@${node}`;

export function toNodeRow(name: string, status: ClusterStatus, target: SimulatedNode): ApiObject {
  const isAlarmed = (resource: 'memory' | 'disk'): boolean =>
    status.alarms.some((alarm) => alarm.node === name && alarm.resource === resource);
  return {
    name: toFullName(name),
    type: status.ramNodes.includes(name) ? 'ram' : 'disc',
    running: status.runningNodes.includes(name),
    being_drained: status.underMaintenance.includes(name),
    partitions: (status.partitions.find(({ node }) => node === name)?.peers ?? []).map(toFullName),
    mem_alarm: isAlarmed('memory'),
    disk_free_alarm: isAlarmed('disk'),
    ...(status.runningNodes.includes(name) && toUsageRow(target)),
  };
}

function toUsageRow(node: SimulatedNode): ApiObject {
  const usage = node.readUsage();
  if (usage === null) return {};
  return {
    mem_used: Math.round(usage.usedMemoryBytes),
    mem_limit: Math.floor(usage.memoryLimitBytes),
    mem_calculation_strategy: 'rss',
    disk_free: Math.round(usage.freeDiskBytes),
    disk_free_limit: Math.floor(usage.diskLimitBytes),
  };
}

export function toQueueRow(queue: ListedQueue): ApiObject {
  const { quorum, node, mirrors, synchronisedMirrors } = queue;
  return {
    name: queue.name,
    vhost: queue.vhost,
    type: queue.type,
    durable: queue.durable,
    auto_delete: queue.autoDelete,
    exclusive: queue.exclusive,
    arguments: queue.arguments,
    policy: queue.policy,
    operator_policy: queue.operatorPolicy ?? null,
    effective_policy_definition: queue.effectiveDefinition ?? {},
    state: queue.state,
    messages: queue.messages ?? 0,
    messages_ready: queue.messagesReady ?? 0,
    messages_unacknowledged: queue.messagesUnacknowledged ?? 0,
    consumers: queue.consumers ?? 0,
    ...(node !== null && { node: toFullName(node) }),
    ...(quorum !== undefined && {
      ...(quorum.leader !== null && { leader: toFullName(quorum.leader) }),
      members: quorum.members.map(toFullName),
      online: quorum.online.map(toFullName),
    }),
    ...(mirrors.length > 0 && {
      slave_nodes: mirrors.map(toFullName),
      synchronised_slave_nodes: synchronisedMirrors.map(toFullName),
    }),
  };
}

/**
 * The name of a connection. The simulator does not know the client's port, so the name has the connection's number
 * instead.
 */
export function formatConnectionName(connection: ClientGateway): string {
  return `127.0.0.1:${connection.number} -> ${connection.node}:${connection.link.port}`;
}

function getConnectionState({ isBlocked, isOpen }: ClientGateway): string {
  if (isBlocked) return 'blocked';
  return isOpen ? 'running' : 'starting';
}

export function toConnectionRow(connection: ClientGateway): ApiObject {
  const { clientProperties, traffic } = connection;
  const { connection_name: givenName } = clientProperties;
  return {
    name: formatConnectionName(connection),
    ...(typeof givenName === 'string' && { user_provided_name: givenName }),
    node: toFullName(connection.node),
    user: connection.user,
    vhost: connection.vhost,
    protocol: connection.protocol,
    type: 'network',
    state: getConnectionState(connection),
    channels: connection.channelCount,
    client_properties: clientProperties,
    timeout: Math.round(connection.heartbeatUs / 1_000_000),
    recv_oct: traffic.receivedBytes,
    send_oct: traffic.sentBytes,
  };
}

export function toExchangeRow(exchange: ExchangeRecord): ApiObject {
  const { name, type, durable, internal } = exchange;
  return {
    name: toPlainName(name),
    vhost: getVhost(name),
    type,
    durable,
    internal,
    auto_delete: exchange.autoDelete,
    arguments: exchange.arguments,
    policy: exchange.policy?.name ?? null,
  };
}

export function toBindingRow(binding: BindingRecord): ApiObject {
  const { source, destination, routingKey } = binding;
  return {
    source: toPlainName(source),
    vhost: getVhost(destination),
    destination: toPlainName(destination),
    destination_type: binding.destinationKind,
    routing_key: routingKey,
    arguments: binding.arguments,
    properties_key: toPropertiesKey(routingKey, binding.arguments),
  };
}

/**
 * The name of a binding between its two ends, for addresses. Arguments add a hash; its value differs from RabbitMQ's.
 */
export function toPropertiesKey(routingKey: string, args: FieldTable): string {
  const key = encodeURIComponent(routingKey).replaceAll('%20', '+');
  if (Object.keys(args).length === 0) return key === '' ? '~' : key;
  const hash = createHash('sha256').update(JSON.stringify(args)).digest().subarray(0, 4);
  return `${key}~${hash.toString('base64url')}`;
}

export function toPolicyRow({
  name,
  vhost,
  pattern,
  applyTo,
  definition,
  priority,
}: PolicyRecord): ApiObject {
  return { vhost, name, pattern, 'apply-to': applyTo, definition, priority };
}
