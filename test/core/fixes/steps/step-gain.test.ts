import { expect, test } from 'vitest';
import type { Scorecard } from '../../../../sim/core/analysis/result/measured-run.ts';
import { simulate } from '../../../../sim/core/engine/simulate.ts';
import { movesMessages } from '../../../../sim/core/fixes/measures/moved-messages.ts';
import { findClearGain, findStepGain } from '../../../../sim/core/fixes/acceptance/step-gain.ts';
import { loadText } from '../../../../sim/core/scenario/load.ts';
import { createRuns } from '../../analysis/verdict/scorecard/create-runs.ts';

const { result } = simulate(loadText('a.yaml', 'name: a\nnodes: [mq]\n')[0]!);
const create = (fields: Partial<Scorecard>) => ({ ...result, scorecard: createRuns(fields)[0]! });
const wait = (seconds: number) => ({ outage: { seconds, end: 'recovered' } }) as const;

test.each<[Partial<Scorecard>, Partial<Scorecard>, string | null, string | null]>([
  [{ lost: 40 }, {}, 'lost', 'lost'],
  [{ lost: 40 }, { lost: 30 }, 'lost', null],
  [{ lost: 40 }, { unconfirmed: 40 }, null, null],
  [{ duplicates: 9 }, {}, 'duplicates', null],
  [{ duplicates: 1 }, {}, null, null],
  [wait(80), wait(10), 'outage', 'outage'],
  [wait(12), wait(2), 'outage', null],
  [wait(80), { stuck: 1 }, null, null],
])('from %j to %j, a step gains %s in the own run and %s in another', (before, after, own, other) => {
  expect([findStepGain, findClearGain].map((find) => find(create(before), create(after)))).toEqual([
    own,
    other,
  ]);
});

test('messages only move if about as many fail afterwards', () => {
  expect([40, 4].map((refused) => movesMessages(create({ dropped: 40 }), create({ refused })))).toEqual([
    true,
    false,
  ]);
});
