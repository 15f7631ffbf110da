/** Promise: what a page says of a moment was true at that moment, and not only earlier or later in the run. */
import { expect, test } from 'vitest';
import { listDividedWaits } from '../../bench/laws/long-waits.ts';
import { listAffectedMessages } from '../../reports/replay/affected.ts';
import { buildReplay } from '../../reports/replay/build-replay.ts';
import { listNodeConditions } from '../../reports/replay/node-conditions.ts';
import { renderClusterSection } from '../../reports/sections/cluster.ts';
import { AnswerTrial } from '../../bench/laws/trial.ts';
import { checkWitnessed } from '../../bench/laws/witnessed.ts';
import { findMainCause } from '../../sim/analysis/diagnosis/main-cause.ts';

function simulateWitnessed(text: string) {
  const trial = new AnswerTrial(`name: shop\nrabbitmq: "3.13"\nnodes: [a, b, c]\nsettle: 10s\n${text}`);
  expect(checkWitnessed(trial)).toEqual([]);
  return trial.report;
}

const MIRRORED = `queues: [{ name: bills, declare_on: a }]
policies: [{ name: ha, pattern: bills, definition: { ha-mode: all } }]`;

test('a wait between two periods with a full queue is dated by its own beginning', () => {
  const { story: events, alarms } = simulateWitnessed(`
queues: [{ name: bills, arguments: { x-max-length: 2, x-overflow: reject-publish } }]
workloads:
  - { name: till, publish: { routing_key: bills, via: a, rate: 2/s, stop: 50s, confirms: true } }
  - { name: biller, consume: { queue: bills, via: b, prefetch: 1, processing_time: 100ms } }
chaos:
  - { at: 2s, restart_client: biller, downtime: 15s }
  - { at: 25s, rabbitmqctl: set_vm_memory_high_watermark 0, on: c }
  - { at: 40s, rabbitmqctl: set_vm_memory_high_watermark 0.6, on: c }`);
  const wait = events.findLast(({ sentence }) => sentence.includes('no confirms'))!;
  expect(Math.abs(wait.timeUs - alarms[0]!.fromUs)).toBeLessThan(1_000_000);
});

test('mirrors that discarded their copies earlier do not hold lost messages', () => {
  const report = simulateWitnessed(`${MIRRORED}
workloads: [{ name: till, publish: { routing_key: bills, via: a, messages: 3, confirms: true } }]
chaos: [{ at: 2s, rolling_restart: [b, c], pause: 5s }, { at: 30s, kill: a, for: 2s }]`);
  expect(listAffectedMessages(report)).toMatchObject([{ node: 'a' }]);
  expect(report.events.names).toContain('the rolling restart starts its last node');
});

test('a frozen node that is killed does not wake up', () => {
  const report = simulateWitnessed('chaos: [{ at: 1s, freeze: a }, { at: 2s, kill: a }]');
  expect(report.story[1]!.sentence).toBe('kill a; the freeze of a ends');
});

test('a drained node does not lack a quorum while its queue has one', () => {
  const report = simulateWitnessed(`queues: [{ name: bills, type: quorum, declare_on: a }]
chaos: [{ at: 2s, rabbitmq-upgrade: drain, on: a }]`);
  expect(listNodeConditions(report)).toEqual([]);
});

test('a queue that is declared again as a quorum queue has no majorities before that', () => {
  const { queueLanes } = simulateWitnessed(`${MIRRORED}
workloads: [{ name: biller, consume: { queue: bills, start: 8s, declare: { type: quorum } } }]
chaos: [{ at: 3s, rabbitmqctl: delete_queue bills, on: b }]`);
  expect(queueLanes[0]!.majorities![0]!.fromUs).toBeGreaterThanOrEqual(8_000_000);
});

test('the trace blames no closed connection for an MQTT publish that its queue could not take', () => {
  const { flow } = simulateWitnessed(`workloads:
  - { name: meter, publish: { protocol: mqtt, topic: t/1, via: b, rate: 2/s, stop: 12s } }
  - { name: reader, consume: { protocol: mqtt, topic: "t/#", via: [a, c], clean_session: true } }
chaos: [{ at: 2s, kill: a, for: 2s }, { at: 10s, restart_client: reader, downtime: 1s }]`);
  expect(flow.kinds.filter(({ record }) => record === 'publish_dropped')).toMatchObject([
    { what: 'drops it' },
  ]);
});

test('stops that follow from successive steps are separate key events', () => {
  const { story: events } = simulateWitnessed(
    'chaos: [{ at: 1s, rabbitmqctl: stop_app, on: a }, { at: 3s, rabbitmqctl: stop_app, on: b }]',
  );
  const stops = events.filter(({ sentence }) => / stops?$/.test(sentence));
  expect(stops.map(({ sentence, timeUs }) => [sentence, timeUs > 3_000_000])).toEqual([
    ['a stops', false],
    ['b stops', true],
  ]);
});

test('skipped messages of a stream are dated by the subscription that skipped them', () => {
  const { story: events } = simulateWitnessed(`queues: [{ name: bills, type: stream }]
workloads:
  - { name: till, publish: { routing_key: bills, via: a, rate: 2/s, stop: 25s, confirms: true } }
  - { name: biller, consume: { queue: bills, via: b, prefetch: 5 } }
chaos: [{ at: 3s, restart_client: biller, downtime: 2s }, { at: 15s, restart_client: biller, downtime: 5s }]`);
  const skips = events.filter(({ sentence }) => sentence.includes('are dropped'));
  expect(skips.map(({ timeUs }) => Math.floor(timeUs / 1_000_000))).toEqual([5, 20]);
});

test('the final state names the leader of a quorum queue, whichever the first node reports', () => {
  const report = simulateWitnessed('queues: [{ name: bills, type: quorum, declare_on: b }]');
  const queues = { bills: { ...report.result.queues['bills']!, leader: 'a' } };
  const stale = { ...report, result: { ...report.result, queues } };
  expect(renderClusterSection(stale)).toEqual(renderClusterSection(report));
});

test('a wait on a dead connection is not put down to a queue that was back long before', () => {
  const { result } = simulateWitnessed(`queues: [{ name: bills, type: quorum, declare_on: a }]
workloads:
  - { name: till, publish: { routing_key: bills, via: a, rate: 1/s, stop: 3m, confirms: true } }
  - { name: biller, consume: { queue: bills, via: [c, a], prefetch: 5 } }
chaos: [{ at: 2s, kill: b }, { at: 5s, power_off: c }, { at: 90s, start: b }]`);
  expect(result.answer.sentence).toMatch(/^Consumer "biller" received no new messages for/);
});

test('a leader is not said to be partitioned from a node that was killed', () => {
  const { result } = new AnswerTrial(`name: shop
rabbitmq: "4.3"
nodes: [r1, r2, r3]
queues: [{ name: orders, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: r1, rate: 2/s, stop: 130s, confirms: true } }
  - { name: worker, consume: { queue: orders, via: r2, prefetch: 5 } }
chaos: [{ at: 20s, cut: [r1, r2], for: 100s }, { at: 50s, kill: r3, for: 30s }]`).report;
  expect(result.answer.why).toContain('The link between r1 and r2 was down for 100 s. r3 was killed.');
  expect(result.answer.why).not.toMatch(/partition|isolated/);
  // r3 tells r2 that r1 is up when it boots, but the two stay apart until their link is back.
  expect(listDividedWaits(result)[0]!.parts).toMatchObject([
    { kind: 'partition_ended', until: expect.closeTo(120, -1) },
  ]);
});

test('redeliveries after a graceful stop are not put down to unwritten acknowledgements', () => {
  const { flow } = simulateWitnessed(`queues: [{ name: bills, declare_on: a, backlog: 10 }]
workloads: [{ name: biller, consume: { queue: bills, via: b, prefetch: 5, processing_time: 1s } }]
chaos: [{ at: 2s, rabbitmqctl: stop_app, on: a }, { at: 9s, rabbitmqctl: start_app, on: a }]`);
  expect(JSON.stringify(flow.fates)).toContain('from disk without acknowledgements');
});

const QUORUM = `queues: [{ name: bills, type: quorum, declare_on: a }]
workloads: [{ name: till, publish: { routing_key: bills, via: a, rate: 2/s, stop: 60s, confirms: true } }]`;

test('a lost quorum counts the replicas that were down at that moment', () => {
  const { result } = simulateWitnessed(`${QUORUM}
chaos: [{ at: 2s, kill: [b, c], for: 40s }, { at: 4s, freeze: a, for: 50s }]`);
  expect(result.answer.why).toContain('2 of its 3 replicas');
});

test('a member that is shutting down counts for the quorum until it has stopped', () => {
  const trial = new AnswerTrial(`name: shop
rabbitmq: "4.1"
nodes: { kind: StatefulSet, replicas: 3, podManagementPolicy: Parallel }
queues: [{ name: bills, type: quorum }]
workloads: [{ name: till, publish: { routing_key: bills, via: rabbitmq-2, rate: 2/s, stop: 90s, confirms: true } }]
chaos: [{ at: 20s, freeze: rabbitmq-0, for: 60s }, { at: 50s, kubectl: delete pod rabbitmq-1 --force }]`);
  expect(trial.report.result.answer.why).toContain('lost quorum');
  expect(checkWitnessed(trial)).toEqual([]);
});

test('dead letters without a route are lost as they expire', () => {
  const { result } = simulateWitnessed(`
queues: [{ name: bills, arguments: { x-message-ttl: 5000, x-dead-letter-exchange: "", x-dead-letter-routing-key: none } }]
workloads: [{ name: till, publish: { routing_key: bills, rate: 1/s, messages: 4, confirms: true } }]`);
  expect(result.series.lost.map(({ count }) => count)).toEqual([1, 1, 1, 1]);
});

test('a queue that is unbound during its outage misses later messages for want of the binding', () => {
  const { result } = new AnswerTrial(`name: shop
rabbitmq: "4.3"
nodes: [a, b, c]
exchanges: [{ name: sales, type: fanout }]
queues: [{ name: bills, declare_on: a }, { name: stock, declare_on: c }]
bindings: [{ source: sales, destination: bills }, { source: sales, destination: stock }]
workloads:
  - { name: till, publish: { exchange: sales, via: a, rate: 1/s, stop: 50s, confirms: true } }
  - { name: picker, consume: { queue: stock, via: a } }
chaos: [{ at: 5s, kill: c, for: 10s }, { at: 8s, amqp: { queue.unbind: { queue: stock, exchange: sales } } }]`)
    .report;
  expect(result.answer.why).toContain('queue.unbind');
  expect(result.answer.why).not.toContain('unavailable');
});

test('an outage is not put down to what happened at its very end', () => {
  const { result } = new AnswerTrial(`name: shop\nrabbitmq: "4.3"\nnodes: [a, b, c]\n${QUORUM}
chaos: [{ at: 2s, kill: [a, b, c] }, { at: 10s, start: c }]`).report;
  const times = findMainCause(result.answer, 'outage')?.faults.map(({ time }) => time) ?? [];
  expect(Math.max(0, ...times)).toBeLessThan(10);
});

test('a replica of a stream catches up after a restart', () => {
  const report = simulateWitnessed(`${QUORUM.replace('quorum', 'stream').replace('via: a', 'via: b')}
chaos: [{ at: 5s, kill: a, for: 5s }]`);
  const sizes = buildReplay(report).nodes.map(({ pile }) => pile.at(-1)![1]);
  expect(new Set(sizes).size).toBe(1);
});
