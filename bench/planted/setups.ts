/** Sound setups of each family, each with a failure that it should survive. They are short, to be cheap to search. */
import type { DataMap } from '../../sim/scenario/text/document.ts';
import { APPLICATION_FAMILIES, type ApplicationFamily, drawApplication } from './applications.ts';
import type { SetupDice } from './dice.ts';

export const FAMILIES = [
  'classic',
  'quorum',
  'stream',
  'mirrored',
  'proxy',
  'shovel',
  'federation',
  'chain',
  'rpc',
  'kubernetes',
  ...APPLICATION_FAMILIES,
] as const;
export type SetupFamily = (typeof FAMILIES)[number];

const NODES = ['mq1', 'mq2', 'mq3'];
const RECENT = ['3.13', '4.1', '4.3'];

export function isApplication(family: SetupFamily): family is ApplicationFamily {
  return APPLICATION_FAMILIES.some((each) => each === family);
}

export function drawSetup(family: SetupFamily, dice: SetupDice): DataMap {
  const parts = new Parts(dice);
  const setup = isApplication(family) ? parts.application(family) : builders[family](parts);
  return { name: `planted-${family}`, seed: dice.between(1, 1_000), ...setup };
}

/** Clients and failures as a careful team would have them. */
class Parts {
  constructor(readonly dice: SetupDice) {}

  client(via: readonly string[]): DataMap {
    return {
      via,
      heartbeat: this.dice.seconds(4, 8),
      ...(this.dice.chance(0.5) && { reconnect: this.dice.pick(['500ms', '1s', '2s']) }),
    };
  }

  publisher(via: readonly string[], target: DataMap, stop = '40s'): DataMap {
    const traffic = { rate: `${this.dice.between(2, 4)}/s`, stop, body: this.dice.pick(['300B', '2kB']) };
    const safety = { confirms: true, republish_unconfirmed: true };
    return { name: 'shop', publish: { ...target, ...this.client(via), ...traffic, ...safety } };
  }

  reading(via: readonly string[], queue: string): DataMap {
    const processing = `${this.dice.pick([20, 80, 150, 220])}ms`;
    return { queue, ...this.client(via), prefetch: this.dice.pick([5, 20, 50]), processing_time: processing };
  }

  consumer(via: readonly string[], queue: string, more: DataMap = {}): DataMap {
    return { name: 'worker', consume: { ...this.reading(via, queue), ...more } };
  }

  /** The nodes, beginning with a random one. */
  endpoints(): readonly string[] {
    const first = this.dice.integer(NODES.length);
    return [...NODES.slice(first), ...NODES.slice(0, first)];
  }

  /** A queue behind a direct exchange, and a consumer that sometimes needs a second attempt. */
  flow(queue: DataMap, via: () => readonly string[], stop?: string): DataMap {
    const retries: DataMap = this.dice.chance(0.25) ? { fail: '5%', requeue: true } : {};
    return {
      exchanges: [{ name: 'sales', type: 'direct' }],
      queues: [{ name: 'orders', ...queue }],
      bindings: [{ source: 'sales', destination: 'orders', routing_key: 'placed' }],
      workloads: [
        this.publisher(via(), { exchange: 'sales', routing_key: 'placed' }, stop),
        this.consumer(via(), 'orders', retries),
      ],
    };
  }

  outage(verb: string, node: string): readonly DataMap[] {
    const at = this.dice.between(8, 14);
    return [
      { at: `${at}s`, [verb]: node },
      { at: `${at + this.dice.between(2, 8)}s`, start: node },
    ];
  }

  step(action: DataMap): readonly DataMap[] {
    return [{ at: this.dice.seconds(8, 14), ...action }];
  }

  drawClientFault(name: string): readonly DataMap[] {
    return this.step(
      this.dice.chance(0.5) ? { kill_client: name } : { freeze_client: name, for: this.dice.seconds(4, 9) },
    );
  }

  restart(nodes: readonly string[]): readonly DataMap[] {
    return this.step({ rolling_restart: nodes, downtime: '2s', pause: '2s' });
  }

  drawNodeFault(node: string, client: string): readonly DataMap[] {
    return this.dice.pick([
      () => this.outage('kill', node),
      () => this.restart([node]),
      () => this.drawClientFault(client),
    ])();
  }

  drawClusterFault(client: string): DataMap {
    const [node, ...others] = this.endpoints() as [string, ...string[]];
    const chaos = this.dice.pick([
      () => this.outage('kill', node),
      () => this.outage('power_off', node),
      () => this.step({ partition: [[node], others], for: this.dice.seconds(15, 25) }),
      () => this.step({ freeze: node, for: this.dice.seconds(15, 25) }),
      () => this.restart(NODES),
      () => this.drawClientFault(client),
    ])();
    return { nodes: NODES, net_ticktime: this.dice.seconds(5, 8), chaos };
  }

  cluster(client = 'worker', rabbitmq = this.dice.pick(RECENT)): DataMap {
    return {
      rabbitmq,
      ...(rabbitmq !== '4.3' && { cluster_partition_handling: 'pause_minority' }),
      ...this.drawClusterFault(client),
    };
  }

  application(family: ApplicationFamily): DataMap {
    const { consume, publish } = drawApplication(family, this.dice);
    const target = { routing_key: 'orders' };
    const publisher =
      publish === undefined
        ? this.publisher(['mq1'], target)
        : { name: 'shop', publish: { ...target, ...publish, rate: '3/s', stop: '40s' } };
    const chaos = this.dice.pick([
      () => this.step({ dependency_down: 'worker', for: this.dice.seconds(2, 6) }),
      () => this.step({ kill_client: 'worker' }),
      () => this.step({ restart_client: 'worker' }),
      () => this.restart(['mq1']),
    ])();
    return {
      rabbitmq: this.dice.pick(['3.13', '4.1']),
      nodes: ['mq1'],
      queues: [{ name: 'orders' }],
      workloads: [publisher, { name: 'worker', consume: { queue: 'orders', ...consume } }],
      chaos,
    };
  }

  twoSites(): DataMap {
    const chaos = this.dice.pick([
      () => this.outage('kill', 'hq'),
      () => this.restart(['hq']),
      () => this.step({ reset: ['edge', 'hq'] }),
      () => this.drawClientFault('worker'),
    ])();
    const nodes = { edge: { cluster: 'store' }, hq: { cluster: 'office' } };
    return {
      rabbitmq: this.dice.pick(RECENT),
      nodes,
      links: [{ between: ['edge', 'hq'], latency: '150ms' }],
      chaos,
    };
  }
}

const builders: Readonly<Record<Exclude<SetupFamily, ApplicationFamily>, (parts: Parts) => DataMap>> = {
  classic: (parts) => ({
    rabbitmq: parts.dice.pick(RECENT),
    nodes: ['mq1'],
    ...parts.flow({}, () => ['mq1']),
    chaos: parts.drawNodeFault('mq1', 'worker'),
  }),
  quorum: (parts) => ({ ...parts.flow({ type: 'quorum' }, () => parts.endpoints()), ...parts.cluster() }),
  stream: (parts) => ({
    queues: [{ name: 'orders', type: 'stream' }],
    workloads: [
      parts.publisher(parts.endpoints(), { routing_key: 'orders' }),
      parts.consumer(parts.endpoints(), 'orders', {
        track_offset: true,
        arguments: { 'x-stream-offset': 'first' },
      }),
    ],
    ...parts.cluster('worker', '4.3'),
  }),
  mirrored: (parts) => ({
    policies: [
      { name: 'ha', pattern: '^orders$', definition: { 'ha-mode': 'all', 'ha-sync-mode': 'automatic' } },
    ],
    ...parts.flow({}, () => parts.endpoints()),
    ...parts.cluster('worker', parts.dice.pick(['3.10', '3.13'])),
  }),
  proxy: (parts) => ({
    proxies: [
      {
        name: 'lb',
        check: 'inter 1s rise 2 fall 2 on-marked-down shutdown-sessions',
        options: ['timeout client 1h', 'timeout server 1h'],
      },
    ],
    ...parts.flow({ type: 'quorum' }, () => ['lb']),
    ...parts.cluster(),
  }),
  shovel: (parts) => ({
    queues: [
      { name: 'orders', cluster: 'store' },
      { name: 'inbox', cluster: 'office' },
    ],
    parameters: [
      {
        component: 'shovel',
        name: 'link',
        value: {
          'src-uri': 'amqp://',
          'src-queue': 'orders',
          'dest-uri': 'amqp://hq',
          'dest-queue': 'inbox',
          'reconnect-delay': parts.dice.between(1, 4),
        },
      },
    ],
    workloads: [parts.publisher(['edge'], { routing_key: 'orders' }), parts.consumer(['hq'], 'inbox')],
    ...parts.twoSites(),
  }),
  federation: (parts) => ({
    exchanges: [{ name: 'sales', type: 'direct', cluster: ['store', 'office'] }],
    queues: [{ name: 'orders', cluster: 'office' }],
    bindings: [{ source: 'sales', destination: 'orders', routing_key: 'placed', cluster: 'office' }],
    policies: [
      {
        name: 'fed',
        pattern: '^sales$',
        'apply-to': 'exchanges',
        definition: { 'federation-upstream': 'link' },
        cluster: 'office',
      },
    ],
    parameters: [
      {
        component: 'federation-upstream',
        name: 'link',
        value: { uri: 'amqp://edge', 'reconnect-delay': parts.dice.between(1, 4) },
        cluster: 'office',
      },
    ],
    workloads: [
      parts.publisher(['edge'], { exchange: 'sales', routing_key: 'placed', start: '4s' }),
      parts.consumer(['hq'], 'orders'),
    ],
    ...parts.twoSites(),
  }),
  chain: (parts) => ({
    queues: [
      { name: 'orders', type: 'quorum' },
      { name: 'parcels', type: 'quorum' },
    ],
    workloads: [
      parts.publisher(parts.endpoints(), { routing_key: 'orders' }),
      {
        name: 'billing',
        service: {
          ...parts.reading(parts.endpoints(), 'orders'),
          publish: { routing_key: 'parcels', confirms: true },
        },
      },
      parts.consumer(parts.endpoints(), 'parcels'),
    ],
    ...parts.cluster(parts.dice.pick(['billing', 'worker'])),
  }),
  rpc: (parts) => ({
    queues: [{ name: 'orders', type: 'quorum' }],
    workloads: [
      {
        name: 'web',
        rpc: {
          queue: 'orders',
          ...parts.client(['mq3']),
          rate: '2/s',
          stop: '40s',
          timeout: parts.dice.seconds(15, 25),
        },
      },
      {
        name: 'worker',
        rpc: { role: 'server', ...parts.reading(parts.endpoints(), 'orders'), confirms: true },
      },
    ],
    rabbitmq: parts.dice.pick(RECENT),
    nodes: NODES,
    chaos: parts.drawNodeFault(parts.dice.pick(['mq1', 'mq2']), 'worker'),
  }),
  kubernetes: (parts) => ({
    rabbitmq: parts.dice.pick(['4.1', '4.3']),
    nodes: {
      kind: 'StatefulSet',
      operator: '2.21',
      delayStartSeconds: 0,
      machines: { w1: { zone: 'a' }, w2: { zone: 'b' }, w3: { zone: 'c' } },
    },
    net_ticktime: '8s',
    ...parts.flow({ type: 'quorum' }, () => ['rabbitmq'], '70s'),
    chaos: parts.step(
      parts.dice.pick<DataMap>([
        { kubectl: `delete pod rabbitmq-${parts.dice.integer(3)}` },
        { kubectl: 'delete pod rabbitmq-0 rabbitmq-1 rabbitmq-2 --force' },
        { kubectl: 'rollout restart statefulset rabbitmq' },
        { cut_off: { zone: 'a' }, for: parts.dice.seconds(30, 45) },
      ]),
    ),
    settle: '90s',
  }),
};
