import { expect, test } from 'vitest';
import type { Scorecard } from '../../../sim/analysis/scorecard/scorecard.ts';
import { haveSameFigure } from '../../../sim/commands/test/same-figure.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { formatScorecardCell } from '../../../sim/output/scorecard/scorecard-table.ts';
import { simulate } from '../../simulation.ts';

const { scorecard: clean } = simulate(parse('name: idle\nrabbitmq: "4.2"\nnodes: [a]')[0]!).result;

const lengths = [
  0, 0.3, 0.96, 1, 1.04, 1.06, 9.94, 9.96, 10.4, 41.2, 41.4, 41.6, 599.4, 599.6, 629, 631, 4000,
];
const endings: readonly Scorecard['ends'][] = [
  [],
  ['partitioned'],
  ['partitioned', 'node_down'],
  ['node_down'],
];
const variants = {
  outage: lengths.flatMap((seconds) =>
    (['recovered', 'cut_short', 'never'] as const).map((end) => ({ outage: { seconds, end } })),
  ),
  lost: [{ lost: 1 }, { lost: 2 }, { lost: 2, isIncomplete: true }],
  ends: [...endings.map((ends) => ({ ends })), { isIncomplete: true }, { absentNodes: ['a'] }],
};

test.each(['outage', 'lost', 'ends'] as const)(
  '%s has moved exactly if a reader sees another figure',
  (column) => {
    const runs: readonly Scorecard[] = variants[column].map((each) => ({ ...clean, ...each }));
    const sets = [runs.map((run) => [run]), runs.map((run) => [run, clean])];
    const pairs = sets.flatMap((all) =>
      all.flatMap((before) => all.map((after) => [before, after] as const)),
    );
    const print = (side: readonly Scorecard[]): string => formatScorecardCell(side, column).text;
    expect(pairs.filter(([a, b]) => haveSameFigure(a, b, column) !== (print(a) === print(b)))).toEqual([]);
  },
);
