/** The playground's row of the previous run keeps its lanes and totals, whatever the present run and the zoom are. */
import { expect, test } from 'vitest';
import { buildChartData } from '../../reports/views/chart-data.ts';
import { buildBeforeRow } from '../../reports/views/message-rows.ts';
import { buildScene, frameWholeRun } from '../../reports/views/scene.ts';
import { loadText, simulate } from '../simulation.ts';

const BOX = /d="M[^,]+,([^H]+)H[^V]+V([^H]+)H/g;

function runWith(chaos: string) {
  const text = `name: previous
nodes: [a]
queues: [{ name: jobs }]
workloads:
  - { name: api, publish: { routing_key: jobs, rate: 50/s, stop: 8s, confirms: true } }
  - { name: worker, consume: { queue: jobs } }
chaos: [${chaos}]
`;
  return simulate(loadText('previous.yaml', text)[0]!, { seed: 1, forReport: true }).report!('');
}

test('stuck messages are one strip, also beside a run in which nothing went wrong', () => {
  const data = buildChartData(runWith(''), runWith('{ at: 2s, freeze_client: worker }'));
  const { chart, description, heightPx } = buildBeforeRow(frameWholeRun(data))!;
  expect(description).toMatch(/^Previous run: \d+ [^,]*stuck[^,]*$/);
  const boxes = [...chart.text.matchAll(BOX)];
  const edgesPx = boxes.flatMap(([, top, bottom]) => [Number(top), Number(bottom)]);
  expect(edgesPx.filter((edgePx) => !(edgePx >= 0 && edgePx <= heightPx))).toEqual([]);
  expect(boxes).toHaveLength(1);
});

test.each([
  ['stuck', '{ at: 2s, freeze_client: worker }', 4, 6, 1],
  ['stuck', '{ at: 2s, freeze_client: worker }', 0, 1, 0],
  ['never sent', '{ at: 3s, kill: a }, { at: 4s, start: a }', 0, 1, 0],
])(
  'the total "%s" after %s is of the whole run, also in a zoom from %d s to %d s',
  (kind, chaos, fromSeconds, toSeconds, boxCount) => {
    const data = buildChartData(runWith(''), runWith(chaos));
    const whole = buildBeforeRow(frameWholeRun(data))!;
    const zoomed = buildBeforeRow(buildScene(data, fromSeconds * 1e6, toSeconds * 1e6));
    expect(whole.description).toContain(kind);
    expect(zoomed?.description).toBe(whole.description);
    expect(zoomed?.gutter.text).toBe(whole.gutter.text);
    expect([...zoomed!.chart.text.matchAll(BOX)]).toHaveLength(boxCount);
  },
);
