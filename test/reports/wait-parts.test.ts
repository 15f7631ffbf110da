/** Promise: a page shows the parts of a wait as segments of its bar, and lists them in words. */
import { expect, test } from 'vitest';
import { renderExplanation } from '../../reports/sections/answer.ts';
import { buildChartData } from '../../reports/views/chart-data.ts';
import { buildWorkloadsView } from '../../reports/views/run-lanes.ts';
import { buildScene, frameWholeRun } from '../../reports/views/scene.ts';
import { makeDividedRun } from './divided-run.ts';

const report = makeDividedRun();
const data = buildChartData(report);
const listSegments = (scene = frameWholeRun(data)) =>
  buildWorkloadsView(scene, data.lanes!)!.spots!.filter(({ isPart }) => isPart);

test('the segments of a bar follow each other, each with its length, its end and its setting', () => {
  const [first, second, ...others] = listSegments();
  expect([first!.title, second!.title, others]).toEqual([
    '"mailer" waited 6 s until <oak> was back.',
    expect.stringMatching(/^"mailer" waited 1\d s until it reconnected \(reconnect: 24s, line 6\)\.$/),
    [],
  ]);
  expect(first!.rightPx).toBeCloseTo(second!.leftPx);
});

test('a zoomed chart has only the segments in sight', () => {
  const scene = buildScene(data, 15_000_000, 20_000_000);
  expect(listSegments(scene)).toMatchObject([{ leftPx: 0, rightPx: scene.plotPx }]);
});

test('Why lists each part, with a bar that begins where the last one ended', () => {
  const { text } = renderExplanation(report);
  expect(text).toContain('until &lt;oak&gt; was back');
  expect(text).toContain('until it reconnected (reconnect: 24s, line 6)');
  const { size } = report.result.answer.problems.find(({ key }) => key === 'wait:mailer')!;
  const end = Math.round(600 / size);
  expect(text.match(/--from:[^"]+/g)).toEqual([`--from:0%;--to:${end}%`, `--from:${end}%;--to:100%`]);
});
