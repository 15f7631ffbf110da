// What streams do differently in some releases.
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { simulateResult } from '../../../language/one-run.ts';

const run = (rabbitmq: string, chaos: readonly object[], more: object = {}): RunResult =>
  simulateResult(
    stringify({
      rabbitmq,
      nodes: ['rabbit1', 'rabbit2', 'rabbit3'],
      queues: [
        { name: 'events', type: 'stream', declare_on: 'rabbit1' },
        { name: 'mails', declare_on: 'rabbit2' },
      ],
      workloads: [{ name: 'shop', publish: { routing_key: 'events', messages: 5, confirms: true } }],
      chaos,
      settle: '5s',
      ...more,
    }),
  );

const listEvents = ({ timeline }: RunResult, name: string) => timeline.filter(({ event }) => event === name);

test.each([
  { rabbitmq: '3.10', keys: ['events', 'mails'], isLost: true },
  { rabbitmq: '3.13', keys: ['events', 'mails'], isLost: true },
  { rabbitmq: '3.13', keys: ['events'], isLost: false },
  { rabbitmq: '4.0', keys: ['events', 'mails'], isLost: false },
])('a change of writer on $rabbitmq, with publishes to $keys (S4-26)', ({ rabbitmq, keys, isLost }) => {
  const publish = { routing_key: keys, via: 'rabbit2', rate: '20/s', stop: '12s', confirms: true };
  const chaos = [
    { at: '3s', freeze: 'rabbit1' },
    { at: '4s', kill: 'rabbit1' },
  ];
  const { messages } = run(rabbitmq, chaos, { workloads: [{ name: 'shop', publish }] });
  expect(messages.confirmed_lost > 0).toBe(isLost);
  expect(messages.confirmed < messages.published).toBe(isLost);
});

test.each([
  { rabbitmq: '3.12', replicas: 3 },
  { rabbitmq: '3.13', replicas: 2 },
  { rabbitmq: '4.1', replicas: 2 },
])('a forgotten node on $rabbitmq leaves $replicas replicas (S4-27)', ({ rabbitmq, replicas }) => {
  const result = run(rabbitmq, [
    { at: '2s', kill: 'rabbit3' },
    { at: '4s', rabbitmqctl: 'forget_cluster_node rabbit@rabbit3' },
    { at: '15s', 'rabbitmq-streams': 'stream_status events' },
  ]);
  expect(String(listEvents(result, 'operator').at(-1)!['output']).match(/writer|replica/g)).toHaveLength(
    replicas,
  );
});

test.each([
  { rabbitmq: '3.10', isCritical: false, deletes: false, restarts: false },
  { rabbitmq: '3.11.3', isCritical: false, deletes: false, restarts: false },
  { rabbitmq: '3.11', isCritical: true, deletes: false, restarts: false },
  { rabbitmq: '3.12.4', isCritical: true, deletes: false, restarts: true },
  { rabbitmq: '3.12', isCritical: true, deletes: true, restarts: true },
])('the commands with one node down on $rabbitmq (S4-28, S4-29, S4-30)', ({ rabbitmq, ...expected }) => {
  const result = run(rabbitmq, [
    { at: '2s', kill: 'rabbit3' },
    { at: '5s', 'rabbitmq-queues': 'check_if_node_is_quorum_critical', on: 'rabbit2' },
    { at: '10s', 'rabbitmq-streams': 'restart_stream events' },
    { at: '15s', 'rabbitmq-streams': 'delete_replica events rabbit@rabbit3' },
  ]);
  const [isSafe, restarts, deletes] = listEvents(result, 'operator').map(({ exit }) => exit === 0);
  expect({ isCritical: !isSafe, deletes, restarts }).toEqual(expected);
});

test.each([
  { rabbitmq: '3.11', writers: ['rabbit2'] },
  { rabbitmq: '3.12', writers: ['rabbit2', 'rabbit3'] },
])('the next writer on $rabbitmq, among equally long logs (S4-30)', ({ rabbitmq, writers }) => {
  const chosen = [1, 2, 3, 4, 5, 6].flatMap((seed) =>
    listEvents(run(rabbitmq, [{ at: '2s', kill: 'rabbit1' }], { seed }), 'queue_promoted').map(
      ({ node }) => node,
    ),
  );
  expect(new Set(chosen)).toEqual(new Set(writers));
});

test('an upgraded node replays old elections with the same writers (S4-30)', () => {
  const chaos = [
    { at: '2s', 'rabbitmq-streams': 'delete_replica events rabbit@rabbit2' },
    { at: '5s', upgrade: 'rabbit3', to: '3.12' },
    { at: '20s', 'rabbitmq-streams': 'stream_status events', on: 'rabbit3' },
  ];
  const writers = [1, 2, 3, 4, 5, 6].map((seed) => {
    const { output } = listEvents(run('3.11', chaos, { seed }), 'operator').at(-1)!;
    return /writer\W+rabbit@(\w+)/.exec(String(output))?.[1];
  });
  expect(new Set(writers)).toEqual(new Set(['rabbit1']));
});

test.each([
  { rabbitmq: '3.13', cancelled: [] },
  { rabbitmq: '4.0', cancelled: ['on-rabbit2', 'on-rabbit3'] },
])('a deleted replica on $rabbitmq cancels $cancelled (S4-31)', ({ rabbitmq, cancelled }) => {
  const workloads = ['rabbit2', 'rabbit3'].map((via) => ({
    name: `on-${via}`,
    consume: { queue: 'events', via, prefetch: 10 },
  }));
  const chaos = [{ at: '2s', 'rabbitmq-streams': 'delete_replica events rabbit@rabbit3' }];
  const events = listEvents(run(rabbitmq, chaos, { workloads }), 'consumer_cancelled');
  expect(new Set(events.map(({ workload }) => workload))).toEqual(new Set(cancelled));
});

test.each([
  { rabbitmq: '3.11.3', waitsS: [0] },
  { rabbitmq: '3.11', waitsS: [0, 5] },
])('an election after stop_app on $rabbitmq takes $waitsS s (S4-32)', ({ rabbitmq, waitsS }) => {
  const chaos = [{ at: '2s', rabbitmqctl: 'stop_app', on: 'rabbit1' }];
  const waits = [1, 2, 3, 4, 5, 6].map((seed) => {
    const result = run(rabbitmq, chaos, { seed, settle: '10s' });
    const [stopped, promoted] = ['node_stopped', 'queue_promoted'].map(
      (name) => listEvents(result, name)[0]!,
    );
    return Math.round(Math.abs(promoted!.time - stopped!.time));
  });
  expect(new Set(waits)).toEqual(new Set(waitsS));
});

test.each([
  { rabbitmq: '3.12', down: 'rabbit1', waits: false },
  { rabbitmq: '4.1', down: 'rabbit1', waits: true },
  { rabbitmq: '4.1', down: 'rabbit3', waits: false },
])('a new publisher on $rabbitmq while $down has no power (S4-33)', ({ rabbitmq, down, waits }) => {
  const publish = { routing_key: 'events', via: 'rabbit2', start: '40s', messages: 1, confirms: true };
  const { messages, availability } = run(rabbitmq, [{ at: '2s', power_off: down }], {
    net_ticktime: '10s',
    workloads: [{ name: 'shop', publish }],
    settle: '55s',
  });
  expect(messages.confirmed).toBe(1);
  expect(availability.confirm_latency_p99! > 1).toBe(waits);
});

test('streams on Mnesia get no caveat about Khepri', () => {
  expect(run('3.13', [{ at: '2s', kill: 'rabbit1' }]).answer.caveats.join()).not.toContain('Khepri');
});

test.each([
  { rabbitmq: '4.0.5', isRefused: false },
  { rabbitmq: '4.0.7', isRefused: true },
])('force_reset with Khepri on $rabbitmq (K-18)', ({ rabbitmq, isRefused }) => {
  const chaos = [
    { at: '2s', rabbitmqctl: 'stop_app', on: 'rabbit3' },
    { at: '15s', rabbitmqctl: 'force_reset', on: 'rabbit3' },
  ];
  const result = run(rabbitmq, chaos, { metadata_store: 'khepri' });
  expect(listEvents(result, 'operator').at(-1)!['exit'] !== 0).toBe(isRefused);
});
