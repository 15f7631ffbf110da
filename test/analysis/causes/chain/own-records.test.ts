// Promise: "Why" follows the records of the affected messages, and says what decided their fate.
import { describe, expect, test } from 'vitest';
import { MessageSet } from '../../../../sim/analysis/facts/cluster/message-set.ts';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { loadText, simulate } from '../../../simulation.ts';
import { summariseWaitCauses } from '../../summarise-wait-causes.ts';

const run = (text: string): RunResult => simulate(loadText('case.yaml', `name: case${text}`)[0]!).result;
const listKeyLinks = ({ answer }: RunResult) => answer.chain!.links.filter(({ key }) => key);
const listFaultTimes = (result: RunResult) => listKeyLinks(result).flatMap(({ fault }) => fault?.time ?? []);

test('sets of messages have in common what both have of one publisher', () => {
  const [one, other] = [new MessageSet(), new MessageSet()];
  one.add(1, 10, 70);
  one.add(1, 12);
  other.add(1, 65, 90);
  other.add(2, 10, 70);
  const sets = [one, one.intersect(other), MessageSet.join([one, other])];
  expect(sets.map(({ size }) => size)).toEqual([60, 5, 140]);
});

describe('a larger series of records about other messages', () => {
  const skip = (chaos: string): RunResult =>
    run(`
nodes: [elm]
queues: [{ name: labels, type: quorum }]
workloads:
  - { name: dock, publish: { routing_key: labels, rate: 10/s, stop: 50s, confirms: true } }
  - { name: early, consume: { queue: labels, prefetch: 30, concurrency: 30, processing_time: 2s } }
  - { name: late, consume: { queue: labels, prefetch: 8, concurrency: 8, processing_time: 500ms, dedupe: by_flag, start: 21s } }
chaos:
  - { at: 8s, kill_client: early }
${chaos}`);

  test('is not why redeliveries were skipped', () => {
    expect(listFaultTimes(skip('  - { at: 30s, kill_client: early }'))).toEqual([30]);
  });

  test('is not among the requeues that the sentence dates', () => {
    const result = skip('  - { at: 30s, kill_client: early }\n  - { at: 42s, kill_client: early }');
    expect(listKeyLinks(result).at(-1)!.text).toContain('requeued at 0:30 and 0:42.');
  });
});

describe('the median wait of a priority', () => {
  const noteUrgency = (rate: string, arguments_: string) =>
    run(`
nodes: [elm]
queues: [{ name: tasks, arguments: { ${arguments_} } }]
settle: 1s
workloads:
  - { name: rush, publish: { routing_key: tasks, rate: ${rate}, stop: 60s, priority: 4 } }
  - { name: batch, publish: { routing_key: tasks, rate: 1/s, stop: 15s, priority: 0 } }
  - { name: hand, consume: { queue: tasks, prefetch: 6, processing_time: 500ms } }
`).notes.filter(({ kind }) => kind === 'urgent_waits');

  test('counts the messages that are still queued', () => {
    expect(noteUrgency('2/s', 'x-max-priority: 4')).toEqual([]);
    expect(noteUrgency('2/s', '')).toHaveLength(1);
  });
});

describe('consumers whose prefetched messages time out', () => {
  const work = (time: string): RunResult =>
    run(`
rabbitmq: "3.13"
nodes: [elm]
queues: [{ name: films }]
workloads:
  - { name: studio, publish: { routing_key: films, rate: 1/min, stop: 3h, confirms: true } }
  - { name: encoder, consume: { queue: films, processing_time: ${time} } }`);

  test('have a backlog if they finish some', () => {
    const result = work('2m');
    expect(result.answer.sentence).toMatch(/^Consumer "encoder" fell behind/);
    expect(result.work.unfinished).toBe(0);
    expect(listKeyLinks(result).map(({ kind }) => kind)).toEqual(['found_draining']);
    expect(summariseWaitCauses(result).map(({ kind }) => kind)).not.toContain('not_consumed');
  });

  test('are stuck if each message takes longer than the timeout', () => {
    expect(work('40m').work.unfinished).toBeGreaterThan(0);
  });
});

test.each([
  ['', true],
  ['policies: [{ name: ha, pattern: seats, definition: { ha-mode: exactly, ha-params: 2 } }]', false],
])('x-ha-policy is named if no policy mirrors the queue: %s', (policies, isNamed) => {
  const { answer } = run(`
rabbitmq: "3.12"
nodes: [elm, fir]
${policies}
queues: [{ name: seats, declare_on: elm, arguments: { x-ha-policy: all } }]
workloads:
  - { name: web, publish: { routing_key: seats, via: fir, rate: 2/s, stop: 30s } }
  - { name: usher, consume: { queue: seats, via: fir } }
chaos: [{ at: 5s, kill: elm, for: 15s }]`);
  expect(answer.chain?.factors?.some(({ kind }) => kind === 'mirroring_argument') ?? false).toBe(isNamed);
});

test('a restart by a liveness probe is a step of "Why"', () => {
  const result = run(`
rabbitmq: "3.13"
nodes:
  kind: StatefulSet
  replicas: 1
  livenessProbe: { exec: rabbitmq-diagnostics -q check_local_alarms, timeoutSeconds: 20, initialDelaySeconds: 60 }
queues: [{ name: photos }]
workloads:
  - { name: booth, publish: { routing_key: photos, via: rabbitmq, rate: 1/s, stop: 90s } }
  - { name: lab, consume: { queue: photos, via: rabbitmq } }
chaos: [{ at: 10s, fill_disk: rabbitmq-0, for: 50s }]`);
  expect(listKeyLinks(result).map(({ kind }) => kind)).toEqual([
    'fault_began',
    'alarm_set',
    'probe_failed',
    'found_connection_ended',
  ]);
});
