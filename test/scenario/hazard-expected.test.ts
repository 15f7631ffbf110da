// Promise: a file names its hazard, the cells of its matrix that show the hazard, and the number of affected
// messages. Contradictions are reported with their place.
import { describe, expect, test } from 'vitest';
import { loadText } from '../simulation.ts';
import { base, loaded, reported } from './a-file.ts';

const matrix = `matrix:
  cluster_partition_handling: [ignore, autoheal, pause_minority]
  net_ticktime: [60s, 8s]
`;

function here(cells: string): readonly boolean[] {
  const text = `${base}${matrix}expect: { hazard: { id: HAZ-8, cells: ${cells} } }\n`;
  return loadText('test.yaml', text).map((cell) => cell.expect?.hazard?.here === true);
}

describe('`cells` of an expected hazard', () => {
  test('a hazard is expected in all cells of the matrix with the named values', () => {
    expect(here('{ cluster_partition_handling: autoheal }')).toEqual([
      false,
      false,
      true,
      true,
      false,
      false,
    ]);
    expect(here('{ cluster_partition_handling: autoheal, net_ticktime: 8s }')).toEqual([
      false,
      false,
      false,
      true,
      false,
      false,
    ]);
  });

  test('a hazard can be expected in several groups of cells', () => {
    expect(here('[{ net_ticktime: 8s }, { cluster_partition_handling: ignore }]')).toEqual([
      true,
      true,
      false,
      true,
      false,
      true,
    ]);
  });

  test('a hazard without `cells` is expected in a scenario without a matrix', () => {
    expect(loaded(`${base}expect: { hazard: { id: HAZ-41 } }\n`).expect?.hazard?.here).toBe(true);
  });

  test('an expected hazard may name values that --set has removed from the matrix', () => {
    const text = `${base}${matrix}expect: { hazard: { id: HAZ-8, cells: { cluster_partition_handling: autoheal } } }\n`;
    const [scenario] = loadText('test.yaml', text, {
      overrides: [['matrix.cluster_partition_handling', '["ignore"]']],
    });
    expect(scenario?.expect?.hazard?.here).toBe(false);
  });
});

test('an expected hazard has its rules, its outcome and bounds for its messages', () => {
  const text = `${base}expect:
  hazard: { id: HAZ-3, rule: [MIR-18, MIR-23], outcome: lost, messages: { min: 3 }, confirmed: 3, sometimes: true }
`;
  expect(loaded(text).expect?.hazard).toEqual({
    id: 'HAZ-3',
    here: true,
    sometimes: true,
    cause: {
      hazard: 'HAZ-3',
      rules: ['MIR-18', 'MIR-23'],
      outcome: 'lost',
      messages: [{ comparison: '>=', than: 3 }],
      confirmed: [{ comparison: '=', than: 3 }],
      text: 'HAZ-3 by MIR-18 or MIR-23 lost messages >= 3 confirmed = 3',
      line: 6,
    },
    shows: null,
    rules: ['MIR-18', 'MIR-23'],
    line: 6,
  });
});

test('a hazard that affects no individual message is expected by `shows` and by its rule', () => {
  const text = `${base}expect:
  hazard: { id: HAZ-52, rule: PAR-8, shows: { at: [{ time: end, nodes: { rabbit1: paused } }] } }
`;
  const hazard = loaded(text).expect?.hazard;
  expect(hazard?.cause).toBeNull();
  expect(hazard?.rules).toEqual(['PAR-8']);
  expect(hazard?.shows?.at).toHaveLength(1);
});

test('`causes` may stand in `expect` and in `sometimes`', () => {
  const text = `${base}expect:
  causes: [{ hazard: HAZ-3, messages: "<= 5" }]
  sometimes: { causes: [{ hazard: unexplained, never: true }] }
`;
  const expected = loaded(text).expect;
  expect(expected?.causes?.[0]?.messages).toEqual([{ comparison: '<=', than: 5 }]);
  expect(expected?.sometimes?.causes?.[0]).toMatchObject({
    hazard: 'unexplained',
    messages: [{ comparison: '=', than: 0 }],
    text: 'unexplained never',
  });
});

test('an expectation without `hazard` and `causes` has no such fields', () => {
  const expected = loaded(`${base}expect: { messages: { published: 0 } }\n`).expect;
  expect(Object.keys(expected ?? {})).not.toContain('hazard');
  expect(Object.keys(expected ?? {})).not.toContain('causes');
});

const cases: readonly (readonly [promise: string, text: string, reported: readonly string[]])[] = [
  [
    'an unknown hazard',
    'expect: { hazard: { id: HAZ-333 } }\n',
    ['5:25 unknown hazard "HAZ-333" | did you mean HAZ-33, HAZ-3, HAZ-13?'],
  ],
  [
    'an unknown rule',
    'expect:\n  causes:\n    - { hazard: HAZ-3, rule: MIR18 }\n',
    ['7:30 unknown rule "MIR18" | did you mean MIR-8, MIR-18, MIR-1?'],
  ],
  [
    'never with a number',
    'expect:\n  causes:\n    - { hazard: HAZ-3, never: true, messages: 4 }\n',
    ['7:37 "never" and "count" cannot be used together'],
  ],
  [
    'a matrix without cells in the expectation',
    `${matrix}expect: { hazard: { id: HAZ-8 } }\n`,
    ['8:11 specify the matrix cells in which the hazard occurs | add cells: { PATH: VALUE }'],
  ],
  [
    'a path that the matrix does not have',
    `${matrix}expect: { hazard: { id: HAZ-8, cells: { net_ticktim: 8s } } }\n`,
    ['8:39 the matrix has no key "net_ticktim" | did you mean "net_ticktime"?'],
  ],
  [
    'a value that the matrix does not have',
    `${matrix}expect: { hazard: { id: HAZ-8, cells: { net_ticktime: 9s } } }\n`,
    ['8:39 the matrix has no cell with net_ticktime: "9s"'],
  ],
];

describe('errors in an expected hazard', () => {
  test.each(cases)(
    'an expected hazard or cause with this mistake gets an error at its place: %s',
    (_, text, expected) => {
      expect(reported(base + text)).toEqual(expected);
    },
  );
});

test.each([
  ['false', false, undefined],
  ['true', true, undefined],
  ['by_flag', false, true],
])('a consumer accepts dedupe: %s', (written, dedupe, skipsRedelivered) => {
  const [worker] = loaded(
    `${base}workloads: [{ name: w, consume: { queue: q, dedupe: ${written} } }]\n`,
  ).workloads;
  expect(worker).toMatchObject({ dedupe });
  expect(worker?.kind === 'consume' ? worker.skipsRedelivered : null).toBe(skipsRedelivered);
});
