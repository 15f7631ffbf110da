/** Promise: the first screen of a report shows each origin of damage, and its captions hold at any zoom. */
import { expect, test } from 'vitest';
import { renderHtml } from '../../reports/page/render-html.ts';
import { describeInBrief } from '../../reports/sections/in-brief.ts';
import { listRunFigures } from '../../reports/sections/run-metrics.ts';
import { chooseOutcomeColour } from '../../reports/services/cards.ts';
import { layOutBands, NARROW } from '../../reports/sweep/chart-style.ts';
import { buildChartData } from '../../reports/views/chart-data.ts';
import { buildMessageViews } from '../../reports/views/message-rows.ts';
import { frameWholeRun } from '../../reports/views/scene.ts';
import { parse } from '../../sim/inputs/load.ts';
import { flatten } from '../../sim/output/document/blocks.ts';
import { simulate } from '../simulation.ts';
import { TWO_FAULTS } from './services.ts';

const report = simulate(parse(TWO_FAULTS)[0]!, { forReport: true }).report!('');

test('Cause has a line for each fault that destroyed messages', () => {
  const { text } = renderHtml(flatten(describeInBrief(report.result.answer)));
  expect(text.match(/(?<=<time>)[^<]+/g)).toEqual(['0:03', '0:24']);
  expect(text).toMatch(/dependency[^]*dropped[^]*lost power/);
});

test('dropped messages displace a figure that is zero, and have the colour of lost ones', () => {
  const figures = listRunFigures(report);
  expect(figures.map(({ name }) => name)).toEqual(['lost', 'dropped', 'duplicated', 'outage']);
  expect(figures[1]).toMatchObject({ value: String(report.result.scorecard.dropped), tone: 'lost' });
  expect(chooseOutcomeColour('dropped')).toBe('lost');
});

test('no key event blames confirms for a service that had nothing to publish', () => {
  const ofConfirms = report.story.map(({ sentence }) => sentence).filter((text) => /no confirms/.test(text));
  expect(ofConfirms).toEqual([expect.stringContaining('"desk"')]);
});

test('a zoom does not change when lost messages were published', () => {
  const whole = frameWholeRun(buildChartData(report));
  const published = whole.timelines.published.filter(({ kind }) => kind === 'lost');
  const readCaptions = (fromUs: number) =>
    JSON.stringify(buildMessageViews({ ...whole, fromUs, endUs: 26e6 })[0]!.chart).match(
      /published from [^<]+/g,
    );
  expect(readCaptions(15e6)).toHaveLength(1);
  expect(readCaptions(published[published.length >> 1]!.atUs)).toEqual(readCaptions(15e6));
});

test.each([NARROW, { widthPx: 604, isNarrow: false }])('a chart of width $widthPx cuts no name', (room) => {
  const names = ['best: pause_minority, net_ticktime 60s, workloads.billing.prefetch 100', 'x'.repeat(99)];
  const { labelExpr } = layOutBands(names, room).y.axis;
  const lines = JSON.parse(labelExpr.replace('[datum.value]', '')) as string[][];
  expect([lines[0]!.join(' '), lines[1]!.join('')]).toEqual(names);
  expect(Math.max(...lines.flat().map(({ length }) => length))).toBeLessThanOrEqual(48);
});
