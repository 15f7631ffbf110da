/** Promise: a cause is one without which the damage would not occur. */
import { expect, test } from 'vitest';
import type { RunProblem } from '../../../../sim/analysis/result/problems.ts';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { simulateResult } from '../../../language/one-run.ts';

const findProblem = ({ answer }: RunResult, key: string): RunProblem =>
  answer.problems.find((problem) => problem.key === key)!;
const listCauseKinds = (result: RunResult, key: string): readonly string[] =>
  findProblem(result, key).causes.map(({ kind }) => kind);

test('the start order of pods is no cause for messages that went to a node without power', () => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: { kind: StatefulSet, name: mq, replicas: 3, operator: "0.48" }
settle: 20s
queues: [{ name: orders }]
workloads: [{ name: till, publish: { routing_key: orders, rate: 1/s, stop: 5m, confirms: true } }]
chaos: [{ at: 30s, replace_machines: [machine-0, machine-1, machine-2], for: 3m }]`);
  expect(listCauseKinds(result, 'cluster_down')).toEqual(['found_pods_never_created']);
  const [cause] = findProblem(result, 'unconfirmed:till').causes;
  expect(cause!.kind).toBe('found_unread');
  expect(cause!.decided_by).toBeUndefined();
});

test('messages on a node that was isolated and forgotten lead to both steps', () => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [oak, elm, ash]
net_ticktime: 10s
queues: [{ name: orders, declare_on: ash, backlog: 50 }]
workloads:
  - { name: packer, consume: { queue: orders, via: oak, prefetch: 1, processing_time: 500ms, declare: { durable: true } } }
chaos:
  - { at: 5s, partition: [ash] }
  - { at: 40s, rabbitmqctl: forget_cluster_node rabbit@ash, on: oak }`);
  expect(findProblem(result, 'stuck:packer').causes).toMatchObject([
    { kind: 'found_onForgottenNode', faults: [{ time: 5 }, { time: 40 }] },
  ]);
});

test('the rest of a burst is unsent because its publisher was killed, also just after its last publish', () => {
  const result = simulateResult(`nodes: [oak]
queues: [{ name: orders }]
workloads:
  - { name: till, publish: { routing_key: orders, messages: 5000, start: 990ms, reconnect: never } }
chaos: [{ at: 1s, kill_client: till }]`);
  expect(listCauseKinds(result, 'never sent:till')).toEqual(['wait_no_reconnect']);
});

test('duplicates beside a backlog name the client library that made them', () => {
  const result = simulateResult(`nodes: [oak]
queues: [{ name: orders }]
workloads:
  - { name: till, publish: { routing_key: orders, rate: 2/s, stop: 20s } }
  - { name: packer, consume: { queue: orders, client: java, prefetch: 10, processing_time: 2s } }
chaos: [{ at: 8200ms, reset_client: packer }]
expect: { availability: { end_to_end_latency_max: "< 5s" } }`);
  expect(result.answer.lead?.problem).toBe('late:packer');
  const [cause] = findProblem(result, 'duplicates:packer').causes;
  expect(cause!.settings.map(({ key }) => key)).toContain('client');
});

test('an early acknowledgement is named with the dead-letter exchange that a manual one would need', () => {
  const { answer } = simulateResult(`nodes: [oak]
queues: [{ name: orders }]
workloads:
  - { name: till, publish: { routing_key: orders, rate: 2/s, stop: 20s } }
  - { name: packer, consume: { queue: orders, ack: early, poison: 30% } }`);
  expect(answer.chain!.factors).toMatchObject([{ kind: 'no_dead_letter_exchange' }]);
});

const listCitedKeys = (result: RunResult, key: string): readonly string[] =>
  findProblem(result, key).causes.flatMap(({ settings }) => settings.map((setting) => setting.key));

test.each([
  { length: ', for: 10s', keys: ['republish_unconfirmed'] },
  { length: '', keys: [] },
])('republishing is only missed if the queue takes messages again ($length)', ({ length, keys }) => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [oak, elm]
queues: [{ name: orders, declare_on: oak }]
workloads: [{ name: till, publish: { routing_key: orders, via: elm, rate: 1/s, stop: 40s, confirms: true } }]
chaos: [{ at: 5s, kill: oak${length} }]`);
  expect(listCitedKeys(result, 'nacked:till').filter((key) => key.startsWith('republish'))).toEqual(keys);
});

test.each([
  { poll: '', keys: ['prefetch'] },
  { poll: ', poll: 1s', keys: [] },
])('the prefetch only limits the duplicates of a consumer that subscribes ($poll)', ({ poll, keys }) => {
  const result = simulateResult(`nodes: [oak]
queues: [{ name: orders }]
workloads:
  - { name: till, publish: { routing_key: orders, rate: 5/s, stop: 20s, confirms: true } }
  - { name: packer, consume: { queue: orders, prefetch: 20, concurrency: 20, processing_time: 3s${poll} } }
chaos: [{ at: 10s, reset_client: packer }]`);
  expect(listCitedKeys(result, 'duplicates:packer')).toEqual(keys);
});

test('transient messages are no cause on the side of a split-brain that is discarded', () => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [oak, elm, ash]
net_ticktime: 10s
queues: [{ name: orders, declare_on: elm }]
policies: [{ name: ha, pattern: orders, definition: { ha-mode: all } }]
workloads:
  - { name: till, publish: { routing_key: orders, via: oak, rate: 1/s, stop: 50s, confirms: true, persistent: false } }
  - { name: packer, consume: { queue: orders, via: elm } }
chaos: [{ at: 5s, partition: [oak], for: 40s }, { at: 55s, kill: oak, for: 5s }]`);
  expect(listCauseKinds(result, 'lost:packer')).toEqual(['found_restarted_after_split']);
});
