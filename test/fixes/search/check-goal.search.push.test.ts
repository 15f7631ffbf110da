// The goal of a fix is the check. Each answer is held against the runs of `test` itself.
import { expect, test } from 'vitest';
import { findFailingRun } from '../../../bench/patched/run-check.ts';
import { applyAdvice } from '../../../bench/textbook/score-settling.ts';
import { addRemedies } from '../../../sim/commands/with-remedies.ts';
import { loadText, simulate } from '../../simulation.ts';
import type { Override } from '../../../sim/scenario/settings/overrides.ts';

function advise(setup: string, overrides: readonly Override[] = []) {
  const text = `name: ferry\n${setup}\n`;
  const scenario = loadText('ferry.yaml', text, { overrides })[0]!;
  const { result } = addRemedies(scenario, simulate(scenario), { goal: 'damage', onlyPrevention: true });
  const advice = result.answer.do_this!;
  const { set = [] } = advice;
  const patched = set.length === 0 ? text : applyAdvice(text, set);
  const passes = (more = ''): boolean => findFailingRun(loadText('ferry.yaml', patched + more)[0]!) === null;
  return { ...advice, set, passes, lost: result.scorecard.lost };
}

const KILLED_WORKER = `nodes: [n1]
queues: [{ name: tickets }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, rate: 2/s, stop: 8s, confirms: true } }
  - { name: gate, consume: { queue: tickets, ack: auto, processing_time: 200ms } }`;
const BETWEEN_MESSAGES = 'chaos: [{ at: 4s, kill_client: gate }]';

test('a loss that only another instant shows gets a step, with which the check passes', () => {
  const { set, check, passes, lost } = advise(`rabbitmq: "4.2"\n${KILLED_WORKER}\n${BETWEEN_MESSAGES}`);
  expect(lost).toBe(0);
  expect(set).toContain('workloads.gate.consume.ack=manual');
  expect([check?.passes, passes()]).toEqual([true, true]);
});

test('a pass that rests on --set says so, because the patched file lacks that value', () => {
  const { check, passes } = advise(`${KILLED_WORKER}\n${BETWEEN_MESSAGES}`, [['rabbitmq', '"4.2"']]);
  expect(passes()).toBe(false);
  expect(check?.sentence).toContain('"watership test" with the same options passes');
});

test("if only a value of the user's cures the damage, the answer says that the check needs it", () => {
  const { check, choice, passes } = advise(`rabbitmq: "4.2"
nodes: [n1]
queues: [{ name: tickets, arguments: { x-message-ttl: 1000 } }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, rate: 2/s, stop: 8s, confirms: true } }
  - { name: gate, consume: { queue: tickets, prefetch: 10, start: 5s } }`);
  expect(choice?.set.join()).toContain('x-message-ttl');
  expect([check?.passes, passes()]).toEqual([false, false]);
  expect(check?.sentence).toContain('only passes if you also change what is yours to choose');
});

test('a gap is named, because no setting closes it', () => {
  const { check, passes } = advise(`${KILLED_WORKER}\n${BETWEEN_MESSAGES}`);
  expect([check?.passes, passes()]).toEqual([false, false]);
  expect(check?.sentence).toContain('Name yours with "rabbitmq"');
});

test('an expectation of the damage itself is called outdated, and stays out of the patch', () => {
  const chaos = 'chaos: [{ at: 4.1s, kill_client: gate }]';
  const { set, check, passes } = advise(`rabbitmq: "4.2"\n${KILLED_WORKER}\n${chaos}\nexpect: { lost: 1 }`);
  expect(set.filter((change) => !change.startsWith('workloads.'))).toEqual([]);
  expect([check?.passes, passes()]).toEqual([false, false]);
  expect(check?.sentence).toContain('Line 9 expects the damage (lost = 1)');
});

test('if the patch is not enough, the check passes with the line that the answer quotes', () => {
  const { check, passes } = advise(`rabbitmq: "4.2"
nodes: [n1]
queues: [{ name: tickets }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, rate: 2/s, stop: 12s, confirms: true } }
  - { name: gate, consume: { queue: tickets, ack: auto, processing_time: 200ms, start: 3s } }
chaos:
  - { at: 2s, rabbitmqctl: purge_queue tickets, on: n1 }
  - { at: 8.1s, kill_client: gate }`);
  const [, accepting] = /write (expect: .*)\.$/.exec(check!.sentence)!;
  expect([check?.passes, passes(), passes(accepting)]).toEqual([false, false, true]);
});

test('two settings that only help together are both found', () => {
  const { set } = advise(`rabbitmq: "4.2"
nodes:
  kind: StatefulSet
  name: pier
  readinessProbe: { exec: rabbitmq-diagnostics -q check_running, timeoutSeconds: 5 }
queues: [{ name: tickets, type: quorum }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, rate: 0.5/s, stop: 2m, confirms: true } }
chaos:
  - { at: 10s, kubectl: scale statefulset/pier --replicas=0 }
  - { at: 1m, kubectl: scale statefulset/pier --replicas=3 }`);
  expect(set.join()).toMatch(/podManagementPolicy=Parallel/);
  expect(set.join()).toMatch(/publishNotReadyAddresses=true/);
});

test('a service that stays without confirms is named', () => {
  const { set, step_table: table } = advise(`rabbitmq: "4.2"
nodes: [n1, n2, n3]
queues: [{ name: tickets, type: quorum, declare_on: n1 }, { name: stamps, type: quorum, declare_on: n3 }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, via: [n1], rate: 1/s, stop: 20s, confirms: true, republish_unconfirmed: true } }
  - { name: gate, service: { queue: tickets, via: [n3, n2], prefetch: 10, publish: { routing_key: stamps } } }
  - { name: purser, consume: { queue: stamps, via: [n3, n2], prefetch: 10 } }
chaos: [{ at: 5s, kill: n1 }]`);
  expect(set.join()).not.toContain('workloads.gate');
  expect(table?.remarks).toContainEqual(expect.stringMatching(/^"gate" still publishes without confirms/));
});

test('a handful of duplicates gets no step in code, unless the check forbids them', () => {
  const setup = `rabbitmq: "4.2"
nodes: [n1]
queues: [{ name: tickets }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, rate: 10/s, stop: 30s, confirms: true, republish_unconfirmed: true } }
  - { name: gate, consume: { queue: tickets, prefetch: 10, concurrency: 10, processing_time: 700ms } }
chaos: [{ at: 4.75s, rabbitmqctl: close_all_connections maintenance, on: n1 }]`;
  const scenario = loadText('ferry.yaml', `name: ferry\n${setup}`)[0]!;
  const { result } = addRemedies(scenario, simulate(scenario), { goal: 'damage' });
  expect(result.scorecard.duplicates).toBeGreaterThanOrEqual(5);
  expect(result.answer.do_this?.set ?? []).toEqual([]);
  expect(advise(`${setup}\nexpect: { duplicates: 0 }`).set.join()).toContain('dedupe');
});

test('a split-brain under ignore gets a step, although a restart has ended it without loss', () => {
  const { set, lost } = advise(`rabbitmq: "3.10"
nodes: [n1, n2, n3]
cluster_partition_handling: ignore
policies: [{ name: ha, pattern: ^tickets$, definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: tickets, declare_on: n1 }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, via: [n2, n3], rate: 1/s, stop: 40s, confirms: true, republish_unconfirmed: true } }
  - { name: gate, consume: { queue: tickets, via: [n2, n3], prefetch: 10 } }
chaos:
  - { at: 5s, reset: [[n1], [n2, n3]] }
  - { at: 25s, rolling_restart: n1 }`);
  expect(lost).toBe(0);
  expect(set.join()).toMatch(/cluster_partition_handling|type=quorum/);
});

test('a global prefetch that a quorum queue refuses is replaced', () => {
  const { set, passes } = advise(`rabbitmq: "4.1"
nodes: [n1]
queues: [{ name: tickets, type: quorum }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, rate: 2/s, stop: 8s, confirms: true } }
  - { name: gate, consume: { queue: tickets, global_prefetch: 3 } }`);
  expect(set).toContain('workloads.gate.consume.global_prefetch=!unset');
  expect(passes()).toBe(true);
});

test('a short net_ticktime returns to its default if only that keeps the cluster whole', () => {
  const { set, passes } = advise(`rabbitmq: "3.13"
nodes: [n1, n2, n3]
cluster_partition_handling: pause_minority
net_ticktime: 8s
queues: [{ name: tickets, type: quorum }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, rate: 1/s, stop: 25s, confirms: true, buffer: outbox } }
  - { name: gate, consume: { queue: tickets, prefetch: 10 } }
chaos: [{ at: 5s, freeze: n3, for: 15s }]`);
  expect(set).toContain('net_ticktime=60s');
  expect(passes()).toBe(true);
});

test('messages that wait in an incomplete batch get a timeout', () => {
  const { set, passes } = advise(`rabbitmq: "4.2"
nodes: [n1]
queues: [{ name: tickets }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, rate: 1/s, stop: 12s, confirms: true } }
  - { name: gate, consume: { queue: tickets, prefetch: 20, batch: { size: 3 } } }`);
  expect(set).toEqual(['workloads.gate.consume.batch.timeout=1s']);
  expect(passes()).toBe(true);
});

test('what a shovel loses is cured although another queue has the same messages', () => {
  const { set, passes } = advise(`rabbitmq: "4.2"
nodes: { n1: { cluster: port }, far1: { cluster: island } }
exchanges: [{ name: sales, type: fanout }]
queues: [{ name: tickets }, { name: books }, { name: boarding, cluster: island }]
bindings: [{ source: sales, destination: tickets }, { source: sales, destination: books }]
parameters:
  - component: shovel
    name: across
    value: { src-uri: "amqp://", src-queue: tickets, dest-uri: "amqp://far1?heartbeat=5", dest-queue: boarding, ack-mode: on-publish }
workloads:
  - { name: kiosk, publish: { exchange: sales, via: n1, rate: 1/s, stop: 40s, confirms: true } }
  - { name: clerk, consume: { queue: books, via: n1, prefetch: 10 } }
  - { name: gate, consume: { queue: boarding, via: far1, prefetch: 10 } }
chaos: [{ at: 5s, cut: [n1, far1], for: 30s }]`);
  expect(set).toContain('parameters.across.value.ack-mode=on-confirm');
  expect(passes()).toBe(true);
});
