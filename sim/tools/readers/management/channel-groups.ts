/** Groups the channels of a snapshot that belong to one application and behave alike. */
import { type DataMap, readField, toList } from '../../../scenario/text/document.ts';
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import {
  toApplicationName,
  readInstanceName,
  type IdentifiedLibrary,
  identifyLibrary,
} from './client-identity.ts';
import type { QueueFacts } from './facts.ts';
import type { ShortName } from './node-facts.ts';
import {
  computeAverageRate,
  sortDistinct,
  toResourceKey,
  readLatestRate,
  readNumber,
  readRate,
  readRows,
  readSampledRows,
  type ManagementSnapshot,
  sum,
  readTable,
  readText,
  readTotal,
  readVhost,
} from './snapshot.ts';

/** What all channels of a group have in common. */
interface Traits {
  readonly application: string;
  readonly vhost: string;
  readonly user: string;
  readonly heartbeatSeconds: number | null;
  /** Null if the channel has never published, and is not set up to. */
  readonly publishes: { readonly confirms: boolean; readonly transactional: boolean } | null;
  /** The exchanges that it publishes to. Only `rates_mode detailed` shows them. */
  readonly exchanges: readonly string[] | null;
  readonly consumes: {
    readonly queues: readonly string[];
    readonly autoAck: boolean;
    readonly prefetch: number;
    readonly globalPrefetch: number;
    readonly priority: number | null;
    readonly polls: boolean;
  } | null;
}

export interface GroupChannel {
  readonly connection: DataMap;
  /** Empty for a connection without channels. */
  readonly channel: DataMap;
  readonly node: string | null;
  /** How many consumers the channel has on each of the group's queues. */
  readonly consumers: number;
  /** The part of the channel's deliveries that belongs to this group. */
  readonly share: number;
  readonly exclusiveQueues: readonly string[];
}

export interface ChannelGroup extends Traits {
  readonly name: string;
  readonly library: IdentifiedLibrary;
  readonly members: readonly GroupChannel[];
  /** Estimates from the traffic of its connections. */
  readonly publishedBytes: number | null;
  readonly deliveredBytes: number | null;
}

export interface GroupContext {
  readonly shortName: ShortName;
  readonly queues: ReadonlyMap<string, QueueFacts>;
}

/** AMQP framing around a body, measured with four client libraries. */
const PUBLISH_FRAMING_BYTES = 70;
const DELIVERY_FRAMING_BYTES = 110;
const ACK_BYTES = 21;
/** Below this rate, the last five seconds hold too few messages for an estimate. */
const STEADY_RATE = 4;

export function groupChannels(snapshot: ManagementSnapshot, context: GroupContext): readonly ChannelGroup[] {
  const connections = new Map(
    (readRows(snapshot.connections) ?? []).map((row) => [readText(row, 'name'), row]),
  );
  const consumers = groupBy(readRows(snapshot.consumers) ?? [], (row) =>
    readText(row['channel_details'], 'name'),
  );
  const exchanges = indexExchangesByChannel(snapshot);
  const channels = new Map<DataMap, DataMap[]>([...connections.values()].map((row) => [row, []]));
  for (const channel of readSampledRows(snapshot, 'channels') ?? []) {
    const name = readText(channel['connection_details'], 'name') ?? readText(channel, 'name');
    // The connection may have closed between the two requests.
    const standIn = (): DataMap => ({ user: channel['user'] ?? null, vhost: readVhost(channel) });
    getOrInsert(channels, getOrInsert(connections, name, standIn), () => []).push(channel);
  }
  const roles = [...channels].flatMap(([connection, own]) => {
    const all = (own.length > 0 ? own : [{}]).flatMap((channel) => {
      const name = readText(channel, 'name') ?? '';
      return listRoles(connection, channel, consumers.get(name) ?? [], exchanges.get(name) ?? null, context);
    });
    const active = all.filter(
      ({ traits, member }) => traits.publishes || traits.consumes || member.exclusiveQueues.length > 0,
    );
    return active.length > 0 ? active : all;
  });
  const alike = groupBy(roles, ({ traits, member }) =>
    JSON.stringify([traits, identifyLibrary(member.connection).model, member.exclusiveQueues.length > 0]),
  );
  return [...alike]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([, group]) => {
      const { traits, member } = group[0]!;
      const members = group.map((role) => role.member);
      const own = [...new Set(members.map(({ connection }) => connection))];
      const [only, another] = sortDistinct(own.map(readInstanceName));
      const traffic = own.map((connection) => ({ connection, channels: channels.get(connection) ?? [] }));
      return {
        ...traits,
        name: another === undefined && only !== undefined ? only : traits.application,
        library: identifyLibrary(member.connection),
        members,
        publishedBytes: estimateBodyBytes(traffic, 'recv_oct', 'publish', 'ack', PUBLISH_FRAMING_BYTES),
        deliveredBytes: estimateBodyBytes(
          traffic,
          'send_oct',
          'deliver_get',
          'confirm',
          DELIVERY_FRAMING_BYTES,
        ),
      };
    });
}

function indexExchangesByChannel(snapshot: ManagementSnapshot): ReadonlyMap<string, readonly string[]> {
  const byChannel = new Map<string, string[]>();
  for (const exchange of readRows(snapshot['detailed/exchanges']) ?? [])
    for (const link of toList(exchange['incoming'])) {
      const channel = readText(readField(link, 'channel_details'), 'name');
      if (channel !== null) getOrInsert(byChannel, channel, () => []).push(readText(exchange, 'name') ?? '');
    }
  return byChannel;
}

/** A channel has one role for each way in which it consumes. The first role also does its publishing. */
function listRoles(
  connection: DataMap,
  channel: DataMap,
  consumers: readonly DataMap[],
  exchanges: readonly string[] | null,
  { shortName, queues }: GroupContext,
): readonly { readonly traits: Traits; readonly member: GroupChannel }[] {
  const vhost = readText(channel, 'vhost') ?? readVhost(connection);
  const readQueueName = (consumer: DataMap): string => readText(consumer['queue'], 'name') ?? '';
  const isExclusive = (consumer: DataMap): boolean =>
    queues.get(toResourceKey(vhost, readQueueName(consumer)))?.exclusive === true;
  const globalPrefetch = readNumber(channel, 'global_prefetch_count') ?? 0;
  const readMode = (consumer: DataMap) => ({
    autoAck: consumer['ack_required'] === false,
    prefetch: readNumber(consumer, 'prefetch_count') ?? 0,
    priority: readNumber(readTable(consumer, 'arguments'), 'x-priority'),
  });
  const shared = consumers.filter((consumer) => !isExclusive(consumer));
  const ways = [...groupBy(shared, (consumer) => JSON.stringify(readMode(consumer))).values()].map((own) => ({
    consumes: {
      queues: sortDistinct(own.map(readQueueName)),
      ...readMode(own[0]!),
      globalPrefetch,
      polls: false,
    },
    count: own.length,
  }));
  if (ways.length === 0 && readRate(channel, 'get', 'get_no_ack', 'get_empty') > 0) {
    const autoAck = readTotal(channel, 'get_no_ack') > readTotal(channel, 'get');
    const consumes = { queues: [], autoAck, prefetch: 0, priority: null, globalPrefetch: 0, polls: true };
    ways.push({ consumes, count: 1 });
  }
  const confirms = channel['confirm'] === true;
  const transactional = channel['transactional'] === true;
  const isPublisher = readTotal(channel, 'publish') > 0 || readRate(channel, 'publish') > 0;
  // Some libraries enable confirms on every channel, so a consumer's flag alone says nothing.
  const publishes = isPublisher || (confirms && consumers.length === 0 && ways.length === 0);
  const node = readText(channel, 'node') ?? readText(connection, 'node');
  return (ways.length > 0 ? ways : [null]).map((way, index) => ({
    traits: {
      application: toApplicationName(readInstanceName(connection)),
      vhost,
      user: readText(connection, 'user') ?? '',
      heartbeatSeconds: isNetworkAmqp(connection) ? readNumber(connection, 'timeout') : null,
      publishes: publishes && index === 0 ? { confirms, transactional } : null,
      exchanges: index === 0 && exchanges !== null ? sortDistinct(exchanges) : null,
      consumes: way?.consumes ?? null,
    },
    member: {
      connection,
      channel,
      node: node === null ? null : shortName(node),
      consumers: way === null ? 0 : Math.round(way.count / Math.max(1, way.consumes.queues.length)),
      share: way === null ? 0 : way.count / Math.max(way.count, consumers.length),
      exclusiveQueues: index === 0 ? consumers.filter(isExclusive).map(readQueueName) : [],
    },
  }));
}

/** Connections inside the broker, such as a shovel's, need no heartbeat, and other protocols have their own. */
function isNetworkAmqp(connection: DataMap): boolean {
  return (
    connection['type'] !== 'direct' && (readText(connection, 'protocol') ?? 'AMQP 0-9').startsWith('AMQP 0-9')
  );
}

/** The average body size, from the bytes that flow in one direction minus framing and acknowledgements. */
function estimateBodyBytes(
  traffic: readonly { readonly connection: DataMap; readonly channels: readonly DataMap[] }[],
  bytesKey: string,
  messageCounter: string,
  ackCounter: string,
  framingBytes: number,
): number | null {
  const channels = traffic.flatMap((each) => each.channels);
  const isSteady =
    traffic.every(({ connection }) => `${bytesKey}_details` in connection) &&
    sum(channels, (channel) => readLatestRate(channel, messageCounter)) >= STEADY_RATE;
  const count = (counter: string): number =>
    sum(channels, (channel) => (isSteady ? readLatestRate : readTotal)(channel, counter));
  const bytes = sum(traffic, ({ connection }) =>
    isSteady
      ? computeAverageRate(connection[`${bytesKey}_details`])
      : (readNumber(connection, bytesKey) ?? 0),
  );
  if (bytes === 0 || count(messageCounter) === 0) return null;
  return Math.max(
    1,
    Math.round((bytes - ACK_BYTES * count(ackCounter)) / count(messageCounter)) - framingBytes,
  );
}

/** The summed rates of the group's channels. */
export function groupRate({ members }: ChannelGroup, ...counters: readonly string[]): number {
  return sum(members, ({ channel }) => readRate(channel, ...counters));
}
