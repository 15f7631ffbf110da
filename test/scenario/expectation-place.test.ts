// An annotation points at the failed expectation, even if a line has several expectations.
import { describe, expect, test } from 'vitest';
import { describeSeedChecks, describeCheck } from '../../sim/output/checks/describe-check.ts';
import { createRuns } from '../analysis/scorecard/create-runs.ts';
import { judge } from '../../sim/analysis/checks/expectations.ts';
import { ExpectationPlaces } from '../../sim/scenario/queries/expectation-place.ts';
import type { ObservedQueue } from '../../sim/world/records/observation.ts';
import { loadText } from '../simulation.ts';
import { NO_WORK } from '../analysis/facts/jobs/sample-work.ts';

const text = `name: places
nodes: [a, b]
queues: [{ name: q, durable: true }, { name: r, durable: true }]
workloads:
  - { name: shop, publish: { routing_key: q, via: a, rate: 1/s } }
  - { name: mill, publish: { routing_key: q, via: a, rate: 1/s } }
expect:
  messages: { published: 7, confirmed_lost: 0 }
  workloads: { shop: { confirmed: 8 }, mill: { confirmed: 9 } }
  at:
    - { time: end, nodes: { a: running, b: down }, queues: { q: absent, r: { state: down, master: a } } }
  timeline: [ { event: nodedown, node: a, peer: b }, { event: nodedown, node: b, peer: a } ]
  any_of:
    - messages: { confirmed: 1 }
    - messages: { confirmed: 2 }
  all_reached: true
  sometimes: { messages: { nacked: 1 } }
`;
const places = new ExpectationPlaces('places.yaml', text);

/** The word at this column of a line. */
function wordAt(line: number, column: number): string {
  return /^[\w{ :]*/.exec((text.split('\n')[line - 1] ?? '').slice(column - 1))?.[0] ?? '';
}

const [scenario] = loadText('places.yaml', text);
const judgement = judge(scenario!.expect, {
  work: NO_WORK,
  byPublisher: {},
  scorecard: createRuns({})[0]!,
  listSeries: () => ({ duplicates: [], lost: [], duplicated: [], redelivered: [], unconfirmed: [] }),
  durationUs: 60_000_000,
  messages: {},
  availability: {},
  byWorkload: new Map(),
  byQueue: new Map(),
  timeline: [],
  observations: [
    { timeUs: null, nodes: {}, members: {}, running: {}, queues: { r: quiet() }, seenBy: {}, clients: {} },
  ],
  causes: [],
  exercisedRules: [],
});

function quiet(): ObservedQueue {
  const depth = { messages_ready: 0, messages_unacknowledged: 0 };
  return { type: 'classic', state: 'running', master: 'b', mirrors: [], synchronised_mirrors: [], ...depth };
}

/** The columns that are given for the checks with these words. */
function findColumns(expected: string): readonly number[] {
  return [
    ...judgement.checked.map(describeCheck),
    ...describeSeedChecks(scenario!.expect, [judgement, judgement]),
  ]
    .filter((check) => check.expected === expected)
    .map(({ line, path }) => places.findColumn(line, path));
}

describe('the column of an expectation in its file', () => {
  test.each([
    { line: 8, expected: 'published = 7', word: 'published: 7' },
    { line: 8, expected: 'confirmed_lost = 0', word: 'confirmed_lost: 0 ' },
    { line: 9, expected: 'shop: confirmed = 8', word: 'confirmed: 8 ' },
    { line: 9, expected: 'mill: confirmed = 9', word: 'confirmed: 9 ' },
    { line: 11, expected: 'at the end: b down', word: 'b: down ' },
    { line: 11, expected: 'at the end: q absent', word: 'q: absent' },
    { line: 11, expected: 'at the end: r state = down', word: 'state: down' },
    { line: 12, expected: '{ event: nodedown, node: a, peer: b }', word: '{ event: nodedown' },
    { line: 12, expected: '{ event: nodedown, node: b, peer: a }', word: '{ event: nodedown' },
    { line: 14, expected: 'any of 2 outcomes', word: 'messages: { confirmed: 1 ' },
    { line: 15, expected: 'outcome 2 of any_of is reached by some seed', word: 'messages: { confirmed: 2 ' },
    {
      line: 17,
      expected: 'sometimes: some seed satisfies this block',
      word: 'sometimes: { messages: { nacked: 1 ',
    },
  ])('the column of the expectation "$expected" is that of "$word"', ({ line, expected, word }) => {
    expect(findColumns(expected).map((column) => wordAt(line, column))).toEqual([word]);
  });

  test('two expectations in one line have different columns', () => {
    const braces = [...(text.split('\n')[11] ?? '').matchAll(/\{/g)].map(({ index }) => index + 1);
    const rows = ['a, peer: b', 'b, peer: a'].map((nodes) =>
      findColumns(`{ event: nodedown, node: ${nodes} }`),
    );
    expect(rows.flat()).toEqual(braces);
  });

  test('a place without an expectation has the column where its line begins', () => {
    expect(places.findColumn(5, [])).toBe(3);
    expect(places.findColumn(5, ['expect', 'messages', 'published'])).toBe(3);
    expect(places.findColumn(99, [])).toBe(1);
  });

  test('a file that is no scenario has the column where the line begins', () => {
    expect(new ExpectationPlaces('x.yaml', 'a\n  b: [').findColumn(2, ['b'])).toBe(3);
  });
});
