/** The connections, channels and consumers of real and simulated clients, as the nodes see them. */
import type { ChannelSnapshot, ConnectionSnapshot } from '../../adapters/broker/node-statistics.ts';
import { toPlainName } from '../../../world/records/resource-name.ts';
import type { ClientSpec } from '../../../scenario/workload-model.ts';
import type { Asked } from './request.ts';
import { formatConnectionName, toConnectionRow, toFullName, type ApiObject } from './rows.ts';
import type { StatisticsReading } from './statistics.ts';

export interface ShownConnection {
  readonly name: string;
  readonly node: string;
  readonly user: string;
  readonly vhost: string;
  readonly row: ApiObject;
  readonly channels: readonly ChannelSnapshot[];
}

const JAVA = { product: 'RabbitMQ', platform: 'Java' };
const CLIENT_PROPERTIES: Readonly<Record<NonNullable<ClientSpec['library']>, ApiObject>> = {
  amqplib: { product: 'amqplib', platform: 'Node.JS' },
  java: JAVA,
  spring: JAVA,
  'spring-3': JAVA,
  dotnet: { product: 'RabbitMQ', platform: '.NET' },
  'dotnet-7.0': { product: 'RabbitMQ', platform: '.NET', version: '7.0.0' },
  masstransit: { product: 'RabbitMQ', platform: '.NET' },
  'py-amqp': { product: 'py-amqp', platform: 'Python' },
  'php-amqp': { product: 'php-amqp extension', platform: 'PHP' },
  pika: { product: 'Pika Python Client Library', platform: 'Python' },
  'aio-pika': { product: 'aiormq', platform: 'CPython' },
  bunny: { product: 'Bunny', platform: 'ruby' },
  go: { product: 'AMQP 0.9.1 Client', platform: 'golang' },
};

/** The connections that the user may see, in the virtual host of the path if it has one. */
export function listShownConnections(asked: Asked): readonly ShownConnection[] {
  const { reading, user: viewer, words } = asked;
  const onBroker = new Map<number | undefined, ConnectionSnapshot>(
    reading.connections.map((each) => [each.id, each]),
  );
  const real = asked.connections().map((gateway): ShownConnection => {
    const { node, user, vhost, link } = gateway;
    const channels = onBroker.get(link.id)?.channels ?? [];
    return {
      name: formatConnectionName(gateway),
      node,
      user,
      vhost,
      row: toConnectionRow(gateway),
      channels,
    };
  });
  const simulated = reading.connections.flatMap((each) => describeSimulatedConnection(each, reading) ?? []);
  return [...real, ...simulated.filter(({ user }) => asked.is('monitoring') || user === viewer.name)].filter(
    ({ vhost }) => vhost === (words['vhost'] ?? vhost),
  );
}

/** Frames around a message body, and the frame of an acknowledgement. */
const WIRE_BYTES = { publish: 70, delivery: 110, ack: 21 };

/** Null for the connection of a real client, a shovel or a federation link. */
function describeSimulatedConnection(
  connection: ConnectionSnapshot,
  reading: StatisticsReading,
): ShownConnection | null {
  const { workloadClient, node, user = 'guest', vhost, heartbeatUs, channels } = connection;
  if (workloadClient === undefined) return null;
  const { name: client, library } = workloadClient;
  const name = `${client} -> ${node}:5672`;
  let [received, sent] = [0, 0];
  for (const { exchanges, queues } of channels) {
    for (const { published, confirmed, bytes } of exchanges.values()) {
      received += bytes + published * WIRE_BYTES.publish;
      sent += confirmed * WIRE_BYTES.ack;
    }
    for (const [queue, counts] of queues) {
      const deliveries =
        counts.deliveredManual + counts.deliveredAutomatic + counts.getManual + counts.getAutomatic;
      sent += deliveries * (reading.bodyBytesIn(queue) + WIRE_BYTES.delivery);
      received += counts.acknowledged * WIRE_BYTES.ack;
    }
  }
  const row = {
    name,
    user_provided_name: client,
    node: toFullName(node),
    user,
    vhost,
    protocol: 'AMQP 0-9-1',
    type: 'network',
    state: 'running',
    channels: channels.length,
    client_properties: { ...CLIENT_PROPERTIES[library ?? 'amqplib'], connection_name: client },
    timeout: Math.round(heartbeatUs / 1_000_000),
    recv_oct: received,
    send_oct: Math.round(sent),
  };
  return { name, node, user, vhost, row, channels };
}

export function buildChannelDetails(
  { name, node, user }: ShownConnection,
  { number }: ChannelSnapshot,
): ApiObject {
  return { name: `${name} (${number})`, number, connection_name: name, node: toFullName(node), user };
}

export function buildChannelRows(
  connection: ShownConnection,
  reading: StatisticsReading,
): readonly ApiObject[] {
  const { name, node, user, vhost } = connection;
  return connection.channels.map((channel) => ({
    name: `${name} (${channel.number})`,
    number: channel.number,
    node: toFullName(node),
    user,
    vhost,
    connection_details: { name },
    confirm: channel.isConfirming,
    transactional: channel.isTransactional,
    prefetch_count: channel.prefetch,
    global_prefetch_count: channel.globalPrefetch,
    consumer_count: channel.consumers.length,
    messages_unacknowledged: channel.unacknowledged,
    messages_unconfirmed: channel.unconfirmed,
    ...reading.messageStats(channel.id),
  }));
}

export function buildConsumerRows(connection: ShownConnection): readonly ApiObject[] {
  return connection.channels.flatMap((channel) =>
    channel.consumers.map((consumer) => ({
      queue: { name: toPlainName(consumer.queue), vhost: connection.vhost },
      consumer_tag: consumer.consumerTag,
      exclusive: consumer.exclusive,
      ack_required: !consumer.noAck,
      prefetch_count: consumer.prefetch,
      active: true,
      arguments: consumer.arguments,
      channel_details: buildChannelDetails(connection, channel),
    })),
  );
}
