import { expect, test } from 'vitest';
import { RunRecording } from '../../../../bench/checker/recording.ts';
import { checkClientCounts } from '../../../../bench/laws/observed-counts.ts';
import { loadText } from '../../../simulation.ts';

test.each([
  [
    'a shovel declares its lost queue again, without the binding',
    `queues: [{ name: local, cluster: east }, { name: relay, cluster: east, durable: false }, { name: remote, cluster: west }]
bindings: [{ source: news, destination: local, cluster: east }, { source: news, destination: relay, cluster: east }]
parameters:
  - { component: shovel, name: out, cluster: east, value: { src-uri: amqp://, src-queue: relay, dest-uri: amqp://ash, dest-queue: remote } }
chaos: [{ at: 12500ms, kill: oak, for: 2s }]`,
  ],
  [
    'a shovel takes its auto-delete queue with it when it reconnects',
    `queues: [{ name: local, cluster: east }, { name: relay, cluster: east, auto_delete: true }, { name: remote, cluster: west }]
bindings: [{ source: news, destination: local, cluster: east }, { source: news, destination: relay, cluster: east }]
parameters:
  - { component: shovel, name: out, cluster: east, value: { src-uri: amqp://, src-queue: relay, dest-uri: amqp://ash, dest-queue: remote } }
chaos: [{ at: 12500ms, kill: ash, for: 2s }]`,
  ],
  [
    'a shovel from an exchange has no queue while it is down',
    `queues: [{ name: local, cluster: east }, { name: remote, cluster: west }]
bindings: [{ source: news, destination: local, cluster: east }]
parameters:
  - { component: shovel, name: out, cluster: east, value: { src-uri: amqp://, src-exchange: news, src-exchange-key: all, dest-uri: amqp://ash, dest-queue: remote } }
chaos: [{ at: 12500ms, kill: ash, for: 15s }]`,
  ],
  [
    'federation unbinds because the queue behind it is gone',
    `queues: [{ name: local, cluster: east }, { name: remote, cluster: west, auto_delete: true }]
bindings: [{ source: news, destination: local, cluster: east }, { source: news, destination: remote, cluster: west }]
parameters: [{ component: federation-upstream, name: up, cluster: west, value: { uri: amqp://oak } }]
policies: [{ name: fed, pattern: news, apply-to: exchanges, definition: { federation-upstream: up }, cluster: west }]
chaos: [{ at: 12500ms, kill_client: far }]`,
  ],
])('a subscriber in another cluster loses what it misses if %s', (_, rest) => {
  const text = `name: sites
rabbitmq: "3.10"
nodes: { oak: { cluster: east }, ash: { cluster: west } }
exchanges: [{ name: news, type: fanout, cluster: [east, west] }]
workloads:
  - { name: editor, publish: { exchange: news, via: oak, start: 5s, rate: 1/s, stop: 40s } }
  - { name: near, consume: { queue: local, via: oak } }
  - { name: far, consume: { queue: remote, via: ash } }
${rest}`;
  const recording = new RunRecording(loadText('sites.yaml', text)[0]!);
  const { result } = recording.run;
  const missed =
    recording.messages.length - recording.deliveries.filter(({ client }) => client === 'far').length;
  expect(missed).toBeGreaterThan(15);
  expect(result.scorecard.lost).toBe(missed);
  expect(checkClientCounts(recording)).toEqual([]);
});

test.each([
  ['fanout', 'a', 1],
  ['headers', 'a', 2],
  ['headers', '[a, b, c]', 2],
])(
  'with rotating headers, a %s exchange and keys %s, a subscriber loses only its own share',
  (type, keys, nth) => {
    const text = `name: desks
rabbitmq: "3.13"
nodes: [oak]
exchanges: [{ name: news, type: ${type} }]
queues: [{ name: all }, { name: sport, auto_delete: true }]
bindings: [{ source: news, destination: all }, { source: news, destination: sport, arguments: { desk: sport } }]
workloads:
  - name: editor
    publish: { exchange: news, routing_key: ${keys}, headers: [{ desk: sport }, { desk: arts }], rate: 1/s, messages: 36 }
  - { name: archive, consume: { queue: all } }
  - { name: fan, consume: { queue: sport } }
chaos: [{ at: 11500ms, kill_client: fan }]`;
    const recording = new RunRecording(loadText('desks.yaml', text)[0]!);
    expect(recording.run.result.scorecard.lost).toBe(24 / nth);
    expect(checkClientCounts(recording)).toEqual([]);
  },
);

const RELAYS = {
  'delay queue': 'arguments: { x-message-ttl: 100, x-dead-letter-exchange: news } }]',
  shovel: `}]
parameters: [{ component: shovel, name: out, value: { src-uri: amqp://, src-queue: relay, dest-uri: amqp://, dest-exchange: news } }]`,
};

test.each([
  ['delay queue', 'sport', 24],
  ['delay queue', '[sport, arts, money]', 8],
  ['shovel', 'sport', 24],
  ['shovel', '[sport, arts, money]', 8],
] as const)('behind a %s, with keys %s, a subscriber loses only its own share', (relay, keys, lost) => {
  const text = `name: desks
rabbitmq: "3.13"
nodes: [oak]
exchanges: [{ name: news, type: topic }]
queues: [{ name: all }, { name: sport, auto_delete: true }, { name: relay, ${RELAYS[relay]}
bindings:
  - { source: amq.fanout, destination: relay }
  - { source: news, destination: all, routing_key: "#" }
  - { source: news, destination: sport, routing_key: sport }
workloads:
  - { name: editor, publish: { exchange: amq.fanout, routing_key: ${keys}, rate: 1/s, messages: 36 } }
  - { name: archive, consume: { queue: all } }
  - { name: fan, consume: { queue: sport } }
chaos: [{ at: 11500ms, kill_client: fan }]`;
  expect(new RunRecording(loadText('desks.yaml', text)[0]!).run.result.scorecard.lost).toBe(lost);
});

test('a reader has skipped what it jumped over, before it finishes any later message', () => {
  const text = `name: ticker
rabbitmq: "3.13"
nodes: [oak]
queues: [{ name: quotes, type: stream }]
workloads:
  - { name: feed, publish: { routing_key: quotes, start: 1s, rate: 1/s, messages: 10, confirms: true } }
  - { name: chart, consume: { queue: quotes, prefetch: 10, processing_time: 1m } }
chaos: [{ at: 2500ms, restart_client: chart, grace: 0s, downtime: 4s }]
settle: 15s`;
  const recording = new RunRecording(loadText('ticker.yaml', text)[0]!);
  expect(recording.run.result.work).toMatchObject({ gone: 6, waiting: 4 });
  expect(checkClientCounts(recording)).toEqual([]);
});
