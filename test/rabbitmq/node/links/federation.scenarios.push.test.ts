// Federation of exchanges (BRK-54) and queues (BRK-55) between two clusters. Each promise is tested in a whole run.
import { afterEach, describe, expect, test, vi } from 'vitest';
import { rabbitRoute } from '../../../../sim/rabbitmq/broker/routing/binding.ts';
import { TableStore } from '../../../../sim/rabbitmq/metadata/table-store.ts';
import { complaintsAbout, selectEvents, simulateResult } from '../../../language/one-run.ts';

const nodes = 'nodes: { east1: { cluster: east }, west1: { cluster: west } }\n';
const topology = `exchanges: [{ name: orders, type: topic, cluster: [east, west] }]
queues: [{ name: q, cluster: west }]
bindings: [{ source: orders, destination: q, routing_key: "order.*", cluster: west }]
`;
const policy =
  'policies: [{ name: fed, pattern: "^orders$", apply-to: exchanges, definition: { federation-upstream: up }, cluster: west }]\n';
const upstream = (more = ''): string =>
  `parameters: [{ component: federation-upstream, name: up, cluster: west, value: { uri: "amqp://east1?heartbeat=2"${more} } }]\n`;
const till = (more = ''): string =>
  `workloads: [{ name: till, publish: { exchange: orders, routing_key: order.new, via: east1, rate: 50/s, messages: 500, start: 1s, stop: 12s, confirms: true${more} } }]\n`;
const QUEUE = 'federation: orders -> west';

afterEach(() => {
  vi.restoreAllMocks();
});

describe('a federated exchange', () => {
  test('a federated exchange follows new and removed bindings', () => {
    const result = simulateResult(`${nodes}${topology}${policy}${upstream()}
workloads:
  - { name: a, publish: { exchange: orders, routing_key: bill.new, via: east1, rate: 50/s, messages: 100, start: 1s, stop: 4s, confirms: true } }
  - { name: b, publish: { exchange: orders, routing_key: bill.new, via: east1, rate: 50/s, messages: 100, start: 6s, stop: 9s, confirms: true } }
  - { name: c, publish: { exchange: orders, routing_key: bill.new, via: east1, rate: 50/s, messages: 100, start: 11s, stop: 14s, confirms: true } }
chaos:
  - { at: 5s, amqp: { queue.bind: { exchange: orders, queue: q, routing_key: "bill.*" } }, via: west1 }
  - { at: 10s, amqp: { queue.unbind: { exchange: orders, queue: q, routing_key: "bill.*" } }, via: west1 }
settle: 3s
expect: { queues: { q@west: { drained_deliveries: 100 } } }
`);
    expect(result.failures).toEqual([]);
  });

  test.each([
    [
      'a federated exchange without a cluster name has an upstream queue for each node of its link (BRK-58)',
      '',
      2,
    ],
    [
      'a federated exchange of a named cluster keeps its upstream queue when its link moves',
      'config: { cluster_name: prod }',
      1,
    ],
  ])('%s', (_title, config, queues) => {
    const result = simulateResult(`nodes: [rabbit1, rabbit2, rabbit3]
${config}
exchanges: [{ name: news, type: topic }, { name: copy, type: topic }]
queues: [{ name: reader, declare_on: rabbit2 }]
bindings: [{ source: copy, destination: reader, routing_key: "#" }]
policies: [{ name: fed, pattern: "^copy$", apply-to: exchanges, definition: { federation-upstream: head } }]
parameters: [{ component: federation-upstream, name: head, value: { uri: ["amqp://rabbit2", "amqp://rabbit3"], exchange: news } }]
workloads:
  - { name: editor, publish: { exchange: news, routing_key: world, via: rabbit3, rate: 20/s, messages: 200, start: 2s, stop: 15s, confirms: true } }
chaos: [{ at: 5s, kill: rabbit1 }, { at: 8s, start: rabbit1 }]
settle: 15s
`);
    const upstream = Object.entries(result.by_queue).filter(([name]) => name.startsWith('federation: '));
    expect(upstream).toHaveLength(queues);
    const drained = (queue: string): number => result.by_queue[queue]!.drained ?? 0;
    const unread = upstream.reduce((sum, [queue]) => sum + drained(queue), 0);
    if (queues === 1) expect([drained('reader'), unread]).toEqual([200, 0]);
    else {
      // The queue of the earlier link has no consumer anymore. It still collects all messages, including those from
      // before the new link had its own queue.
      expect(unread).toBeGreaterThan(100);
      expect(drained('reader')).toBeLessThanOrEqual(200);
      expect(drained('reader') + unread).toBeGreaterThan(300);
    }
    expect(result.rules.includes('BRK-58')).toBe(queues > 1);
  });

  test('a federated exchange has only one link that listens for bindings, after any number of restarts', () => {
    // oxlint-disable-next-line typescript/unbound-method -- called with its own `this` below
    const { subscribe } = TableStore.prototype;
    let listening = 0;
    let most = 0;
    vi.spyOn(TableStore.prototype, 'subscribe').mockImplementation(function (
      this: TableStore,
      table,
      changed,
    ) {
      const end = subscribe.call(this, table, changed);
      if (table !== rabbitRoute) return end;
      most = Math.max(most, (listening += 1));
      return () => {
        listening -= 1;
        end();
      };
    });
    const { timeline } = simulateResult(`${nodes}${topology}${policy}${upstream(', reconnect-delay: 1')}
chaos: [{ at: 2s, kill: east1 }]
settle: 30s
`);
    expect(timeline.filter(({ event }) => event === 'link_terminated').length).toBeGreaterThan(10);
    expect(most).toBe(1);
  });

  test('messages in the upstream queue expire after the message-ttl of the upstream', () => {
    const result = simulateResult(`${nodes}${topology}${policy}${upstream(', message-ttl: 3000')}${till()}
chaos: [{ at: 2s, kill: west1 }, { at: 20s, start: west1 }]
settle: 10s
`);
    expect(result.by_queue[QUEUE]).toMatchObject({ expired: expect.any(Number) as number });
    expect(result.by_queue[QUEUE]!.expired).toBeGreaterThan(400);
  });

  test.each([
    ['default', ', resource-cleanup-mode: default', 0],
    ['never', ', resource-cleanup-mode: never', 500],
  ])(
    'a federation link that shuts down gracefully deletes its upstream queue, unless the clean-up mode is never: %s',
    (_mode, more, arrived) => {
      const result = simulateResult(`rabbitmq: "4.2"
${nodes}${topology}${policy}${upstream(more)}${till().replace('start: 1s, stop: 12s', 'start: 3s')}
chaos:
  - { at: 500ms, rabbitmqctl: stop_app, on: west1 }
  - { at: 20s, rabbitmqctl: start_app, on: west1 }
settle: 10s
`);
      expect(result.by_queue['q@west']?.drained_deliveries ?? 0).toBe(arrived);
    },
  );

  test.each([
    ['classic', false],
    ['quorum', true],
  ])('an upstream queue of type %s outlives its node: %s', (type, survives) => {
    const result = simulateResult(`rabbitmq: "4.2"
nodes: { east1: { cluster: east }, east2: { cluster: east }, east3: { cluster: east }, west1: { cluster: west } }
${topology}${policy}${upstream(`, queue-type: ${type}`)}
workloads: [{ name: till, publish: { exchange: orders, routing_key: order.new, via: east2, messages: 5, start: 5s, confirms: true } }]
chaos: [{ at: 2s, kill: east1 }]
`);
    expect(result.by_queue[QUEUE]?.drained_deliveries === 5).toBe(survives);
  });

  test('an upstream has no queue type before 3.13', () => {
    const text = `rabbitmq: "3.12"\n${nodes}${topology}${policy}${upstream(', queue-type: quorum')}`;
    expect(String(complaintsAbout(text))).toContain('RabbitMQ 3.12 does not');
  });

  test('a federation link with no-ack loses the messages on their way when the WAN breaks (HAZ-67)', () => {
    const result = simulateResult(`${nodes}${topology}${policy}${upstream(', ack-mode: no-ack')}${till()}
chaos: [{ at: 3s, cut: [east1, west1], for: 15s }]
settle: 10s
expect:
  messages: { confirmed_lost: { min: 20 } }
  timeline: [{ event: message_lost, hazard: HAZ-67, rule: BRK-54, count: { min: 20 } }]
`);
    expect(result.failures).toEqual([]);
  });

  test('a federation link with on-publish loses no messages over the WAN, but unwritten ones when its own node dies (HAZ-67)', () => {
    const lost = (fault: string): ReturnType<typeof simulateResult> =>
      simulateResult(`${nodes}${topology}${policy}${upstream(', ack-mode: on-publish')}${till()}
chaos: [${fault}]
settle: 10s
`);
    expect(lost('{ at: 3s, cut: [east1, west1], for: 15s }').messages.confirmed_lost).toBe(0);
    const { causes } = lost('{ at: 5s, kill: west1 }, { at: 15s, start: west1 }');
    expect(causes.filter(({ outcome }) => outcome === 'lost')).toMatchObject([
      { hazard: 'HAZ-67', rule: 'BRK-54' },
    ]);
  });

  test('a federation link starts and ends by command, and runs on one node of its cluster at a time', () => {
    const result =
      simulateResult(`nodes: { east1: { cluster: east }, west1: { cluster: west }, west2: { cluster: west } }
net_ticktime: 4s
${topology}${till()}
chaos:
  - at: 100ms
    rabbitmqctl: set_parameter federation-upstream up '{"uri":"amqp://east1"}'
    on: west1
  - at: 500ms
    rabbitmqctl: set_policy --apply-to exchanges fed "^orders$" '{"federation-upstream":"up"}'
    on: west1
  - { at: 5s, kill: west1 }
  - { at: 15s, rabbitmqctl: clear_parameter federation-upstream up, on: west2 }
settle: 5s
`);
    expect(selectEvents(result, 'link_running').map(({ node }) => node)).toEqual(['west1', 'west2']);
    expect(selectEvents(result, 'link_terminated').map(({ node, reason }) => [node, reason])).toEqual([
      ['west2', 'shutdown'],
    ]);
    expect(result.queues[QUEUE]).toBeUndefined();
  });
});

describe('a federated queue', () => {
  const federated = `${nodes}queues: [{ name: q, cluster: [east, west] }]
policies: [{ name: fed, pattern: "^q$", apply-to: queues, definition: { federation-upstream: up }, cluster: CLUSTERS }]
parameters: [{ component: federation-upstream, name: up, cluster: west, value: { uri: "amqp://east1" } }, { component: federation-upstream, name: up, cluster: east, value: { uri: "amqp://west1" } }]
`;

  test('a federated queue fetches messages only if it has consumers', () => {
    const result = simulateResult(`${federated.replace('CLUSTERS', 'west')}
workloads:
  - { name: till, publish: { routing_key: q, via: east1, rate: 100/s, messages: 300, start: 1s, stop: 5s, confirms: true } }
  - { name: stuck, consume: { queue: q, via: west1, prefetch: 5, ack: never, start: 6s, stop: 14s } }
settle: 2s
expect:
  messages: { confirmed_lost: 0, duplicated: 0 }
  at:
    - { time: 5s, queues: { q: { messages_ready: 300 }, q@west: { messages_ready: 0 } } }
    - { time: 13s, queues: { q: { messages_ready: 0 }, q@west: { messages_ready: 295, messages_unacknowledged: 5 } } }
`);
    expect(result.failures).toEqual([]);
  });

  test('a queue that is federated both ways moves messages to the consumers without duplicates', () => {
    const result = simulateResult(`${federated.replace('CLUSTERS', '[east, west]')}
workloads:
  - { name: till, publish: { routing_key: q, via: east1, rate: 100/s, messages: 2000, start: 1s, stop: 25s, confirms: true } }
  - { name: a, consume: { queue: q, via: west1, prefetch: 5, processing_time: 2ms, start: 2s, stop: 10s } }
  - { name: b, consume: { queue: q, via: east1, prefetch: 5, processing_time: 2ms, start: 15s, stop: 40s } }
settle: 5s
expect: { messages: { confirmed_lost: 0, duplicated: 0, delivered_unique: 2000 } }
`);
    expect(result.failures).toEqual([]);
  });
});

test('a federated quorum queue fetches as many messages as its consumers can take', () => {
  const result = simulateResult(`${nodes}rabbitmq: "4.0"
queues: [{ name: q, cluster: east }, { name: q, type: quorum, cluster: west }]
policies: [{ name: fed, pattern: "^q$", apply-to: queues, definition: { federation-upstream: up }, cluster: west }]
${upstream()}workloads:
  - { name: till, publish: { routing_key: q, via: east1, rate: 50/s, messages: 500, start: 1s, stop: 12s, confirms: true } }
  - { name: a, consume: { queue: q, via: west1, prefetch: 5, processing_time: 2ms, start: 5s } }
expect:
  messages: { confirmed_lost: 0, duplicated: 0, delivered_unique: 500 }
  at: [{ time: 4s, queues: { q@west: { messages_ready: 0 } } }, { time: before_drain, queues: { q: { messages_ready: 0 } } }]
`);
  expect(result.failures).toEqual([]);
});

test('wrong upstreams and policies are refused with their line', () => {
  expect(
    complaintsAbout(`${nodes}parameters:
  - { component: federation-upstream, name: a, value: { prefetch-count: 10 } }
  - { component: federation-upstream, name: b, value: { uri: "amqp://west1", max-hop: 2 } }
  - { component: federation-upstream-set, name: c, value: [{ max-hops: 2 }] }
  - { component: federation-upstream, name: d, value: { uri: "amqp://west1", ha-policy: all } }
policies: [{ name: p, pattern: x, definition: { federation-upstream: a, federation-upstream-set: c } }]
`),
  ).toEqual([
    '4: uri is missing',
    '5: an upstream has no key "max-hop"',
    '6: upstream is missing',
    '7: ha-policy is not modelled',
    '8: a policy can have only one of federation-upstream, federation-upstream-set, federation-upstream-pattern',
  ]);
});

test('BRK-55: a federated queue does not route by the CC header again', () => {
  const result = simulateResult(`${nodes}${upstream()}
queues: [{ name: q, cluster: [east, west] }, { name: audit, cluster: [east, west] }]
policies: [{ name: fed, pattern: "^q$", definition: { federation-upstream: up }, cluster: west }]
workloads:
  - { name: shop, publish: { routing_key: q, headers: { CC: [audit] }, via: east1, messages: 5, confirms: true } }
  - { name: till, consume: { queue: q, via: west1 } }
settle: 3s
expect:
  queues: { q@west: { delivered: 5 }, audit: { drained_deliveries: 5 }, audit@west: { drained_deliveries: 0 } }
`);
  expect(result.failures).toEqual([]);
});

test('HAZ-67: what a link publishes to a queue that is down is blamed on that outage', () => {
  const { causes } =
    simulateResult(`${nodes.replace('west1:', 'west1: { cluster: west }, west2:')}rabbitmq: "4.2"
${topology.replace('name: q, cluster: west', 'name: q, declare_on: west2')}${policy}${upstream(', ack-mode: on-publish')}${till()}
chaos: [{ at: 5s, kill: west2, for: 1s }]
settle: 10s
`);
  expect(causes.find(({ hazard }) => hazard === 'HAZ-67')?.fault?.time).toBe(5);
});
