// Promise: "Why" states what the records show, without reruns, and gives each column of the scorecard its own cause.
import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';

import type { ScorecardColumn } from '../../../../sim/analysis/result/scorecard-columns.ts';
import { findProblemLink } from '../../../../sim/analysis/causes/chain/shorten.ts';
import { loadText, simulate } from '../../../simulation.ts';
import { summariseWaitCauses } from '../../summarise-wait-causes.ts';
import { findMainCause } from '../../../../sim/analysis/diagnosis/main-cause.ts';

const load = (text: string) => loadText('case.yaml', `name: case${text}`)[0]!;
const run = (text: string): RunResult => simulate(load(text)).result;
const listKeyLinks = ({ answer }: RunResult) => answer.chain!.links.filter(({ key }) => key);
const listFaults = (result: RunResult) =>
  listKeyLinks(result).flatMap(({ fault, text }) => (fault ? text : []));
const listKinds = (result: RunResult) => listKeyLinks(result).map(({ kind }) => kind);
const findCause = ({ answer }: RunResult, name: ScorecardColumn) => findMainCause(answer, name)!;

const THREE_NODES = `
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]`;

describe('a harmless fault beside the real cause is not named', () => {
  const backlog = (type: string, step: string): string => `${THREE_NODES}
queues: [{ name: jobs, type: ${type}, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq1, rate: 5/s, stop: 3s, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: mq1, start: 10s } }
chaos:
  - { at: 5s, ${step} }`;

  test.each([
    ['classic', 'rabbitmqctl: purge_queue jobs, on: mq1'],
    ['quorum', 'rabbitmqctl: purge_queue jobs, on: mq1'],
    ['classic', 'amqp: { queue.purge: { queue: jobs } }, via: mq1'],
    ['classic', 'rabbitmqctl: delete_queue jobs, on: mq1'],
  ])('in a %s queue: %s', (type, step) => {
    const result = run(`${backlog(type, step)}\n  - { at: 5s, kill: mq3 }\nsettle: 15s`);
    expect(findCause(result, 'dropped').faults.map(({ line }) => line)).toEqual([9]);
  });

  test('for a client that was already waiting for a frozen node when its queue lost quorum', () => {
    const result = run(`${THREE_NODES}
queues: [{ name: jobs, type: quorum, declare_on: mq1 }]
workloads: [{ name: web, publish: { routing_key: jobs, via: mq3, rate: 2/s, stop: 30s, confirms: true } }]
chaos: [{ at: 5s, freeze: mq3, for: 20s }, { at: 5300ms, power_off: mq2 }]`);
    expect(listFaults(result)).toEqual(['mq3 was frozen for 20 s.']);
  });

  test('for prefetched transient messages', () => {
    const result = run(`${THREE_NODES}
queues: [{ name: jobs, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq1, rate: 20/s, stop: 3s, confirms: true, persistent: false } }
  - { name: worker, consume: { queue: jobs, via: [mq1, mq3, mq2], processing_time: 200ms, reconnect: 100ms } }
chaos: [{ at: 5s, kill: mq1 }, { at: 5700ms, kill: mq3 }, { at: 8s, start: mq1 }]`);
    expect(listFaults(result)).toEqual(['mq1 was killed.']);
    expect(findProblemLink(result.answer.chain!.links)!.time).toBeLessThan(5.7);
  });

  test('for a declaration that the broker refuses', () => {
    const { answer } = run(`${THREE_NODES}
net_ticktime: 5s
queues: [{ name: jobs, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq1, rate: 2/s, start: 12s, stop: 20s, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: mq1, start: 12s, declare: { durable: false } } }
chaos: [{ at: 1s, power_off: mq3 }]`);
    expect(answer.why).toContain('406');
    expect(answer.why).not.toContain('mq3');
  });

  test('for the deliveries that a stream consumer abandons, which are skipped and not stuck', () => {
    const result = run(`${THREE_NODES}
queues: [{ name: log, type: stream, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: log, via: mq1, rate: 20/s, start: 1s, stop: 4s, confirms: true } }
  - { name: reader, consume: { queue: log, via: [mq3, mq2], prefetch: 100, processing_time: 200ms } }
chaos: [{ at: 6s, kill_client: reader }, { at: 20s, kill: mq3 }]`);
    expect(result.work.groups.map(({ reason }) => reason)).toEqual(['skipped']);
    expect(listFaults(result)).toEqual(['Client "reader" was killed.']);
  });

  test('for a node that dies behind a partition, where the paused node cannot see it', () => {
    const result = run(`${THREE_NODES}
net_ticktime: 4s
cluster_partition_handling: pause_minority
queues: [{ name: jobs, declare_on: mq1 }]
workloads: [{ name: web, publish: { routing_key: jobs, via: mq1, messages: 5, confirms: true, persistent: false } }]
chaos:
  - { at: 2s, partition: [mq1], for: 10s }
  - { at: 3s, kill: mq2 }
  - { at: 3s, kill: mq3 }
settle: 15s`);
    expect(findCause(result, 'lost').faults.map(({ line }) => line)).toEqual([9]);
  });

  test('for a binding that an operator removes', () => {
    const result = run(`${THREE_NODES}
exchanges: [{ name: news, type: fanout }]
queues: [{ name: inbox, declare_on: mq1 }]
bindings: [{ source: news, destination: inbox, routing_key: all }]
workloads:
  - { name: web, publish: { exchange: news, routing_key: all, via: mq1, rate: 5/s, stop: 6s, confirms: true } }
  - { name: reader, consume: { queue: inbox, via: mq1 } }
chaos:
  - { at: 3s, amqp: { queue.unbind: { queue: inbox, exchange: news, routing_key: all } }, via: mq1 }
  - { at: 3s, kill: mq3 }`);
    expect(listKeyLinks(result).flatMap(({ fault }) => fault?.line ?? [])).toEqual([11]);
  });
});

describe('two failovers, of which the second does most of the damage', () => {
  const text = `
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: bills, type: quorum, declare_on: mq1 }]
workloads:
  - { name: till, publish: { routing_key: bills, via: [mq1, mq2, mq3], rate: 25/s, stop: 60s, confirms: true, max_in_flight: 10, republish_unconfirmed: true } }
  - { name: books, consume: { queue: bills, via: [mq1, mq2, mq3], prefetch: 50, processing_time: 45ms } }
chaos:
  - { at: 15s, kill: mq1 }
  - { at: 20s, start: mq1 }
  - { at: 35s, power_off: mq2 }
  - { at: 45s, start: mq2 }`;

  test('duplicates are blamed by the messages that were processed twice, not by redeliveries', () => {
    const result = run(`${text}\nexpect: { guarantee: exactly_once }`);
    expect(listFaults(result)).toEqual(['mq2 lost power.']);
    expect(findCause(result, 'duplicates')).toMatchObject({
      in_chain: true,
      settings: [{ key: 'prefetch' }],
    });
  });

  test('the column that is not in the chain has its own cause, and unsent messages are dated when they were due', () => {
    const { answer, work } = run(text);
    expect(findMainCause(answer, 'duplicates')).toMatchObject({
      settings: [{ key: 'prefetch', value: '50' }],
    });
    const later = work.series.refused.filter(({ at }) => at > 30).map(({ at }) => at);
    expect(Math.max(...later) - Math.min(...later)).toBeGreaterThan(5);
  });
});

describe('a chain names what mattered', () => {
  test('the consumer that shares its queue with one that fails', () => {
    const result = run(`
nodes: [mq1]
queues: [{ name: main }]
workloads:
  - { name: web, publish: { routing_key: main, rate: 2/s, stop: 5s } }
  - { name: ledger, consume: { client: nestjs, queue: main } }
  - { name: edge, consume: { client: nestjs, queue: main, fail: 100% } }`);
    expect(listKinds(result)).toContain('found_shared_queue');
  });

  test('the error queue that is down with the dependency, at the time of the loss', () => {
    const result = run(`
nodes: [mq1]
queues: [{ name: async }]
workloads:
  - { name: web, publish: { client: symfony, routing_key: async, rate: 1/s, stop: 8s } }
  - name: worker
    consume: { client: symfony, queue: async, settings: { failure_transport: failed }, error_queue_needs_dependency: true, supervisor: { delay: 1s } }
chaos: [{ at: 2s, dependency_down: worker, for: 20s }]`);
    const handled = listKeyLinks(result).at(-1)!;
    expect(handled.text).toMatch(/could not store/);
    // The three retries wait for 1, 2 and 4 s.
    expect(handled.time).toBeGreaterThan(9);
  });

  test('the second federation link, which removes what the first one needs', () => {
    const result = run(`
nodes: { hub: { cluster: hub }, edge1: { cluster: edge }, edge2: { cluster: edge } }
net_ticktime: 4s
exchanges: [{ name: news, type: topic, cluster: [hub, edge] }]
queues: [{ name: inbox, declare_on: edge1 }]
bindings: [{ source: news, destination: inbox, routing_key: "#", cluster: edge }]
policies: [{ name: fed, pattern: news, apply-to: exchanges, definition: { federation-upstream: hub }, cluster: edge }]
parameters: [{ component: federation-upstream, name: hub, cluster: edge, value: { uri: "amqp://hub" } }]
workloads:
  - { name: desk, publish: { exchange: news, routing_key: item, via: hub, rate: 1/s, start: 2s, stop: 20s, confirms: true } }
  - { name: reader, consume: { queue: inbox, via: edge1 } }
cluster_partition_handling: autoheal
chaos: [{ at: 4s, partition: [[edge1], [edge2]], for: 20s }]`);
    expect(result.answer.why).toMatch(/isolated edge1 from edge2.* both ran the federation link/);
  });

  test('the restart that left a mirror empty', () => {
    const result = run(`
rabbitmq: "3.13"
nodes: [mq1, mq2]
queues: [{ name: jobs, declare_on: mq1 }]
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: all } }]
workloads: [{ name: web, publish: { routing_key: jobs, via: mq1, rate: 5/s, stop: 3s, confirms: true } }]
chaos: [{ at: 4s, kill: mq2 }, { at: 5s, start: mq2 }, { at: 25s, kill: mq1 }]`);
    expect(listFaults(result)).toEqual(['mq2 was killed.', 'mq1 was killed.']);
    expect(result.answer.why).toContain('ha-sync-mode is manual by default');
  });

  test('how often a fault came', () => {
    const result = run(`${THREE_NODES}
queues: [{ name: jobs, declare_on: mq1 }]
workloads: [{ name: web, publish: { routing_key: jobs, via: mq2, rate: 2/s, stop: 70s, confirms: true } }]
chaos: [{ at: 2s, partition: [mq1], for: 12s, every: 30s, repeat: 3 }]`);
    expect(listFaults(result)).toEqual(['A network partition isolated mq1 for 12 s, 3 times.']);
  });

  test("the publisher's node, and not its replica", () => {
    const { answer } = run(`${THREE_NODES}
queues: [{ name: jobs, type: quorum, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq2, rate: 2/s, stop: 30s } }
  - { name: worker, consume: { queue: jobs, via: mq1 } }
chaos: [{ at: 5s, partition: [mq2], for: 20s }]`);
    expect(answer.why).toContain('mq2, to which "web" was connected');
  });

  test('the single active consumer that a queue keeps, and the consumer that waits for its place', () => {
    const result = run(`
rabbitmq: "4.3"
nodes: [mq1, mq2, mq3]
config: { consumer_disconnected_timeout: 20000 }
queues: [{ name: jobs, type: quorum, declare_on: mq1, arguments: { x-single-active-consumer: true } }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq1, rate: 2/s, stop: 30s, confirms: true } }
  - { name: first, consume: { queue: jobs, via: mq3, reconnect: never } }
  - { name: standby, consume: { queue: jobs, via: mq2, start: 2s } }
chaos: [{ at: 5s, kill: mq3 }]`);
    expect(summariseWaitCauses(result).find(({ until }) => until !== null)?.clients).toEqual(['standby']);
    expect(findCause(result, 'outage')).toMatchObject({
      kind: 'consumer_kept',
      settings: [{ key: 'consumer_disconnected_timeout' }],
    });
  });

  test('the crash after which late acknowledgements settle other messages', () => {
    const result = run(`${THREE_NODES}
queues: [{ name: jobs, durable: false, declare_on: mq1 }]
workloads:
  - { name: early, publish: { routing_key: jobs, messages: 3, start: 1s, confirms: true } }
  - { name: late, publish: { routing_key: jobs, messages: 3, start: 6s, confirms: true } }
  - { name: slow, consume: { queue: jobs, concurrency: unlimited, processing_time: 8s } }
chaos: [{ at: 3s, crash_queue: { queue: jobs, on: mq1 } }, { at: 11s, kill_client: slow }]`);
    expect(listKinds(result)).toContain('found_acked_by_mistake');
    expect(findCause(result, 'lost').faults.map(({ time }) => time)).toEqual([3]);
  });
});

test('only the consumer that discards messages is named', () => {
  const { work, answer } = run(`
nodes: [mq1]
queues: [{ name: main }]
workloads:
  - { name: web, publish: { client: nestjs, routing_key: main, rate: 2/s, stop: 5s } }
  - { name: good, consume: { client: nestjs, queue: main } }
  - { name: bad, consume: { client: nestjs, queue: main, fail: 100% } }`);
  expect(work.groups).toMatchObject([{ consumers: ['good', 'bad'], by: ['bad'] }]);
  expect(answer.sentence).not.toContain('"good"');
});

test('the crash of a queue names the bugs of the release that can cause one', () => {
  const listCaveats = (chaos: string) =>
    run(
      `\nrabbitmq: "4.0.5"\nnodes: [mq1]\nqueues: [{ name: jobs }]\nchaos: [${chaos}]`,
    ).answer.caveats.join();
  expect(listCaveats('{ at: 1s, crash_queue: { queue: jobs, on: mq1 } }')).toMatch(
    /crash a queue: .*4\.1\.1/,
  );
  expect(listCaveats('')).not.toMatch(/crash a queue/);
});
