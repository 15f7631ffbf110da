/** Schema of the declarations at time 0, in the form of a `definitions.json`. */
import * as z from 'zod';
import { listServers, listUnboundKeys, listWiderPatterns } from '../settings/alternatives.ts';
import { writeLimits, writeNewMembers } from '../settings/shell-commands.ts';
import { findParameterSettings } from '../settings/link-keys.ts';
import { exchangeArgumentSettings, policySettings, queueArgumentSettings } from '../settings/queue-keys.ts';
import {
  fact,
  setting,
  settingsTable,
  IN_DECLARATION,
  IN_POLICY,
  IN_ADVANCED_CONFIG,
  UNSET,
  TO_QUORUM,
} from '../settings/setting.ts';
import { USER_EXCHANGE_TYPES } from '../../rabbitmq/broker/routing/exchange.ts';
import { readField, toMap } from '../text/document.ts';
import { formatFlowValue } from '../text/flow-text.ts';
import {
  clusterName,
  count,
  fieldTable,
  fieldValue,
  flag,
  name,
  nodeName,
  oneOrMore,
  queueType,
  rows,
  shortText,
  size,
} from '../values/values.ts';

const vhost = fact(name.default('/').describe('the virtual host'));
const cluster = fact(
  oneOrMore(clusterName)
    .optional()
    .describe('the cluster or clusters to declare it in; the first cluster by default'),
);
const table = fieldTable.default({});

/** A limit; -1 means no limit. */
const limit = setting(z.int().min(-1).max(1_000_000_000).optional(), {
  owner: 'operator',
  place: 'shell',
  cost: 'low',
  values: [UNSET],
  scale: 'up',
  write: writeLimits,
});

const user = z.strictObject({
  name: fact(name.describe('the user name')),
  password: fact(
    z
      .string()
      .optional()
      .describe(
        'checked when real applications connect to `watership serve`. Simulated clients keep using it, so they cannot log in after a step has changed it',
      ),
  ),
  password_hash: fact(z.string().optional().describe('like `password`, as RabbitMQ exports it')),
  hashing_algorithm: fact(z.string().optional().describe('ignored')),
  tags: fact(
    z
      .union([z.string(), z.array(z.string())])
      .default([])
      .describe('user tags, such as `administrator`'),
  ),
  limits: z
    .strictObject({ 'max-connections': limit, 'max-channels': limit })
    .optional()
    .describe("the user's connection and channel limits; -1 means unlimited"),
});

const virtualHost = z.strictObject({
  name: fact(name.describe('the virtual host name')),
  limits: z
    .strictObject({ 'max-connections': limit, 'max-queues': limit })
    .optional()
    .describe('the connection and queue limits of the virtual host; -1 means unlimited'),
  default_queue_type: fact(
    queueType.describe(
      'the type of queues declared without one, if they are compatible with it; defaults to `default_queue_type` in `config` (RabbitMQ 3.12 and later)',
    ),
  ),
});

const permission = z.strictObject({
  user: name.describe('the user that is granted the permission'),
  vhost,
  configure: z
    .string()
    .describe('a regular expression matching the resources that the user may declare and delete'),
  write: z.string().describe('a regular expression matching the resources that the user may publish to'),
  read: z.string().describe('a regular expression matching the resources that the user may consume from'),
});

const topicPermission = z.strictObject({
  user: name.describe('the user that is granted the permission'),
  vhost,
  exchange: name.describe('the topic exchange'),
  write: z.string().describe('the routing keys that the user may publish with'),
  read: z.string().describe('the routing keys that the user may bind with'),
});

const exchange = z.strictObject({
  name: fact(name.describe('the exchange name')),
  vhost,
  type: fact(
    z
      .enum(USER_EXCHANGE_TYPES)
      .describe(
        'the exchange type; with `x-consistent-hash`, binding keys are weights, and `x-delayed-message` routes by its argument `x-delayed-type`',
      ),
  ),
  durable: setting(flag(true, 'whether it survives a restart'), {
    ...IN_DECLARATION,
    values: [true],
    advice: 'make {name} durable',
  }),
  auto_delete: setting(flag(false, 'whether the exchange is deleted when its last binding is removed'), {
    ...IN_DECLARATION,
    values: [false],
    advice: 'declare {name} without auto-delete',
  }),
  internal: fact(flag(false, 'whether only other exchanges may publish to it')),
  arguments: settingsTable(
    table.describe('optional arguments, such as `alternate-exchange`'),
    exchangeArgumentSettings,
  ),
  cluster,
});

const backlogMessages = count(0, 100_000_000);
const backlog = z.strictObject({
  messages: backlogMessages.describe(
    'the number of messages; at most 100,000,000 in a quorum queue, 5,000,000 in a classic queue, and 1,000,000 in a stream or with a message TTL or priorities',
  ),
  body: size.default(100).describe('the message size'),
  synchronised: flag(
    true,
    'whether the mirrors of a classic queue have the messages; if not, they are added after the backlog',
  ),
});

const queue = z.strictObject({
  name: fact(name.describe('the queue name')),
  vhost,
  type: setting(queueType.clone(), {
    ...IN_DECLARATION,
    ...TO_QUORUM,
    applies: ({ value, siblings }) =>
      value !== 'stream' && readField(siblings['arguments'], 'x-queue-type') === undefined,
    label: { quorum: 'a quorum queue' },
    write: () => 'x-queue-type: quorum',
  }),
  durable: setting(flag(true, 'whether it survives a restart'), {
    ...IN_DECLARATION,
    values: [true],
    advice: 'make {name} durable',
  }),
  auto_delete: setting(flag(false, 'whether the queue is deleted when its last consumer unsubscribes'), {
    ...IN_DECLARATION,
    values: [false],
    advice: 'declare {name} without auto-delete',
  }),
  arguments: settingsTable(
    table.describe('optional arguments, such as `x-max-length: 1000`'),
    queueArgumentSettings,
  ),
  imported: fact(
    z
      .literal(true)
      .optional()
      .describe('keeps the queue of this name in `definitions`, and only adds the keys beside it'),
  ),
  declare_on: fact(
    nodeName.optional().describe('the node to declare the queue on; the first running node by default'),
  ),
  members: setting(
    z
      .array(nodeName)
      .min(1, { error: 'the list must not be empty' })
      .optional()
      .describe("the nodes of a quorum queue's members at the start, the leader first"),
    {
      owner: 'operator',
      place: 'shell',
      cost: 'low',
      values: listServers,
      advice: 'give {name} a member on every node',
      write: writeNewMembers,
    },
  ),
  backlog: fact(
    z
      .union([backlogMessages.transform((messages) => backlog.parse({ messages })), backlog])
      .optional()
      .describe('the persistent messages that the queue holds at the start, or just their number'),
  ),
  cluster,
});

const binding = z.strictObject({
  source: fact(name.describe('the source exchange')),
  vhost,
  destination: fact(name.describe('the destination queue or exchange')),
  destination_type: fact(
    z
      .enum(['queue', 'exchange'])
      .default('queue')
      .describe('whether the destination is a queue or an exchange'),
  ),
  routing_key: setting(
    shortText.default('').describe('the binding key, or the pattern for a topic exchange'),
    { ...IN_DECLARATION, values: listUnboundKeys, advice: 'bind {name} with the key {value}' },
  ),
  arguments: fact(table.describe('the headers to match, for a headers exchange')),
  cluster,
});

const policy = z.strictObject({
  name: fact(name.describe('the policy name')),
  vhost,
  pattern: setting(
    z
      .string()
      .max(10_000)
      .describe(
        'a regular expression matching the names of the queues and exchanges that the policy applies to',
      ),
    { ...IN_POLICY, values: listWiderPatterns, drawback: 'the policy then matches every name' },
  ),
  'apply-to': setting(
    z
      .enum(['all', 'queues', 'exchanges', 'classic_queues', 'quorum_queues', 'streams'])
      .default('all')
      .describe('the kinds of queues or exchanges that the policy applies to'),
    {
      ...IN_POLICY,
      values: ['all'],
      applies: ({ value, siblings }) =>
        value !==
        (Object.keys(toMap(siblings['definition'])).join() === 'alternate-exchange' ? 'exchanges' : 'queues'),
    },
  ),
  priority: setting(
    z.int().default(0).describe('if several policies match, the one with the highest priority applies'),
    {
      ...IN_POLICY,
      values: ({
        scenario: {
          topology: { policies },
        },
      }) => (policies.length > 1 ? [Math.max(...policies.map(({ priority }) => priority)) + 1] : []),
    },
  ),
  definition: settingsTable(
    fieldTable.describe('the policy keys, such as `ha-mode: all` or `max-length: 1000`'),
    policySettings,
  ),
  cluster,
});

const shovel = z.strictObject({
  name: fact(name.describe('the shovel name')),
  source: fact(fieldTable.describe('`uris`, `queue`, `declarations` and others, as in `advanced.config`')),
  destination: fact(fieldTable.describe('`uris`, `publish_fields`, `declarations` and others')),
  ack_mode: setting(
    z.string().optional().meta({ description: '`on_confirm`, `on_publish` or `no_ack`', default: 'no_ack' }),
    { ...IN_ADVANCED_CONFIG, values: ['on_confirm'], write: () => '{ack_mode, on_confirm}' },
  ),
  reconnect_delay: setting(
    z.int().optional().describe('the delay before the shovel reconnects, in seconds'),
    {
      ...IN_ADVANCED_CONFIG,
      values: [5, 1],
      write: (seconds) => `{reconnect_delay, ${formatFlowValue(seconds)}}`,
    },
  ),
  cluster,
});

const parameter = z.strictObject({
  component: fact(name.describe('`shovel`, `federation-upstream` or `federation-upstream-set`')),
  name: fact(name.describe('the parameter name')),
  vhost,
  value: settingsTable(
    fieldValue.describe('the parameter value, with the same keys as in RabbitMQ'),
    findParameterSettings,
  ),
  cluster,
});

export const topologyKeys = {
  definitions: fact(
    z
      .string()
      .describe('a definitions file exported from a real cluster, loaded before the rest of the scenario')
      .optional()
      .describe('a definitions file exported from a real cluster, loaded before the rest of the scenario'),
  ),
  vhosts: rows(virtualHost, 'virtual hosts in addition to `/`'),
  users: rows(user, 'users in addition to `guest`, who has full permissions'),
  permissions: fact(
    rows(
      permission,
      'user permissions by virtual host; `guest` has full permissions in any virtual host without an entry here',
    ),
  ),
  topic_permissions: fact(
    rows(topicPermission, 'topic permissions, which restrict the routing keys that a user may use'),
  ),
  exchanges: rows(exchange, 'exchanges in addition to the predeclared ones'),
  queues: rows(queue, 'queues that exist at the start of the run'),
  bindings: rows(binding, 'bindings from exchanges to queues or other exchanges'),
  policies: rows(policy, 'policies, for mirroring, length limits, dead-lettering and so on'),
  operator_policies: rows(
    policy,
    'operator policies, which combine with other policies: the stricter limit and the wider replication win',
  ),
  parameters: rows(parameter, 'dynamic shovels and federation'),
  shovels: rows(shovel, 'static shovels, as configured under `rabbitmq_shovel` in `advanced.config`'),
};
