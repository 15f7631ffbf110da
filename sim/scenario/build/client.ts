/** Builds what all workloads share: the connection, the defaults of its library, and declarations. */
import type { ApplicationOptions, ProcessOptions, QueueDeclaration } from '../../clients/workload-options.ts';
import type { ClientSpec, ViaTarget } from '../workload-model.ts';
import type { ConnectionParts, ConsumerParts } from '../frameworks/framework.ts';
import { RECEIVE_TIMEOUT_US } from '../frameworks/spring.ts';
import { configureFramework, findFramework, isFrameworkName } from '../frameworks/frameworks.ts';
import type { WrittenWorkload } from '../schema/scenario.ts';
import { toShortNodeName } from '../values/values.ts';
import { formatTime } from '../units.ts';
import { numberClient } from '../workload-clients.ts';
import { omitUnset } from './application.ts';
import { checkQueueArguments, readQueueType, addTypeArguments } from '../checks/arguments.ts';
import type { Checker } from '../checks/checker.ts';
import { describeUse } from './frameworks.ts';
import { type WorkloadPlace, known } from './workload-place.ts';

type WrittenClient = Pick<
  NonNullable<WrittenWorkload['get']>,
  | 'via'
  | 'start'
  | 'reopen_channels'
  | 'stop'
  | 'reconnect'
  | 'connection_timeout'
  | 'heartbeat'
  | 'frame_max'
  | 'client'
  | 'user'
  | 'vhost'
  | 'supervisor'
>;

const reconnecting = {
  reconnectUs: 1_000_000,
  heartbeatUs: 60_000_000,
  acceptsServerHeartbeat: false,
  prefetch: 0,
  requeue: false,
  nacks: false,
  resubscribe: true,
};
const recovering = { ...reconnecting, reconnectUs: 5_000_000, resubscribe: false };
const spring = { ...recovering, prefetch: 250, requeue: true, nacks: true, resubscribe: true };

/** Defaults of the client libraries, for settings that the scenario leaves out. */
export const libraryDefaults = {
  default: reconnecting,
  amqplib: { ...reconnecting, acceptsServerHeartbeat: true },
  java: recovering,
  dotnet: recovering,
  'dotnet-7.0': recovering,
  spring,
  'spring-3': spring,
  pika: { ...reconnecting, acceptsServerHeartbeat: true, requeue: true },
  'aio-pika': { ...recovering, reconnectBackoffUs: [1_000, recovering.reconnectUs] },
  bunny: { ...recovering, acceptsServerHeartbeat: true },
  go: { ...reconnecting, heartbeatUs: 10_000_000 },
  'py-amqp': reconnecting,
  'php-amqp': reconnecting,
  masstransit: reconnecting,
} as const;

export function findLibrary({ client: name }: Pick<WrittenClient, 'client'>): keyof typeof libraryDefaults {
  return isFrameworkName(name) ? findFramework(name)!.library : name;
}

/**
 * Makes Spring's simple container restart a consumer after its receive timeout, so that `reconnect` only applies after
 * a failed start. A scenario that sets `reconnect` turns this off.
 */
export function planRestart(
  given: Pick<WrittenClient, 'client' | 'reconnect'>,
  parts?: ConsumerParts,
): Pick<ApplicationOptions, 'receiveTimeoutUs'> {
  const isSpring = given.client === 'spring' || given.client === 'spring-3';
  const receiveTimeoutUs = isSpring ? RECEIVE_TIMEOUT_US : parts?.receiveTimeoutUs;
  return receiveTimeoutUs === undefined || given.reconnect !== undefined ? {} : { receiveTimeoutUs };
}

export function buildClient(
  place: WorkloadPlace,
  given: WrittenClient,
  parts: ConnectionParts = {},
): ClientSpec {
  const { at, firstNode, identity } = place;
  const { start, stop, reconnect, heartbeat, frame_max: frameMaxBytes, supervisor, user, vhost } = given;
  const library = parts.library ?? findLibrary(given);
  const configured = configureFramework(given);
  const names = given.via ?? [firstNode];
  const via = names.map((name, index): ViaTarget => {
    const first = identity.numbered === true ? numberClient(name, 1) : name;
    if (at.file.names.proxy.has(first)) return { kind: 'proxy', name };
    if (name === at.file.names.service) return { kind: 'service', name };
    const node = toShortNodeName(name);
    known(place, names.length > 1 ? ['via', index] : ['via'], node, 'node', 'proxy');
    return { kind: 'node', name: node };
  });
  if (user !== undefined) known(place, ['user'], user, 'user');
  if (vhost !== undefined) known(place, ['vhost'], vhost, 'vhost');
  if (stop !== undefined && stop <= start)
    at.in('stop').problem(`stop (${formatTime(stop)}) is earlier than start (${formatTime(start)})`);
  const defaults = libraryDefaults[library];
  const usualBackoffUs = 'reconnectBackoffUs' in defaults ? defaults.reconnectBackoffUs : undefined;
  return {
    via,
    startUs: start,
    stopUs: stop ?? null,
    reconnectUs: reconnect === undefined ? (parts.reconnectUs ?? defaults.reconnectUs) : reconnect,
    ...(given.connection_timeout !== undefined && { connectionTimeoutUs: given.connection_timeout }),
    heartbeatUs: heartbeat ?? parts.heartbeatUs ?? defaults.heartbeatUs,
    ...(heartbeat === undefined && defaults.acceptsServerHeartbeat && { acceptsServerHeartbeat: true }),
    ...(frameMaxBytes !== undefined && { frameMaxBytes }),
    ...(library !== 'default' && { library }),
    ...(user !== undefined && { user }),
    ...(vhost !== undefined && vhost !== '/' && { vhost }),
    ...omitUnset<ProcessOptions>({
      reconnectBackoffUs: reconnect === undefined ? (parts.reconnectBackoffUs ?? usualBackoffUs) : undefined,
      maxReconnects: reconnect === undefined ? parts.maxReconnects : undefined,
      exitsOnChannelError: parts.exitsOnChannelError,
      reopensChannels: given.reopen_channels,
      rotatesAddresses: parts.rotatesAddresses,
      supervisor: supervisor && { delayUs: supervisor.delay, maxRestarts: supervisor.max_restarts ?? null },
    }),
    ...(configured && describeUse(configured, given)),
  };
}

/** The declaration that a client sends before each publish; undefined if it sends none. */
export function buildTargetDeclaration(
  at: Checker,
  given: Pick<NonNullable<WrittenWorkload['publish']>, 'declare' | 'exchange' | 'routing_key'>,
): QueueDeclaration | undefined {
  if (given.declare === undefined) return undefined;
  if (given.exchange !== '')
    at.in('declare').key.problem(
      'a publisher can only declare queues when it publishes to the default exchange',
    );
  return buildDeclaration(at.in('declare'), given.declare, given.routing_key[0]!);
}

/** The declaration with which a client declares this queue itself. */
export function buildDeclaration(
  at: Checker,
  given: NonNullable<NonNullable<WrittenWorkload['consume']>['declare']>,
  queue: string,
): QueueDeclaration {
  const table = addTypeArguments(at, given);
  checkQueueArguments(at.in('arguments'), table, queue);
  // The broker refuses quorum queues and streams that are not durable.
  const { durable = readQueueType(table) !== 'classic' } = given;
  return { durable, exclusive: given.exclusive, autoDelete: given.auto_delete, arguments: table };
}
