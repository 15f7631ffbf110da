import { expect, test } from 'vitest';
import { tabulateSpread } from '../../../sim/output/comparison/sweep-table.ts';
import { simulateResult } from '../../language/one-run.ts';

test.each([
  [', for: 130s', 'best run', /^13\d s$/],
  ['', 'least damage', /^ongoing$/],
])('the mildest seed of a kill%s is the %s', (length, name, outage) => {
  const { scorecard } = simulateResult(`nodes: [oak]
queues: [{ name: jobs, backlog: 20 }]
workloads: [{ name: worker, consume: { queue: jobs, prefetch: 1, processing_time: 1s } }]
chaos: [{ at: 5s, kill: oak${length} }]`);
  const { rows, column_keys: keys } = tabulateSpread({ scorecards: [scorecard] });
  expect(rows[0]!.name).toBe(name);
  expect(rows[0]!.cells[keys!.indexOf('outage')]!.text).toMatch(outage);
});
