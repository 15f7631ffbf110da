// Promise: each worst problem has one published name, and a stored name reads back as a problem with that name.
import { expect, test } from 'vitest';
import { compareSummaries } from '../../../sim/analysis/result/problem-summary.ts';
import { jobOutcomes } from '../../../sim/analysis/result/job-outcomes.ts';
import { findingKinds, getFindingKind } from '../../../sim/output/words/finding-kinds.ts';
import {
  headlineKinds,
  headlineNames,
  nameHeadline,
  readHeadlineName,
} from '../../../sim/output/words/headline-kinds.ts';
import { loadText, simulate } from '../../simulation.ts';

test('each name reads back as itself, and the table has the worst first', () => {
  expect(headlineNames.map((name) => nameHeadline({ problem: readHeadlineName(name) }))).toEqual(
    headlineNames,
  );
  expect(headlineKinds.toSorted((a, b) => compareSummaries(a.problem, b.problem))).toEqual(headlineKinds);
  expect(findingKinds.map(({ traits }) => getFindingKind(traits))).toEqual(findingKinds);
});

test('every outcome of a message has a name', () => {
  expect(new Set(jobOutcomes.map((kind) => nameHeadline({ problem: { kind } })))).toEqual(
    new Set(['unconfirmed_lost', 'dropped', 'not_consumed', 'parked', 'refused', 'duplicated']),
  );
});

test('a run whose messages were only nacked has the kind "refused"', () => {
  const [scenario] = loadText(
    'full.yaml',
    `name: full
nodes: [mq]
queues: [{ name: orders, arguments: { x-max-length: 2, x-overflow: reject-publish } }]
workloads:
  - { name: till, publish: { routing_key: orders, messages: 20, confirms: true } }
  - { name: clerk, consume: { queue: orders, start: 5s } }`,
  );
  const { headline, scorecard, messages } = simulate(scenario!).result;
  expect([scorecard.refused, scorecard.lost, messages.unconfirmed_lost]).toEqual([18, 0, 18]);
  expect(nameHeadline(headline)).toBe('refused');
});
