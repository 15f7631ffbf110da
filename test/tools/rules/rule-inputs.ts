/** A sound cluster in each kind of input, and the parts from which its variations are built. */
import { stringify } from 'yaml';
import type { DataMap } from '../../../sim/scenario/text/document.ts';
import type { ManagementSnapshot } from '../../../sim/tools/readers/management/snapshot.ts';
import type { RiskRuleId } from '../../../sim/tools/rules/catalog/index.ts';
import {
  buildSnapshot,
  node,
  NODES,
  queue,
  type SnapshotClient,
  type SnapshotParts,
} from '../readers/management/snapshots.ts';
import { compose, type Files } from '../readers/project/repository.ts';

export interface RuleInputs {
  readonly scenario?: DataMap;
  readonly files?: Files;
  readonly running?: ManagementSnapshot;
}

type QueueRow = DataMap & { readonly name: string; readonly arguments: DataMap };
type TopologyRows = { readonly queues?: readonly QueueRow[] } & Partial<
  Record<'exchanges' | 'bindings' | 'policies' | 'parameters', readonly DataMap[]>
>;

export const HOSTS = ['mq1', 'mq2', 'mq3'];
export const QUORUM = { 'x-queue-type': 'quorum' };
export const declare = (name: string, table: DataMap = {}, fields: DataMap = {}): QueueRow => ({
  name,
  vhost: '/',
  durable: true,
  arguments: table,
  ...fields,
});
export const JOBS = declare('jobs', { ...QUORUM, 'x-delivery-limit': -1 });
export const LATER = {
  name: 'later',
  vhost: '/',
  type: 'x-delayed-message',
  durable: true,
  arguments: { 'x-delayed-type': 'fanout' },
};
export const setPolicy = (name: string, pattern: string, definition: DataMap, priority = 0) => ({
  name,
  vhost: '/',
  pattern,
  definition,
  priority,
  'apply-to': 'queues',
});

export const publish = (name: string, keys: DataMap = {}) => ({
  name,
  publish: { routing_key: 'jobs', rate: '1/s', stop: '2s', confirms: true, ...keys },
});
export const consume = (name: string, keys: DataMap = {}) => ({
  name,
  consume: { queue: 'jobs', prefetch: 5, ...keys },
});

export function inScenario(keys: DataMap = {}): RuleInputs {
  return {
    scenario: {
      name: 'mill',
      rabbitmq: '4.3',
      nodes: HOSTS,
      queues: [JOBS],
      expect: { survives: 'any_node' },
      ...keys,
    },
  };
}

const MOUNTS = [
  'data:/var/lib/rabbitmq',
  './rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf',
  './definitions.json:/etc/rabbitmq/definitions.json',
];

export function inCompose({
  rows = {},
  conf = '',
  service = {},
  hosts = HOSTS,
  others = {},
} = {}): RuleInputs {
  const peers = hosts.map(
    (host, nth) => `cluster_formation.classic_config.nodes.${nth + 1} = rabbit@${host}\n`,
  );
  return {
    files: {
      'compose.yaml': compose({ volumes: MOUNTS, ...service }, hosts),
      'rabbitmq.conf': `cluster_formation.peer_discovery_backend = classic_config\n${peers.join('')}load_definitions = /etc/rabbitmq/definitions.json\n${conf}\n`,
      'definitions.json': { queues: [JOBS], ...rows },
      ...others,
    },
  };
}

export function inSnapshot(
  parts: Partial<SnapshotParts> = {},
  replies: Partial<ManagementSnapshot> = {},
): RuleInputs {
  return { running: { ...buildSnapshot({ queues: [queue('jobs', 5, JOBS)], ...parts }), ...replies } };
}

export function inDefinitions(rows: TopologyRows, rabbitmq = '4.3'): RuleInputs {
  return {
    ...inScenario({ ...rows, rabbitmq }),
    ...inCompose({ rows, service: { image: `rabbitmq:${rabbitmq}` } }),
  };
}

export function inEveryInput(rows: TopologyRows): RuleInputs {
  const queues = (rows.queues ?? [JOBS]).map((row) => {
    const { 'x-queue-type': type = 'classic', 'x-quorum-initial-group-size': size = 3 } = row.arguments;
    return queue(row.name, 0, {
      ...row,
      type,
      members: NODES.slice(0, type === 'classic' ? 1 : Number(size)),
    });
  });
  return { ...inDefinitions(rows), ...inSnapshot({ ...rows, queues }) };
}

export function onNodes(count: number): RuleInputs {
  const [hosts, members] = [HOSTS.slice(0, count), NODES.slice(0, count)];
  return {
    ...inScenario({ nodes: hosts }),
    ...inCompose({ hosts }),
    ...inSnapshot({ nodes: members.map((name) => node(name)), queues: [queue('jobs', 0, { members })] }),
  };
}

export const DISCOVERY = 'cluster_formation.peer_discovery_backend = k8s\n';

/** The keys of a set, its pod and its container, which a scenario has side by side. */
export function inPods({
  set = {},
  pod = {},
  container = {},
  own = {},
  conf = DISCOVERY,
  more = {},
}): Required<Omit<RuleInputs, 'running'>> {
  const labels = { app: 'mq' };
  const volumeMounts = [
    { name: 'data', mountPath: '/var/lib/rabbitmq' },
    { name: 'conf', mountPath: '/etc/rabbitmq/rabbitmq.conf', subPath: 'rabbitmq.conf' },
  ];
  const spec = {
    replicas: 3,
    serviceName: 'mq',
    volumeClaimTemplates: [{ metadata: { name: 'data' } }],
    template: {
      metadata: { labels },
      spec: {
        containers: [{ name: 'mq', image: 'rabbitmq:4.3', volumeMounts, ...container }],
        volumes: [{ name: 'conf', configMap: { name: 'mq' } }],
        ...pod,
      },
    },
    ...set,
  };
  const { volumeClaimTemplates: _claims, ...shared } = set as DataMap;
  return {
    scenario: inScenario({
      nodes: { kind: 'StatefulSet', name: 'mq', replicas: 3, ...shared, ...pod, ...container, ...own },
    }).scenario!,
    files: writeManifests(
      { apiVersion: 'apps/v1', kind: 'StatefulSet', spec },
      { kind: 'Service', spec: { clusterIP: 'None', selector: labels } },
      { kind: 'ConfigMap', data: { 'rabbitmq.conf': conf, ...more } },
    ),
  };
}

function writeManifests(...objects: readonly object[]): Files {
  return {
    'mq.yaml': objects
      .map((each) => stringify({ apiVersion: 'v1', metadata: { name: 'mq' }, ...each }))
      .join('---\n'),
  };
}

export function inOperator(spec: DataMap, conf = '', ...others: readonly object[]): RuleInputs {
  const cluster = { replicas: 3, image: 'rabbitmq:4.3.1', rabbitmq: { additionalConfig: conf }, ...spec };
  return {
    files: writeManifests(
      { apiVersion: 'rabbitmq.com/v1beta1', kind: 'RabbitmqCluster', spec: cluster },
      ...others,
    ),
  };
}

export const NEW_OPERATOR = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  spec: {
    template: {
      spec: { containers: [{ name: 'operator', image: 'rabbitmqoperator/cluster-operator:2.22.0' }] },
    },
  },
};
export const WORKERS = ['east', 'west'].map((zone) => ({
  kind: 'Node',
  metadata: { name: zone, labels: { 'topology.kubernetes.io/zone': zone } },
}));
export const ONE_PER_WORKER = {
  requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'kubernetes.io/hostname' }],
};
export const AMQP_PORT = { tcpSocket: { port: 5672 } };
export const execute = (line: string) => ({ exec: { command: line.split(' ') } });
export const deadLetterTo = (name: string, key = 'dead') => ({
  ...QUORUM,
  'x-dead-letter-exchange': name,
  'x-dead-letter-routing-key': key,
});
export const MIRRORED = {
  queues: [declare('jobs')],
  policies: [setPolicy('ha', '^jobs$', { 'ha-mode': 'all' })],
};

export const varyNodes = (...fields: readonly DataMap[]) => ({
  nodes: fields.map((own, nth) => node(`rabbit@mq${nth + 1}`, own)),
});
export const connect = (name: string, fields: Partial<SnapshotClient>): SnapshotClient => ({
  name,
  consumes: 'jobs',
  ...fields,
});
export const CHURN = {
  connection_created: 3,
  connection_closed: 3,
  channel_created: 9,
  channel_closed: 9,
  queue_created: 3,
  queue_deleted: 3,
};
export const ownQueue = (name: string, nth: number) =>
  queue(name, 5, {
    type: 'classic',
    exclusive: true,
    owner_pid_details: { name: `10.0.0.9:${nth} -> 10.0.0.1:5672` },
  });

export const PIKA = `import pika
channel = pika.BlockingConnection().channel()
`;

export const SOUND: RuleInputs = {
  ...inScenario({ workloads: [publish('desk'), consume('press')] }),
  ...inCompose({
    others: {
      'press.py': `${PIKA}def work(channel, method, properties, body):
    channel.basic_ack(method.delivery_tag)
channel.basic_qos(prefetch_count=5)
channel.basic_consume("jobs", work)
`,
    },
  }),
  ...inSnapshot({ clients: [{ name: 'desk', publishes: 5 }, connect('press', {})] }),
};

export type RuleTrigger = readonly [readonly RiskRuleId[], RuleInputs];
