// The wording of the gains and costs that are listed below a step of a fix.
import { expect, test } from 'vitest';
import type { StepEffect } from '../../../sim/analysis/result/advice-steps.ts';
import { problemKinds } from '../../../sim/analysis/result/problem-order.ts';
import { isBadEnding } from '../../../sim/analysis/result/problems.ts';
import { listChangeLines } from '../../../sim/output/words/change-lines.ts';
import { labelProblems, stateProblems } from '../../../sim/output/words/problem-words.ts';
import { AMQP_091_WORDS } from '../../../sim/output/words/vocabulary.ts';
import { createChange, createEffect } from '../document/create-steps.ts';

const list = (...effects: readonly StepEffect[]): readonly string[] =>
  listChangeLines(effects, AMQP_091_WORDS).map(
    ({ is_gain: isGain, text }) => `${isGain ? '+' : '-'} ${text}`,
  );

test('each kind of problem has sentences of its own, with its figures', () => {
  const all = problemKinds.flatMap((kind) => {
    const change = createChange(kind, 'till', 0, 77);
    const problem = { ...change, size: 77, substantial: true, causes: [], subjects: ['oak'] };
    const texts = [...list(createEffect([change])), ...stateProblems([problem])];
    const hasSize = !isBadEnding(kind) && kind !== 'incomplete' && kind !== 'shortage';
    expect(texts.map((text) => text.includes('77'))).toEqual([hasSize, hasSize]);
    return [...texts, labelProblems([change])];
  });
  expect(new Set(all).size).toBe(3 * problemKinds.length);
});

test('services share a line only if their figures are near each other', () => {
  const changes = [
    createChange('wait', 'a', 80, 11),
    createChange('wait', 'b', 78, 11),
    createChange('wait', 'c', 30, 2),
  ];
  expect(list(createEffect(changes))).toEqual([
    '+ "a" and "b" wait 78 to 80 s → 11 s',
    '+ "c" waits 30 s → 2 s',
  ]);
});

test('a range of lower bounds says so once', () => {
  const changes = [createChange('wait', 'a', 80, 11), createChange('wait', 'b', 78, 11)].map((change) => ({
    ...change,
    before: { ...change.before, end: 'cut_short' as const },
  }));
  expect(list(createEffect(changes))).toEqual(['+ "a" and "b" wait at least 78 to 80 s → 11 s']);
});

test('four lines keep every loss and cost', () => {
  const gains = (['stuck', 'parked', 'wait', 'nacked'] as const).map((kind) =>
    createChange(kind, 'a', 90, 0),
  );
  const own = createEffect([...gains, createChange('duplicates', 'a', 0, 50)]);
  const other = createEffect([createChange('dropped', 'b', 9, 0), createChange('lost', 'b', 1, 0)], {
    fault: 'a freeze',
  });
  expect(list(own, other)).toEqual([
    '+ "a" has 90 → 0 stuck messages',
    '- "a" has 0 → 50 duplicates',
    '+ "b" has 9 → 0 dropped messages',
    '+ "b" loses 1 → 0 messages',
  ]);
});

test('light traffic gives shares, and no counts', () => {
  const change = { ...createChange('lost', 'a', 37, 0), before: { size: 37, of: 120 } };
  expect(list(createEffect([change], { is_light: true }))).toEqual(['+ "a" loses 31 % → 0 messages']);
});

test('a wait without end has no length', () => {
  const endless = { size: 40, end: 'never' } as const;
  expect(list(createEffect([{ ...createChange('wait', 'a', 40, 11), before: endless }]))).toEqual([
    '+ "a" now recovers, after 11 s',
  ]);
  expect(list(createEffect([{ ...createChange('wait', 'a', 11, 40), after: endless }]))).toEqual([
    '- "a" no longer recovers',
  ]);
});
