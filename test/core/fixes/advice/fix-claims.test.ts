// A claim states only what its runs show.
import { expect, test } from 'vitest';
import type { Scorecard } from '../../../../sim/core/analysis/verdict/scorecard/scorecard.ts';
import { describeWayOut } from '../../../../sim/core/analysis/verdict/impacts/unavoidable-hazards.ts';
import {
  claimChecked,
  claimRemains,
  claimStill,
  type FixedRun,
} from '../../../../sim/core/fixes/advice/fix-claims.ts';
import { createRuns } from '../../analysis/verdict/scorecard/create-runs.ts';

type Metrics = Partial<Scorecard>;

const wait = (seconds: number): Metrics => ({ outage: { seconds, end: 'recovered' } });
const endless = (seconds: number): Metrics => ({ outage: { seconds, end: 'never' } });
const split: Metrics = { ends: ['partitioned'] };
const score = (metrics: Metrics): Scorecard => createRuns(metrics)[0]!;

const fix = (...runs: readonly Metrics[]): FixedRun[] =>
  runs.map((metrics, seed) => ({
    seed,
    command: `run ${seed}`,
    subject: 'a crash',
    traffic: 'own',
    scorecard: score(metrics),
  }));

test('Checked counts only the runs that hold', () => {
  const claim = claimChecked(fix({}, { lost: 2 }, {}), score({}), 'lost')!;
  expect(claim.runs.map(({ seed }) => seed)).toEqual([0, 2]);
  expect(claim.text).toContain('2 of 3');
});

test('Remains is the most serious thing, unless the table has it', () => {
  const runs = fix(wait(90), { stuck: 7 }, split);
  expect(claimRemains(runs, score({}), [])).toMatchObject({
    measure: 'stuck',
    value: 7,
    runs: [{ seed: 1 }],
  });
  expect(claimRemains(runs, score({ stuck: 5 }), [])).toBeNull();
});

test('Remains names the way out of a hazard, also of one that the table shows', () => {
  const run = { ...fix(split)[0]!, waysOut: { ends: 'Restart.' } };
  expect(claimRemains([run], score({}), [])!.text).toMatch(/partitioned\. Restart\.$/);
  expect(claimStill(run, 'ends')).toMatchObject({
    measure: 'ends',
    text: expect.stringMatching(/Restart\.$/),
  });
});

test.each([
  ['3.13', 'RabbitMQ 4.2'],
  ['4.1.2', 'RabbitMQ 4.2'],
  ['4.2', 'khepri_db'],
])('the way out of a split-brain on %s is %s', (rabbitmq, way) => {
  expect(describeWayOut('mnesia_split_brain', rabbitmq)).toContain(way);
});

test('Remains repeats no figure, and gives an endless outage none', () => {
  expect(claimRemains(fix({ lost: 7 }), score({}), [score({ lost: 7 })])!.text).not.toMatch(/\d/);
  expect(claimRemains(fix(endless(60)), score(wait(1)), [])).toMatchObject({
    value: null,
    text: expect.not.stringMatching(/\d/),
  });
});
