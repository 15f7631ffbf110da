/** Schema of a scenario's cluster: nodes, partition handling, links, disks, limits and timings. */
import * as z from 'zod';
import { writeNodeType } from '../settings/shell-commands.ts';
import { canPartition, isWritten, lacksDisk, lacksMemory } from '../settings/alternatives.ts';
import { advancedConfigSettings, confSettings, findNodeSettings } from '../settings/conf-keys.ts';
import { hasTwoNodeCluster, fact, setting, settingsTable, IN_CONF } from '../settings/setting.ts';
import { formatFlowValue } from '../text/flow-text.ts';
import { defineDirectionKeys } from '../checks/link-ends.ts';
import {
  bandwidth,
  byNode,
  capacity,
  clusterName,
  count,
  duration,
  flag,
  freeSpace,
  loss,
  name,
  nodeName,
  oneOrMore,
  positiveTime,
  rabbitmqVersion,
  rows,
  time,
  zoneReference,
} from '../values/values.ts';
import { statefulSet } from '../values/stateful-set.ts';
import { DEFAULT_COOKIE } from '../values/default-cookie.ts';

const settings = z.record(name, z.union([z.string(), z.number(), z.boolean()])).meta({ title: 'settings' });

/** Hardware has no line to copy. */
const hardware = {
  owner: 'operator',
  place: 'shell',
  cost: 'high',
  values: [],
  scale: 'up',
  write: () => '',
} as const;

const diskProperties = z.strictObject({
  fsync: fact(duration.optional().meta({ description: 'the fsync latency', default: '2ms' })),
  size: setting(capacity.optional().describe('the size of the volume; unlimited by default'), {
    ...hardware,
    applies: lacksDisk,
    advice: 'provide {value} of disk space',
  }),
  free: setting(
    freeSpace
      .optional()
      .describe('the free disk space at the start of the run, before any backlog; defaults to `size`'),
    { ...hardware, applies: lacksDisk, advice: 'provide {value} of disk space' },
  ),
});

export type WrittenDisk = z.output<typeof diskProperties>;

/** The properties of a disk, or only its size. */
const disk = z.union([capacity.transform((size): WrittenDisk => ({ size })), diskProperties]);

const ticktimeSetting = {
  ...IN_CONF,
  // The net tick guide warns that a lower value causes spurious partitions, so no fix goes below the default.
  recommended: { min: '60s', max: '120s' },
  values: ({ value }) => (value === undefined ? [] : ['60s']),
  drawbackIfRaised: 'a failed node is detected later',
  applies: canPartition,
  write: (ticktime) => `net_ticktime = ${Number.parseInt(formatFlowValue(ticktime), 10)}`,
} satisfies Parameters<typeof setting>[1];

const nodeSettings = z.strictObject({
  rabbitmq: fact(
    rabbitmqVersion
      .optional()
      .describe('the RabbitMQ version this node starts with; defaults to the version of the scenario'),
  ),
  type: setting(
    z
      .enum(['disc', 'ram'])
      .default('disc')
      .describe('the node type: a `ram` node keeps its metadata in memory only'),
    {
      owner: 'operator',
      place: 'shell',
      cost: 'medium',
      values: ['disc'],
      write: writeNodeType,
    },
  ),
  cookie: fact(
    name.default(DEFAULT_COOKIE).describe('the Erlang cookie; nodes with different cookies cannot connect'),
  ),
  cluster: fact(
    clusterName.optional().describe('the cluster this node belongs to, if the scenario has more than one'),
  ),
  zone: fact(name.optional().describe('the availability zone, data centre or rack of this node')),
  clustered: fact(
    flag(
      true,
      'if `false`, the node runs standalone until `join_cluster`. If it also has `running: false` and `cluster_formation` is configured, it performs peer discovery on first boot',
    ),
  ),
  running: fact(flag(true, 'if `false`, the node stays down until a `start` step')),
  feature_flags: fact(
    z
      .array(name)
      .optional()
      .describe(
        'the feature flags this node enables on first boot (`RABBITMQ_FEATURE_FLAGS`); defaults to those of the scenario',
      ),
  ),
  config: settingsTable(
    settings.default({}).describe('`rabbitmq.conf` settings for this node only'),
    findNodeSettings,
  ),
  net_ticktime: setting(
    positiveTime.optional().describe('overrides the top-level `net_ticktime` for this node'),
    ticktimeSetting,
  ),
  memory: setting(
    capacity.optional().describe('the memory of this node; defaults to the top-level `memory`'),
    { ...hardware, applies: lacksMemory, advice: 'give {name} {value} of memory' },
  ),
  disk: setting(
    disk.optional().meta({
      title: 'size or disk',
      description: 'the disk of this node, written like the top-level `disk`',
    }),
    { ...hardware, applies: lacksDisk, advice: 'give {name} a disk of {value}' },
  ),
});

/** A list of names, some with settings beside them, or a map from names to settings. */
const nodes = z.union([
  z
    .array(nodeName)
    .min(1, { error: 'a cluster needs at least one node' })
    .max(64, { error: 'at most 64 nodes are supported' }),
  z
    .array(
      z.union([
        nodeName.transform((name) => ({ name, ...nodeSettings.parse({}) })),
        nodeSettings.extend({ name: fact(nodeName.clone()) }),
      ]),
    )
    .max(64, { error: 'at most 64 nodes are supported' })
    .refine((rows) => new Set(rows.map(({ name }) => name)).size === rows.length, {
      error: 'duplicate node name',
    })
    .transform((rows) => Object.fromEntries(rows.map(({ name, ...settings }) => [name, settings]))),
  byNode(nodeSettings.nullable()),
  statefulSet,
]);

const partitionHandling = z.union([
  z.enum(['ignore', 'pause_minority', 'autoheal']),
  z.strictObject({
    pause_if_all_down: z.strictObject({
      nodes: z.array(nodeName).min(1, { error: 'pause_if_all_down needs at least one node' }),
      recover: z.enum(['ignore', 'autoheal']),
    }),
  }),
]);

const linkProperties = {
  latency: fact(duration.optional().meta({ description: 'the one-way latency', default: '100us' })),
  jitter: fact(time.optional().describe('how far the latency of a packet may deviate, up or down')),
  bandwidth: setting(bandwidth.optional().describe('the bandwidth limit; unlimited by default'), {
    ...hardware,
    applies: isWritten,
    advice: 'raise the bandwidth of the link to {value}',
  }),
  loss: fact(loss.optional().describe('the packet loss rate; TCP retransmits lost packets')),
  idle_timeout: fact(
    positiveTime
      .refine((us) => us >= 1_000_000, { error: 'idle_timeout must be at least 1s' })
      .optional()
      .describe(
        'after this long without a packet, a firewall or load balancer drops all packets of a connection, and tells neither end',
      ),
  ),
};

const directionKeys = defineDirectionKeys(nodeName);

const link = z.strictObject({
  between: fact(
    z
      .union([
        z.literal('all'),
        z
          .array(z.union([oneOrMore(nodeName), zoneReference]))
          .min(1, { error: 'the list must not be empty' }),
      ])
      .optional()
      .meta({
        title: '`all`, [node, node], or groups of nodes',
        description:
          'two nodes or proxies, or groups such as `[[a, b], [c, d]]` for every link from one group to another. A group can be `{ zone: a }`, with its nodes, proxies and clients',
        default: 'all',
      }),
  ),
  from: fact(directionKeys.from),
  to: fact(directionKeys.to),
  ...linkProperties,
  clients: z.strictObject(linkProperties).optional().meta({
    title: 'the five keys above',
    description:
      'the same settings for the links between clients and these nodes. With `from`, they apply to what that node sends to clients, and with `to`, to what it receives from them',
  }),
});

/** Maximum length of a run: a third of the range of the clock. */
const longestRunUs = 360_000_000_000_000;

const limits = z.strictObject({
  events: count(1)
    .optional()
    .meta({ description: 'the maximum number of simulation events', default: '500M' }),
  virtual_time: positiveTime
    .refine((us) => us <= longestRunUs, { error: 'a run cannot exceed 100000h' })
    .optional()
    .meta({ description: 'the maximum simulated time', default: '48h' }),
  messages: count(1).optional().meta({
    description: 'the maximum number of published messages, not counting those that fast-forward computes',
    default: '20M',
  }),
});

const timings = z.strictObject({
  vm_boot: duration
    .optional()
    .describe(
      'the time from starting the Erlang VM until RabbitMQ is running; median 1.7s to 5.19s, by version',
    ),
  app_boot: duration
    .optional()
    .describe(
      'the time from `start_app` until RabbitMQ is running; median 680ms to 1.55s, by version, and 4.6 times that after a pause or autoheal on a busy host',
    ),
  app_stop: duration
    .optional()
    .describe(
      'how long RabbitMQ takes to stop; median 73ms, and 400ms for a pause or autoheal on a busy host. Half of all hosts are busy, unless this or `app_boot` is set',
    ),
  cli: duration.optional().describe('the startup time of a CLI tool; median 337ms to 1.08s, by version'),
  reconnect: duration
    .optional()
    .describe(
      'the maximum time for nodes to reconnect after a partition heals; by default they reconnect on the next attempt, usually within 2s',
    ),
  answer: positiveTime
    .optional()
    .describe('how long the client of an `amqp` step waits for a reply; 5m (15s on RabbitMQ 3.10)'),
  scheduling_pause: duration.optional().describe('not modelled yet; setting it is an error'),
});

export const DEFAULT_NET_TICKTIME_US = 60_000_000;

export const clusterKeys = {
  nodes: nodes.meta({
    title: 'list, map or StatefulSet',
    description: 'the nodes, as a list of names, a map of names to settings, or a StatefulSet',
  }),
  other_clusters: fact(
    z
      .record(
        clusterName,
        z.union([
          z.array(nodeName).min(1, { error: 'a cluster needs at least one node' }),
          byNode(nodeSettings.omit({ cluster: true }).nullable()),
        ]),
      )
      .default({})
      .meta({
        title: 'nodes by cluster',
        description:
          'with a StatefulSet: clusters that run outside Kubernetes, with nodes written as in `nodes`. The pods form a cluster named after the StatefulSet',
      }),
  ),
  net_ticktime: setting(
    positiveTime
      .default(DEFAULT_NET_TICKTIME_US)
      .describe("how long an unresponsive peer is still considered up (the Erlang kernel's `net_ticktime`)"),
    ticktimeSetting,
  ),
  cluster_partition_handling: setting(
    partitionHandling.optional().meta({
      description:
        'the network partition handling strategy. Pods default to `pause_minority` with the cluster operator and to `autoheal` with the Helm chart',
      default: 'ignore',
    }),
    {
      ...IN_CONF,
      // Two nodes would both pause, so their recipe adds a third. Autoheal discards one side, and is their last resort.
      values: ({ scenario }) => [hasTwoNodeCluster(scenario) ? 'autoheal' : 'pause_minority'],
      advice: 'switch to {value}',
      applies: canPartition,
    },
  ),
  metadata_store: fact(
    z
      .enum(['mnesia', 'khepri'])
      .optional()
      .describe('the initial metadata store; a cluster that was upgraded to 4.2 may still use `mnesia`'),
  ),
  feature_flags: fact(
    z
      .array(name)
      .optional()
      .describe('the feature flags that are initially enabled; defaults to those of a new cluster'),
  ),
  metadata_leader: fact(
    nodeName.optional().meta({
      description: 'with Khepri: the initial leader of the metadata store',
      default: 'the first node',
    }),
  ),
  config: settingsTable(
    settings.default({}).describe('`rabbitmq.conf` settings for all nodes'),
    confSettings,
  ),
  advanced_config: settingsTable(
    settings
      .default({})
      .describe(
        '`advanced.config` settings of the `rabbit` application that have no `rabbitmq.conf` equivalent',
      ),
    advancedConfigSettings,
  ),
  links: rows(link, 'network link properties; later entries override earlier ones'),
  memory: setting(
    z
      .union([capacity, byNode(capacity)])
      .optional()
      .meta({
        title: 'size, or sizes by node',
        description:
          'the memory of the machine of every node, or of each named node; never the limit of a pod. A relative `vm_memory_high_watermark` is a share of it, except under the operator',
        default: '8GiB',
      }),
    { ...hardware, applies: lacksMemory, advice: 'give each node {value} of memory' },
  ),
  memory_limit: setting(
    capacity
      .optional()
      .describe(
        "the memory limit of every node's container, which RabbitMQ only knows from `total_memory_available_override_value`",
      ),
    {
      ...hardware,
      place: 'compose.yaml',
      applies: lacksMemory,
      advice: 'raise the memory limit of the containers to {value}',
      write: (limit) => `mem_limit: ${formatFlowValue(limit).replace(/i?B$/, '').toLowerCase()}`,
    },
  ),
  disk: setting(
    disk.optional().meta({
      title: 'size or disk',
      description: 'the disk of every node: its size, or the same keys as an entry of `disks`',
    }),
    { ...hardware, applies: lacksDisk, advice: 'give each node a disk of {value}' },
  ),
  disks: setting(byNode(disk).default({}).describe('disk properties, by node name; they override `disk`'), {
    ...hardware,
    applies: lacksDisk,
    advice: 'give {name} a disk of {value}',
  }),
  oom_kill: fact(
    flag(
      false,
      'whether a node is killed when it exceeds its memory or its container limit; otherwise the risk is only reported',
    ),
  ),
  limits: fact(limits.default({}).describe('limits that abort the run, with the verdict `unknown`')),
  timings: fact(
    timings
      .default({})
      .describe(
        "durations that depend on the hardware rather than on RabbitMQ's logic; the defaults were measured on a real cluster",
      ),
  ),
};
