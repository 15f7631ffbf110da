/** Promise: a long wait is shown in consecutive parts, each with what ended it, from records alone. */
import { describe, expect, test } from 'vitest';
import { type DividedWait, listDividedWaits } from '../../../../bench/laws/long-waits.ts';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { describeWaitParts } from '../../../../sim/output/words/wait-lines.ts';
import { describeWhy } from '../../../../sim/output/document/why.ts';
import { simulateResult } from '../../../language/one-run.ts';
import { listCauses } from '../../problem-causes.ts';
import { findMainCause } from '../../../../sim/analysis/diagnosis/main-cause.ts';

const findWait = (result: RunResult, workload: string): DividedWait =>
  listDividedWaits(result).find(({ workloads }) => workloads.includes(workload))!;
const findProblem = ({ answer }: RunResult, service: string) =>
  answer.problems.find(({ key }) => key === `wait:${service}`)!;
const listKinds = ({ parts }: DividedWait): readonly string[] => parts.map(({ kind }) => kind);
const listSettings = ({ parts }: DividedWait): readonly string[] =>
  parts.flatMap(({ settings }) => settings.map(({ key, value }) => `${key}: ${value}`));

const MIRRORED = 'policies: [{ name: ha, pattern: orders, definition: { ha-mode: all } }]';

/** The queue is on oak. The steps are on line 7. */
function run(steps: string, { type = 'quorum', via = 'ash', publish = '', rest = '' } = {}): RunResult {
  return simulateResult(`rabbitmq: "3.13"
nodes: [oak, ash, elm]
queues: [{ name: orders, type: ${type}, declare_on: oak }]
workloads:
  - { name: till, publish: { routing_key: orders, via: ${via}, rate: 2/s, stop: 100s, confirms: true, republish_unconfirmed: true, ${publish} } }
  - { name: packer, consume: { queue: orders, via: ash, prefetch: 10 } }
chaos: [${steps}]
${rest}`);
}

describe('the parts of a wait', () => {
  test.each([
    ['an election', '{ at: 10s, power_off: oak }', {}, ['leader_suspected', 'election_timeout'], []],
    [
      'a silent mirror',
      '{ at: 10s, power_off: elm }',
      { type: 'classic', rest: `${MIRRORED}\nnet_ticktime: 20s` },
      ['net_tick_timeout'],
      ['net_ticktime: 20s'],
    ],
    [
      'a short partition',
      '{ at: 10s, partition: [oak], for: 15s }',
      { type: 'classic' },
      ['partition_ended', 'retransmission'],
      [],
    ],
    [
      'a silent server',
      '{ at: 10s, freeze: elm, for: 80s }',
      { via: '[elm, ash]', publish: 'heartbeat: 15s' },
      ['heartbeat_timeout'],
      ['heartbeat: 15s'],
    ],
    ['an alarm', '{ at: 10s, fill_memory: elm, for: 30s }', {}, ['alarm_cleared'], []],
    [
      'a lost quorum',
      '{ at: 5s, rabbitmq-upgrade: drain, on: oak }, { at: 25s, rabbitmq-upgrade: drain, on: elm }, { at: 40s, rabbitmq-upgrade: revive, on: oak }',
      {},
      ['quorum_back'],
      [],
    ],
  ])('%s', (_, steps, options, kinds, settings) => {
    const wait = findWait(run(steps, options), 'till');
    expect(listKinds(wait).slice(0, kinds.length)).toEqual(kinds);
    expect(listSettings(wait).slice(0, 1)).toEqual(settings);
    expect(wait.parts.map(({ from }) => from)).toEqual([
      wait.from,
      ...wait.parts.slice(0, -1).map(({ until }) => until),
    ]);
    expect(wait.parts.at(-1)!.until).toBe(wait.until);
    expect(wait.recorded_seconds).toBeGreaterThan(0.9 * (wait.until - wait.from));
  });

  test('are shown in lengths that add up to the heading', () => {
    const { answer } = run('{ at: 10s, partition: [oak], for: 15s }', { type: 'classic' });
    const wait = answer.problems.find(({ kind }) => kind === 'wait')!;
    const { parts } = describeWaitParts([wait]);
    const total = parts.reduce((sum, { length }) => sum + Number.parseFloat(length), 0);
    expect(parts).toHaveLength(2);
    expect(total).toBe(Math.round(wait.size));
  });
});

test.each([
  'power_off: oak',
  'kill: oak',
  'cut: [oak, ash]',
  'cut_one_way: [oak, ash]',
  'cut_one_way: [ash, oak]',
])('a latency that holds up nothing is not the cause of the wait after %s', (fault) => {
  const result = run(
    `{ at: 5s, delay: { between: [oak, ash], latency: 20ms } },\n  { at: 10s, ${fault}, for: 40s }`,
    { type: 'classic', rest: 'net_ticktime: 10s' },
  );
  expect(new Set(findWait(result, 'packer').parts.map((part) => part.fault?.time))).toEqual(new Set([10]));
});

test('a lost quorum lasts until the freeze that keeps the other member from booting has ended', () => {
  const result = simulateResult(`rabbitmq: "4.2"
nodes: [oak, ash, elm]
queues: [{ name: orders, type: quorum, declare_on: oak }]
workloads: [{ name: till, publish: { routing_key: orders, via: oak, rate: 1/s, stop: 70s, confirms: true } }]
chaos: [{ at: 5s, kill: ash, for: 25s }, { at: 15s, freeze: elm, for: 40s }]`);
  expect(listKinds(findWait(result, 'till'))).toEqual(['node_thawed']);
});

test.each([
  ['is frozen', '', ', { at: 25s, freeze_client: packer, for: 45s }', ['client_frozen', 'client_thawed']],
  ['gives up', 'client: spring-boot', '', ['client_gave_up', 'run_ended']],
])('a consumer that %s no longer waits for its queue', (_, keys, step, kinds) => {
  const result = simulateResult(`rabbitmq: "4.0"
nodes: [oak, ash]
queues: [{ name: orders, declare_on: oak }]
workloads:
  - { name: till, publish: { routing_key: orders, via: ash, rate: 1/s, stop: 80s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: ash, prefetch: 10, ${keys} } }
chaos: [{ at: 10s, rabbitmqctl: stop_app, on: oak }, { at: 40s, rabbitmqctl: start_app, on: oak }${step}]`);
  expect(listKinds(findWait(result, 'packer'))).toEqual(kinds);
});

test('a net tick timeout and the attempt to reconnect after it are parts of their own', () => {
  const result = run('{ at: 10s, freeze: oak, for: 12s }', { type: 'classic', rest: 'net_ticktime: 4s' });
  expect(listKinds(findWait(result, 'packer'))).toEqual(['net_tick_timeout', 'net_setup_timeout']);
});

test('a count of more rounds than are examined is a lower bound', () => {
  const result = simulateResult(`nodes: [oak]
queues: [{ name: orders }]
workloads: [{ name: till, publish: { routing_key: orders, rate: 1/s, stop: 30m, confirms: true, heartbeat: 0s } }]
chaos: [{ at: 5s, freeze: oak, for: 12s, every: 15s, repeat: 110 }]`);
  expect(describeWaitParts([findProblem(result, 'till')]).recurrence).toContain(
    'the longest of at least 101 such waits',
  );
});

test('a proxy that closes the session names its health check', () => {
  const result = run('{ at: 10s, power_off: elm }', {
    via: 'gate',
    rest: 'proxies: [{ name: gate, servers: [elm, ash], balance: first, check: inter 5s fall 3 on-marked-down shutdown-sessions }]',
  });
  expect(findWait(result, 'till').parts[0]).toMatchObject({
    kind: 'proxy_shutdown',
    settings: [{ key: 'check' }],
  });
});

test('the heartbeat is not cited for a silence that a proxy ended', () => {
  const { answer } = simulateResult(`rabbitmq: "3.13"
nodes: [oak, ash, elm]
proxies: [{ name: gate, servers: [elm, ash], balance: first, check: inter 5s fall 3 on-marked-down shutdown-sessions }]
queues: [{ name: orders, type: quorum, declare_on: oak }]
workloads:
  - { name: till, publish: { routing_key: orders, via: gate, rate: 2/s, stop: 60s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: oak } }
chaos: [{ at: 10s, power_off: elm }]`);
  expect(answer.chain!.factors).toContainEqual(
    expect.objectContaining({ kind: 'dead_connection', settings: [] }),
  );
});

test('a client that retries to the end does not wait for its reconnect delay', () => {
  const wait = findWait(run('{ at: 10s, rabbitmqctl: delete_queue orders }', { type: 'classic' }), 'packer');
  expect([listKinds(wait), listSettings(wait)]).toEqual([['run_ended'], []]);
});

test('a slow disk that only delays confirms is not why a publisher could not send', () => {
  const result = simulateResult(`rabbitmq: "3.12"
nodes: [oak, ash]
queues: [{ name: orders, declare_on: oak }]
workloads:
  - { name: till, publish: { routing_key: orders, via: [ash, oak], rate: 1/s, stop: 40s, confirms: true, republish_unconfirmed: true } }
  - { name: packer, consume: { queue: orders, via: oak } }
chaos: [{ at: 9s, slow_disk: { node: oak, fsync: 2s }, for: 20s }, { at: 20s, rolling_restart: [ash] }]`);
  const cause = findMainCause(result.answer, 'refused');
  expect(cause!.faults).toMatchObject([{ time: 20 }]);
});

test('a fault between the refusals of a client is not why it waits', () => {
  const { answer } = run('{ at: 5s, rabbitmqctl: delete_queue orders }, { at: 15s, kill_client: packer }', {
    type: 'classic',
  });
  const cause = findMainCause(answer, 'outage');
  expect(cause!.faults).toMatchObject([{ time: 5 }]);
});

test('a latency is not why a consumer waits for a batch that never fills', () => {
  const { answer } = simulateResult(`rabbitmq: "4.2"
seed: 46
nodes: [oak, ash, elm]
queues: [{ name: orders, type: quorum, declare_on: oak }]
workloads:
  - { name: till, publish: { routing_key: orders, via: ash, rate: 1/s, stop: 30s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: elm, prefetch: 20, processing_time: 2s, concurrency: 20, poison: 30%, batch: { size: 3 } } }
chaos: [{ at: 28s, delay: { between: [oak, elm], latency: 20ms }, for: 22s }]`);
  expect(findMainCause(answer, 'outage')?.faults ?? []).toEqual([]);
});

test('an alarm is why a publisher could not send while its watchdog reconnected', () => {
  const result = simulateResult(`nodes: [oak]
queues: [{ name: orders }]
workloads: [{ name: till, publish: { routing_key: orders, rate: 2/s, stop: 50s, confirms: true, watchdog: 10s } }]
chaos: [{ at: 5s, fill_memory: oak, for: 30s }]`);
  const cause = findMainCause(result.answer, 'refused');
  expect(cause!.faults).toMatchObject([{ time: 5 }]);
});

describe('two slow disks', () => {
  const slow = (node: string): string => `{ at: 10s, slow_disk: { node: ${node}, fsync: 20s }, for: 30s }`;
  const result = run(`${slow('oak')}, ${slow('elm')}`);

  test('are both named', () => {
    expect(result.answer.why).toContain('waited for an fsync on elm and oak');
    expect(listKinds(findWait(result, 'till'))).toEqual(['fsync_done']);
  });

  test('make a wait that recurs with each fsync', () => {
    expect(findProblem(result, 'till').recurrence).toEqual({
      first: expect.closeTo(10, -1),
      count: 2,
      seconds: expect.closeTo(40, -1),
    });
  });
});

describe('clients with different heartbeats on a node that loses power', () => {
  const result = simulateResult(`rabbitmq: "4.2"
nodes: [oak, ash, elm]
exchanges: [{ name: sales, type: fanout }]
queues: [{ name: orders, type: quorum }, { name: figures, type: quorum }]
bindings: [{ source: sales, destination: orders }, { source: sales, destination: figures }]
workloads:
  - { name: till, publish: { exchange: sales, via: [ash, elm], rate: 3/s, stop: 3m, confirms: true } }
  - { name: packer, consume: { queue: orders, via: [oak, ash], heartbeat: 10s, prefetch: 10, concurrency: 4, processing_time: 900ms } }
  - { name: clerk, consume: { queue: figures, via: [oak, ash], heartbeat: 50s, ack: auto } }
chaos: [{ at: 30s, power_off: oak, for: 3m }]`);

  test('each get their own setting', () => {
    expect(listSettings(findWait(result, 'packer'))[0]).toBe('heartbeat: 10s');
    expect(listSettings(findWait(result, 'clerk'))[0]).toBe('heartbeat: 50s');
  });

  test('run late by the deliveries that the silent node held', () => {
    expect(listCauses(result.answer)).toContainEqual(
      expect.objectContaining({ outcome: 'late', service: 'packer', kind: 'found_heldDeliveries' }),
    );
  });
});

test('a service that publishes and acknowledges on one connection stops consuming during an alarm', () => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [oak]
queues: [{ name: orders }, { name: parcels }]
workloads:
  - { name: till, publish: { routing_key: orders, rate: 5/s, stop: 60s } }
  - { name: packer, service: { queue: orders, prefetch: 10, processing_time: 300ms, publish: { routing_key: parcels } } }
chaos: [{ at: 20s, fill_memory: oak, for: 30s }]`);
  expect(listKinds(findWait(result, 'packer'))).toEqual(['shared_connection']);
});

test('a consumer that is refused by its only node does not wait for the queue of its publisher', () => {
  const result = run('{ at: 10s, partition: [ash], for: 120s }', {
    type: 'classic',
    via: 'elm',
    rest: `${MIRRORED}\ncluster_partition_handling: pause_minority`,
  });
  expect(listKinds(findWait(result, 'packer'))).toContain('node_resumed');
});

test.each([
  ['cut: [oak, ash], for: 15s', 'till', 'until the link between oak and ash was restored'],
  ['partition: [oak], for: 15s', 'till', 'until the network partition healed'],
  ['restart_client: packer, downtime: 15s', 'packer', 'until the planned downtime was over'],
  ['restart_client: packer, grace: 0s, downtime: 15s', 'packer', 'until the process was started again'],
])('a wait calls the step { %s } what it is', (step, client, text) => {
  expect(findWait(run(`{ at: 10s, ${step} }`, { type: 'classic' }), client).parts[0]!.text).toBe(text);
});

test('an alarm that goes down with its node was not cleared', () => {
  const result = simulateResult(`nodes: [oak, ash]
queues: [{ name: orders, declare_on: ash }]
workloads: [{ name: till, publish: { routing_key: orders, via: ash, rate: 1/s, stop: 40s, confirms: true } }]
chaos: [{ at: 5s, fill_memory: oak, for: 30s }, { at: 20s, kill: oak }]`);
  expect(findWait(result, 'till').parts.map(({ kind }) => kind)).toEqual(['alarm_ended_with_node']);
});

test('a wait without any recorded reason says so in a sentence of its own', () => {
  const result = simulateResult(`rabbitmq: "4.3"
nodes: [oak]
queues: [{ name: orders, type: quorum }]
policies: [{ name: retry, pattern: orders, definition: { delayed-retry-type: all, delayed-retry-min: 40000 } }]
workloads:
  - { name: till, publish: { routing_key: orders, rate: 1/s, stop: 10s, confirms: true } }
  - { name: packer, consume: { queue: orders, prefetch: 10, processing_time: 900ms } }
chaos: [{ at: 8500ms, crash: packer, for: 2s }]`);
  expect(listDividedWaits(result).flatMap(listKinds)).toEqual(['unknown']);
  expect(JSON.stringify(describeWhy(result.answer))).toContain(
    'No record shows why the wait lasted that long.',
  );
});
