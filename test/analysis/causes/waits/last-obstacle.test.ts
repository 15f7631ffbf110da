/** Promise: a part of a wait ends only with the obstacle that the client last met, and each event has its own time. */
import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { simulateResult } from '../../../language/one-run.ts';

/** The parts of all waits of a service, in order of time. */
const listParts = ({ answer }: RunResult, service: string) =>
  answer.problems
    .flatMap((problem) => (problem.service === service ? (problem.parts ?? []) : []))
    .toSorted((a, b) => a.from - b.from);
const listKinds = (result: RunResult, service: string): readonly string[] =>
  listParts(result, service).map(({ kind }) => kind);
const findLink = ({ answer }: RunResult, kind: string) =>
  answer.chain!.links.find((link) => link.kind === `found_${kind}`);

test('the return of a node does not end a wait for an exchange that was deleted with it', () => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [ash, yew]
exchanges: [{ name: prices, type: fanout, auto_delete: true }]
workloads:
  - { name: ticker, publish: { exchange: prices, via: yew, start: 1s, rate: 1/s, stop: 50s, confirms: true } }
  - { name: board, consume: { queue: quotes, via: [ash, yew], declare: { auto_delete: true }, bind: [{ exchange: prices }] } }
chaos: [{ at: 8s, kill: ash, for: 25s }]`);
  expect([listKinds(result, 'ticker'), listKinds(result, 'board')]).toEqual([['run_ended'], ['run_ended']]);
});

test('a restart ends the wait on a silent connection before its heartbeat timeout can', () => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [ash]
proxies: [{ name: east }, { name: west }]
workloads:
  - { name: scale, publish: { routing_key: weights, start: 1s, rate: 1/s, stop: 70s, confirms: true } }
  - { name: tally, consume: { client: masstransit, via: [east, west], queue: weights, settings: { PrefetchCount: 16 } } }
chaos:
  - { at: 10s, power_off: east }
  - { at: 12s, restart_client: tally, downtime: 1s, grace: 0s }`);
  expect(listParts(result, 'tally').slice(0, 2)).toMatchObject([
    { kind: 'client_restarted', until: 13, settings: [] },
    { kind: 'connect_timeout' },
  ]);
});

test('a consumer with a backlog waits for the synchronisation, and not for its publisher', () => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [ash, yew, fig]
links: [{ between: all, bandwidth: 50Mbit }]
policies: [{ name: ha, pattern: films, definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: films, declare_on: ash, backlog: { messages: 80, body: 4MB } }]
workloads:
  - { name: camera, publish: { routing_key: films, via: yew, rate: 1/s, stop: 70s, confirms: true } }
  - { name: encoder, consume: { queue: films, via: ash, prefetch: 1, processing_time: 900ms } }
chaos: [{ at: 2s, rolling_restart: fig }]`);
  const parts = listParts(result, 'encoder');
  expect(parts.map(({ kind, behind }) => [kind, behind])).toEqual([['sync_drained', undefined]]);
});

test('attempts to connect to a lost peer are one part, which says where the queue was', () => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [ash, yew, fig]
net_ticktime: 8s
queues: [{ name: parcels, declare_on: yew }]
workloads: [{ name: depot, publish: { routing_key: parcels, via: ash, rate: 1/s, stop: 80s, confirms: true, buffer: outbox } }]
chaos: [{ at: 5s, partition: [yew], for: 50s }]`);
  expect(listParts(result, 'depot').map(({ text }) => text)).toEqual([
    'until ash declared yew down',
    'until ash could reach yew again: queue "parcels" was on the other side of the partition',
  ]);
});

test('a node that waits for Mnesia tables waits for the peer that outlived it', () => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [ash, yew, fig]
queues: [{ name: parcels, declare_on: ash }]
workloads: [{ name: depot, publish: { routing_key: parcels, via: ash, rate: 1/s, stop: 90s, confirms: true } }]
chaos: [{ at: 2s, kill: fig }, { at: 5s, kill: ash, for: 15s }, { at: 10s, kill: yew, for: 55s }]`);
  expect(listParts(result, 'depot').slice(0, 2)).toMatchObject([
    { kind: 'node_started', until: 20, fault: { time: 5 } },
    { kind: 'table_source_started', until: 65, fault: { time: 10 } },
  ]);
  expect(findLink(result, 'waitedForTables')).toMatchObject({ time: 20 });
});

test('a handshake with a frozen node behind a proxy waits for that node from the first attempt', () => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [ash]
proxies: [{ name: gate, servers: [ash] }]
queues: [{ name: parcels }]
workloads: [{ name: depot, publish: { routing_key: parcels, via: gate, rate: 1/s, start: 7s, stop: 50s, confirms: true } }]
chaos: [{ at: 5s, freeze: ash, for: 20s }]`);
  expect(listKinds(result, 'depot')).toEqual(['node_thawed']);
  const { size, recorded_seconds: seconds } = result.answer.problems.find(({ kind }) => kind === 'wait')!;
  expect(seconds).toBeCloseTo(size, 1);
});

test('the minute between the stop and the start of a loser of autoheal is explained', () => {
  const { answer } = simulateResult(`rabbitmq: "3.9"
nodes: [mq1, mq2, mq3]
cluster_partition_handling: autoheal
policies: [{ name: ha, pattern: tiles, definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: tiles, declare_on: mq1 }]
workloads:
  - { name: atlas, publish: { client: celery, routing_key: tiles, via: [mq1, mq2, mq3], rate: 2/s, stop: 130s } }
  - { name: painter, count: 2, consume: { client: celery, queue: tiles, via: [mq2, mq3, mq1], processing_time: 400ms } }
chaos: [{ at: 20s, freeze: mq1, for: 100s }]`);
  expect(answer.why).toContain('restarted mq1, which stayed stopped for a minute');
});

describe('a StatefulSet that is scaled to zero and back', () => {
  const run = (keys: string): RunResult =>
    simulateResult(`rabbitmq: "4.2"
nodes:
  kind: StatefulSet
  name: hub
  readinessProbe: { exec: rabbitmq-diagnostics -q check_running, timeoutSeconds: 5 }
  livenessProbe: { exec: rabbitmq-diagnostics -q check_running, initialDelaySeconds: 90, periodSeconds: 20, timeoutSeconds: 10 }
  publishNotReadyAddresses: true
queues: [{ name: parcels, type: quorum }]
workloads: [{ name: depot, publish: { routing_key: parcels, rate: 1/s, stop: 15s, confirms: true } }]
chaos:
  - { at: 10s, kubectl: scale statefulset/hub --replicas=0 }
  - { at: 100s, kubectl: scale statefulset/hub ${keys} }
settle: 5m`);

  test('waits for the pods that OrderedReady never creates, and not for the probe that restarts it', () => {
    const result = run('--replicas=3');
    expect(findLink(result, 'pod_is_no_majority')).toMatchObject({
      key: true,
      time: expect.closeTo(102, -1),
    });
    expect(findLink(result, 'liveness_probe_in_vain')).toBeUndefined();
  });

  test('shows a failed liveness probe no earlier than its initial delay', () => {
    expect(findLink(run('--replicas=1'), 'liveness_probe_in_vain')!.time).toBeGreaterThan(190);
  });
});
