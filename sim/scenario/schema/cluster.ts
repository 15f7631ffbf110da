/** Schema of a scenario's cluster: nodes, partition handling, links, disks, limits and timings. */
import * as z from 'zod';
import {
  bandwidth,
  byNode,
  clusterName,
  count,
  duration,
  flag,
  loss,
  name,
  nodeName,
  nodePair,
  positiveTime,
  rabbitmqVersion,
  rows,
  size,
  time,
} from './values.ts';
import { statefulSet } from './stateful-set.ts';

const settings = z.record(name, z.union([z.string(), z.number(), z.boolean()])).meta({ title: 'settings' });

const nodeSettings = z.strictObject({
  rabbitmq: rabbitmqVersion
    .optional()
    .describe('the version that this node runs at first; by default the same as for the whole scenario'),
  type: z
    .enum(['disc', 'ram'])
    .default('disc')
    .describe('whether the node keeps its metadata on disk or in memory only'),
  cookie: name
    .default('watership')
    .describe('the Erlang cookie; nodes with different cookies do not connect'),
  cluster: clusterName
    .optional()
    .describe('the cluster that the node belongs to, where the scenario has several'),
  clustered: flag(
    true,
    '`false`: the node begins on its own, until `join_cluster`. If the node is also down at first and `cluster_formation` is configured, it looks for its cluster at its first start',
  ),
  running: flag(true, '`false`: the node is down at first, until `start`'),
  feature_flags: z
    .array(name)
    .optional()
    .describe(
      'the feature flags that the node enables at its first start (`RABBITMQ_FEATURE_FLAGS`); by default the same as for the whole scenario',
    ),
  config: settings.default({}).describe('keys of `rabbitmq.conf` for this node alone'),
});

/** A list of names, some with settings beside them, or a map from names to settings. */
const nodes = z.union([
  z.array(nodeName).min(1, { error: 'a cluster needs a node' }).max(64, { error: 'at most 64 nodes' }),
  z
    .array(z.union([nodeName.transform((name) => ({ name })), nodeSettings.extend({ name: nodeName })]))
    .max(64, { error: 'at most 64 nodes' })
    .refine((rows) => new Set(rows.map(({ name }) => name)).size === rows.length, {
      error: 'a node stands here twice',
    })
    .transform((rows) =>
      Object.fromEntries(rows.map(({ name, ...settings }) => [name, nodeSettings.parse(settings)])),
    ),
  byNode(nodeSettings.nullable()),
  statefulSet,
]);

const partitionHandling = z.union([
  z.enum(['ignore', 'pause_minority', 'autoheal']),
  z.strictObject({
    pause_if_all_down: z.strictObject({
      nodes: z.array(nodeName).min(1, { error: 'pause_if_all_down needs the nodes to wait for' }),
      recover: z.enum(['ignore', 'autoheal']),
    }),
  }),
]);

const linkProperties = {
  latency: duration.optional().meta({ description: 'how long a packet travels one way', default: '100us' }),
  jitter: time.optional().describe('at most this much is added to each packet’s latency, at random'),
  bandwidth: bandwidth.optional().describe('how much the link carries; by default unlimited'),
  loss: loss.optional().describe('the share of packets that are lost and sent again'),
};

const link = z.strictObject({
  between: z
    .union([z.literal('all'), nodePair])
    .default('all')
    .describe('two nodes or proxies; `all` means every pair of nodes'),
  ...linkProperties,
  clients: z
    .strictObject(linkProperties)
    .optional()
    .meta({ title: 'these four keys', description: 'the links between clients and these nodes' }),
});

const disk = z.strictObject({
  fsync: duration
    .optional()
    .meta({ description: 'how long the disk takes to make data safe', default: '2ms' }),
  free: size.optional().describe('how much space is free before messages take it up; by default unlimited'),
});

/** Greatest length of a run: a third of the range of the clock. */
const longestRunUs = 360_000_000_000_000;

const limits = z.strictObject({
  events: count(1).optional().meta({ description: 'events of the simulation', default: '500M' }),
  virtual_time: positiveTime
    .refine((us) => us <= longestRunUs, { error: 'a run lasts at most 100000h' })
    .optional()
    .meta({ description: 'time on the simulated clock', default: '48h' }),
  messages: count(1).optional().meta({ description: 'published messages', default: '20M' }),
});

const timings = z.strictObject({
  vm_boot: duration
    .optional()
    .describe('from the start of the Erlang VM until RabbitMQ runs; median 5.19s, or 4.3s in version 4.3'),
  app_boot: duration
    .optional()
    .describe('from `start_app` until RabbitMQ runs; median 680ms, or 1.25s in version 4.3'),
  app_stop: duration.optional().describe('how long `stop_app` takes; median 73ms'),
  cli: duration
    .optional()
    .describe('how long a command line tool takes to start; median 337ms, or 880ms in version 4.3'),
  reconnect: duration
    .optional()
    .describe(
      'from the end of a cut until the nodes are connected again, at most; by default the next attempt decides, mostly within 2s',
    ),
  answer: positiveTime
    .optional()
    .describe('how long the client of an `amqp` step waits for its answer; 15s, or 5m in version 4.3'),
  scheduling_pause: duration.optional().describe('not modelled yet: an error'),
});

export const clusterKeys = {
  nodes: nodes.describe('the nodes: a list of names, a map from name to settings, or a StatefulSet'),
  other_clusters: z
    .record(
      clusterName,
      z.union([
        z.array(nodeName).min(1, { error: 'a cluster needs a node' }),
        byNode(nodeSettings.omit({ cluster: true }).nullable()),
      ]),
    )
    .default({})
    .meta({
      title: 'nodes by cluster',
      description:
        'beside a StatefulSet: clusters outside of its Kubernetes, with nodes as in `nodes`. The pods form a cluster with the name of their set',
    }),
  net_ticktime: positiveTime
    .default(60_000_000)
    .describe('how long a silent node is still taken for alive (`net_ticktime` of Erlang’s kernel)'),
  cluster_partition_handling: partitionHandling.optional().meta({
    description:
      'how nodes react when they lose sight of each other. The default is `pause_minority` for pods of the operator, and `autoheal` for pods of the chart',
    default: 'ignore',
  }),
  metadata_store: z
    .enum(['mnesia', 'khepri'])
    .optional()
    .describe('where the metadata are at first: an upgraded cluster of 4.2 may have `mnesia` still'),
  feature_flags: z
    .array(name)
    .optional()
    .describe('the feature flags that are enabled at first; by default all flags of a new cluster'),
  metadata_leader: nodeName
    .optional()
    .meta({ description: '4.3: the node that leads the metadata store at first', default: 'the first node' }),
  config: settings.default({}).describe('keys of `rabbitmq.conf`, for all nodes'),
  advanced_config: settings
    .default({})
    .describe(
      'settings of the application `rabbit` in `advanced.config`, for which `rabbitmq.conf` has no key',
    ),
  links: rows(link, 'the network: a later row overrides an earlier row'),
  disks: byNode(disk).default({}).describe('the disk of a node, by its name'),
  limits: limits.default({}).describe('limits at which a run is broken off; its verdict is then `unknown`'),
  timings: timings
    .default({})
    .describe('durations that no rule fixes; the defaults were measured on a real cluster'),
};
