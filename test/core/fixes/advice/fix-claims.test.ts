// A claim states only what its runs show.
import { expect, test } from 'vitest';
import type { ClaimedMeasure } from '../../../../sim/core/analysis/result/claim.ts';
import type { Scorecard } from '../../../../sim/core/analysis/verdict/scorecard/scorecard.ts';
import { describeWayOut } from '../../../../sim/core/analysis/verdict/impacts/unavoidable-hazards.ts';
import {
  claimChecked,
  claimFewDuplicates,
  claimRemainder,
  findGravest,
  type FixedRun,
  keepWorst,
  listUnshown,
} from '../../../../sim/core/fixes/advice/fix-claims.ts';
import { countColumns } from '../../../../sim/core/analysis/result/scorecard-columns.ts';
import type { ServiceNode } from '../../../../sim/core/analysis/result/services.ts';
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

const unprocessed = countColumns.filter((column) => column !== 'duplicates');

test.each(unprocessed)('messages that end up in "%s" escape neither Checked nor Remains', (column) => {
  const runs = fix({}, { [column]: 3 }, { [column]: 40 });
  const others = (['lost', 'refused', 'duplicates', 'outage', 'ends'] as const).filter(
    (each) => each !== column,
  );
  for (const claim of [
    ...others.map((each) => claimChecked(runs, score({}), each)),
    claimFewDuplicates(runs),
  ])
    expect(claim!.text).toMatch(/, but 2 of them left (?:other )?messages unprocessed\.$/);
  expect(claimChecked(runs, score({}), column)!.text).toBe(
    '1 of 3 other runs of the fix left no message unprocessed.',
  );
  expect(keepWorst(listUnshown(runs, score({})))).toEqual([{ run: runs[2], measure: column }]);
});

test('a count of the table is only repeated if another run clearly exceeds it', () => {
  const runs = fix({ parked: 20 }, { parked: 21 }, { parked: 90 });
  expect(listUnshown(runs, score({ parked: 20 }))).toEqual([{ run: runs[2], measure: 'parked' }]);
});

test.each<[ClaimedMeasure, Metrics[], number]>([
  ['outage', [wait(28), wait(133), wait(29)], 1],
  ['outage', [wait(133), endless(20)], 1],
  ['ends', [split, { ends: ['cluster_down'] }, { ends: ['node_down'] }], 1],
  ['lost', [{ lost: 9 }, { lost: 9 }, { lost: 2, stuck: 50 }], 0],
])('Remains quotes the worst run for %s', (measure, metrics, seed) => {
  expect(keepWorst(fix(...metrics).map((run) => ({ run, measure })))).toMatchObject([{ run: { seed } }]);
});

test('the most serious thing is found, unless the table has it', () => {
  const runs = fix(wait(90), { stuck: 7 }, split);
  expect(findGravest(runs, score({}))).toEqual({ measure: 'stuck', run: runs[1] });
  expect(findGravest(runs, score({ stuck: 5 }))).toBeUndefined();
});

test.each<[ClaimedMeasure, Metrics, Metrics | undefined, string]>([
  ['lost', { lost: 7 }, { lost: 7 }, 'A crash can still lose 7 messages.'],
  ['lost', { lost: 7 }, undefined, 'A crash can lose 7 messages.'],
  [
    'lost',
    { lost: 70 },
    { lost: 7 },
    'With this change, a crash can lose 70 messages. The same run without it has 7.',
  ],
  ['unconfirmed', { unconfirmed: 7 }, { lost: 9 }, 'A crash can still leave 7 messages unconfirmed.'],
  [
    'ends',
    split,
    {},
    'With this change, a crash can leave the cluster partitioned. The same run without it does not.',
  ],
  [
    'outage',
    wait(90),
    wait(5),
    'With this change, a crash can make clients wait 90 s. The same run without it has an outage of 5 s.',
  ],
  ['outage', endless(60), endless(9), 'A crash can still cause an outage that never ends.'],
])(
  'only damage that the run without the change has can still happen: %s, %j, %j',
  (measure, fixed, written, text) => {
    const claim = claimRemainder({ run: fix(fixed)[0]!, measure }, written && score(written));
    expect([claim.text, claim.is_trade_off ?? false]).toEqual([text, text.startsWith('With')]);
  },
);

test('Remains names the way out of a hazard', () => {
  const run = { ...fix(split)[0]!, waysOut: { ends: 'Restart.' } };
  expect(claimRemainder({ run, measure: 'ends' }, score(split))).toMatchObject({
    way_out: 'Restart.',
    text: expect.stringMatching(/partitioned\. Restart\.$/),
  });
});

test('in a system, Remains names who is hit, beginning where the damage began', () => {
  const createNode = (name: string, fields: object) =>
    ({ name, kind: 'subscriber', own: [], inherited: [], wait: null, ...fields }) as unknown as ServiceNode;
  const nodes = [
    createNode('mail', { inherited: [{ outcome: 'lost', count: 7, origin: 'stock' }] }),
    createNode('stock', {
      own: [{ outcome: 'lost', count: 7 }],
      wait: { from: 5, until: 9, end: 'recovered' },
    }),
    createNode('audit', {
      own: [{ outcome: 'parked', count: 9 }],
      wait: { from: 5, until: 45, end: 'recovered' },
    }),
  ];
  const claim = (measure: ClaimedMeasure, some = nodes): string => {
    const run = {
      ...fix({ lost: 7, ...wait(40) })[0]!,
      services: { bin_seconds: 1, nodes: some, queues: [] },
    };
    return claimRemainder({ run, measure }, run.scorecard).text;
  };
  expect(claim('lost')).toBe('A crash can still lose 7 messages, affecting "stock" and "mail".');
  expect(claim('outage')).toBe('A crash can still make "audit" wait 40 s.');
  expect(claim('lost', nodes.slice(1, 2))).toBe('A crash can still lose 7 messages.');
});

test.each([
  ['3.13', 'RabbitMQ 4.2'],
  ['4.1.2', 'RabbitMQ 4.2'],
  ['4.2', 'khepri_db'],
])('the way out of a split-brain on %s is %s', (rabbitmq, way) => {
  expect(describeWayOut('mnesia_split_brain', rabbitmq)).toContain(way);
});
