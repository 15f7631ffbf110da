/** The picture and the timelines show what failed, when, and what it did to messages and clients. */
import { describe, expect, test } from 'vitest';
import { drawClusterPicture } from '../../reports/replay/cluster-picture.ts';
import { getClusterAt } from '../../reports/replay/frame.ts';
import { buildReplay } from '../../reports/replay/build-replay.ts';
import { groupBursts, formatBurstTitle } from '../../reports/views/bursts.ts';
import { buildChartData } from '../../reports/views/chart-data.ts';
import { listAffectedNames, filterChartData } from '../../reports/views/filter.ts';
import { buildSummaryViews } from '../../reports/views/rows.ts';
import { frameEventfulPart, frameWholeRun } from '../../reports/views/scene.ts';
import { listRows } from '../../sim/analysis/result/outcome-rows.ts';
import { selectRanges } from '../../reports/outcomes/ranges.ts';
import { loadText, simulate } from '../simulation.ts';

const S = 1_000_000;

function runScenario(rest: string, nodes = '[a, b, c]') {
  const [scenario] = loadText('timelines.yaml', `name: timelines\nrabbitmq: "4.3"\nnodes: ${nodes}\n${rest}`);
  const report = simulate(scenario!, { seed: 1, forReport: true }).report!('');
  const replay = buildReplay(report);
  return { report, replay, data: buildChartData(report), worst: getClusterAt(replay, replay.worstUs) };
}

describe('a consumer that is killed twice, beside five idle queues', () => {
  const { report, data } = runScenario(`
queues: [${[1, 2, 3, 4, 5].map((nth) => `{ name: idle-${nth}, declare_on: a }`).join(', ')}, { name: jobs, type: quorum }]
workloads:
  - { name: api, publish: { routing_key: jobs, rate: 10/s, stop: 12s, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: b, prefetch: 5, processing_time: 1s } }
chaos: [{ at: 4s, kill_client: worker }, { at: 9s, kill_client: worker }]
settle: 20s
`);
  const scene = frameWholeRun(data);
  const bursts = groupBursts(
    scene,
    data.timelines.cells.filter(({ kind }) => kind === 'redelivered'),
  );

  test('each kill is a burst of redeliveries, in the result and on the page', () => {
    expect(report.result.series.redelivered.map(({ at, count }) => [Math.floor(at), count])).toEqual([
      [5, 5],
      [10, 5],
    ]);
    expect(bursts.map(formatBurstTitle)).toEqual(['5 redeliveries at 0:05', '5 redeliveries at 0:10']);
  });

  test('a burst has its cause and its own messages', () => {
    const [first, second] = bursts.map((burst) =>
      selectRanges(report, burst)!.flatMap((range) => Array.from(listRows(range), ({ message }) => message)),
    );
    expect([first!.length, second!.length]).toEqual([5, 5]);
    expect(second).not.toEqual(first);
    expect(data.timelines.causes[bursts[0]!.cells[0]!.cause]).toMatchObject({ hazard: 'HAZ-30' });
  });

  test('an empty row collapses to one line', () => {
    const heights = Object.fromEntries(
      buildSummaryViews(scene).map(({ name, heightPx }) => [name, heightPx]),
    );
    expect(Object.keys(heights)).toEqual([
      'faults',
      'nodes',
      'workloads',
      'lost',
      'duplicated',
      'redelivered',
    ]);
    expect([heights['lost'], heights['redelivered']]).toEqual([20, 34]);
  });

  test('the affected queue comes first, and queues with the same history share a lane', () => {
    expect(data.queueLanes.map(({ queue, alike }) => [queue, alike.length])).toEqual([
      ['jobs', 0],
      ['idle-1', 4],
    ]);
    expect(listAffectedNames(data, 'queue')).toEqual(['jobs']);
  });

  test('filters keep only the messages of their queue or client', () => {
    const filterCells = (queue: string, client: string) =>
      filterChartData(data, { queue, client }).timelines.cells;
    const all = data.timelines.cells.toSorted((a, b) => a.atUs - b.atUs);
    expect([filterCells('jobs', 'worker'), filterCells('', 'api')]).toEqual([all, all]);
    expect(filterCells('idle-2', '')).toEqual([]);
  });
});

test('a disk alarm marks its node, and the publisher that it blocks behind a proxy', () => {
  const { worst, data } = runScenario(`
proxies: [{ name: lb }]
queues: [{ name: mails, type: quorum }]
workloads: [{ name: signup, publish: { routing_key: mails, via: lb, rate: 5/s, stop: 30s, confirms: true } }]
chaos: [{ at: 5s, fill_disk: c }]
`);
  expect(worst.nodes.map(({ badges }) => badges!.map(({ text }) => text))).toEqual([[], [], ['disk alarm']]);
  expect(worst.clients).toMatchObject([{ name: 'signup', nodes: ['a'], status: { text: 'blocked' } }]);
  expect(data.nodeLanes[2]!.spans.at(-1)).toMatchObject({ troubles: ['disk alarm'] });
  expect(data.waitBars.map(({ labels }) => labels.at(-1))).toEqual(['blocked']);
});

test('a client that is cut off with its node is drawn as isolated, and the nodes stay reachable', () => {
  const { replay } = runScenario(`
queues: [{ name: orders, type: quorum }]
workloads:
  - { name: shop, count: 2, publish: { routing_key: orders, via: a, rate: 1/s, stop: 20s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: a } }
chaos: [{ at: 5s, partition: [a, shop], for: 10s }]
settle: 20s
`);
  const state = getClusterAt(replay, 10 * S);
  expect(state.clients).toMatchObject([
    { name: 'shop', cutFrom: ['b', 'c'], isIsolated: true },
    { name: 'packer', nodes: ['a'], cutFrom: ['a'], isIsolated: false },
  ]);
  expect(state.nodes.filter(({ isUnreachable }) => isUnreachable)).toEqual([]);
  expect(drawClusterPicture(state, 600).match(/>isolated/g)).toHaveLength(1);
  expect(getClusterAt(replay, 16 * S).clients!.filter(({ cutFrom }) => cutFrom)).toEqual([]);
});

test('the pods of an isolated zone are unreachable, and the remaining pod has no quorum', () => {
  const { replay, data } = runScenario(
    `
queues: [{ name: orders, type: quorum }]
workloads: [{ name: shop, publish: { routing_key: orders, rate: 1/s, stop: 50s, confirms: true } }]
chaos: [{ at: 10s, cut_off: { zone: east }, for: 30s }]
settle: 3m
`,
    '{ kind: StatefulSet, operator: "2.21", machines: { m1: { zone: east }, m2: { zone: east }, m3: { zone: west } } }',
  );
  const state = getClusterAt(replay, 30 * S);
  expect(state.nodes.map(({ zone, isUnreachable, badges }) => [zone, isUnreachable, badges!.length])).toEqual(
    [
      ['zone west', false, 1],
      ['zone east', true, 0],
      ['zone east', true, 0],
    ],
  );
  expect(drawClusterPicture(state, 600)).toMatch(/>partition<.*>no quorum</);
  expect(frameEventfulPart(data).endUs).toBeLessThan(frameWholeRun(data).endUs / 2);
});

test('a shovel is down from the moment its destination dies', () => {
  const { report } = runScenario(
    `
queues: [{ name: orders, cluster: [east, west] }]
parameters:
  - { component: shovel, name: to-west, cluster: east, value: { src-uri: "amqp://", src-queue: orders, dest-uri: "amqp://b", dest-queue: orders } }
workloads: [{ name: shop, publish: { routing_key: orders, via: a, rate: 2/s, stop: 10s } }]
chaos: [{ at: 5s, kill: b }]
`,
    '{ a: { cluster: east }, b: { cluster: west } }',
  );
  const { waits } = report.clientLanes.find(({ kind }) => kind === 'shovel')!;
  expect(waits.map(({ kind, fromUs, toUs }) => [kind, Math.floor(fromUs / S), toUs])).toEqual([
    ['down', 5, report.drainFromUs],
  ]);
});

test('a poison message is redelivered until the delivery limit drops it', () => {
  const { data } = runScenario(`
queues: [{ name: q, type: quorum, arguments: { x-delivery-limit: 3 } }]
workloads:
  - { name: api, publish: { routing_key: q, rate: 1/s, messages: 1, confirms: true } }
  - { name: worker, consume: { queue: q, processing_time: 1s, fail: 100%, requeue: true } }
`);
  const { cells, causes } = data.timelines;
  expect(cells.map(({ kind }) => kind)).toEqual(['dropped', 'redelivered', 'redelivered', 'redelivered']);
  expect(data.timelines.published).toMatchObject([{ kind: 'dropped', count: 1 }]);
  expect(data.timelines.published[0]!.atUs).toBeLessThan(cells[0]!.atUs - 3 * S);
  expect(causes[cells[0]!.cause]!.sentence).toContain('delivery limit');
});

test('a node that is down shows no role and no queued messages', () => {
  const node = { name: 'a', role: 'leader', isLeader: true, messages: 435 } as const;
  const drawn = (state: 'running' | 'down') =>
    drawClusterPicture({ description: '', cuts: [], nodes: [{ ...node, state }] }, 600);
  expect(drawn('running')).toMatch(/var\(--pile\).*>leader<.*>435 queued</);
  expect(drawn('down')).not.toMatch(/var\(--pile\)|leader|queued/);
});
