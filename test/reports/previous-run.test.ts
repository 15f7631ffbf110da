/** The playground's row of the previous run stays inside its lanes, whatever the present run has. */
import { expect, test } from 'vitest';
import { buildChartData } from '../../reports/views/chart-data.ts';
import { buildBeforeRow } from '../../reports/views/message-rows.ts';
import { frameWholeRun } from '../../reports/views/scene.ts';
import { loadText, simulate } from '../simulation.ts';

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
  const boxes = [...chart.text.matchAll(/d="M[^,]+,([^H]+)H[^V]+V([^H]+)H/g)];
  const edgesPx = boxes.flatMap(([, top, bottom]) => [Number(top), Number(bottom)]);
  expect(edgesPx.filter((edgePx) => !(edgePx >= 0 && edgePx <= heightPx))).toEqual([]);
  expect(boxes).toHaveLength(1);
});
