import { expect, test, vi } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { arrangeWhy } from '../../../sim/output/words/why-blocks.ts';
import { SurvivalGrid } from '../../../sim/commands/survival/grid.ts';
import type { CellFailure } from '../../../sim/commands/survival/judge-cell.ts';
import { simulate } from '../../simulation.ts';
import { describeRun, dropReport } from '../../../sim/output/describe-run.ts';
import { findCellFocus } from '../../../sim/commands/survival/cell-focus.ts';
import { SurvivalCheck } from '../../../sim/commands/survival/survival-check.ts';
import { planChecks } from '../../../sim/runner/plan.ts';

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
const KILL = 'chaos: [{ at: 5s, kill: oak, for: 5s }]\n';

test('"Why" of a cell opens with the problem that failed it, and a worse one keeps its own cause', () => {
  const added = new SurvivalGrid(parse(`${MILL}expect: { survives: any_node }`)[0]!).findFault('kill:oak');
  const run = simulate(parse(`${MILL}${KILL}`)[0]!);
  const failure = findCellFocus(added, { column: 'refused', scorecard: run.result.scorecard } as CellFailure);
  const { blocks } = arrangeWhy(describeRun(run, { cell: { failure } }).result.answer, 5, true);
  const [lead, next] = blocks.map(({ problems, lines }) => ({
    keys: problems.map(({ key }) => key),
    text: lines.map(({ text }) => text).join(' '),
  }));
  expect(lead).toEqual({ keys: ['nacked:plane'], text: expect.stringMatching(/"planks" .* nacked/) });
  expect(next).toEqual({ keys: ['lost:kiln'], text: expect.stringContaining('"logs"') });
});

test('the causes of failures depend neither on the focus nor on how often a run is described', () => {
  const added = new SurvivalGrid(parse(`${MILL}expect: { survives: any_node }`)[0]!).findFault('kill:oak');
  const run = simulate(parse(`${MILL}${KILL}expect: { lost: 0, refused: 0 }`)[0]!);
  const failure = findCellFocus(added, { column: 'refused', scorecard: run.result.scorecard } as CellFailure);
  const focused = describeRun(run, { cell: { failure } });
  expect(run.result.failures.map(({ cause }) => cause !== undefined)).toEqual([false, true]);
  expect(focused.result.answer.why).not.toBe(run.result.answer.why);
  expect(focused.result.failures).toEqual(run.result.failures);
  expect(describeRun(focused).result).toEqual(focused.result);
  expect(describeRun(focused, { cell: {} }).result).toEqual(run.result);
});

test('the run that a check keeps of a failed cell has the same answer when it is described again', () => {
  const scenario = parse(`${MILL}expect: { survives: any_node, lost: { max: 1000 }, refused: 0 }`)[0]!;
  const check = new SurvivalCheck(
    planChecks([{ file: 'mill.yaml', scenarios: [scenario] }], { seed: null, seeds: 1 })[0]!,
  );
  const cell = check.cells.find(({ added }) => added.kind === 'kill' && added.node === 'oak')!;
  // The run leads with its loss, and the cell fails on its nacks.
  const run = simulate(parse(`${MILL}${KILL}`)[0]!);
  const nacked = simulate(parse(`${MILL}${KILL}expect: { lost: { max: 1000 }, refused: 0 }`)[0]!);
  const judged = check.judge(cell, nacked);
  vi.spyOn(check, 'judge').mockReturnValue(judged);
  check.add(cell, run);
  const kept = check.shown!.run;
  expect(kept.result.answer.sentence).not.toBe(run.result.answer.sentence);
  expect(describeRun(kept, { gridAdvice: undefined }).result.answer).toEqual(kept.result.answer);
});

test('a report that was dropped does not return with the next description', () => {
  const run = simulate(parse(MILL)[0]!, { forReport: true });
  expect(describeRun(run).report).not.toBeNull();
  expect(describeRun(dropReport(run)).report).toBeNull();
});
