import { expect, test } from 'vitest';
import type { Scorecard } from '../../../sim/analysis/result/measured-run.ts';
import { movesMessages } from '../../../sim/fixes/measures/moved-messages.ts';
import { loadText, simulate } from '../../simulation.ts';
import { createRuns } from '../../analysis/scorecard/create-runs.ts';

const { result } = simulate(loadText('a.yaml', 'name: a\nnodes: [mq]\n')[0]!);
const create = (fields: Partial<Scorecard>) => ({ ...result, scorecard: createRuns(fields)[0]! });

test('messages only move if about as many fail afterwards', () => {
  expect([40, 4].map((refused) => movesMessages(create({ dropped: 40 }), create({ refused })))).toEqual([
    true,
    false,
  ]);
});
