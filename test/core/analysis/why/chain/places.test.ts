// "Why" with several queues, services or instances: each line is about the right one.
import { describe, expect, test } from 'vitest';
import { checkPlaces, checkShare } from '../../../../../bench/checker/check-chain.ts';
import { parse, simulate } from '../../../../../sim/app/api/index.ts';
import { listDamageEntries } from '../../../../../sim/core/analysis/words/damage-lines.ts';
import { findPublisherWords } from '../../../../../sim/core/analysis/words/vocabulary.ts';

function run(text: string) {
  const { result } = simulate(parse(`name: places\nrabbitmq: "3.13"\n${text}`)[0]!);
  const { answer, services } = result;
  expect([...checkShare(answer, services), ...checkPlaces(answer, services)]).toEqual([]);
  return { ...result, entries: listDamageEntries(answer, findPublisherWords(result)).main };
}

const FAN_OUT = `exchanges: [{ name: sales, type: fanout }]
bindings: [{ source: sales, destination: bills }, { source: sales, destination: mails }]`;

describe('in a fan-out', () => {
  test('each subscriber has the cause of its own queue, and the count of its row', () => {
    const { answer, services, entries } = run(`nodes: [elm]
${FAN_OUT}
queues: [{ name: bills }, { name: mails }]
workloads:
  - { name: till, publish: { exchange: sales, messages: 20, confirms: true, persistent: false } }
  - { name: biller, consume: { queue: bills, start: 20s } }
  - { name: mailer, consume: { queue: mails, start: 20s } }
chaos: [{ at: 2s, restart: elm }]`);
    expect(answer.chain!.share).toMatchObject({ messages: 20, of: 20 });
    expect(answer.why).toContain('"bills"');
    expect(entries).toEqual([expect.stringMatching(/^20 lost at "mailer": .*"mails"/)]);
    expect(checkPlaces({ ...answer, damages: answer.damages!.slice(1) }, services)).toHaveLength(1);
  });

  test('one queue causes the nacks, and another holds up the connection', () => {
    const { answer } = run(`nodes: [elm, oak, ash]
net_ticktime: 8s
cluster_partition_handling: autoheal
${FAN_OUT}
queues: [{ name: bills, type: quorum, declare_on: oak }, { name: mails, declare_on: ash }]
workloads:
  - { name: till, publish: { exchange: sales, via: elm, rate: 30/s, stop: 15s, confirms: true } }
  - { name: biller, consume: { queue: bills, via: oak } }
  - { name: mailer, consume: { queue: mails, via: ash } }
chaos:
  - { at: 1s, partition: [elm], for: 30s }
  - { at: 20s, kill: elm, for: 15s }`);
    const findText = (outcome: string) => answer.damages!.find((each) => each.outcome === outcome)?.text;
    expect(findText('nacked')).toMatch(/^Queue "mails" exists only on ash/);
    expect(findText('unconfirmed')).toMatch(/^Queue "bills" held a connection in flow control/);
  });

  test('a requeued input has the queue of the output as its cause, and inherited duplicates have no entry', () => {
    const { answer, entries } = run(`nodes: [elm]
${FAN_OUT}
queues: [{ name: carts }, { name: bills }, { name: mails, arguments: { x-max-length: 1, x-overflow: reject-publish } }]
workloads:
  - { name: till, publish: { routing_key: carts, messages: 12, confirms: true } }
  - { name: clerk, service: { queue: carts, processing_time: 100ms, publish: { exchange: sales, confirms: true } } }
  - { name: biller, consume: { queue: bills } }
  - { name: mailer, consume: { queue: mails, start: 3s } }`);
    expect(answer.why).toContain('Queue "mails" did not accept');
    expect(entries).toEqual([]);
  });
});

describe('with several instances', () => {
  const BEHIND_PROXY = `nodes: [elm, oak, ash]
proxies: [{ name: lb, check: inter 1s rise 1 fall 1, options: [option redispatch] }]
queues: [{ name: bills, declare_on: elm }]`;

  test('a loss is dated by the outage of its queue, and not by a later end of its connection', () => {
    const { series } = run(`${BEHIND_PROXY}
workloads:
  - { name: till, count: 4, publish: { via: lb, routing_key: bills, rate: 1/s, stop: 50s } }
  - { name: biller, consume: { queue: bills, via: elm } }
chaos: [{ at: 5s, rolling_restart: [elm, oak, ash], downtime: 8s, pause: 10s }]`);
    const times = [...series.lost, ...series.unconfirmed].map(({ at }) => at);
    expect(times.length).toBeGreaterThan(0);
    expect(Math.max(...times)).toBeLessThan(20);
  });

  test('the headline says how many of them stalled', () => {
    const { answer } = run(`${BEHIND_PROXY}
workloads:
  - { name: till, count: 3, publish: { via: lb, routing_key: bills, rate: 1/s, stop: 30s, confirms: true } }
  - { name: biller, consume: { queue: bills, via: elm } }
chaos: [{ at: 2s, freeze: oak, for: 20s }]`);
    expect(answer.what_happened).toMatch(/^1 of 3 instances of publisher "till" /);
  });
});

describe('beside the headline', () => {
  test.each(['clerk', 'mailer'])(
    'slight damage gets its cause if an expectation of %s fails on it',
    (name) => {
      const { entries } = run(`nodes: [elm]
queues: [{ name: bills, arguments: { x-max-length: 1 } }, { name: carts, arguments: { x-max-length: 8 } }, { name: mails }]
workloads:
  - { name: till, publish: { routing_key: [bills, carts], messages: 20, confirms: true } }
  - { name: biller, consume: { queue: bills, start: 2s } }
  - { name: clerk, service: { queue: carts, start: 2s, publish: { routing_key: mails } } }
  - { name: temp, service: { queue: carts, start: 2s, publish: { routing_key: mails } } }
  - { name: mailer, consume: { queue: mails } }
expect: { workloads: { biller: { unprocessed: 0 }, ${name}: { unprocessed: 0 } } }`);
      expect(entries).toEqual([expect.stringMatching(/^2 dropped at "clerk \+ temp": Queue "carts"/)]);
    },
  );

  test.each([
    [2, 'found_draining'],
    [60, 'found_failing_handlers'],
  ])('a backlog of 30 s and failures for %i s have the longer as their cause', (seconds, kind) => {
    const { answer } = run(`nodes: [elm]
queues: [{ name: bills }]
workloads:
  - { name: till, publish: { routing_key: bills, messages: 30, confirms: true } }
  - { name: biller, consume: { queue: bills, prefetch: 1, processing_time: 1s, requeue: true } }
chaos: [{ at: 5s, dependency_down: biller, for: ${seconds}s }]
expect: { availability: { end_to_end_latency_max: "<= 10" } }`);
    expect(answer.delays).toMatchObject([{ outcome: 'late', kind }]);
  });

  test('a client that never recovers gets its cause', () => {
    const { answer } = run(`nodes: [elm]
exchanges: [{ name: sales, type: fanout }]
workloads:
  - { name: till, publish: { exchange: sales, rate: 1/s, start: 2s, stop: 2m, confirms: true } }
  - { name: clerk, consume: { client: java, queue: inbox, heartbeat: 20s, reconnect: 1s, declare: { exclusive: true }, bind: [{ exchange: sales }] } }
chaos: [{ at: 10s, partition: [[clerk], [elm]], for: 45s }]`);
    expect(answer.delays).toMatchObject([
      {
        outcome: 'not_recovered',
        reconnected: true,
        kind: 'wait_no_reopen',
        text: expect.stringContaining('405'),
      },
    ]);
  });

  test.each([
    [0, 'found_uneven_load'],
    [1, 'found_draining'],
  ])('a failed limit on latency gets its cause, with a prefetch of %i', (prefetch, kind) => {
    const { answer } = run(`nodes: [elm]
queues: [{ name: bills }]
workloads:
  - { name: till, publish: { routing_key: bills, messages: 40, start: 2s, confirms: true } }
  - { name: biller, count: 3, consume: { queue: bills, prefetch: ${prefetch}, processing_time: 5s } }
chaos: [{ at: 4s, restart: elm }]
expect: { availability: { end_to_end_latency_max: "<= 30" } }`);
    expect(answer.delays).toMatchObject([{ outcome: 'late', clients: ['biller'], kind }]);
  });

  test('lateness gets its cause in a run without any other damage', () => {
    const { answer } = run(`nodes: [elm, oak]
queues: [{ name: bills, declare_on: elm }]
workloads:
  - { name: till, publish: { routing_key: bills, via: elm, rate: 4/s, stop: 50s, confirms: true } }
  - { name: biller, consume: { queue: bills, via: oak, prefetch: 1 } }
chaos: [{ at: 2s, delay: { between: [elm, oak], latency: 400ms }, for: 35s }]`);
    expect(answer.delays).toMatchObject([{ outcome: 'late', kind: 'wait_slow_link' }]);
  });
});

test('handlers that retry through the outage of a dependency have that as their cause', () => {
  const { answer } = run(`nodes: [elm]
queues: [{ name: bills }]
workloads:
  - { name: till, publish: { routing_key: bills, rate: 6/s, stop: 35s, confirms: true } }
  - { name: biller, count: 2, consume: { client: masstransit, queue: bills, processing_time: 50ms, settings: { UseMessageRetry: "Interval(12, 5s)" } } }
chaos: [{ at: 2s, dependency_down: biller, for: 30s }]`);
  expect(answer.chain!.links[0]!.fault).toMatchObject({ time: 2 });
  expect(answer.why).toContain('retry');
});
