// The page of a sweep: its charts, the descriptions beside them, and equal pages for equal reports.
import { buildSweepAnswer } from '../../sim/output/comparison/answer-of-sweep.ts';
import { describe, expect, test } from 'vitest';
import { NARROW } from '../../reports/sweep/chart-style.ts';
import { chartDowntime } from '../../reports/sweep/downtime.ts';
import { drawSvg } from '../../reports/sweep/vega.ts';
import { chartSeedCloud } from '../../reports/sweep/seed-cloud.ts';
import { pickExamples } from '../../reports/sweep/examples.ts';
import { chartHeatMap } from '../../reports/sweep/heat-map.ts';
import { formatCellLabel, formatPercent, seconds } from '../../reports/sweep/label.ts';
import { chartSpreads } from '../../reports/sweep/spreads.ts';
import { renderSweep } from './pages.ts';
import { sampleSweep } from './sweep-sample.ts';
import { readHeadlineName } from '../../sim/output/words/headline-kinds.ts';

const report = sampleSweep();

describe('the page of a sweep', () => {
  test('the page of a sweep is the same for the same sweep, has no script and loads nothing', async () => {
    const page = await renderSweep(report);
    expect(await renderSweep(sampleSweep())).toBe(page);
    expect(page).toContain('default-src &#39;none&#39;');
    expect(page).not.toMatch(/<script|https?:\/\/(?!www\.w3\.org)/);
  });

  test('each chart of a sweep has a description and a table of its data', async () => {
    const page = await renderSweep(report);
    const charts = page.match(/<figure class="sweep-chart">/g) ?? [];
    expect(charts.length).toBe(5);
    expect(page.match(/Show data/g)).toHaveLength(charts.length);
    // Each chart and the map are drawn twice, for wide and for narrow screens.
    expect(page.match(/role="img" aria-label="[^"]{20,}"/g)).toHaveLength(2 * (charts.length + 1));
  });

  test('the page of a sweep shows the worst runs with their commands', async () => {
    const page = await renderSweep(report);
    expect(page).toContain('npx watership run strategies.yaml --seed 7');
    expect(page).toContain('1300 messages lost, confirmed');
  });

  test('the page of a sweep begins with the best configuration, and the figures that decided', async () => {
    const page = await renderSweep(report);
    expect(page).toMatch(/<h1>\s*Use pause_minority, net_ticktime 8\.\s*<\/h1>/);
    expect(page).toMatch(
      /id="recommended"[^]*?pause_minority, net_ticktime 8 \(nothing lost, outage 13\ss\) beats \d\. autoheal, net_ticktime 8 \(1,300 lost\)\./,
    );
    expect(page).toContain('(line 9) was not met across the seeds with ');
  });

  test('the picture of a sweep draws the worst seed of each configuration, or of the best and the worst ones', () => {
    expect(pickExamples(report).toSorted((a, b) => a.cell - b.cell)).toEqual(
      report.cells.map(({ worstRun }, cell) => ({ cell, seed: worstRun!.seed })),
    );
    const cells = [...report.cells, ...Array.from({ length: 30 }, () => report.cells[3]!)];
    const drawn = pickExamples({ ...report, cells }).map(({ cell }) => cell);
    expect(drawn).toHaveLength(4);
    expect(drawn).toEqual(expect.arrayContaining([report.worst[0]!.cell, report.recommendations[0]!.cell]));
  });

  test('the page of a single configuration recommends nothing', async () => {
    const { cells } = report;
    const problems = [
      ...Array.from({ length: 3 }, () => readHeadlineName('confirmed_lost')),
      ...Array.from({ length: 5 }, () => readHeadlineName('nothing_lost')),
    ];
    const [cell] = cells;
    const answer = buildSweepAnswer({
      cells: [cell!],
      recommendations: [],
      problems,
      worst: null,
    });
    const page = await renderSweep({ ...report, answer, recommendations: [], cells: [cell!], worst: [] });
    expect(page).toContain(`>${answer.sentence}</h1>`);
  });

  test('figures that never change are text on the page of a sweep, and the others are charts', () => {
    const { first, more, constant } = chartSpreads(report);
    expect(constant).toEqual(['published 2,000']);
    expect(first.map(({ heading }) => heading)).toEqual(['confirmed_lost', 'confirm_latency_p99']);
    expect(more.map(({ heading }) => heading)).toEqual(['confirm_latency_p50']);
  });

  test('each time in the distribution of a sweep has a unit', () => {
    const [cell] = report.cells;
    const latency = {
      ...cell!.figures[0]!,
      figure: 'end_to_end_latency_max',
      min: 13.991936,
      max: 13.991936,
    } as const;
    const { constant } = chartSpreads({ ...report, cells: [{ ...cell!, figures: [latency] }] });
    expect(constant).toEqual(['end_to_end_latency_max 14 s']);
  });

  test('the heat map of a sweep has a confidence interval for each share', () => {
    expect(chartHeatMap(report).table.text).toContain('3 seeds (37.5%, 13.7% to 69.4%)');
    expect(chartHeatMap(report).table.text).toContain('0 seeds (0%, 0% to 32.4%)');
  });

  test('the page of a sweep draws at most forty configurations, and its tables have all', async () => {
    const [cell] = report.cells;
    const many = Array.from({ length: 50 }, (_, nth) => ({ ...cell!, name: `n ${nth}`, values: { n: nth } }));
    const page = await renderSweep({ ...report, cells: many });
    expect(page).toContain('The first 40 of 50 configurations are shown.');
    expect(page).toContain('50. n 49');
  });
});

test('the seeds of a single configuration are charted if their downtime was measured', () => {
  const cells = report.cells.slice(0, 1);
  const seeds = [1, 2].map((seed) => ({ seed, gone: seed, withoutConfirm: seed }));
  expect(chartSeedCloud({ ...report, cells, seeds })?.heading).toBe('Loss versus outage, by seed');
  expect(chartSeedCloud({ ...report, cells, seeds: [] })).toBeNull();
  expect(chartSeedCloud({ ...report, seeds })).toBeNull();
});

test('an unknown share of lost messages is not shown as zero, whatever the name of its row', async () => {
  const cells = [{ ...report.cells[0]!, name: 'a\u2028b', goneShare: null }, report.cells[1]!];
  const figure = chartDowntime({ ...report, cells });
  expect(figure.description).toContain('b: not measured');
  expect((await drawSvg(figure.draw(NARROW)[0]!)).match(/>not measured</g)).toHaveLength(1);
});

test('shares and durations have short, comparable texts', () => {
  expect([0, 0.0004, 0.125, 0.9999, 1].map(formatPercent)).toEqual([
    '0%',
    '< 0.1%',
    '12.5%',
    '> 99.9%',
    '100%',
  ]);
  expect([null, 0, 0.0021, 12.345, 700].map(seconds)).toEqual(['–', '0 s', '2.1 ms', '12.3 s', '11.7 min']);
  expect(formatCellLabel(report.cells[3]!, 3)).toBe('4. autoheal, net_ticktime 60');
});
