// Promise: "Why" leads from the fault to the headline's figure, and a caveat names what the model leaves out.
import { describe, expect, test } from 'vitest';
import { listDividedWaits } from '../../../../bench/laws/long-waits.ts';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';

import { KNOWN_BUGS } from '../../../../sim/catalog/versions/known-bugs.ts';
import { loadText, simulate } from '../../../simulation.ts';
import { findMainCause } from '../../../../sim/analysis/diagnosis/main-cause.ts';

const run = (text: string, version = '3.13', nodes = 'a, b, c'): RunResult =>
  simulate(loadText('case.yaml', `name: case\nrabbitmq: "${version}"\nnodes: [${nodes}]${text}`)[0]!).result;
const listLinks = ({ answer }: RunResult) => answer.chain!.links.filter(({ key }) => key);
const listKinds = (result: RunResult) => listLinks(result).map(({ kind }) => kind);
const listFaultTimes = (result: RunResult) => listLinks(result).flatMap(({ fault }) => fault?.time ?? []);
const listSettings = ({ answer }: RunResult) =>
  answer.chain!.links.flatMap(({ settings }) => settings.map(({ key }) => key));
const listTimers = (result: RunResult) =>
  listDividedWaits(result)[0]!.parts.flatMap(({ settings }) => settings.map(({ key }) => key));
const listNotes = ({ notes, answer }: RunResult) =>
  notes.filter(({ sentence }) => answer.caveats.includes(sentence)).map(({ kind }) => kind);

describe('a route that is gone leads back to its fault', () => {
  const route = (exchange: string, queue: string, steps: string): RunResult =>
    run(
      `
exchanges: [{ name: events, type: fanout, ${exchange} }]
queues: [{ name: jobs, ${queue} }]
bindings: [{ source: events, destination: jobs }]
workloads:
  - { name: web, publish: { exchange: events, rate: 2/s, stop: 50s, confirms: true } }
  - { name: worker, consume: { queue: jobs } }
chaos: [${steps}]`,
      '3.13',
      'a',
    );
  const DEPLOYMENT = '{ at: 5s, restart_client: worker, downtime: 20s }';
  const CRASH = '{ at: 5s, kill: a, for: 1s }';

  test.each([
    'type: quorum, arguments: { x-expires: 4000 }',
    'arguments: { x-expires: 4000 }',
    'auto_delete: true',
  ])('a queue with %s', (queue) => {
    const result = route('', queue, DEPLOYMENT);
    const deletion = result.answer.chain!.links.find(({ kind }) => kind === 'queue_deleted')!;
    expect(deletion.because).not.toEqual([]);
    expect(listFaultTimes(result)).toEqual([5]);
  });

  test('a transient exchange', () => {
    const result = route('durable: false', '', CRASH);
    expect(result.answer.hazard).toBe('HAZ-25');
    expect(listFaultTimes(result)).toEqual([5]);
    expect(listLinks(result)[1]!.settings).toMatchObject([{ path: 'exchanges.events.durable', line: 4 }]);
  });

  test('an exchange that is declared again without its binding', () => {
    const result = route(
      'durable: false',
      '',
      `${CRASH}, { at: 20s, amqp: { exchange.declare: { exchange: events, type: fanout } } }`,
    );
    expect(listKinds(result)).toEqual(['fault_began', 'exchange_lost', 'found_unbound']);
  });

  test.each([
    ['auto_delete: true', DEPLOYMENT],
    ['', '{ at: 5s, amqp: { exchange.delete: { exchange: events } } }'],
  ])('a deleted exchange: %s %s', (settings, step) => {
    const cause = findMainCause(route(settings, settings, step).answer, 'unconfirmed');
    expect(cause!.faults).toMatchObject([{ time: 5 }]);
  });
});

describe('the length of an outage', () => {
  const isolate = (version: string, type: string, options: string): RunResult =>
    run(
      `
net_ticktime: 30s
cluster_partition_handling: pause_minority
queues: [{ name: jobs, type: ${type}, declare_on: a }]
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: all } }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: [a, b, c], rate: 2/s, stop: 90s, confirms: true, ${options} } }
  - { name: worker, consume: { queue: jobs, via: b } }
chaos: [{ at: 5s, partition: [a], for: 70s }]`,
      version,
    );
  const WATCHDOG = 'watchdog: 12s, republish_unconfirmed: true';

  test('is that of the watchdog which ends it', () => {
    const result = isolate('3.13', 'quorum', WATCHDOG);
    expect(result.scorecard.outage.seconds).toBeLessThan(15);
    expect(listTimers(result)).toEqual(['watchdog']);
  });

  test('is longer where new channels on the majority call the old leader', () => {
    const result = isolate('3.10', 'quorum', WATCHDOG);
    expect(result.scorecard.outage.seconds).toBeGreaterThan(25);
    expect(listLinks(result).filter(({ rule }) => rule === 'QQ-10')).toMatchObject([{ actor: 'b' }]);
    expect(listTimers(result)).toContain('net_ticktime');
  });

  test('is not put down to the reconnect delay that follows it', () => {
    const { answer } = isolate('3.13', 'classic', '');
    const cause = findMainCause(answer, 'outage');
    expect(cause!.kind).toBe('wait_silence');
  });
});

test.each(['3s', '900ms'])('calls that take %s are not blamed on the loss of an idle node', (time) => {
  const result = run(`
net_ticktime: 5s
queues: [{ name: quotes, declare_on: a }]
workloads:
  - { name: web, rpc: { queue: quotes, via: a, rate: 3/s, start: 15s, stop: 20s, timeout: 2s } }
  - { name: pricing, rpc: { role: server, queue: quotes, via: a, processing_time: ${time} } }
chaos: [{ at: 1s, power_off: c }]`);
  expect(listFaultTimes(result)).toEqual([]);
  expect(listSettings(result)).toEqual(['processing_time', 'timeout']);
  expect(result.answer.chain!.complete).toBe(true);
});

const work = (consumer: string, rest: string, version?: string): RunResult =>
  run(
    `
queues: [{ name: jobs, type: quorum, declare_on: a }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: b, messages: 1, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: b, ${consumer} } }
${rest}`,
    version,
  );

test('a task that dies with its pool process leads to the kill', () => {
  expect(
    listFaultTimes(
      work('client: celery, processing_time: 9s', 'chaos: [{ at: 4s, kill_handler: worker }]', '4.0'),
    ),
  ).toEqual([4]);
});

test('disabled heartbeats are not blamed for a consumer timeout', () => {
  const result = work(
    'client: pika, heartbeat: 0s, processing_time: 3m',
    'config: { consumer_timeout: 60000 }\nsettle: 8m',
  );
  expect(listSettings(result)).toContain('processing_time');
  expect(listSettings(result)).not.toContain('blocks_heartbeats');
});

describe('caveats', () => {
  test.each(['quorum', 'classic'])('churn of %s queues', (type) => {
    const result = run(`
vhosts: [{ name: tmp, default_queue_type: ${type} }]
workloads: [{ name: churn, declare: { vhost: tmp, rate: 10/s, stop: 3s } }]`);
    expect(listNotes(result).includes('quorum_churn')).toBe(type === 'quorum');
  });

  test.each([
    ['a', 2],
    ['c', 0],
  ])('a kill of %s names %i bugs about elections', (node, count) => {
    const caveats = work('', `chaos: [{ at: 2s, kill: ${node} }]`, '3.12.4').answer.caveats.join();
    expect(
      KNOWN_BUGS.filter(({ inElection, symptom }) => inElection && caveats.includes(symptom)),
    ).toHaveLength(count);
  });
});

describe('a drop at a limit leads back to its fault', () => {
  test('a consumer that dies with a message on its only delivery', () => {
    const result = run(`
queues: [{ name: jobs, type: quorum, arguments: { x-delivery-limit: 0 } }]
workloads:
  - { name: web, publish: { routing_key: jobs, rate: 2/s, stop: 9s, confirms: true } }
  - { name: worker, consume: { queue: jobs, processing_time: 600ms } }
chaos: [{ at: 5s, kill_client: worker }]`);
    expect(listFaultTimes(result)).toEqual([5]);
    expect(listSettings(result)).toEqual(['x-delivery-limit']);
  });

  test.each([
    ['dies with its node', 'x-message-ttl: 3000', '', 'kill: b, for: 8s'],
    ['catches up', '', 'x-max-length: 4', 'reset: [a, b]'],
  ])('a shovel that %s', (_, source, target, fault) => {
    const text = `name: case
rabbitmq: "3.13"
nodes: { a: { cluster: east }, b: { cluster: west } }
links: [{ between: [a, b], latency: 150ms }]
queues:
  - { name: out, cluster: east, arguments: { ${source} } }
  - { name: jobs, cluster: west, arguments: { ${target} } }
parameters:
  - component: shovel
    name: move
    cluster: west
    value: { src-uri: "amqp://a", src-queue: out, dest-uri: "amqp://", dest-queue: jobs, reconnect-delay: 4 }
workloads:
  - { name: web, publish: { routing_key: out, via: a, rate: 5/s, start: 5s, stop: 30s, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: b, prefetch: 1, processing_time: 100ms } }
chaos: [{ at: 12s, ${fault} }]`;
    const { result } = simulate(loadText('case.yaml', text)[0]!);
    expect(listKinds(result).at(-1)).toBe('copy_ended');
    expect(listFaultTimes(result)).toEqual([12]);
  });
});

test('the answer names the partitioned node, and leaves any restart to a tested plan', () => {
  const { answer } = run(`
net_ticktime: 4s
queues: [{ name: jobs, declare_on: a }]
workloads: [{ name: web, publish: { routing_key: jobs, via: a, rate: 1/s, stop: 3s } }]
chaos: [{ at: 5s, partition: [c], for: 20s }]`);
  expect(answer.sentence).toContain('c from a and b');
  expect(answer.sentence).not.toContain('Restart');
});

test('nacks for want of a mirror do not deny an earlier promotion', () => {
  const { answer } = run(`
queues: [{ name: jobs, declare_on: a }]
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: nodes, ha-params: [rabbit@a, rabbit@b] } }]
workloads: [{ name: web, publish: { routing_key: jobs, via: c, rate: 2/s, stop: 30s, confirms: true } }]
chaos: [{ at: 5s, rabbitmqctl: stop, on: a }, { at: 15s, rabbitmqctl: stop, on: b }]`);
  expect(findMainCause(answer, 'refused')!.text).toMatch(/^Mirrored queue "jobs" had no leader, so c nacked/);
});
