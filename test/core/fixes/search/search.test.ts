// The loop, on tables of invented results.
import { expect, test } from 'vitest';
import { type DamageSizes, type GoalMeasure, NO_DAMAGE } from '../../../../sim/core/fixes/search/compare.ts';
import type { FixCandidate } from '../../../../sim/core/fixes/search/search-terms.ts';
import { search } from '../../../../sim/core/fixes/search/search.ts';
import type { Steps } from '../../../../sim/core/fixes/trials/trials.ts';

/** By the letters of a plan: its damage in the user's run, and in another if that differs. Null cannot be run. */
type Results = Readonly<Record<string, readonly (Partial<DamageSizes> | null)[]>>;

function* give<Value>(value: Value): Steps<Value> {
  yield* [];
  return value;
}

function offer(moves: string, traits: Partial<FixCandidate<string>> = {}): FixCandidate<string> {
  return { moves: moves.split(''), disruption: 'setting', ...traits };
}

/** A plan that the table lacks changes nothing. A step that is not needed is in parentheses. */
function solve(
  results: Results,
  measures: readonly GoalMeasure[],
  candidates: readonly FixCandidate<string>[],
  { vetoed = '', runsMax = Infinity } = {},
) {
  const runs = new Set<string>();
  const { value } = search<number, string>(
    {
      own: 0,
      measure(plan, each) {
        const name = plan.toSorted().join('');
        const row = results[name] ?? results['']!;
        const sizes = row[Math.min(each, row.length - 1)];
        runs.add(`${name}:${each}`);
        return give(sizes ? { ...NO_DAMAGE, ...sizes } : null);
      },
      isVetoed: (_, added) => give(added.includes(vetoed)),
    },
    measures.map((measure) => ({ measure, cases: [0, 1], isTolerated: (size) => size === 0 })),
    (plan) => give(candidates.filter(({ moves }) => !plan.includes(moves[0]!))),
    {
      get isExhausted() {
        return runs.size >= runsMax;
      },
    },
  ).next();
  if (!('steps' in value)) throw new Error('a table needs no runs');
  const steps = value.steps.map(({ moves, isNeeded }) => (isNeeded ? moves.join('') : `(${moves.join('')})`));
  return { steps, untested: value.untested, runs: [...runs] };
}

const LOSS = { '': [{ lost: 70 }] };
const MIGRATION = offer('m', { disruption: 'migration' });

test('the least disruptive cure is taken, and nothing else is run', () => {
  const { steps, runs } = solve({ ...LOSS, a: [{}], m: [{}] }, ['lost'], [MIGRATION, offer('a')]);
  expect({ steps, runs }).toEqual({ steps: ['a'], runs: [':0', 'a:0', 'a:1'] });
});

test('what the cause cites comes before a milder change', () => {
  const cited = offer('c', { disruption: 'client_code', isCited: true });
  expect(solve({ ...LOSS, a: [{}], c: [{}] }, ['lost'], [offer('a'), cited]).steps).toEqual(['c']);
});

test.each<[string, Results[string]]>([
  ['fails in another case', [{}, { lost: 40 }]],
  ['leaves the messages stuck instead', [{ stuck: 70 }]],
  ['only lessens the damage', [{ lost: 5 }]],
  ['cannot be run', [null]],
])('a setting that %s gives way to a migration', (_, a) => {
  expect(solve({ ...LOSS, a, m: [{}] }, ['lost'], [offer('a'), MIGRATION]).steps).toEqual(['m']);
});

test('a vetoed cure is not taken', () => {
  expect(solve({ ...LOSS, a: [{}] }, ['lost'], [offer('a')], { vetoed: 'a' }).steps).toEqual([]);
});

test.each([[[{ lost: 1 }, {}]], [[{}, { lost: 1 }]]])('no step brings more serious damage: %j', (a) => {
  expect(solve({ '': [{ outage: 60 }], a }, ['outage'], [offer('a')]).steps).toEqual([]);
});

test('a damage that nothing cures blocks no other cure', () => {
  const results = { '': [{ outage: 40, duplicates: 14 }], a: [{ outage: 40 }] };
  expect(solve(results, ['outage', 'duplicates'], [offer('a')]).steps).toEqual(['a']);
});

test('two causes get two steps, the larger first', () => {
  const results = { ...LOSS, a: [{ lost: 50 }], b: [{ lost: 20 }], ab: [{}] };
  expect(solve(results, ['lost'], [offer('a'), offer('b')]).steps).toEqual(['b', 'a']);
});

test.each([
  [30, 16, []],
  [30, 15, ['a']],
  [60, 41, []],
  [60, 40, ['a']],
])('a wait that stays has to halve, or to shrink by 20 s: from %d to %d s', (before, outage, steps) => {
  expect(solve({ '': [{ outage: before }], a: [{ outage }] }, ['outage'], [offer('a')]).steps).toEqual(steps);
});

test('what a step brings about is cured too', () => {
  const results = { '': [{ outage: 60 }], a: [{ duplicates: 20 }], ab: [{}] };
  expect(solve(results, ['duplicates', 'outage'], [offer('a'), offer('b')]).steps).toEqual(['a', 'b']);
});

test.each([
  [false, '(a)'],
  [true, 'a'],
])('a later step makes an earlier one needless, unless that is essential: %s', (isEssential, first) => {
  const results = { '': [{ outage: 36, duplicates: 61 }], a: [{ outage: 36 }], am: [{}], m: [{}] };
  expect(solve(results, ['duplicates', 'outage'], [offer('a', { isEssential }), MIGRATION]).steps).toEqual([
    first,
    'm',
  ]);
});

test('a bundle keeps what any case needs, and nothing else', () => {
  const results = { ...LOSS, abc: [{}], bc: [{}], c: [{}, { lost: 9 }] };
  expect(solve(results, ['lost'], [offer('abc')]).steps).toEqual(['bc']);
});

test('a value is the mildest that holds in every case, even without its headroom', () => {
  const milder = ['ax', 'by', 'cz'].map(([move, tight]) => ({ moves: [move!], tight: [tight!] }));
  const results = { ...LOSS, d: [{}], c: [{}], z: [{}], b: [{}], y: [{}, { lost: 3 }] };
  expect(solve(results, ['lost'], [offer('d', { milder })]).steps).toEqual(['c']);
});

test('the first candidate beyond the budget is named', () => {
  const found = solve({ ...LOSS, m: [{}] }, ['lost'], [offer('a'), MIGRATION], { runsMax: 2 });
  expect(found).toMatchObject({ steps: [], untested: ['m'] });
});

test.each([
  [{}, 'ab'],
  [{ m: [{}] }, 'm'],
])('a correction is paired with what it uncovers, unless something else helps: %j', (more, step) => {
  const correction = offer('a', { listSequels: () => give([offer('ab')]) });
  expect(solve({ ...LOSS, ab: [{}], ...more }, ['lost'], [correction, MIGRATION]).steps).toEqual([step]);
});

test('a gain in another damage is no answer', () => {
  const results = { '': [{ outage: 60, duplicates: 40 }], a: [{ outage: 60 }] };
  expect(solve(results, ['outage'], [offer('a')]).steps).toEqual([]);
});

test('saving most messages comes before setting all of them aside', () => {
  const results = { ...LOSS, a: [{ parked: 70 }], b: [{ lost: 4 }] };
  expect(solve(results, ['lost'], [offer('a'), offer('b')]).steps).toEqual(['b']);
});

test.each([
  [9, ['a']],
  [10, []],
])('refused messages are only worth a short wait: %d s', (outage, steps) => {
  expect(solve({ '': [{ refused: 8 }], a: [{ outage }] }, ['refused'], [offer('a')]).steps).toEqual(steps);
});
