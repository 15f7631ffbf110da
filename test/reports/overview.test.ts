/** Promise: the Overview is the terminal's first screen, with the same lanes, names and totals. */
import { describe, expect, test } from 'vitest';
import { drawPictureFile } from '../../reports/picture/picture-of-report.ts';
import { formatAnswer } from '../../reports/sections/answer-as-text.ts';
import { renderExplanation } from '../../reports/sections/answer.ts';
import { renderPlayedReasons } from '../../reports/sections/played-answer.ts';
import { listRunFigures } from '../../reports/sections/run-metrics.ts';
import { drawRunView } from '../../reports/sketch/run-view.ts';
import { buildChartData } from '../../reports/views/chart-data.ts';
import { filterChartData, resolveFilter } from '../../reports/views/filter.ts';
import { buildLeadersView, buildWorkloadsView, listLaneFaults } from '../../reports/views/run-lanes.ts';
import { buildScene, frameWholeRun } from '../../reports/views/scene.ts';
import { renderReport } from '../../reports/write-report.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { stripStyles } from '../../sim/output/document/blocks.ts';
import { drawLanes } from '../../sim/output/document/terminal/draw-lanes.ts';
import { idPattern } from '../../sim/catalog/rules/registry.ts';
import { makeAdvisedRun } from './advised-run.ts';
import { formatMoment } from '../../sim/text/phrases.ts';
import { loadText, simulate } from '../simulation.ts';

const SPLIT = '{ at: 2s, partition: [[mq1], [mq2, mq3]], for: 20s }';

function simulateReport({
  strategy = 'ignore',
  policy = 'ha-mode: all',
  key = 'orders',
  consume = 'via: mq2',
  chaos = '',
  expects = '',
}): RunReport {
  const text = `name: shop
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
net_ticktime: 5s
cluster_partition_handling: ${strategy}
policies: [{ name: all, pattern: orders, definition: { ${policy} } }]
queues: [{ name: orders, declare_on: mq1 }]
bindings: [{ source: amq.direct, destination: orders, routing_key: orders }]
workloads:
  - { name: till, publish: { routing_key: ${key}, via: mq1, rate: 2/s, stop: 30s, confirms: true } }
  - { name: packer, count: 2, consume: { queue: orders, prefetch: 1, ${consume} } }
chaos: [${chaos}]
${expects && `expect: { ${expects}, other_damage: any }`}
`;
  return simulate(loadText('shop.yaml', text)[0]!, { seed: 1, forReport: true }).report!('');
}

/** By the label of their first figure. */
const RUNS = {
  Lost: simulateReport({ strategy: 'autoheal', chaos: SPLIT }),
  Unconfirmed: simulateReport({ strategy: 'pause_minority', chaos: SPLIT, expects: 'unconfirmed: 0' }),
  Stuck: simulateReport({
    policy: 'max-length: 999',
    consume: 'processing_time: 5s',
    chaos: '{ at: 31s, kill: mq1 }',
  }),
  Dropped: simulateReport({ policy: 'max-length: 2', consume: 'processing_time: 2s' }),
  Unroutable: simulateReport({ key: '[orders, nowhere], exchange: amq.direct' }),
  Outage: simulateReport({ chaos: '{ at: 2s, fill_memory: mq1, for: 20s }' }),
  Backlog: simulateReport({ consume: 'processing_time: 20s' }),
  'At end': simulateReport({ chaos: '{ at: 40s, partition: [[mq3], [mq1, mq2]], for: 20s }' }),
};

function readText(markup: string): string {
  return markup.replaceAll(/(<[^>]*>|\s)+/g, ' ').toLowerCase();
}

/** What the terminal prints left of each lane. */
function listLaneHeads({ result }: RunReport): readonly string[] {
  const [axis, ...rows] = drawLanes(result.lanes!).map(stripStyles);
  return rows.map((row) => readText(row.slice(0, axis!.search(/\S/))).trim());
}

describe.each(Object.entries(RUNS))('a run that leads with %s', (label, report) => {
  const rendered = renderReport(report, 'static');

  test('has that figure first', () => {
    expect(listRunFigures(report)[0]).toMatchObject({
      label,
      isZero: false,
    });
  });

  test("has the name and total of each of the terminal's lanes, on its Overview and in its cell", async () => {
    const heads = listLaneHeads(report);
    expect(heads.length).toBeGreaterThanOrEqual(5);
    for (const page of [await rendered, drawRunView(report).markup]) {
      const [chart] = /class="stack summary when-desktop[^]*?class="stack/.exec(page)!;
      const text = readText(chart);
      expect(heads.filter((head) => !text.includes(` ${head} `))).toEqual([]);
      expect(chart).not.toContain('row-stalls');
    }
  });

  test("has a pin for each dated line of the headline's chain", async () => {
    const pinned = (await rendered).match(/class="chain is-pinned"[^]*?<\/ol>/g) ?? [];
    const dated = pinned.join().match(/(?<=<time>)[^<]+/g) ?? [];
    expect(buildChartData(report).why.map(({ timeUs }) => formatMoment(timeUs / 1e6))).toEqual(dated);
  });

  test('explains each rule and hazard that it links to', async () => {
    const page = await rendered;
    const linked = [...page.matchAll(new RegExp(`href="#(${idPattern})"`, 'g'))].map(([, id]) => id);
    expect(linked.filter((id) => !page.includes(`id="${id}"`))).toEqual([]);
  });
});

test('a healthy run lists no hazard, and its figures can follow those of another run', async () => {
  const healthy = simulateReport({});
  expect(await renderReport(healthy, 'static')).not.toContain('id="HAZ');
  expect(listRunFigures(healthy)).toHaveLength(4);
  expect(listRunFigures(healthy, RUNS.Stuck)[0]).toMatchObject({ label: 'Stuck', value: '0' });
});

test('the figure of a failed expectation comes before worse damage', () => {
  const report = simulateReport({ strategy: 'autoheal', chaos: SPLIT, expects: 'outage: "< 1s"' });
  expect(listRunFigures(report).map(({ name }) => name)).toEqual([
    'outage',
    'lost',
    'never-sent',
    'duplicated',
  ]);
  expect(formatAnswer(report)).toMatch(/^AN EXPECTATION FAILED/);
});

describe('the lanes', () => {
  const data = buildChartData(RUNS.Lost);
  const lanes = data.lanes!;

  test('draw traffic and waits at their times in a zoomed range', () => {
    const wait = { from: 3, until: 6, end: 'recovered' } as const;
    const traffic = [{ ...lanes.traffic[0]!, counts: [2, 2, 2, 0, 0, 0, 8, 2], wait }];
    const draw = (fromS: number) =>
      buildWorkloadsView(buildScene(data, fromS * 1e6, (fromS + 10) * 1e6), {
        ...lanes,
        bin_seconds: 1,
        traffic,
      })!.chart.text;
    expect(draw(2)).toContain('M0,12.5H100V24H400V1H500V12.5H600V24');
    expect(draw(2)).toMatch(/M100,4H400.*waited 3(\.0)? s.*averages over 1/);
    expect(draw(7)).not.toContain('waited');
  });

  test('count the subjects that have no room', () => {
    const crowded = { ...lanes, omitted: { nodes: 1, queues: 2, workloads: 3 } };
    expect(buildLeadersView(frameWholeRun(data), crowded)!.chart.text).toContain(
      '>not drawn: 2 more queues<',
    );
    expect(buildWorkloadsView(frameWholeRun(data), crowded)!.chart.text).toContain(
      '>not drawn: 3 more workloads<',
    );
  });

  test('name the different steps that share a lane', () => {
    const faults = [1, 2].map((at) => ({
      fromUs: at * 1e6,
      toUs: at * 1e6,
      label: `mq${at} died`,
      line: null,
    }));
    const shared = { name: 'nemesis', periods: [1, 2].map((at) => ({ from: at, until: at })) };
    expect(listLaneFaults({ ...frameWholeRun(data), faults }, { ...lanes, faults: [shared] })).toEqual(
      faults,
    );
  });

  test("narrow to a client's workload, and to a queue", () => {
    expect(
      filterChartData(data, resolveFilter(data, { queue: 'orders', client: 'packer.2' })).lanes,
    ).toMatchObject({
      leaders: [{ subject: 'orders' }],
      traffic: [{ workload: 'packer' }],
    });
    expect(filterChartData(data, { queue: 'other', client: '' }).lanes!.leaders).toEqual([]);
  });
});

test('the picture has the workloads and the final state', () => {
  expect(drawPictureFile(RUNS.Stuck)).toMatch(/>till: confirmed \d+<.*>[^<]*at the end/i);
});

test('the copied answer is the first screen, with what was guessed or not tested, and the command', () => {
  const report = makeAdvisedRun().report!('npx watership run a.yaml');
  const { result } = report;
  const advice = { ...result.answer.do_this!, caveats: ['1 variation did not end.'] };
  const answer = { ...result.answer, assumed: ['the rate'], do_this: advice };
  expect(formatAnswer({ ...report, result: { ...result, answer } })).toMatch(
    /^LOST .*shop: confirmed.*\nWhy\n.*\nDo this\n.*\nCaveats\n +Assumed: The rate.*1 variation.*run a\.yaml$/s,
  );
});

test('each step has its gain and its cost, and in the playground a button that tries it', () => {
  const report = makeAdvisedRun().report!('');
  const [written, played] = [
    renderExplanation(report),
    renderPlayedReasons({ report, isChanged: false, isTried: true }),
  ].map(({ text }) => text.split('is-step').slice(1));
  for (const step of [...written!, ...played!])
    expect(step).toMatch(/"gain:"[^]*loses 20 → 0 messages[^]*"cost:"[^]*waits 5(\.0)?\ss → 30\ss/);
  const listTrials = (steps: readonly string[]) =>
    steps.map((step) => /data-set="[^"]*(step=\d)/.exec(step)?.[1]);
  expect(listTrials(written!)).toEqual([undefined, undefined]);
  expect(listTrials(played!)).toEqual(['step=1', 'step=2']);
});

test('no outage makes no claim about single clients', () => {
  expect(listRunFigures(simulateReport({})).find(({ name }) => name === 'outage')!.note).toBe('');
});
