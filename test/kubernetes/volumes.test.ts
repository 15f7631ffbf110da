// What a pod keeps when it is stopped abruptly.
import { expect, test } from 'vitest';
import { listTimes, simulateResult } from '../language/one-run.ts';

const simulate = (set: string, queue: string, chaos: string) =>
  simulateResult(`rabbitmq: "4.2"
nodes: { kind: StatefulSet, replicas: 1, ${set} }
queues: [{ name: jobs, type: ${queue} }]
workloads: [{ name: till, publish: { routing_key: jobs, rate: 10/s, messages: 20, confirms: true } }]
chaos: [${chaos}]
settle: 1m
`);

const reboot = '{ at: 60s, power_off: machine-0, for: 20s }';

test.each([
  ['an emptyDir outlasts a reboot', 'emptyDir', reboot, 0],
  ['an emptyDir goes with its pod', 'emptyDir', '{ at: 60s, kubectl: delete pod rabbitmq-0 }', 20],
  ['and with a forced deletion', 'emptyDir', '{ at: 60s, kubectl: delete pod rabbitmq-0 --force }', 20],
  [
    'a deleted claim stays while its pod does',
    'network',
    `{ at: 10s, kubectl: delete pvc data-rabbitmq-0 --wait=false }, ${reboot}`,
    0,
  ],
])('KB-8: %s', (_, volumes, chaos, lost) => {
  expect(simulate(`volumes: ${volumes}`, 'quorum', chaos).messages.confirmed_lost).toBe(lost);
});

const force = '{ at: 10s, kubectl: delete pod rabbitmq-0 --force }';

test.each([
  ['a running pod', 'volumes: network', force],
  [
    'a pod in its preStop hook',
    'preStop: { command: sleep 25 }',
    `{ at: 5s, kubectl: delete pod rabbitmq-0 --wait=false }, ${force}`,
  ],
])('KB-29: after the forced deletion of %s, RabbitMQ stops gracefully and starts again', (_, set, chaos) => {
  const result = simulate(set, 'classic', chaos);
  expect(listTimes(result, 'node_killed')).toEqual([]);
  expect(listTimes(result, 'node_stopped')).toEqual([expect.closeTo(11, -0.5)]);
  expect(result.rules).toContain('KB-29');
  expect(result.nodes['rabbitmq-0']!.state).toBe('running');
  expect(result.messages.confirmed_lost).toBe(0);
});

test('KB-29: a node that ignores SIGTERM is killed before its successor starts', () => {
  const result = simulate('volumes: network', 'quorum', `{ at: 9s, freeze: rabbitmq-0 }, ${force}`);
  const [killed] = listTimes(result, 'node_killed');
  expect(killed).toBeCloseTo(12.1);
  expect(listTimes(result, 'node_started').at(-1)).toBeGreaterThan(killed! + 1);
  expect(result.nodes['rabbitmq-0']!.state).toBe('running');
});

test.each(['emptyDir', 'network'])(
  'a pod that replaces one in an unreachable zone starts once (%s)',
  (volumes) => {
    const result = simulateResult(`rabbitmq: "4.2"
nodes:
  kind: StatefulSet
  replicas: 3
  volumes: ${volumes}
  machines: { w0: { zone: a }, w1: { zone: b }, w2: { zone: c }, w3: { zone: c } }
chaos: [{ at: 10s, cut_off: { zone: a }, for: 10m }, { at: 90s, kubectl: delete pod rabbitmq-0 --force }]
settle: 3m`);
    expect(
      result.timeline.filter(({ event, state }) => event === 'pod_state' && state === 'restarting'),
    ).toEqual([]);
    expect(result.nodes['rabbitmq-0']!.state).toBe('running');
  },
);
