// Promise: leaving out the runs of a configuration that cannot win does not change the recommendation.
import { expect, test } from 'vitest';
import { SetupDice } from '../../../bench/planted/dice.ts';
import { seriousColumns } from '../../../sim/analysis/scorecard/run-order.ts';
import { selectDrawnOnMap, selectOpen } from '../../../sim/analysis/sweep/contest.ts';
import { recommend } from '../../../sim/analysis/sweep/recommendation.ts';
import type { Exposure, SweepCell } from '../../../sim/analysis/sweep/sweep.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { readTraits } from '../../../sim/runs/read-traits.ts';
import { createCell, range } from '../../reports/sweep-sample.ts';

const TICKTIMES_S = [20, 60, 120];
const TRAITS = TICKTIMES_S.map((seconds) =>
  readTraits(parse(`name: x\nnodes: [a, b, c]\nnet_ticktime: ${seconds}s\n`)[0]!, undefined),
);

/** A configuration after the longest fault. */
function contend(strategy: string, ticktimeS: number, { lost = 0, stuck = 0, waitS = 0 } = {}): SweepCell {
  const amounts: Partial<Record<string, number>> = { lost, stuck };
  return createCell(
    `${strategy} ${ticktimeS}`,
    { lost, stuck, wait: range(waitS) },
    {
      ...TRAITS[TICKTIMES_S.indexOf(ticktimeS)],
      values: { strategy, ticktimeS },
      exposure: seriousColumns.map((column): Exposure => (amounts[column] ? 'always' : 'never')),
    },
  );
}

/** The same configuration once shorter faults have shown these problems. */
function loseRaces(cell: SweepCell, problems: readonly string[]): SweepCell {
  const exposure = cell.exposure!.map((known, nth) =>
    known === 'never' && problems.includes(seriousColumns[nth]!) ? 'sometimes' : known,
  );
  return { ...cell, exposure };
}

test('a certain loss and a short tick time that can only tie get no further runs', () => {
  const cells = [20, 60].flatMap((tick) => [contend('heal', tick, { lost: 9 }), contend('pause', tick)]);
  expect(selectOpen(cells)).toEqual([3]);
  expect(selectDrawnOnMap(cells)).toEqual([3, 2]);
});

test('a configuration that was behind gets its runs once the leader loses a race', () => {
  const cells = [contend('quick', 60), contend('slow', 60, { waitS: 90 })];
  expect(selectOpen(cells)).toEqual([0]);
  expect(selectOpen(cells.with(0, loseRaces(cells[0]!, ['lost'])))).toEqual([1]);
});

test('a longer tick time only wins once the default has run, since that may tie with it', () => {
  const cells = [contend('pause', 120), contend('pause', 60, { waitS: 90 })];
  expect([recommend(cells)[0]!.losers, selectOpen(cells)]).toEqual([[1], [0, 1]]);
});

test('a draw is only stated after all runs', () => {
  expect(selectOpen([contend('pause', 20), contend('pause', 60)])).toEqual([0, 1]);
});

test('in drawn matrices, the choice is that of all runs, and most configurations are spared theirs', () => {
  const differing: number[] = [];
  let [spared, all] = [0, 0];
  for (let nth = 0; nth < 40; nth++) {
    const dice = new SetupDice(`contest/${nth}`);
    const ticks = dice.shuffle([...TICKTIMES_S]).slice(0, 2);
    const known = ['a', 'b', 'c'].flatMap((strategy) => {
      const damage = { lost: dice.pick([0, 0, 200]), stuck: dice.pick([0, 0, 50]) };
      return ticks.map((tick) => contend(strategy, tick, { ...damage, waitS: dice.pick([0, 90]) + tick }));
    });
    const whole = known.map((cell) =>
      loseRaces(
        cell,
        ['lost', 'stuck'].filter(() => dice.chance(0.4)),
      ),
    );
    const run = new Set<number>();
    const findMissing = () => selectOpen(known).find((row) => !run.has(row));
    for (let row = findMissing(); row !== undefined; row = findMissing()) {
      known[row] = whole[row]!;
      run.add(row);
    }
    if (recommend(known)[0]!.cell !== recommend(whole)[0]!.cell) differing.push(nth);
    [spared, all] = [spared + known.length - run.size, all + known.length];
  }
  expect(differing).toEqual([]);
  expect(spared).toBeGreaterThan(all / 3);
});
