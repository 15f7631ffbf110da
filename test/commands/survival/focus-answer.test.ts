import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { arrangeWhy } from '../../../sim/output/words/why-blocks.ts';
import { SurvivalGrid } from '../../../sim/commands/survival/grid.ts';
import type { CellFailure } from '../../../sim/commands/survival/judge-cell.ts';
import { simulate } from '../../simulation.ts';
import { describeRun } from '../../../sim/output/describe-run.ts';
import { findCellFocus } from '../../../sim/commands/survival/cell-focus.ts';

const MILL = `name: mill
rabbitmq: "3.13"
nodes: [oak, elm]
queues: [{ name: logs, declare_on: oak }, { name: planks, declare_on: oak }]
workloads:
  - { name: saw, publish: { routing_key: logs, via: elm, messages: 9, confirms: true, persistent: false } }
  - { name: kiln, consume: { queue: logs, via: elm, start: 20s } }
  - { name: plane, publish: { routing_key: planks, via: elm, rate: 2/s, stop: 20s, confirms: true } }
  - { name: yard, consume: { queue: planks, via: elm } }
`;

test('"Why" of a cell opens with the problem that failed it, and a worse one keeps its own cause', () => {
  const added = new SurvivalGrid(parse(`${MILL}expect: { survives: any_node }`)[0]!).findFault('kill:oak');
  const run = simulate(parse(`${MILL}chaos: [{ at: 5s, kill: oak, for: 5s }]`)[0]!);
  const failure = findCellFocus(added, { column: 'refused', scorecard: run.result.scorecard } as CellFailure);
  const { blocks } = arrangeWhy(describeRun(run, { cell: { failure } }).result.answer, 5, true);
  const [lead, next] = blocks.map(({ problems, lines }) => ({
    keys: problems.map(({ key }) => key),
    text: lines.map(({ text }) => text).join(' '),
  }));
  expect(lead).toEqual({ keys: ['nacked:plane'], text: expect.stringMatching(/"planks" .* nacked/) });
  expect(next).toEqual({ keys: ['lost:kiln'], text: expect.stringContaining('"logs"') });
});
