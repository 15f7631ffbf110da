// Each veto refuses its change, and lets the nearest sound one pass.
import { expect, test } from 'vitest';
import type { Scorecard } from '../../../sim/analysis/result/measured-run.ts';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import { type Edit, createEdit } from '../../../sim/fixes/edits/edit.ts';
import { admitMove, type OfferedMove, vetoes } from '../../../sim/fixes/search/vetoes.ts';
import { loadText, simulate } from '../../simulation.ts';
import { createRuns } from '../../analysis/scorecard/create-runs.ts';
import { makeAction } from '../../../sim/fixes/edits/edit-kinds.ts';

type Situation = Partial<
  Omit<OfferedMove, 'run'> &
    Record<'before' | 'after', RunResult> & { scenarioBefore: OfferedMove['scenario'] }
>;

const load = (text = '') =>
  loadText('veto.yaml', `name: veto\nrabbitmq: "3.13"\nnodes: [a, b, c]\nqueues: [{ name: q }]\n${text}`)[0]!;
const oversized = simulate(
  load('workloads: [{ name: desk, publish: { routing_key: q, messages: 3, confirms: true, body: 200MB } }]'),
).result;
const healthy = load();
const failing = load('chaos: [{ at: 1s, kill: a }]');
const run = simulate(healthy);

function score(metrics: Partial<Scorecard>, work: Partial<RunResult['work']> = {}): RunResult {
  return { ...run.result, scorecard: createRuns(metrics)[0]!, work: { ...run.result.work, ...work } };
}

function set(key: string, traits: Partial<Edit> = {}): Edit {
  const path = `workloads.desk.publish.${key}`;
  return createEdit({
    action: makeAction('given'),
    key,
    target: path,
    changes: [{ path, value: 1 }],
    ...traits,
  });
}

function runHandlers(key: string, value: number): Edit {
  const path = `workloads.depot.consume.${key}`;
  return set(key, { entryName: 'depot', direction: 'higher', target: path, changes: [{ path, value }] });
}

const crew = (count: number, traffic = 'messages: 50', more = '') =>
  load(`workloads:
  - { name: desk, publish: { routing_key: q, ${traffic} } }
  - { name: depot, count: ${count}, consume: { queue: q, processing_time: 2s } }
${more}`);
const requeue = (entryName: string) =>
  set('requeue', { entryName, changes: [{ path: `workloads.${entryName}.consume.requeue`, value: true }] });
const poisoned = simulate(
  load(`workloads:
  - { name: desk, publish: { routing_key: q, messages: 2 } }
  - { name: depot, consume: { queue: q, processing_time: 1s, poison: 100%, requeue: true } }`),
).result;
const declaring = (declaration: string) =>
  loadText(
    'veto.yaml',
    `name: veto\nrabbitmq: "4.3"\nnodes: [a]\nworkloads: [{ name: depot, consume: { queue: own, declare: ${declaration} } }]`,
  )[0]!;
const EXCESS = 'runs far more handlers than the service has, or than its traffic keeps busy';

const wait = (seconds: number) => score({ outage: { seconds, end: 'recovered' } });
const unread = score({}, { groups: [{ ...oversized.work.groups[0]!, reason: 'no_consumer' }] });
const growing = { ...run.result, outbox_waits: [{ growing: true }] } as unknown as RunResult;

function listVetoes(situation: Situation): readonly string[] {
  const { edit = set('via'), before = run.result, after = before, kind = 'lost' } = situation;
  const usual = {
    scenario: healthy,
    asWritten: situation.scenario ?? healthy,
    scenarioBefore: healthy,
    taken: [],
    hasChoice: false,
  };
  const move = {
    ...usual,
    ...situation,
    edit,
    edits: [edit],
    before,
    after,
    kind,
    run: { ...run, result: before },
  };
  return vetoes
    .filter(({ ofOffer, ofRuns }) => [ofOffer, ofRuns].some((applies) => applies?.(move)))
    .map(({ name }) => name);
}

const EXAMPLES: readonly (readonly [name: string, refused: Situation, difference: Situation])[] = [
  [
    'undoes an earlier step',
    { taken: [set('prefetch', { direction: 'higher' })], edit: set('prefetch', { direction: 'lower' }) },
    { edit: set('prefetch', { direction: 'higher' }) },
  ],
  [
    'tunes a sound timeout to this fault',
    { scenario: failing, edit: set('heartbeat', { direction: 'higher' }) },
    { scenario: healthy },
  ],
  [
    'hides the value that makes messages fail',
    { edit: set('mandatory', { practice: 'mandatory' }), hasChoice: true },
    { hasChoice: false },
  ],
  [
    'deduplicates against something other than duplicates',
    { edit: set('dedupe'), kind: 'wait' },
    { kind: 'duplicates' },
  ],
  [
    'adds capacity only to shorten a backlog',
    { edit: set('count', { practice: 'keep_up' }), kind: 'late', taken: [set('via')] },
    { taken: [] },
  ],
  [
    'only empties the queue before the fault',
    { edit: set('concurrency', { purpose: 'room', direction: 'higher' }), scenario: failing },
    { kind: 'late' },
  ],
  [
    'publishes less, discards messages or acknowledges them early',
    { before: score({ lost: 40 }, { total: 100 }), after: score({}, { total: 60 }) },
    { after: score({}, { total: 100 }) },
  ],
  [
    'only turns lost messages into unconfirmed ones',
    { before: score({ lost: 40 }), after: score({ unconfirmed: 40 }) },
    { after: score({ unconfirmed: 4 }) },
  ],
  [
    'only turns dropped messages into stuck ones',
    { kind: 'dropped', before: score({ dropped: 5 }), after: score({ stuck: 5 }) },
    { after: score({ stuck: 1 }) },
  ],
  [
    'only leaves the stuck messages to a consumer that has stopped',
    { kind: 'stuck', before: score({ stuck: 2 }) },
    { after: score({ stuck: 1 }) },
  ],
  [
    'slows a consumer down, only so that a fault redelivers fewer messages',
    {
      edit: set('prefetch', { direction: 'lower', isSound: true }),
      kind: 'duplicates',
      scenario: failing,
    },
    { scenario: healthy },
  ],
  [
    'adds handlers against the outage of a fault',
    { edit: set('count'), kind: 'wait', scenario: failing },
    { scenario: healthy },
  ],
  [
    'reconnects to release the deliveries that a consumer never settles',
    {
      edit: set('watchdog', { entryName: 'depot' }),
      kind: 'stuck',
      before: score({ stuck: 9 }),
      after: score({}),
      scenario: load('workloads: [{ name: depot, consume: { queue: q, fail: 5%, refuse_with: nothing } }]'),
    },
    { scenario: healthy },
  ],
  [
    EXCESS,
    { edit: runHandlers('count', 13), kind: 'late', scenario: crew(3) },
    { edit: runHandlers('count', 12) },
  ],
  [
    'changes how fast handlers fail while their dependency is down',
    {
      edit: runHandlers('concurrency', 2),
      kind: 'parked',
      scenario: crew(3, undefined, 'chaos: [{ at: 1s, dependency_down: depot, for: 9s }]'),
    },
    { kind: 'late' },
  ],
  [
    'requeues in a tight loop while a dependency is down',
    {
      edit: requeue('depot'),
      scenario: crew(3, undefined, 'chaos: [{ at: 1s, dependency_down: depot, for: 9s }]'),
    },
    { edit: requeue('desk') },
  ],
  [
    'permits transient queues, although their clients can declare durable ones',
    {
      edit: set('deprecated_features.permit.transient_nonexcl_queues'),
      scenario: declaring('{ durable: false }'),
    },
    { scenario: declaring('{ durable: false, arguments: { x-queue-master-locator: random } }') },
  ],
  ['only keeps up because publishing stops', { after: growing }, { before: growing }],
  [
    'makes room for a backlog that nobody reads',
    { edit: set('disk', { purpose: 'room', cost: 'high' }), after: unread },
    { after: run.result },
  ],
  [
    'repeats a publish that always closes its channel',
    { before: oversized, after: score({ unconfirmed: 9 }, { total: 3 }) },
    { scenario: failing },
  ],
  [
    'rebuilds a cluster that fails over quickly',
    { edit: set('type', { cost: 'high' }), kind: 'wait', before: wait(19) },
    { before: wait(20) },
  ],
  [
    'only slows down the attempts on a poison message',
    { edit: set('retry', { entryName: 'depot' }), before: poisoned, after: poisoned },
    { after: run.result },
  ],
  [
    'loses more messages',
    { kind: 'stuck', before: score({ stuck: 90 }), after: score({}, { gone: 1 }) },
    { after: score({}) },
  ],
];

test('every veto has an example', () => {
  expect(EXAMPLES.map(([name]) => name).toSorted()).toEqual(vetoes.map(({ name }) => name).toSorted());
});

test.each(EXAMPLES)('a change that %s is refused', (name, refused, difference) => {
  expect([refused, { ...refused, ...difference }].map(listVetoes)).toEqual([[name], []]);
});

test.each([
  ['instances times concurrency', 'concurrency', 5, crew(3), crew(3), [EXCESS]],
  ['a second modest step', 'count', 24, crew(12), crew(3), [EXCESS]],
  ['a few handlers for one', 'concurrency', 10, crew(1), crew(1), []],
  ['what steady traffic keeps busy', 'count', 120, crew(3), crew(3, 'rate: 30/s, stop: 9s'), []],
  ['far more than that', 'count', 300, crew(3), crew(3, 'rate: 30/s, stop: 9s'), [EXCESS]],
])('the number of handlers: %s', (_, key, value, scenario, asWritten, names) => {
  expect(listVetoes({ edit: runHandlers(key, value), kind: 'late', scenario, asWritten })).toEqual(names);
});

test('republishing is refused if it only leaves the messages behind an oversized one unsent', () => {
  const edit = set('republish_unconfirmed', { practice: 'send_again' });
  const after = { ...oversized, scorecard: { ...oversized.scorecard, unconfirmed: 1, refused: 2 } };
  const runs = { before: oversized, after, kind: 'unconfirmed' } as const;
  expect(listVetoes({ ...runs, edit })).toEqual(['repeats a publish that always closes its channel']);
  expect(listVetoes(runs)).toEqual([]);
});

test("another service's traffic justifies no handlers", () => {
  const scenario = load(`workloads:
  - { name: desk, publish: { routing_key: q, rate: 1/s, stop: 4s } }
  - { name: meter, publish: { routing_key: readings, rate: 50/s, start: 1s, stop: 4s } }
  - { name: plotter, consume: { queue: readings, declare: { durable: true } } }
  - { name: depot, consume: { queue: q, processing_time: 1s } }`);
  const before = simulate(scenario).result;
  expect(listVetoes({ edit: runHandlers('count', 40), kind: 'late', scenario, before })).toEqual([EXCESS]);
});

test('early acknowledgements only count against a change that introduces them', () => {
  const early = load('workloads: [{ name: depot, consume: { queue: q, ack: auto } }]');
  const runs = {
    before: score({ stuck: 60 }, { total: 100, acknowledged_early: 10 }),
    after: score({}, { total: 100, acknowledged_early: 70 }),
    kind: 'stuck',
    scenario: early,
  } as const;
  expect(listVetoes(runs)).toEqual(['publishes less, discards messages or acknowledges them early']);
  expect(listVetoes({ ...runs, scenarioBefore: early })).toEqual([]);
});

test('a refused value gives way to the boldest that passes', () => {
  const scenario = crew(3);
  const offer = { scenario, asWritten: scenario, taken: [], run, hasChoice: false };
  const milder = [6, 12, 30].map((value) => runHandlers('count', value));
  const admitted = admitMove([{ ...runHandlers('count', 300), milder }], { ...offer, kind: 'late' });
  expect(admitted).toEqual([{ ...milder[1], milder: [milder[0]] }]);
});
