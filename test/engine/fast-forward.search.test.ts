import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { renderHtmlReport } from '../../sim/runner/html-report.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { deviations } from '../../bench/fast-forward/against-exact.ts';
import { compareGraphs, drawSteadySystem } from '../../bench/fast-forward/systems.ts';
import { loadText, simulate } from '../simulation.ts';

const MIRRORED = {
  rabbitmq: '3.10',
  policies: [{ name: 'ha', pattern: '', definition: { 'ha-mode': 'all' } }],
  queues: [{ name: 'orders' }],
};

const shop = (options: object = {}): object => ({
  name: 'shop',
  publish: { routing_key: 'orders', rate: '20/s', stop: '120s', confirms: true, via: ['b', 'c'], ...options },
});
const worker = (options: object = {}): object => ({
  name: 'worker',
  consume: { queue: 'orders', prefetch: 10, via: ['a', 'b'], ...options },
});
const quorum = (options: object): object => ({ queues: [{ name: 'orders', type: 'quorum', ...options }] });

function scenario(keys: object): Scenario {
  const file = { name: 't', rabbitmq: '4.2', nodes: ['a', 'b', 'c'], ...quorum({}), ...keys };
  return loadText('t.yaml', JSON.stringify(file))[0]!;
}

/** Runs both ways, and checks that the results agree, but for `slack` messages. */
function both(keys: object, slack = 0): { fast: RunResult; exact: RunResult; bulkSeconds: number } {
  const fast = simulate(scenario({ ...keys, fast_forward: true })).result;
  const exact = simulate(scenario(keys)).result;
  expect(deviations(fast, [exact], slack)).toEqual([]);
  const bulkSeconds = fast.fast_forward!.periods.reduce((sum, { from, until }) => sum + until - from, 0);
  return { fast, exact, bulkSeconds };
}

function isComputed({ fast_forward: summary }: RunResult, second: number): boolean {
  return summary!.periods.some(({ from, until }) => from <= second && second <= until);
}

function findTime({ timeline }: RunResult, event: string): number {
  return timeline.find((each) => each.event === event)!.time;
}

describe('fast-forward', () => {
  test('keeps a failover exact, and names the periods around it', () => {
    const chaos = [{ at: '60.02s', kill: 'a' }];
    const { fast, exact, bulkSeconds } = both({
      workloads: [shop(), worker({ processing_time: '30ms' })],
      chaos,
    });
    expect(bulkSeconds).toBeGreaterThan(100);
    expect(isComputed(fast, 60)).toBe(false);
    expect(exact.messages.duplicated).toBeGreaterThan(0);
    expect(fast.series.duplicated.map(({ count }) => count)).toEqual(
      exact.series.duplicated.map(({ count }) => count),
    );
    expect(fast.availability.confirm_latency_p50).toBeCloseTo(exact.availability.confirm_latency_p50!, 3);
    expect(fast.availability.longest_without_delivery).toBeCloseTo(
      exact.availability.longest_without_delivery!,
      1,
    );
    expect(fast.answer.caveats.join()).toMatch(/in bulk from 0:03 to 0:59 and from 1:\d\d to 1:59\./);
    expect(exact).not.toHaveProperty('fast_forward');
  });

  test('follows routing keys that are used in turn', () => {
    const queues = [{ name: 'orders' }, { name: 'mails' }];
    const mailer = { name: 'mailer', consume: { queue: 'mails', ack: 'auto' } };
    const { fast, exact, bulkSeconds } = both({
      queues,
      workloads: [shop({ routing_key: ['orders', 'mails', 'mails'] }), worker(), mailer],
    });
    expect(bulkSeconds).toBeGreaterThan(100);
    for (const { name } of queues) {
      const { published, delivered, acked } = exact.by_queue[name]!;
      expect(fast.by_queue[name]).toMatchObject({ published, delivered, acked });
    }
  });

  test.each([
    ['quorum', {}],
    ['mirrored', MIRRORED],
  ])('grows and shrinks the backlog of a %s queue, which then survives a failover', (_type, keys) => {
    const { fast, exact } = both(
      {
        ...keys,
        workloads: [shop({ rate: '60/s', stop: '110s' }), worker({ start: '60s', processing_time: '10ms' })],
        chaos: [{ at: '105s', kill: 'a' }],
        settle: '5s',
        // The kill finds the consumer at another point of its work on a message.
      },
      1,
    );
    expect([isComputed(fast, 30), isComputed(fast, 95)]).toEqual([true, true]);
    expect(fast.messages.delivered_out_of_order).toBe(exact.messages.delivered_out_of_order);
    const ratio = fast.availability.end_to_end_latency_p50! / exact.availability.end_to_end_latency_p50!;
    expect(ratio).toBeCloseTo(1, 1);
  });

  test('does not reorder a backlog that two consumers share', () => {
    const workers = { ...worker({ via: 'a', prefetch: 50, processing_time: '4ms' }), count: 2 };
    const keys = { ...quorum({ backlog: 9_000 }), workloads: [workers], settle: '19s' };
    const fast = simulate(scenario(keys), { fastForward: true }).result;
    expect(isComputed(fast, 12)).toBe(true);
    expect(fast.messages.delivered_out_of_order).toBe(
      simulate(scenario(keys)).result.messages.delivered_out_of_order,
    );
  });

  test('reorders as many messages of a backlog as the exact run, if one consumer is far away', () => {
    const [near, far] = ['a', 'b'].map((via) => ({
      ...worker({ via, prefetch: 250, processing_time: '4ms' }),
      name: `on-${via}`,
    }));
    const links = [{ between: ['a', 'b'], latency: '20ms' }];
    const keys = {
      ...quorum({ backlog: 8_000 }),
      workloads: [near, far],
      links,
      settle: '20s',
    };
    const { fast, exact } = both(keys);
    expect(isComputed(fast, 10)).toBe(true);
    expect(fast.messages.delivered_out_of_order / exact.messages.delivered_out_of_order).toBeCloseTo(1, 1.7);
  });

  test('loses a computed backlog with its only replica', () => {
    const { fast, bulkSeconds } = both({
      queues: [{ name: 'orders' }],
      workloads: [shop({ stop: '60s' })],
      chaos: [{ at: '70s', wipe_disk: 'a' }],
    });
    expect(bulkSeconds).toBeGreaterThan(50);
    expect(fast.messages.confirmed_lost).toBe(fast.messages.confirmed);
  });

  test.each([
    ['publishes', { workloads: [shop({ confirms: false, stop: '30s' })] }],
    [
      'acknowledgements',
      { queues: [{ name: 'orders', backlog: 9_000 }], workloads: [worker({ processing_time: '3ms' })] },
    ],
  ])('stays exact while unsynced %s pile up in a classic queue', (_what, keys) => {
    const chaos = [
      { at: '25.5s', kill: 'a' },
      { at: '27s', start: 'a' },
    ];
    const { fast, bulkSeconds } = both({ rabbitmq: '3.10', queues: [{ name: 'orders' }], chaos, ...keys });
    expect(bulkSeconds).toBe(0);
    expect(fast.messages.unconfirmed_lost + fast.messages.duplicated).toBeGreaterThan(400);
  });

  test('ends before a length limit', () => {
    const limited = quorum({ arguments: { 'x-max-length': 2_000, 'x-overflow': 'reject-publish' } });
    const { fast, bulkSeconds } = both({ ...limited, workloads: [shop()] });
    expect(bulkSeconds).toBeGreaterThan(80);
    expect(fast.messages.nacked).toBeGreaterThan(0);
  });

  test('ends before a disk alarm', () => {
    const { fast, exact, bulkSeconds } = both(
      {
        disks: { a: { free: '250MB' } },
        workloads: [shop({ body: '100kB', stop: '105s' })],
        settle: '1s',
        // The disk monitor checks every 100 ms, at other moments than in the exact run.
      },
      2,
    );
    expect(bulkSeconds).toBeGreaterThan(60);
    expect(Math.abs(findTime(fast, 'alarm_set') - findTime(exact, 'alarm_set'))).toBeLessThan(0.2);
  });

  test('repeats the run if an event comes unannounced, and traces only the last attempt', () => {
    const queues = [{ name: 'orders' }, { name: 'unused', arguments: { 'x-expires': 60_000 } }];
    let phases = 0;
    const { result } = simulate(scenario({ queues, workloads: [shop(), worker()] }), {
      fastForward: true,
      onTraceLine: (line) => (phases += Number(line.includes('"phase":"workload"'))),
    });
    expect(Object.keys(result.queues)).toEqual(['orders']);
    expect([30, 58, 60, 90].map((second) => isComputed(result, second))).toEqual([true, false, false, true]);
    expect(phases).toBe(1);
  });

  test.each([
    [{ fail: '1%' }, 'workload "worker" fails on some messages'],
    [{ processing_time: '50ms', prefetch: 100 }, 'consumer "worker" was at or near its capacity'],
  ])('stays exact and says why: %j', (options, reason) => {
    const { fast, exact } = both({ workloads: [shop({ stop: '40s' }), worker(options)] });
    expect(fast.messages).toEqual(exact.messages);
    expect(fast.answer.caveats).toContain(`Nothing was fast-forwarded, because ${reason}.`);
  });

  test('is deterministic, also with a report', async () => {
    const long = scenario({ workloads: [shop(), worker({ start: '60s' })], fast_forward: true });
    const run = simulate(long, { forReport: true });
    expect(run.result).toEqual(simulate(long).result);
    expect(await renderHtmlReport(run, '')).toContain('Fast-forward computed steady traffic in bulk');
  });
});

describe('fast-forward with applications', () => {
  const failover = [{ at: '60.02s', kill: 'a' }];

  test.each([
    ['several handlers', { concurrency: 4, processing_time: '150ms' }],
    ['early acknowledgements', { client: 'celery', processing_time: '20ms' }],
    ['a watchdog', { watchdog: '5s' }],
    ['batches, which the failover finds equally full', { prefetch: 30, batch: { size: 17, timeout: '5s' } }],
  ])('computes a consumer with %s', (_what, options) => {
    const { fast, exact } = both({ workloads: [shop({ stop: '65s' }), worker(options)], chaos: failover });
    expect(isComputed(fast, 30)).toBe(true);
    expect(fast.messages.redelivered).toBe(exact.messages.redelivered);
  });

  test('knows the pace of slow handlers after a few messages', () => {
    const slow = worker({ concurrency: 2, processing_time: '300ms', stop: '100s' });
    const { fast, exact } = both({ workloads: [shop({ stop: '100s' }), slow] });
    expect(isComputed(fast, 15)).toBe(true);
    expect(Math.abs(fast.messages.acked - exact.messages.acked)).toBeLessThanOrEqual(2);
  });

  test('does not take a full prefetch buffer for the usual latency', () => {
    const late = worker({ prefetch: 1_000, processing_time: '30ms', start: '20s' });
    const { fast, exact } = both({ workloads: [shop({ stop: '100s' }), late] });
    expect([isComputed(fast, 35), isComputed(fast, 80)]).toEqual([false, true]);
    expect(fast.availability.end_to_end_latency_p50).toBeCloseTo(
      exact.availability.end_to_end_latency_p50!,
      2,
    );
  });

  test('keeps the outage of a dependency exact, and the retries after it', () => {
    const retry = { attempts: 5, delay: '10s', mode: 'delay_queue' };
    const chaos = [{ at: '30s', dependency_down: 'worker', for: '2s' }];
    const { fast, exact } = both({ workloads: [shop({ stop: '70s' }), worker({ retry })], chaos });
    expect([20, 31, 38, 60].map((second) => isComputed(fast, second))).toEqual([true, false, false, true]);
    expect(fast.work.by_consumer).toEqual(exact.work.by_consumer);
  });

  test('follows messages and their traces through a service, also from the backlog of its restart', () => {
    const publish = { routing_key: ['invoices', 'mails'], confirms: true };
    const { fast, exact } = both({
      queues: [{ name: 'orders' }, { name: 'invoices' }, { name: 'mails' }],
      workloads: [
        shop({ stop: '100s' }),
        { name: 'billing', service: { queue: 'orders', prefetch: 5, processing_time: '25ms', publish } },
        worker({ queue: ['invoices', 'mails'] }),
      ],
      chaos: [{ at: '20s', restart_client: 'billing', downtime: '30s' }],
    });
    expect([10, 40, 65, 95].map((second) => isComputed(fast, second))).toEqual([true, true, true, true]);
    const { acked, traces, delivered_out_of_order } = exact.by_workload['worker']!;
    expect(fast.by_workload['worker']).toMatchObject({ acked, traces, delivered_out_of_order });
  });

  test.each([
    ['go on at their offset', { track_offset: true }, 0],
    ['read the computed messages again', { arguments: { 'x-stream-offset': 'first' } }, 1_000],
  ])('computes a stream, whose consumers %s after a failover', (_how, options, repeats) => {
    const { fast, exact } = both({
      queues: [{ name: 'orders', type: 'stream', declare_on: 'a' }],
      workloads: [shop({ stop: '90s' }), { ...worker(options), count: 2 }],
      chaos: failover,
    });
    expect([isComputed(fast, 30), isComputed(fast, 85)]).toEqual([true, true]);
    expect(fast.messages.duplicated).toBeGreaterThanOrEqual(repeats);
    expect(fast.queues['orders']).toEqual(exact.queues['orders']);
  });

  test('simulates what the retention of a stream deletes', () => {
    const limits = { 'x-max-length-bytes': 100_000, 'x-stream-max-segment-size-bytes': 500_000 };
    const { fast, bulkSeconds } = both({
      queues: [{ name: 'orders', type: 'stream', arguments: limits }],
      workloads: [shop({ body: '1kB', stop: '60s' })],
    });
    expect(bulkSeconds).toBeGreaterThan(30);
    expect(fast.messages.dropped_by_limit).toBeGreaterThan(0);
  });

  test.each([
    ['computes a split-brain in which both sides consume', ['a', 'b'], true],
    ['simulates one in which messages pile up on one side', ['b'], false],
  ])('%s', (_what, nodes, isPartitionComputed) => {
    const { fast } = both({
      ...MIRRORED,
      net_ticktime: '5s',
      cluster_partition_handling: 'autoheal',
      workloads: [
        { ...shop({ via: 'a', rate: '2/s', stop: '70s' }), name: 'kiosk' },
        shop({ via: 'b', stop: '70s' }),
        ...nodes.map((via) => ({ ...worker({ via }), name: `on-${via}` })),
      ],
      chaos: [{ at: '10s', partition: [['a'], ['b', 'c']], for: '50s' }],
    });
    expect(isComputed(fast, 45)).toBe(isPartitionComputed);
  });
});

describe('a starting state', () => {
  test('a backlog of millions survives a failover at the cost of a few thousand messages', () => {
    const { result, events } = simulate(
      scenario({ ...quorum({ backlog: 5_000_000 }), chaos: [{ at: '5s', kill: 'a' }] }),
    );
    expect(result.messages).toMatchObject({ confirmed: 5_000_000, drained: 5_000_000, confirmed_lost: 0 });
    expect(events).toBeLessThan(100_000);
  });

  test('a consumer gets the backlog in order, before new messages', () => {
    const keys = { ...quorum({ backlog: 300 }), workloads: [shop({ stop: '2s' }), worker({ start: '1s' })] };
    const order: string[] = [];
    simulate(scenario(keys), {
      onTraceLine: (line) =>
        line.includes('"delivered"') && order.push(/"message":"([^"]+)"/.exec(line)![1]!),
    });
    const backlog = order[0]!.split('-')[0]!;
    expect(order.slice(0, 300)).toEqual(Array.from({ length: 300 }, (_, nth) => `${backlog}-${nth + 1}`));
    expect(order.length).toBeGreaterThan(300);
  });

  test.each([
    [true, 0],
    [false, 20_000],
  ])('mirrors with synchronised: %s lose %d messages with their leader', (synchronised, lost) => {
    const queues = [{ name: 'orders', backlog: { messages: 20_000, synchronised } }];
    const { result } = simulate(scenario({ ...MIRRORED, queues, chaos: [{ at: '5s', kill: 'a' }] }));
    expect(result.messages).toMatchObject({ confirmed_lost: lost, drained: 20_000 - lost });
  });

  test('a classic backlog is on disk at time 0', () => {
    const chaos = [
      { at: '1s', power_off: 'a' },
      { at: '90s', start: 'a' },
    ];
    const { result } = simulate(scenario({ queues: [{ name: 'orders', backlog: 100 }], chaos }));
    expect(result.messages).toMatchObject({ confirmed_lost: 0, drained: 100 });
  });

  test('a message TTL counts from time 0', () => {
    const expiring = quorum({ backlog: 100, arguments: { 'x-message-ttl': 30_000 } });
    const expired = (settle: string): number =>
      simulate(scenario({ ...expiring, settle })).result.messages.expired;
    expect([expired('20s'), expired('40s')]).toEqual([0, 100]);
  });

  test('members places the leader and the followers', () => {
    const nodes = ['a', 'b', 'c', 'd', 'e'];
    const { result } = simulate(scenario({ nodes, ...quorum({ members: ['d', 'b'] }) }));
    expect(result.queues['orders']).toMatchObject({ leader: 'd', members: ['d', 'b'] });
  });

  test.each([
    [{ members: ['a', 'x'] }, "x is not a running node of the queue's cluster"],
    [{ members: ['a'], declare_on: 'b' }, 'must be declared on a'],
    [{ type: 'classic', members: ['a'] }, 'only quorum queues have members'],
    [{ type: 'classic', backlog: 6_000_000 }, 'only a quorum queue can start with more than 5,000,000'],
  ])('refuses %j', (options, message) => {
    expect(() => scenario(quorum(options))).toThrow(message);
  });
});

test.each([1, 2, 21])('fast-forward gives drawn system %i the service graph of its exact run', (seed) => {
  expect(compareGraphs(drawSteadySystem(seed))).toEqual({
    hasPeriod: true,
    hasUnknownCount: false,
    differences: [],
  });
});
