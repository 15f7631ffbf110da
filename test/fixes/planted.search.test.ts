// A small sample of `npm run bench -- planted`: the advice names the planted mistake, and undoes its damage.
import { expect, test } from 'vitest';
import { drawCase } from '../../bench/planted/cases.ts';
import { scoreAnswer } from '../../bench/planted/score.ts';
import { FAMILIES } from '../../bench/planted/setups.ts';
import { addRemedies } from '../../sim/commands/with-remedies.ts';

test('of one planted case from each family, at most one gets wrong advice, and none gets harmful advice', () => {
  const scores = FAMILIES.map((_, number) => {
    const planted = drawCase(1, number);
    return scoreAnswer(planted, addRemedies(planted.scenario, planted.run).result.answer);
  });
  expect(scores.filter(({ isWorse }) => isWorse)).toEqual([]);
  expect(scores.filter(({ isRight }) => !isRight).length).toBeLessThanOrEqual(1);
});

test('a fix that recovers the damage does not score unless the answer names a planted setting', () => {
  const planted = drawCase(1, 0);
  const { answer } = addRemedies(planted.scenario, planted.run).result;
  const other = { ...planted, planted: [{ path: 'config.channel_max', value: 1 }] };
  expect([planted, other].map((each) => scoreAnswer(each, answer).isRight)).toEqual([true, false]);
});

test('an answer without a tested fix does not score', () => {
  const planted = drawCase(1, 0);
  expect(scoreAnswer(planted, planted.run.result.answer)).toMatchObject({ isRight: false, recovered: 0 });
});
