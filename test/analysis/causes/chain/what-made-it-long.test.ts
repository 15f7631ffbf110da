/** Promise: a part of a wait belongs to what made it long, and each substantial wait with another cause is a problem. */
import { describe, expect, test } from 'vitest';
import type { RunProblem } from '../../../../sim/analysis/result/problems.ts';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { compareProblems } from '../../../../sim/analysis/scorecard/compare-problems.ts';
import { arrangeWhy } from '../../../../sim/output/words/why-blocks.ts';
import { simulateResult } from '../../../language/one-run.ts';

const findProblem = ({ answer }: RunResult, key: string): RunProblem =>
  answer.problems.find((problem) => problem.key === key)!;
const listKinds = ({ parts }: RunProblem): readonly string[] => parts!.map(({ kind }) => kind);
const listTitles = ({ answer }: RunResult): readonly string[] =>
  arrangeWhy(answer, 5, false).blocks.flatMap(({ titles }) => titles);

test('a consumer whose queue has a new leader waits for the publisher on the isolated node', () => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [oak, elm, ash]
cluster_partition_handling: pause_minority
queues: [{ name: orders, type: quorum, declare_on: oak }]
workloads:
  - { name: till, publish: { routing_key: orders, via: [oak, elm], rate: 2/s, stop: 110s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: elm, prefetch: 10 } }
chaos: [{ at: 10s, partition: [oak], for: 100s }]`);
  expect(findProblem(result, 'wait:packer').parts!.at(-1)).toMatchObject({
    kind: 'node_paused',
    behind: 'till',
  });
});

test.each([
  ['a publisher that is stuck for longer', 60, false],
  ['a publisher that recovers sooner', 5, true],
])("beside %s, a consumer's heartbeat explains a part of its wait: %i s, %s", (_, heartbeat, explains) => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [oak, elm, ash]
queues: [{ name: orders, type: quorum, declare_on: ash }]
workloads:
  - { name: till, publish: { routing_key: orders, via: [oak, elm], heartbeat: ${heartbeat}s, rate: 1/s, stop: 200s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: [oak, elm], heartbeat: 15s } }
chaos: [{ at: 10s, power_off: oak }]`);
  const { parts } = findProblem(result, 'wait:packer');
  expect(parts!.some(({ kind, behind }) => kind === 'heartbeat_timeout' && !behind)).toBe(explains);
});

test("a consumer's long wait does not follow a short one of a publisher that sends into the void", () => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [oak, elm, ash]
queues: [{ name: orders, type: quorum, declare_on: ash }]
workloads:
  - { name: till, publish: { routing_key: orders, via: [oak, elm], heartbeat: 40s, rate: 1/s, stop: 150s } }
  - { name: packer, consume: { queue: orders, via: elm } }
chaos: [{ at: 10s, power_off: oak }, { at: 120s, crash: till, for: 12s }]`);
  expect(findProblem(result, 'wait:packer').follows).toBeUndefined();
});

test.each([
  ['classic', false],
  ['quorum', false],
  ['quorum', true],
])('a full %s queue ends a wait, although it fills again (republishing: %s)', (type, republishes) => {
  const result = simulateResult(`nodes: [oak]
queues: [{ name: orders, type: ${type}, arguments: { x-max-length: 5, x-overflow: reject-publish } }]
workloads:
  - { name: till, publish: { routing_key: orders, rate: 2/s, stop: 80s, confirms: true, republish_unconfirmed: ${republishes} } }
  - { name: packer, consume: { queue: orders, prefetch: 1, processing_time: 200ms } }
chaos: [{ at: 5s, crash: packer, for: 30s }, { at: 60s, crash: packer, for: 8s }]`);
  expect(listKinds(findProblem(result, 'wait:till'))).toEqual(['refusals_ended']);
});

test('a reconnect delay explains only the time after a long outage', () => {
  const result = simulateResult(`nodes: [oak]
queues: [{ name: orders }]
workloads:
  - { name: till, publish: { routing_key: orders, rate: 1/s, stop: 70s, confirms: true, reconnect: 45s } }
chaos: [{ at: 5s, kill: oak, for: 25s }]`);
  const { parts } = findProblem(result, 'wait:till');
  expect(parts![0]).toMatchObject({ kind: 'node_started', until: 30 });
  expect(parts!.at(-1)).toMatchObject({ kind: 'reconnect_delay', settings: [{ key: 'reconnect' }] });
});

test('a heartbeat explains only the time after the quorum is back', () => {
  const result = simulateResult(`rabbitmq: "4.1"
nodes: { kind: StatefulSet, operator: "2.15", podAntiAffinity: required }
settle: 20s
queues: [{ name: orders, type: quorum }]
workloads:
  - { name: till, publish: { client: dotnet, routing_key: orders, rate: 1/s, stop: 260s, confirms: true } }
chaos: [{ at: 20s, kubectl: drain machine-0 }, { at: 60s, power_off: machine-1, for: 90s }]`);
  const { parts } = findProblem(result, 'wait:till');
  expect(parts!.find(({ kind }) => kind === 'heartbeat_timeout')!.from).toBeGreaterThan(150);
});

test('a heartbeat explains no time in which no node ran, although it expires first', () => {
  const result = simulateResult(`nodes: [oak, elm]
queues: [{ name: orders, declare_on: elm }]
workloads:
  - { name: till, publish: { routing_key: orders, via: [oak, elm], heartbeat: 20s, rate: 1/s, stop: 70s, confirms: true } }
chaos: [{ at: 10s, power_off: oak }, { at: 14s, kill: elm, for: 90s }]`);
  expect(listKinds(findProblem(result, 'wait:till'))).not.toContain('heartbeat_timeout');
});

test('a timer of a node explains no time in which that node was frozen', () => {
  const result = simulateResult(`rabbitmq: "4.1"
nodes: [oak, elm, ash]
net_ticktime: 8s
queues: [{ name: orders, declare_on: oak }]
workloads: [{ name: till, publish: { routing_key: orders, via: elm, rate: 2/s, stop: 70s, confirms: true } }]
chaos: [{ at: 8s, partition: [oak], for: 30s }, { at: 20s, freeze: elm, for: 30s }]`);
  expect(listKinds(findProblem(result, 'wait:till'))).toEqual(['net_tick_timeout', 'node_thawed']);
});

test('a short stall at another time does not outrank the messages of a long wait', () => {
  const { answer } = simulateResult(`rabbitmq: "3.13"
nodes: { kind: StatefulSet, name: mq, replicas: 3, operator: "0.48", podManagementPolicy: Parallel }
queues: [{ name: orders }]
workloads: [{ name: till, publish: { routing_key: orders, rate: 1/s, stop: 5m, confirms: true } }]
chaos: [{ at: 30s, replace_machines: [machine-0, machine-1, machine-2], for: 3m }]`);
  expect(answer.lead?.problem).toBe('unconfirmed:till');
});

test('a publisher whose queue stays down waits until that node is declared down', () => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [oak, elm, ash]
net_ticktime: 20s
queues: [{ name: orders, durable: false, declare_on: ash }]
workloads: [{ name: till, publish: { routing_key: orders, via: oak, rate: 1/s, stop: 50s, confirms: true } }]
chaos: [{ at: 10s, power_off: ash }]`);
  expect(listKinds(findProblem(result, 'wait:till'))).toEqual(['net_tick_timeout']);
});

describe('a second wait', () => {
  const run = (steps: string): RunResult =>
    simulateResult(`nodes: [oak]
queues: [{ name: orders }]
workloads:
  - { name: till, publish: { routing_key: orders, rate: 1/s, stop: 80s, confirms: true } }
  - { name: packer, consume: { queue: orders } }
chaos: [${steps}]`);
  const [KILL, ALARM] = ['{ at: 5s, kill: oak, for: 25s }', '{ at: 45s, fill_memory: oak, for: 15s }'];
  const result = run(`${KILL},\n  ${ALARM}`);
  const listFurther = ({ answer }: RunResult) => answer.problems.filter((each) => each.is_further);

  test('is a problem if it has another cause, and a consumer inherits it', () => {
    const [own, inherited] = ['till', 'packer'].map((name) =>
      listFurther(result).find(({ service }) => service === name),
    );
    expect(own).toMatchObject({ substantial: true, parts: [{ kind: 'alarm_cleared', fault: { time: 45 } }] });
    expect(inherited).toMatchObject({ follows: own!.key });
    expect(listTitles(result)).toContainEqual(expect.stringMatching(/^"till" waited 1\d s, from 0:4\d$/));
  });

  test('is no gain of a fix that only makes it the longest', () => {
    const { gains } = compareProblems(result.answer.problems, run(ALARM).answer.problems);
    expect(gains.map(({ key }) => key)).toContain('wait:till');
    expect(gains.map(({ key }) => key)).not.toContain(listFurther(result)[0]!.key);
  });

  test('is only counted if the same step is repeated', () => {
    const repeated = run('{ at: 5s, kill: oak, for: 15s, every: 35s, repeat: 2 }');
    expect(listFurther(repeated)).toEqual([]);
    expect(findProblem(repeated, 'wait:till').recurrence).toMatchObject({ count: 2 });
  });
});

test.each([
  ['declares it down', 150, ['alarm_cleared', 'net_tick_timeout']],
  ['hears from it again', 35, ['alarm_cleared', 'fault_ended']],
])('a node keeps the alarm of an isolated peer until it %s', (_, seconds, kinds) => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [oak, elm, ash]
queues: [{ name: orders, declare_on: oak }]
workloads:
  - { name: till, publish: { routing_key: orders, via: oak, rate: 2/s, stop: 200s, confirms: true } }
chaos: [{ at: 20s, fill_memory: ash, for: 25s },
  { at: 35s, partition: [ash], for: ${seconds}s }]`);
  const wait = findProblem(result, 'wait:till');
  expect(listKinds(wait).slice(0, 2)).toEqual(kinds);
  expect(wait.parts!.slice(0, 2).map(({ fault }) => fault?.time)).toEqual([20, 35]);
});

test('a slow handshake does not stand for the reconnect delay before it', () => {
  const result = simulateResult(`nodes: [oak]
links: [{ clients: { latency: 200ms } }]
queues: [{ name: orders }]
workloads:
  - { name: till, publish: { routing_key: orders, rate: 2/s, stop: 60s, confirms: true, reconnect: 10s } }
chaos: [{ at: 10s, kill: oak, for: 7s }]`);
  const { parts } = findProblem(result, 'wait:till');
  const measure = (wanted: string): number =>
    parts!.reduce((sum, { kind, from, until }) => sum + (kind === wanted ? until - from : 0), 0);
  expect(measure('reconnect_delay')).toBeGreaterThan(5);
  expect(measure('connect_answered')).toBeLessThan(4);
});

test.each([
  [false, 'shared_connection'],
  [true, 'alarm_cleared'],
])('with own_connection: %s, the wait of a blocked service ends with %s', (isOwn, kind) => {
  const result = simulateResult(`nodes: [oak]
queues: [{ name: orders }, { name: parcels }]
workloads:
  - { name: till, publish: { routing_key: orders, rate: 5/s, stop: 20s, confirms: true } }
  - { name: packer, service: { queue: orders, prefetch: 1, processing_time: 500ms, publish: { routing_key: parcels, own_connection: ${isOwn} } } }
  - { name: courier, consume: { queue: parcels } }
chaos: [{ at: 21s, fill_memory: oak, for: 40s }]`);
  expect(listKinds(findProblem(result, 'wait:packer'))).toEqual([kind]);
});
