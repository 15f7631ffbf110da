/** Memory and disk of nodes. Large bodies keep the runs short. bench/resources compares the model with real brokers. */
import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { computeNodeSizes } from '../../sim/scenario/predictions/node-sizes.ts';
import type { NodeResources } from '../../sim/world/records/resource-metrics.ts';
import { loadText, simulate } from '../simulation.ts';

const MB = 1_000_000;
const GIB = 2 ** 30;

const quorum = { queues: [{ name: 'q', type: 'quorum' }] };
const classic = { queues: [{ name: 'q', type: 'classic', durable: true }] };
const watermark = (megabytes: number): object => ({ 'vm_memory_high_watermark.absolute': megabytes * MB });
const wal = (megabytes: number): object => ({ 'raft.wal_max_size_bytes': megabytes * MB });
/** Publishes 1 MB messages, at 20 MB/s by default. */
const shop = (options: object): object => ({
  name: 'shop',
  publish: { routing_key: 'q', body: '1MB', rate: '20/s', confirms: true, ...options },
});
const worker = (options: object = {}): object => ({
  name: 'worker',
  consume: { queue: 'q', prefetch: 10, ...options },
});
const fanout = (type: string): object => {
  const names = ['q1', 'q2', 'q3', 'q4'];
  return {
    exchanges: [{ name: 'all', type: 'fanout' }],
    queues: names.map((name) => ({ name, type, durable: true, declare_on: 'a' })),
    bindings: names.map((destination) => ({ source: 'all', destination })),
  };
};

function scenario(keys: object): Scenario {
  const file = { name: 't', rabbitmq: '4.2', nodes: ['a'], drain: false, settle: '15s', ...keys };
  return loadText('t.yaml', JSON.stringify(file))[0]!;
}

const run = (keys: object): RunResult => simulate(scenario(keys)).result;
const measureNode = (keys: object): NodeResources => Object.values(run(keys).resources!)[0]!;
const megabytes = (bytes: number): number => Math.round(bytes / MB);

describe('sizes', () => {
  const computeSizes = (keys: object) => {
    const loaded = scenario(keys);
    return loaded.nodes.map((node) => computeNodeSizes(loaded, node));
  };

  test('the most specific key gives a node its memory and disk', () => {
    const sizes = computeSizes({
      nodes: ['a', 'b', { name: 'c', memory: '1Gi', disk: '5GB' }],
      memory: { a: '2GiB' },
      disk: { size: '10GiB' },
      disks: { b: { free: '3GB' } },
    });
    expect(sizes.map(({ memory_bytes: bytes }) => bytes / GIB)).toEqual([2, 8, 1]);
    expect(sizes.map(({ disk_bytes: bytes }) => bytes)).toEqual([10 * GIB, 3e9, 5e9]);
    expect(sizes.map(({ assumed }) => assumed)).toEqual([[], ['memory'], []]);
  });

  test('a node only knows the limit of its pod from the override, which the operator sets (MEM-2)', () => {
    const pod = { kind: 'StatefulSet', replicas: 1 };
    const [plain] = computeSizes({ nodes: { ...pod, resources: { limits: { memory: '2Gi' } } } });
    expect(plain!.memory_watermark_bytes).toBeGreaterThan(plain!.memory_bytes);
    const [operated] = computeSizes({ nodes: { ...pod, operator: '2.21' } });
    expect(megabytes(operated!.memory_watermark_bytes)).toBe(1_031);
    expect(operated).toMatchObject({ disk_bytes: 10 * GIB, disk_free_limit_bytes: 2e9 });
  });

  test('`memory` is that of the machine, and does not raise the limit of an operator pod', () => {
    const nodes = { kind: 'StatefulSet', replicas: 1, operator: '2.21' };
    expect(computeSizes({ nodes, memory: '64GiB' })).toEqual(computeSizes({ nodes }));
    expect(computeSizes({ nodes, memory: '1GiB' })[0]!.memory_bytes).toBe(GIB);
  });

  test('refuses an unknown node, and more free space than the disk has', () => {
    expect(() => scenario({ memory: { z: '1GB' } })).toThrow(/node "?z/);
    expect(() => scenario({ disk: { size: '1GB', free: '2GB' } })).toThrow(/more free space/);
  });

  test('4.3 reads the size of the WAL under a new name, and the result says so', () => {
    const { resources, answer } = run({ rabbitmq: '4.3', config: wal(64), settle: '1s' });
    expect(resources!['a']!.limits.wal_max_size_bytes).toBe(536_870_912);
    expect(answer.caveats.join()).toContain('Use quorum_queue.wal_max_size_bytes instead');
  });
});

describe('quorum queues', () => {
  test('a backlog makes a saw-tooth, whose first tooth depends on the seed (MEM-4, MEM-5, MEM-6)', () => {
    const keys = { ...quorum, config: wal(100), workloads: [shop({ messages: 500 })], settle: '30s' };
    const { result, resourceSeries } = simulate(scenario(keys), { forReport: true });
    const node = result.resources!['a']!;
    expect(megabytes(node.disk_bytes)).toBe(500);
    expect(node.peak_disk_bytes).toBeGreaterThan(node.disk_bytes);
    expect(megabytes(node.peak_memory_bytes)).toBeGreaterThan(230);
    expect(megabytes(node.peak_memory_bytes)).toBeLessThan(280);
    expect(node.memory_at_peak.reduce((sum, { bytes }) => sum + bytes, 0)).toBe(node.peak_memory_bytes);
    const { bytes } = resourceSeries!['a']!.memory.owners.find(({ kind }) => kind === 'wal')!;
    expect(bytes.filter((value, at) => value < bytes[at - 1]! - 50 * MB).length).toBeGreaterThanOrEqual(4);
    expect(measureNode({ ...keys, seed: 2 }).memory_bytes).not.toBe(node.memory_bytes);
  });

  test('the first alarm forces a roll-over, and one within 20 s stays (MEM-1, MEM-7)', () => {
    const { resources, answer, rules } = run({
      ...quorum,
      config: watermark(300),
      workloads: [shop({ stop: '60s' })],
    });
    expect(resources!['a']!.alarms).toMatchObject([
      { until: expect.any(Number), cause: { kind: 'wal', queue: 'q', retained: 'wal_not_full' } },
      { until: null, cause: { retained: 'roll_over_skipped' } },
    ]);
    expect(resources!['a']!.alarms[0]!.published).toBeCloseTo(180, -1.5);
    expect(rules).toContain('MEM-7');
    expect(answer.caveats.join()).toContain('8 GiB was assumed');
  });

  test('consuming frees the memory of the WAL on 4.2, but not on 3.10, and never its file (MEM-8, DSK-5)', () => {
    const keys = { ...quorum, workloads: [shop({ messages: 200 }), worker()] };
    const [old, recent] = [measureNode({ ...keys, rabbitmq: '3.10' }), measureNode(keys)];
    // An idle node has 130 MB. On 4.2, only the 15 messages since the last snapshot stay (QQ-56).
    expect([megabytes(old.memory_bytes), megabytes(recent.memory_bytes)]).toEqual([330, 145]);
    expect([megabytes(old.disk_bytes), megabytes(recent.disk_bytes)]).toEqual([200, 200]);
  });

  test('bodies keep their network reads alive on 4.2, but not on 4.0 (MEM-12)', () => {
    const keys = { ...quorum, workloads: [shop({ body: '60kB', rate: '500/s', messages: 1_000 })] };
    expect(
      measureNode(keys).memory_bytes - measureNode({ ...keys, rabbitmq: '4.0' }).memory_bytes,
    ).toBeGreaterThan(10 * MB);
  });

  test('in a fanout, the follower fills first (MEM-10)', () => {
    const { a, b } = run({
      ...fanout('quorum'),
      nodes: ['a', 'b'],
      config: watermark(300),
      workloads: [shop({ exchange: 'all', via: 'a', messages: 60 })],
    }).resources!;
    expect(a!.alarms).toEqual([]);
    expect(b!.alarms[0]!.cause).toMatchObject({ kind: 'wal', is_follower: true });
  });

  test('a starting backlog of millions takes its index and its segments (MEM-9, DSK-4)', () => {
    const node = measureNode({
      queues: [{ name: 'q', type: 'quorum', backlog: { messages: '5M', body: '1kB' } }],
    });
    expect([megabytes(node.memory_bytes), megabytes(node.disk_bytes)]).toEqual([980, 6_330]);
  });

  test.each([
    ['3.10', 'raft'],
    ['4.3', 'raft'],
    ['4.3', 'quorum_queue'],
  ])('on %s, a lower %s.segment_max_entries frees consumed messages sooner', (rabbitmq, prefix) => {
    const diskBytesWith = (config: object): number =>
      measureNode({
        ...quorum,
        rabbitmq,
        config: { ...wal(8), 'quorum_queue.wal_max_size_bytes': 8 * MB, ...config },
        workloads: [
          shop({ body: '10kB', rate: '500/s', messages: 3_000 }),
          worker({ start: '7s', processing_time: '2ms', stop: '12s' }),
        ],
      }).disk_bytes;
    expect(diskBytesWith({ [`${prefix}.segment_max_entries`]: 64 })).toBeLessThan(diskBytesWith({}) - 5 * MB);
  });

  test('one unacknowledged message is named as the reason why the log stays (DSK-1, DSK-7)', () => {
    const stuck = { name: 'stuck', consume: { queue: 'q', prefetch: 1, ack: 'never' } };
    const workloads = [stuck, shop({ stop: '30s' }), worker({ start: '1s' })];
    const { alarms } = measureNode({ ...quorum, disk: '400MB', config: wal(20), workloads });
    expect(alarms[0]).toMatchObject({
      resource: 'disk',
      cause: { kind: 'segments', retained: 'log_pinned' },
    });
  });
});

describe('classic queues and streams', () => {
  test('a large body is stored once for all queues, and the last file stays after a drain (DSK-2, DSK-3)', () => {
    const keys = { ...fanout('classic'), workloads: [shop({ exchange: 'all', messages: 100 })] };
    const draining = (queue: readonly string[]): number =>
      megabytes(
        measureNode({ ...keys, workloads: [...keys.workloads, worker({ queue, start: '8s' })] }).disk_bytes,
      );
    expect([draining(['q1']), draining(['q1', 'q2', 'q3', 'q4'])]).toEqual([100, 16]);
  });

  test('3.10 pages a backlog out, and 4.2 never holds it (MEM-13, MEM-14)', () => {
    const keys = { ...classic, memory: '2GiB', workloads: [shop({ messages: 1_000 })] };
    const old = measureNode({ ...keys, rabbitmq: '3.10' });
    expect(megabytes(old.peak_memory_bytes)).toBeGreaterThan(430);
    expect(old.alarms).toEqual([]);
    expect(megabytes(measureNode(keys).peak_memory_bytes)).toBeLessThan(150);
  });

  test('a consumer without a prefetch limit is named as the cause of the alarm (MEM-15)', () => {
    const workloads = [shop({ stop: '20s' }), worker({ prefetch: 0, ack: 'never' })];
    const { alarms } = measureNode({ ...classic, config: watermark(300), workloads });
    expect(alarms[0]!.cause).toMatchObject({ kind: 'unacknowledged', retained: 'unlimited_prefetch' });
  });

  test('a growing queue of small messages takes several times its live data (MEM-3)', () => {
    const workloads = [shop({ body: '100B', rate: '1000/s', messages: 3_000 })];
    const owners = measureNode({ ...classic, rabbitmq: '3.10', workloads }).memory_at_peak;
    const findBytes = (wanted: string): number => owners.find(({ kind }) => kind === wanted)!.bytes;
    expect(findBytes('allocator')).toBeGreaterThan(3 * findBytes('queue'));
  });

  test('a batch of mirror synchronisation raises an alarm on the mirror (MEM-17)', () => {
    const backlog = { messages: 200, body: '1MB', synchronised: false };
    const definition = { 'ha-mode': 'all', 'queue-mode': 'lazy' };
    const { a, b } = run({
      rabbitmq: '3.10',
      nodes: ['a', 'b'],
      config: watermark(550),
      policies: [{ name: 'ha', pattern: '', definition }],
      queues: [{ name: 'q', durable: true, declare_on: 'a', backlog }],
      chaos: [{ at: '1s', rabbitmqctl: 'sync_queue q', on: 'a' }],
    }).resources!;
    expect(a!.alarms).toEqual([]);
    expect(b!.alarms).toMatchObject([
      { until: expect.any(Number), cause: { kind: 'mirror_sync', queue: 'q' } },
    ]);
  });

  test('a stream releases whole segments (DSK-8)', () => {
    const limits = { 'x-max-length-bytes': 50 * MB, 'x-stream-max-segment-size-bytes': 20 * MB };
    const queues = [{ name: 'q', type: 'stream', arguments: limits }];
    expect(megabytes(measureNode({ queues, workloads: [shop({ messages: 115 })] }).disk_bytes)).toBe(55);
  });

  test('a stream takes disk, but no memory (MEM-16)', () => {
    const node = measureNode({
      queues: [{ name: 'q', type: 'stream' }],
      workloads: [shop({ messages: 100 })],
    });
    expect([megabytes(node.peak_memory_bytes), megabytes(node.disk_bytes)]).toEqual([130, 100]);
  });
});

describe('running out', () => {
  const pod = { kind: 'StatefulSet', replicas: 1, resources: { limits: { memory: '350Mi' } } };
  const keys = { ...quorum, nodes: pod, settle: '2m', workloads: [shop({ messages: 260 })] };

  test('a peak above the limit is reported as a risk', () => {
    const { resources, answer } = run(keys);
    expect(resources!['rabbitmq-0']).toMatchObject({ oom: 'reached', oom_kills: 0, alarms: [] });
    expect(answer.caveats.join()).toContain('risks an OOM kill');
  });

  test('the kill repeats at each boot, which needs twice the WAL (MEM-11)', () => {
    const { resources, headline } = run({ ...keys, oom_kill: true });
    expect(resources!['rabbitmq-0']!.oom_kills).toBeGreaterThan(2);
    expect(headline.gravity).toBe('bad');
  });

  test('a publisher that catches up after an alarm does not overshoot the watermark by all that it owes', () => {
    const workloads = [shop({ rate: '40/s', stop: '60s' }), worker({ start: '40s' })];
    const node = measureNode({ ...quorum, config: watermark(300), workloads });
    expect(node.alarm_count).toBeGreaterThan(1);
    expect(megabytes(node.peak_memory_bytes)).toBeLessThan(400);
  });

  test('a WAL whose copy does not fit the volume brings the node down (DSK-6)', () => {
    const { resources, headline } = run({
      ...quorum,
      disk: '400MB',
      config: wal(300),
      seed: 2,
      workloads: [shop({ stop: '40s' })],
    });
    expect(resources!['a']!.disk_full).toBe('reached');
    expect(headline.gravity).toBe('bad');
  });
});

describe('fast-forward', () => {
  const both = (keys: object): readonly [exact: NodeResources, fast: RunResult] => [
    measureNode(keys),
    run({ ...keys, fast_forward: true }),
  ];

  test.each([
    ['quorum', { ...quorum, config: wal(100) }],
    ['classic', { ...classic, rabbitmq: '3.10', memory: '1GiB' }],
  ])('a %s backlog takes the same bytes as in an exact run', (_type, keys) => {
    const workloads = [shop({ body: '100kB', stop: '200s' }), worker({ stop: '20s' })];
    const [exact, fast] = both({ ...keys, workloads });
    expect(fast.fast_forward!.periods.length).toBe(2);
    for (const metric of ['peak_memory_bytes', 'peak_disk_bytes', 'disk_bytes'] as const)
      expect(fast.resources!['a']![metric] / exact[metric]).toBeCloseTo(1, 1);
  });

  test('a period ends before a memory alarm, and the next one begins after it', () => {
    const [exact, fast] = both({
      ...quorum,
      config: watermark(300),
      workloads: [shop({ body: '100kB', stop: '200s' })],
    });
    const { alarms } = fast.resources!['a']!;
    expect(alarms.length).toBeGreaterThan(1);
    expect(alarms.map(({ from }) => from)).toEqual(
      exact.alarms.map(({ from }) => expect.closeTo(from, -0.5)),
    );
    expect(fast.fast_forward!.periods.length).toBe(alarms.length + 1);
  });

  test('publishers that are blocked for hours cost few events, and resume when the alarm clears', () => {
    const workloads = [shop({ body: '100kB', stop: '3h' }), worker({ start: '2h' })];
    const { result, events } = simulate(scenario({ ...classic, disk: '1GB', workloads, fast_forward: true }));
    expect(result.resources!['a']!.alarms).toMatchObject([{ until: expect.closeTo(7_210, -1.5) }]);
    expect(result.fast_forward!.skipped_while_blocked).toBeGreaterThan(130_000);
    expect(result.messages.confirmed + result.fast_forward!.skipped_while_blocked!).toBeCloseTo(216_000, -1);
    expect(events).toBeLessThan(1_000_000);
  });
});
