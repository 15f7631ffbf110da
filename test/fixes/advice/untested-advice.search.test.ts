// What a setting expresses is tested. Anything else is one instruction that applies, or nothing.
import { expect, test } from 'vitest';
import { findFix } from '../../../sim/app/shared/find-fix.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { findProcedure } from '../../../sim/fixes/advice/untested-advice.ts';
import { practices, standardPractices } from '../../../sim/catalog/rules/practices.ts';
import { loadFile, simulate } from '../../simulation.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import type { TriedRun } from '../../../sim/fixes/trials/trials.ts';
import { describeProcedure } from '../../../sim/output/advice/untested.ts';

const read = (text: string): Scenario => parse(`name: advice\n${text}`)[0]!;
const findSettings = (scenario: Scenario) =>
  findFix(scenario, simulate(scenario)).result.answer.do_this?.set?.join(' ');

test('every named prevention can be simulated', () => {
  // The edits of the standard setup are made together, in standard-setup.ts.
  const untestable = Object.entries(practices).filter(
    ([name, { settings, recipes }]) =>
      !settings && !recipes && !standardPractices.some((each) => each === name),
  );
  expect(untestable.map(([name]) => name)).toEqual(['none']);
});

test.each([
  ['HAZ-91-federation-link-deletes-its-queue', /resource-cleanup-mode=never/],
  ['HAZ-92-shovel-uses-up-the-delivery-limit', /delivery-limit: -1/],
])('%s has a tested fix', (name, change) => {
  expect(findSettings(loadFile(`scenarios/hazards/${name}.yaml`)[0]!)).toMatch(change);
});

test('a STOMP subscriber that restarts gets a durable subscription', () => {
  const scenario = read(`rabbitmq: "4.2"
nodes: [n1]
workloads:
  - { name: hub, publish: { exchange: amq.topic, routing_key: doors, rate: 1/s, start: 1s, stop: 15s, confirms: true } }
  - { name: lock, consume: { protocol: stomp, destination: /topic/doors } }
chaos: [{ at: 4500ms, restart_client: lock, downtime: 5s }]
`);
  expect(findSettings(scenario)).toContain('lock.consume.durable=true');
});

test('a simulated bug is fixed by its patch release', () => {
  const scenario = read(`rabbitmq: "4.1.2"
nodes: [n1, n2, n3]
net_ticktime: 8s
metadata_store: khepri
queues: [{ name: tiles, type: quorum, declare_on: n1 }]
workloads:
  - { name: map, publish: { routing_key: tiles, via: n3, rate: 1/s, stop: 45s } }
  - { name: reader, consume: { queue: tiles, via: n1 } }
chaos: [{ at: 4s, partition: [n3], for: 20s }]
`);
  expect(findSettings(scenario)).toMatch(/rabbitmq="?4\.1\.5/);
});

test.each([
  ['a stopped node', '{ at: 3s, kill: n1 }, { at: 30s, start: n1 }'],
  ['a lost disk', '{ at: 3s, kill: n1 }, { at: 4s, wipe_disk: n1 }, { at: 5s, start: n1 }'],
])('%s gets no instruction whose condition does not hold', (_, steps) => {
  const scenario = read(`rabbitmq: "4.2"
nodes: [n1]
queues: [{ name: tiles }]
workloads: [{ name: map, publish: { routing_key: tiles, rate: 1/s, stop: 40s, confirms: true } }]
chaos: [${steps}]
`);
  const run = simulate(scenario);
  expect(run.result.answer.chain).toBeDefined();
  expect(describeInstruction(scenario, run)).toBe('');
});

test('a disk alarm gets the instruction for the disk, and none for memory or shared connections', () => {
  const scenario = read(`nodes: [n1]
queues: [{ name: tiles }]
workloads: [{ name: map, publish: { routing_key: tiles, rate: 1/s, stop: 40s, confirms: true } }]
chaos: [{ at: 3s, fill_disk: n1, for: 30s }]
`);
  expect(describeInstruction(scenario, simulate(scenario))).toMatch(/^Give the node more disk space[^.]*\.$/);
});

test('the reset of a node gets the instruction that a lost disk does not', () => {
  const scenario = read(`nodes: [n1]
queues: [{ name: tiles }]
workloads: [{ name: map, publish: { routing_key: tiles, messages: 3, confirms: true } }]
chaos:
  - { at: 2s, rabbitmqctl: stop_app, on: n1 }
  - { at: 6s, rabbitmqctl: reset, on: n1 }
  - { at: 10s, rabbitmqctl: start_app, on: n1 }
`);
  expect(describeInstruction(scenario, simulate(scenario))).toMatch(/^Drain the queues.*\(not tested\)\.$/);
});

test.each([
  [
    'dead letters whose queue was deleted',
    /^Declare and bind/,
    `nodes: [n1]
exchanges: [{ name: due, type: fanout }]
queues:
  - { name: later, type: quorum, arguments: { x-message-ttl: 2000, x-dead-letter-exchange: due, x-dead-letter-strategy: at-least-once, x-overflow: reject-publish } }
  - { name: tiles }
bindings: [{ source: due, destination: tiles }]
workloads:
  - { name: map, publish: { routing_key: later, rate: 1/s, stop: 8s, confirms: true } }
  - { name: reader, consume: { queue: tiles, stop: 1s } }
chaos: [{ at: 1500ms, amqp: { queue.delete: { queue: tiles } } }]`,
  ],
  [
    'work that is redelivered while it runs',
    /^Make handlers idempotent/,
    `nodes: [n1]
queues: [{ name: tiles }]
workloads:
  - { name: map, publish: { client: celery, routing_key: tiles, messages: 3 } }
  - { name: reader, consume: { client: celery, queue: tiles, processing_time: 1m, settings: { task_acks_late: true, worker_concurrency: 8 } } }
chaos: [{ at: 5s, rolling_restart: [n1], downtime: 3s }]`,
  ],
  [
    'calls that fail with their connection',
    /^Make callers retry/,
    `nodes: [n1, n2, n3]
queues: [{ name: tiles, type: quorum, declare_on: n2 }]
workloads:
  - { name: map, rpc: { queue: tiles, via: [n1, n2, n3], rate: 1/s, stop: 12s, timeout: 30s } }
  - { name: server, rpc: { role: server, queue: tiles, via: [n2, n3], processing_time: 4s, concurrency: 8, confirms: true } }
chaos: [{ at: 6s, kill: n1, for: 5s }]`,
  ],
])('without a change that wins, %s get an instruction', (_, instruction, text) => {
  const scenario = read(`rabbitmq: "4.2"\n${text}`);
  const advice = findFix(scenario, simulate(scenario), { onlyPrevention: true }).result.answer.do_this!;
  expect(advice.sentence).toMatch(instruction);
  expect(advice.kind).toBeUndefined();
});

function describeInstruction(scenario: Scenario, run: TriedRun): string {
  return describeProcedure({ scenario, run, procedure: findProcedure(scenario, run) });
}
