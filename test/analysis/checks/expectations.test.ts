/**
 * Promise: a run is judged by the expectations in its scenario. A failed expectation points at its line and shows the
 * observed value.
 */
import { describe, expect, test } from 'vitest';
import type { RunEvidence } from '../../../sim/analysis/checks/evidence.ts';
import { describeSeedChecks, describeJudgement } from '../../../sim/output/checks/describe-check.ts';
import { createRuns } from '../scorecard/create-runs.ts';
import { judge } from '../../../sim/analysis/checks/expectations.ts';
import type { Observation } from '../../../sim/world/records/observation.ts';
import type { Bound, ExpectBlock, Expectations, MomentExpectation } from '../../../sim/scenario/model.ts';
import { NO_WORK } from '../facts/jobs/sample-work.ts';

const emptyBlock: ExpectBlock = {
  line: 40,
  messages: [],
  availability: [],
  workloads: [],
  queues: [],
  at: [],
  timeline: [],
};
const nothing: Expectations = {
  ...emptyBlock,
  written: {},
  otherDamage: 'any',
  anyOf: [],
  allReached: false,
  sometimes: null,
};

const moment: MomentExpectation = {
  timeUs: null,
  seenBy: null,
  nodes: [],
  partitions: null,
  partitionsLine: 0,
  members: [],
  running: [],
  queues: [],
  clients: [],
  line: 50,
};

const queue = {
  type: 'classic',
  state: 'running',
  master: 'rabbit2',
  mirrors: ['rabbit3', 'rabbit1'],
  synchronised_mirrors: ['rabbit1', 'rabbit3'],
  messages_ready: 4,
  messages_unacknowledged: 0,
} as const;

const end: Observation = {
  timeUs: null,
  nodes: {
    rabbit1: { state: 'running', partitions: ['rabbit2'] },
    rabbit2: { state: 'paused', partitions: [] },
  },
  members: { rabbit1: ['rabbit1', 'rabbit2'] },
  running: { rabbit1: ['rabbit1'] },
  queues: { q: queue },
  seenBy: { rabbit1: { q: { ...queue, master: 'rabbit1' } } },
  clients: { shop: 'blocked' },
};

const evidence: RunEvidence = {
  work: NO_WORK,
  byPublisher: {},
  scorecard: createRuns({})[0]!,
  listSeries: () => ({ duplicates: [], lost: [], duplicated: [], redelivered: [], unconfirmed: [] }),
  durationUs: 60_000_000,
  messages: { delivered: 5, redelivered: 2, confirmed_lost: 6 },
  availability: { longest_without_confirm: 21.4, longest_without_delivery: null },
  byWorkload: new Map([['shop', { published: 7 }]]),
  byQueue: new Map([['q', { delivered: 5 }]]),
  timeline: [
    { timeUs: 18_000_000, event: 'nodedown', fields: { node: 'rabbit1', peer: 'rabbit2' } },
    { timeUs: 19_000_000, event: 'nodedown', fields: { node: 'rabbit1', peer: 'rabbit3' } },
    {
      timeUs: 30_000_000,
      event: 'autoheal_winner',
      fields: { winner: 'rabbit2', losers: ['rabbit1', 'rabbit3'] },
    },
  ],
  observations: [end],
  causes: [],
  exercisedRules: [],
};

function expectMetric(
  name: 'delivered' | 'confirmed_lost',
  bounds: readonly Bound[],
  text: string,
  line = 41,
) {
  return { figure: name, bounds, text, line };
}

function listFailures(expectations: Partial<Expectations>) {
  return describeJudgement(judge({ ...nothing, ...expectations }, evidence)).failures;
}

describe('figures', () => {
  test('a failed figure shows its line, the words of the file and the observed value', () => {
    const messages = [expectMetric('confirmed_lost', [{ comparison: '=', than: 0 }], 'confirmed_lost = 0')];
    expect(listFailures({ messages })).toEqual([{ line: 41, expected: 'confirmed_lost = 0', observed: 6 }]);
  });

  test.each([
    ['=', 5, true],
    ['!=', 5, false],
    ['<', 6, true],
    ['<=', 4, false],
    ['>', 4, true],
    ['>=', 6, false],
  ] as const)('5 delivered messages satisfy "delivered %s %s": %s', (comparison, than, held) => {
    expect(listFailures({ messages: [expectMetric('delivered', [{ comparison, than }], '')] })).toHaveLength(
      held ? 0 : 1,
    );
  });

  test('a figure can be bounded by another figure, and has to satisfy all its bounds', () => {
    const other: Bound = { comparison: '>=', than: { figure: 'redelivered' } };
    expect(listFailures({ messages: [expectMetric('delivered', [other], '')] })).toEqual([]);
    const both: Bound[] = [other, { comparison: '<=', than: 4 }];
    expect(listFailures({ messages: [expectMetric('delivered', both, '')] })).toHaveLength(1);
  });

  test('a figure that was not measured fails its expectation', () => {
    const unmeasured = {
      figure: 'longest_without_delivery',
      bounds: [{ comparison: '<=', than: 5 }],
      text: 'longest_without_delivery <= 5',
      line: 44,
    } as const;
    expect(listFailures({ availability: [unmeasured] })).toMatchObject([{ line: 44, observed: null }]);
  });

  test('figures of a workload are looked up by the name of the workload', () => {
    const wrong = [
      { figure: 'published', bounds: [{ comparison: '=', than: 8 }], text: 'published = 8', line: 60 },
    ] as const;
    expect(listFailures({ workloads: [{ name: 'shop', figures: wrong, line: 59 }] })).toEqual([
      { line: 60, expected: 'shop: published = 8', observed: 7 },
    ]);
  });
});

describe('expectations for a moment', () => {
  const row = (fields: Partial<MomentExpectation>) => listFailures({ at: [{ ...moment, ...fields }] });

  test('a node or client has to be in one of the listed states', () => {
    expect(row({ nodes: [{ name: 'rabbit2', anyOf: ['running', 'paused'], line: 51 }] })).toEqual([]);
    expect(row({ nodes: [{ name: 'rabbit2', anyOf: ['running'], line: 51 }] })).toMatchObject([
      { observed: 'paused' },
    ]);
    expect(row({ clients: [{ name: 'shop', anyOf: ['connected'], line: 51 }] })).toMatchObject([
      { observed: 'blocked' },
    ]);
  });

  test('empty partitions fail if a node reports a partition', () => {
    expect(row({ partitions: [], partitionsLine: 52 })).toEqual([
      { line: 52, expected: 'at the end: no partitions', observed: 'rabbit1 reports rabbit2' },
    ]);
    expect(row({ partitions: [{ name: 'rabbit1', nodes: ['rabbit2'], line: 52 }] })).toEqual([]);
  });

  test('the order of members and running nodes does not matter', () => {
    expect(row({ members: [{ name: 'rabbit1', nodes: ['rabbit2', 'rabbit1'], line: 53 }] })).toEqual([]);
    expect(row({ running: [{ name: 'rabbit1', nodes: ['rabbit2', 'rabbit1'], line: 53 }] })).toHaveLength(1);
    expect(row({ running: [{ name: 'rabbit2', nodes: [], line: 53 }] })).toMatchObject([{ observed: null }]);
  });

  test('the order matters for mirrors, but not for synchronised mirrors; a queue may be absent or seen by a node', () => {
    const mirrors = { kind: 'ordered', field: 'mirrors', nodes: ['rabbit1', 'rabbit3'], line: 54 } as const;
    const synchronised = {
      kind: 'set',
      field: 'synchronised_mirrors',
      nodes: ['rabbit3', 'rabbit1'],
      line: 55,
    } as const;
    expect(
      row({ queues: [{ name: 'q', absent: false, fields: [mirrors, synchronised], line: 54 }] }),
    ).toEqual([
      { line: 54, expected: 'at the end: q mirrors = [rabbit1, rabbit3]', observed: '[rabbit3, rabbit1]' },
    ]);
    expect(row({ queues: [{ name: 'r', absent: true, fields: [], line: 56 }] })).toEqual([]);
    const master = { kind: 'value', field: 'master', anyOf: ['rabbit1'], line: 57 } as const;
    expect(row({ queues: [{ name: 'q', absent: false, fields: [master], line: 57 }] })).toHaveLength(1);
    expect(
      row({ seenBy: 'rabbit1', queues: [{ name: 'q', absent: false, fields: [master], line: 57 }] }),
    ).toEqual([]);
  });

  test('an expectation for a moment after the end of the run fails', () => {
    expect(row({ timeUs: 99_000_000 })).toMatchObject([{ line: 50, observed: 'the run ended before' }]);
  });
});

describe('expectations for the timeline', () => {
  const row = {
    event: 'nodedown',
    fields: {},
    count: null,
    afterUs: null,
    beforeUs: null,
    text: '',
    line: 70,
  } as const;
  const held = (more: object) => listFailures({ timeline: [{ ...row, ...more }] }).length === 0;

  test('an event has to occur at least once, or as often as its count says', () => {
    expect(held({})).toBe(true);
    expect(held({ count: [{ comparison: '=', than: 2 }] })).toBe(true);
    expect(held({ count: [{ comparison: '=', than: 0 }] })).toBe(false);
    expect(held({ event: 'node_paused' })).toBe(false);
  });

  test('an event only counts in its time window and with the expected fields', () => {
    expect(held({ afterUs: 18_000_000, count: [{ comparison: '=', than: 1 }] })).toBe(true);
    expect(held({ beforeUs: 18_000_000 })).toBe(false);
    expect(held({ fields: { peer: ['rabbit3', 'rabbit9'] }, count: [{ comparison: '=', than: 1 }] })).toBe(
      true,
    );
  });

  test('the order of nodes in the fields of an event does not matter', () => {
    expect(held({ event: 'autoheal_winner', fields: { losers: [['rabbit3', 'rabbit1']] } })).toBe(true);
    expect(held({ event: 'autoheal_winner', fields: { losers: [['rabbit3']] } })).toBe(false);
  });
});

describe('outcomes of a set of seeds', () => {
  const block = (than: number, line: number): ExpectBlock => ({
    ...emptyBlock,
    line,
    messages: [expectMetric('confirmed_lost', [{ comparison: '=', than }], `confirmed_lost = ${than}`, line)],
  });

  test('one outcome of any_of has to hold; otherwise the failure shows the nearest outcome', () => {
    expect(listFailures({ anyOf: [block(0, 80), block(6, 81)] })).toEqual([]);
    expect(listFailures({ anyOf: [block(0, 80), block(7, 81)] })).toMatchObject([
      { line: 80, observed: expect.stringContaining('confirmed_lost = 0 was 6') },
    ]);
  });

  test('all_reached and sometimes are judged for a set of seeds, not for one seed', () => {
    const expectations = {
      ...nothing,
      anyOf: [block(0, 80), block(6, 81)],
      allReached: true,
      sometimes: block(1, 82),
    };
    const judgement = describeJudgement(judge(expectations, evidence));
    expect(describeSeedChecks(expectations, [judgement])).toMatchObject([
      { judged: false },
      { judged: false },
      { judged: false },
    ]);
    expect(describeSeedChecks(expectations, [judgement, judgement])).toMatchObject([
      { line: 80, held: false, observed: '0 of 2 seeds' },
      { line: 81, held: true },
      { line: 82, held: false },
    ]);
  });
});
