// A grid names its columns as every other table does.
import { expect, test } from 'vitest';
import { renderTerminal } from '../../../sim/output/document/terminal/render-terminal.ts';
import { describeGrid } from '../../../sim/commands/survival/document.ts';
import { createRuns } from '../../analysis/scorecard/create-runs.ts';
import { mergeScorecards, type Scorecard } from '../../../sim/analysis/scorecard/scorecard.ts';

function createCells(damage: Partial<Scorecard>) {
  return createRuns(damage, {}).map((scorecard, index) => ({
    kind: 'kill' as const,
    node: `mq${index + 1}`,
    state: 'passed' as const,
    scorecard: mergeScorecards([scorecard]),
    failedColumns: [],
    lacksFailover: false,
    acceptedColumns: [],
    acceptedHazards: [],
    seeds: { failed: 0, tried: 1 },
  }));
}

test.each([
  [{ refused: 3, refusals: ['never sent'] }, ['outage', 'never sent', 'duplicates']],
  [{ refused: 3, refusals: ['nacked'] }, ['outage', 'nacked', 'duplicates']],
  [{}, ['outage', 'duplicates']],
] as const)('a cell with %j gets the columns %j', (damage, columns) => {
  const cells = createCells(damage);
  const [heading = ''] = renderTerminal(describeGrid(cells, 1)).trim().split('\n');
  expect(heading.split(/ {2,}/)).toEqual(['Fault', 'mq1', 'mq2', ...columns]);
});

test('a grid says if its figures are those of several seeds', () => {
  const render = (seeds: number): string => renderTerminal(describeGrid(createCells({}), seeds));
  expect(render(3)).toContain('Each figure is the worst of 3 seeds.');
  expect(render(1)).not.toContain('worst');
});
