// Promise: a capacity forecast agrees with a plain run of the same outage, its advice survives that run, and guesses
// never give a confident answer.
import { describe, expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { capacity } from '../../../sim/tools/capacity/capacity.ts';
import type { CapacityRequest } from '../../../sim/tools/capacity/request.ts';
import { runFeature } from '../../../sim/runner/runner.ts';
import { listCapacityFindings } from '../../../sim/tools/capacity/findings.ts';
import { loadCluster } from '../../../sim/tools/rules/cluster/load-cluster.ts';
import { simulate } from '../../simulation.ts';
import { fileWith } from '../../app/cli/captured.ts';

const SHOP =
  '{ name: shop, publish: { routing_key: orders, rate: 10/s, body: 20kB, confirms: true, stop: 30s } }';
const DESK = '{ name: desk, count: 2, consume: { queue: orders, prefetch: 10, processing_time: 100ms } }';

function scenarioWith(keys: Readonly<Record<string, string>> = {}) {
  const all = {
    name: 'shop',
    rabbitmq: '"4.2"',
    nodes: '[mq1]',
    memory: '4GiB',
    disk: '1GB',
    queues: '[{ name: orders }]',
    workloads: `[${SHOP}, ${DESK}]`,
    ...keys,
  };
  const lines = Object.entries(all).filter(([, value]) => value !== '');
  return parse(lines.map(([key, value]) => `${key}: ${value}`).join('\n'))[0]!;
}

function ask(keys: Readonly<Record<string, string>>, request: Omit<CapacityRequest, 'cluster'> = {}) {
  return capacity({ cluster: scenarioWith(keys), ...request }, { jobs: 1 });
}

/** The same outage as an ordinary scenario, at its real pace. */
function plainOutage(stop: string, keys: Readonly<Record<string, string>>) {
  const workloads = `[${SHOP.replace('30s', stop)}]`;
  const limits = '{ virtual_time: 10h }';
  const scenario = scenarioWith({ workloads, limits, fast_forward: 'true', drain: 'false', ...keys });
  return simulate(scenario).result.resources!['mq1']!;
}

describe('a disk that fills', async () => {
  const { answer, data, passed } = await ask({}, { consumersAway: '3h' });

  test('the sped-up forecast has the time of a plain run, inside a range', () => {
    const [alarm] = plainOutage('80m', {}).alarms;
    const [reached] = data.troubles;
    expect([answer.kind, passed, data.speed_up > 1]).toEqual(['blocked', false, true]);
    expect(reached).toMatchObject({
      kind: 'alarm',
      resource: 'disk',
      node: 'mq1',
      owner: { queue: 'orders' },
    });
    expect(reached!.after_seconds / alarm!.from).toBeCloseTo(1, 1);
    expect(reached!.earliest_seconds).toBeLessThan(0.92 * alarm!.from);
    expect(reached!.latest_seconds).toBeGreaterThan(1.08 * alarm!.from);
  });

  test('the advised disk survives a plain run, and is not far larger than it has to be', () => {
    const diskBytes = data.needs!.disk_bytes;
    const { alarms, peak_disk_bytes: peakBytes } = plainOutage('3h', { disk: `${diskBytes}B` });
    expect(answer.do_this).toMatchObject({
      sentence: 'Give each node 3 GiB of disk.',
      gain: expect.stringMatching(/no alarm/),
    });
    expect(alarms).toEqual([]);
    expect(diskBytes / peakBytes).toBeLessThan(1.6);
  });

  test('a length limit is offered with its price', () => {
    const row = answer.table!.rows.find(({ name }) => name.startsWith('max-length-bytes'));
    expect(row).toMatchObject({
      role: 'other',
      remark: expect.stringMatching(/^rejects publishes after 1 h/),
    });
  });

  test('consumers drain the backlog at their rate less the inflow, and more of them meet the target', () => {
    expect(data.catch_up).toMatchObject([{ backlog: 108_000, consumers: 2, needed: { consumers: 5 } }]);
    expect(data.catch_up[0]!.seconds! / (108_000 / (20 - 10))).toBeCloseTo(1, 1);
  });

  test('without a length, the answer is that same time', async () => {
    const open = await ask({});
    expect([open.answer.kind, open.passed]).toEqual(['headroom', true]);
    expect(open.data.troubles[0]!.after_seconds / data.troubles[0]!.after_seconds).toBeCloseTo(1, 1);
  });
});

test('a short outage passes', async () => {
  const { answer, passed, findings } = await ask({}, { consumersAway: '10m' });
  expect([answer.kind, passed, answer.do_this, answer.caveats]).toEqual(['survives', true, null, []]);
  expect(findings).toMatchObject([{ kind: 'consumer_outage', status: 'passed' }]);
});

test('a WAL close below the watermark makes an alarm possible, and a smaller WAL is tested', async () => {
  const keys = {
    queues: '[{ name: orders, type: quorum }]',
    memory: '1600MB',
    disk: '20GB',
    workloads: `[${SHOP}]`,
  };
  const { answer, passed } = await ask(keys, { consumersAway: '2h' });
  expect([answer.kind, passed]).toEqual(['possible', false]);
  expect(answer.do_this).toMatchObject({
    price: '',
    lines: [{ text: expect.stringMatching(/^raft\.wal_max_size_bytes/) }],
  });
});

describe('a pod that is unaware of its memory limit', () => {
  const nodes = '{ kind: StatefulSet, replicas: 1, resources: { limits: { memory: 1Gi } } }';
  const override = { text: 'total_memory_available_override_value = 858993459' };

  test('never survives on a host of unknown size, and is told its limit', async () => {
    const { answer, passed, data } = await ask({ nodes, memory: '' }, { consumersAway: '10m' });
    expect([answer.kind, passed, data.guessed]).toEqual(['estimate', false, ['host']]);
    expect(answer.caveats[0]).toContain("its watermark follows the host's memory (64 GiB assumed)");
    expect(answer.do_this).toMatchObject({ lines: [override], gain: expect.stringMatching(/no alarm/) });
  });

  test('is told its limit before any other change', async () => {
    const keys = { nodes, rabbitmq: '"3.10"', memory: '64GiB', disk: '9GB' };
    const { answer } = await ask(keys, { consumersAway: '2h' });
    expect(answer.kind).toBe('out_of_memory');
    expect(answer.do_this!.lines).toMatchObject([override, { text: '"queue-mode": "lazy"' }]);
  });
});

test('classic queues that page out make an alarm possible, and lazy queues are tested', async () => {
  const { answer } = await ask({ rabbitmq: '"3.10"', disk: '9GB' }, { consumersAway: '2h' });
  expect([answer.kind, answer.why]).toEqual(['possible', expect.stringContaining('page them out')]);
  expect(answer.do_this).toMatchObject({ sentence: 'Make queue "orders" lazy.', price: '' });
});

test.each([
  ['3.13', 'blocked', true],
  ['4.2', 'headroom', false],
])(
  'on %s, a run shows whether an alarm from the WAL depends on the consumers',
  async (version, verdict, isRegardless) => {
    const keys = {
      rabbitmq: `"${version}"`,
      queues: '[{ name: orders, type: quorum }]',
      memory: '800MB',
      disk: '20GB',
    };
    const { answer } = await ask(keys);
    expect([answer.kind, answer.sentence.includes('does not depend on the consumers')]).toEqual([
      verdict,
      isRegardless,
    ]);
  },
);

test('a cluster that is blocked from the start gets a fix instead of a further question', async () => {
  const { answer, internal } = await ask({ config: '{ disk_free_limit.absolute: 2GB }' });
  expect([answer.kind, internal.next, answer.do_this?.sentence]).toEqual([
    'blocked',
    '',
    'Give each node more disk, or lower disk_free_limit.',
  ]);
});

test('a limited queue without a consumer has no headroom', async () => {
  const queues = '[{ name: orders, arguments: { x-max-length: 100 } }]';
  const { answer, passed } = await ask({ queues, workloads: `[${SHOP}]` });
  expect([answer.kind, passed, answer.sentence]).toEqual([
    'dropped',
    false,
    expect.stringContaining('no consumer'),
  ]);
});

test('guesses get a caveat, never pass, and give way to flags', async () => {
  const keys = { memory: '', disk: '', workloads: `[${SHOP.replace(' body: 20kB,', '')}]` };
  const guessed = await ask(keys, { consumersAway: '10m' });
  expect([guessed.answer.kind, guessed.passed, guessed.findings[0]!.status]).toEqual([
    'estimate',
    false,
    'skipped',
  ]);
  expect(guessed.answer.sentence).not.toContain('not known');
  expect(guessed.answer.caveats[0]).toMatch(/^The message size, memory size and disk size are not known\./);
  const given = await ask(keys, {
    consumersAway: '10m',
    body: '1kB',
    memory: '2Gi',
    disk: '5GB',
    rate: '50/s',
  });
  expect([given.answer.kind, given.data.guessed]).toEqual(['survives', []]);
  expect(given.data.queues).toMatchObject([{ messages_per_second: 50, body_bytes_per_second: 50_000 }]);
});

test('consumers that are slower than the publishers never catch up', async () => {
  const { answer, passed, findings } = await ask({}, { consumersAway: '10m', processingTime: '400ms' });
  expect([answer.kind, passed]).toEqual(['behind', false]);
  expect(findings[0]).toMatchObject({
    kind: 'catch_up',
    fix: { summary: 'Run 5 consumers on "orders".', tested: true },
  });
});

test('a consumer without a prefetch limit could pull a large backlog into memory', async () => {
  const workloads = `[${SHOP}, ${DESK.replace(' prefetch: 10,', '')}]`;
  const { answer, findings } = await ask({ workloads, disk: '9GB' }, { consumersAway: '3h' });
  expect([answer.kind, findings[0]!.status]).toEqual(['possible', 'failed']);
  expect(answer.do_this?.sentence).toBe('Set a prefetch limit on consumer "desk".');
});

test('more consumers do not help a single active consumer', async () => {
  const queues = '[{ name: orders, arguments: { x-single-active-consumer: true } }]';
  const { data } = await ask({ queues }, { consumersAway: '10m' });
  expect(data.catch_up).toMatchObject([{ seconds: null, needed: null }]);
});

test.each([
  [
    'x-message-ttl: 600000',
    'dropped',
    'starts dropping its oldest messages after 10 min: about 100,000 messages',
  ],
  ['x-max-length: 3000, x-overflow: reject-publish', 'rejected', 'starts rejecting publishes after 300 s'],
  ['x-message-ttl: 600000, x-dead-letter-exchange: amq.fanout', 'dropped', 'starts dropping'],
  [
    'x-message-ttl: 600000, x-dead-letter-exchange: "", x-dead-letter-routing-key: late',
    'blocked',
    'are blocked',
  ],
])('a queue with %s', async (table, verdict, sentence) => {
  const { answer } = await ask(
    { queues: `[{ name: orders, arguments: { ${table} } }, { name: late }]` },
    { consumersAway: '3h' },
  );
  expect(answer).toMatchObject({ kind: verdict, sentence: expect.stringContaining(sentence) });
});

test('a limited queue of a fanout stops growing, and the other one fills the disk', async () => {
  const { data } = await ask({
    queues: '[{ name: orders }, { name: audit, arguments: { x-max-length: 6000 } }]',
    bindings: '[{ source: amq.fanout, destination: orders }, { source: amq.fanout, destination: audit }]',
    disk: '200MB',
    workloads: '[{ name: shop, publish: { exchange: amq.fanout, rate: 10/s, body: 2kB, stop: 30s } }]',
  });
  const bytesPerSecond = 10 * 2_200;
  expect(data.queues.flatMap(({ name, limit }) => (limit ? [name, limit.after_seconds] : []))).toEqual([
    'audit',
    600,
  ]);
  expect(data.troubles[0]!.after_seconds / (150e6 / bytesPerSecond - 600)).toBeCloseTo(1, 1);
});

test('several routing keys and a very slow publisher do not rule out a whole run', async () => {
  const { answer, data } = await ask(
    {
      bindings: '[{ source: amq.topic, destination: orders, routing_key: "order.*" }]',
      workloads: `[{ name: shop, publish: { exchange: amq.topic, routing_key: [order.new, order.paid, other], rate: 150/s, body: 10B } },
        { name: cron, publish: { routing_key: orders, rate: 0.001/s, body: 10B } }]`,
    },
    { consumersAway: '2h' },
  );
  expect([answer.kind, Math.round(data.queues[0]!.messages_per_second)]).toEqual(['survives', 100]);
  expect(answer.caveats).toEqual([expect.stringContaining('"shop #3"')]);
});

test('faults are left out, and publishers that take turns are not added up', async () => {
  const later = SHOP.replace('shop', 'night')
    .replace('10/s', '2/s, start: 30s')
    .replace('stop: 30s', 'stop: 1m');
  const keys = { workloads: `[${SHOP}, ${later}]`, chaos: '[{ at: 1s, fill_disk: mq1 }]' };
  const { answer, data } = await ask(keys, { consumersAway: '10m' });
  expect([answer.kind, data.queues[0]!.messages_per_second]).toEqual(['survives', 10]);
  expect(answer.caveats).toEqual([
    expect.stringContaining('faults'),
    expect.stringContaining('"night" is left out'),
  ]);
});

test.each([
  ['no publisher', { workloads: `[${DESK}]` }, 'No publisher'],
  ['unroutable messages', { workloads: `[${SHOP.replace('orders', 'nowhere')}]` }, 'reaches a queue'],
  ['only an auto-delete queue', { queues: '[{ name: orders, auto_delete: true }]' }, 'is deleted with its'],
])('%s is not an all-clear', async (_, keys, why) => {
  const { answer, passed } = await ask(keys, { consumersAway: '1h' });
  expect([answer.kind, passed, answer.why]).toEqual(['not_checked', false, expect.stringContaining(why)]);
});

test('for an audit, guesses are skipped without a run', async () => {
  const findingsWith = async (keys: Readonly<Record<string, string>>) => {
    const cluster = await loadCluster({ cluster: scenarioWith(keys) });
    let runs = 0;
    const options = { jobs: 1, onProgress: ({ done }: { done: number }) => void (runs = done) };
    return { findings: await runFeature(() => listCapacityFindings(cluster), options), hasRun: runs > 0 };
  };
  expect(await findingsWith({ disk: '' })).toMatchObject({
    findings: [{ status: 'skipped' }],
    hasRun: false,
  });
  expect(await findingsWith({ disk: '300MB' })).toMatchObject({
    findings: [{ status: 'failed', fix: { tested: true } }],
    hasRun: true,
  });
});

test('the headline says that short alarms recur, although each is within the error of the model', async () => {
  const cluster = fileWith(
    'kiln.yaml',
    'apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: { name: kiln }\n' +
      'spec: { replicas: 2, image: "rabbitmq:4.2", persistence: { storage: 30Gi } }\n',
  );
  const { answer, passed } = await capacity(
    { cluster, consumersAway: '3h', rate: '200/s', body: '2kB' },
    { jobs: 1 },
  );
  expect(answer.sentence).toMatch(/^Short memory alarms recur/);
  expect([answer.kind, passed]).toEqual(['possible', false]);
  expect(answer.assumed).toContain('an invented quorum queue');
});
