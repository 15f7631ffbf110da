/** The keys that several kinds of workload share. */
import * as z from 'zod';
import { LIBRARIES } from '../../../clients/library.ts';
import { type DataMap, readField, toList } from '../../text/document.ts';
import { formatTime } from '../../units.ts';
import {
  frameworkNames,
  isFrameworkName,
  isLeftToCode,
  writeFrameworkAddresses,
} from '../../frameworks/frameworks.ts';
import { isWritten, listAddresses, usesProxy } from '../../settings/alternatives.ts';
import { queueArgumentSettings } from '../../settings/queue-keys.ts';
import {
  fact,
  IN_CLIENT,
  IN_CLIENT_CODE,
  IN_DECLARATION,
  setting,
  type SettingContext,
  settingsTable,
  UNSET,
  TO_QUORUM,
} from '../../settings/setting.ts';
import { supervisor } from '../application.ts';
import {
  count,
  fieldTable,
  name,
  oneOrMore,
  positiveTime,
  queueType,
  size,
  time,
  timeOrNever,
} from '../../values/values.ts';

export const ASSUMED_CONNECTION_TIMEOUT = formatTime(LIBRARIES.default.connectTimeoutUs);

const isDefaultClient = ({ client: library = 'default' }: DataMap): boolean => library === 'default';

function keepsChannelsClosed({ scenario, entry, value }: SettingContext): boolean {
  const { library = 'default' } = scenario.workloads.find((each) => each.name === entry['name']) ?? {};
  return value !== undefined || LIBRARIES[library].reopensChannels !== 'after-delay';
}

/** True if the client has several addresses, or can be given them. A load balancer chooses the node by itself. */
export function hasNextNode(context: SettingContext): boolean {
  const via = context.siblings['via'];
  return toList(via).length > 1 || listAddresses({ ...context, value: via }).length > 0;
}

export function adviseWatchdog(context: SettingContext, awaited: string): string {
  return `let {name} reconnect${hasNextNode(context) ? ' to the next node' : ''} after {value} without ${awaited}`;
}

export const client = {
  via: setting(
    oneOrMore(name)
      .optional()
      .describe(
        'the node or proxy to connect to, or a list of nodes to fail over between; the first node by default, or the Service of a StatefulSet',
      ),
    {
      ...IN_CLIENT,
      values: listAddresses,
      advice: (context) => `give {name} the address of every ${usesProxy(context) ? 'proxy' : 'node'}`,
      label: { '*': 'every address' },
      writeForFramework: (hosts, { siblings }) =>
        writeFrameworkAddresses(siblings['client'], toList(hosts).map(String)),
      drawback: 'failing over only helps if the partition does not cut clients off from the other nodes too',
      // A simulated partition only separates nodes. Links beyond the default one suggest sites, which hold clients too.
      drawbackApplies: ({ scenario: { links, chaos } }) =>
        links.length > 1 && chaos.some(({ action }) => action.verb === 'partition'),
    },
  ),
  start: fact(time.default(0).describe('when the client connects')),
  stop: fact(positiveTime.optional().describe('when the client stops; at the end of the run by default')),
  reconnect: setting(
    timeOrNever.optional().meta({
      description:
        'the delay before reconnecting, or `never`; defaults to 5s for java, spring, dotnet and bunny. aio-pika makes its first attempt at once, and then waits 5s',
      default: '1s',
    }),
    {
      ...IN_CLIENT,
      values: ['1s'],
      applies: isLeftToCode,
      advice: 'let {name} reconnect after {value}',
    },
  ),
  reopen_channels: setting(
    z.boolean().optional().meta({
      description:
        'whether the client opens a new channel, after `reconnect`, when the broker has closed one; defaults to `false` for java, dotnet and bunny',
      default: true,
    }),
    {
      ...IN_CLIENT_CODE,
      values: [true],
      applies: keepsChannelsClosed,
      advice: 'let {name} open a new channel when the broker closes one',
      label: { '*': 'reopening closed channels' },
    },
  ),
  connection_timeout: setting(
    timeOrNever.optional().meta({
      description:
        'how long an attempt to connect may take, handshake included, or `never`; a named library has its own limits, and amqplib has none',
      default: ASSUMED_CONNECTION_TIMEOUT,
    }),
    {
      ...IN_CLIENT,
      values: [ASSUMED_CONNECTION_TIMEOUT],
      // The default client has this limit already, and frameworks have their own settings.
      applies: ({ value, siblings }) =>
        value !== undefined || !(isDefaultClient(siblings) || isFrameworkName(siblings['client'])),
      advice: 'give {name} a connection timeout of {value}',
    },
  ),
  heartbeat: setting(
    time.optional().meta({
      description:
        "the requested heartbeat timeout; defaults to 10s for go, and to the broker's for amqplib, pika and bunny, and to `0s` for STOMP and AMQP 1.0, where it is the idle timeout. `0s` disables heartbeats, except with java, spring, dotnet and go, which then accept the broker's value",
      default: '1m',
    }),
    {
      ...IN_CLIENT,
      // The heartbeats guide: less than 5 s causes false positives, and 60 s is the default.
      recommended: { min: '5s', max: '60s' },
      values: (context) => (isWritten(context) ? ['10s', '5s', '60s'] : ['10s', '5s']),
      applies: isLeftToCode,
      advice: 'give {name} a heartbeat timeout of {value}',
    },
  ),
  frame_max: setting(
    size
      .optional()
      .describe(
        "the requested maximum frame size; defaults to the broker's. Old versions of amqplib request `4096B`, and RabbitMQ 4.1 and later reject anything below `8192B`",
      ),
    { ...IN_CLIENT, values: [UNSET] },
  ),
  client: fact(
    z
      .enum([
        'default',
        'amqplib',
        'java',
        'spring',
        'spring-3',
        'dotnet',
        'dotnet-7.0',
        'pika',
        'aio-pika',
        'bunny',
        'go',
        ...frameworkNames,
      ])
      .default('default')
      .describe(
        'the client library or framework to model, which determines recovery behaviour and defaults; `default` is a careful application, `spring-3` is `spring` with shuffled addresses, `dotnet-7.0` stands for 7.0.0 to 7.2.1, and `go` is amqp091-go. Frameworks can publish and consume',
      ),
  ),
  supervisor,
  vhost: fact(name.optional().meta({ description: 'the virtual host to connect to', default: '/' })),
  user: fact(
    name
      .optional()
      .describe('the user to connect as, from `users`; defaults to `guest`, who has full permissions'),
  ),
};

/** A queue that a client declares itself. */
export const ownQueue = z.strictObject({
  type: setting(queueType.clone(), {
    ...IN_DECLARATION,
    ...TO_QUORUM,
    applies: ({ value, siblings }) =>
      value !== 'stream' && readField(siblings['arguments'], 'x-queue-type') === undefined,
    advice: 'let {name} declare a quorum queue',
    label: { quorum: 'a quorum queue' },
    write: () => 'x-queue-type: quorum',
  }),
  durable: setting(
    z.boolean().optional().meta({
      description: 'whether the queue survives a restart; quorum queues and streams are always durable',
      default: false,
    }),
    {
      ...IN_DECLARATION,
      values: [true],
      applies: ({ siblings }) => (siblings['type'] ?? 'classic') === 'classic',
      advice: 'let {name} declare a durable queue',
    },
  ),
  exclusive: setting(
    z.boolean().default(false).describe('whether the queue is deleted with the connection that declared it'),
    {
      ...IN_DECLARATION,
      values: [false],
      // Either of the others would still delete the queue.
      needs: { durable: true, auto_delete: false },
      advice: 'let {name} declare a queue that is not exclusive',
    },
  ),
  auto_delete: setting(
    z.boolean().default(false).describe('whether the queue is deleted when its last consumer unsubscribes'),
    {
      ...IN_DECLARATION,
      values: [false],
      advice: 'let {name} declare the queue without auto-delete',
    },
  ),
  arguments: settingsTable(
    fieldTable.default({}).describe('queue arguments, such as `x-message-ttl`'),
    queueArgumentSettings,
  ),
});

export const prefetch = count(0, 65_535).optional();
