import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { needsAttention } from '../../../sim/analysis/result/problems.ts';
import { simulate } from '../../simulation.ts';

/** "shop" feeds "billing", which feeds "mailer". "audit" has a publisher and a queue of its own. */
function listProblems(chaos: string, billing = '') {
  const text = `name: problems
nodes: [mq1]
queues: [{ name: orders }, { name: invoices }, { name: events }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 2/s, stop: 40s, confirms: true } }
  - { name: billing, service: { queue: orders${billing}, publish: { routing_key: invoices, confirms: true } } }
  - { name: mailer, consume: { queue: invoices } }
  - { name: web, publish: { routing_key: events, rate: 2/s, stop: 40s, confirms: true } }
  - { name: audit, consume: { queue: events } }
chaos: [${chaos}]`;
  return simulate(parse(text)[0]!).result.answer.problems;
}

test('a run without a fault has no problems', () => {
  expect(listProblems('')).toEqual([]);
});

test('a wait is a problem where it begins, and the services behind it inherit it', () => {
  const problems = listProblems('{ at: 5s, freeze_client: billing, for: 20s }');
  expect(problems.filter(needsAttention)).toMatchObject([
    { key: 'wait:billing', heirs: ['mailer'], in_chain: true },
  ]);
  expect(problems.find(({ key }) => key === 'wait:mailer')).toMatchObject({ follows: 'wait:billing' });
});

test('each service has its own figure', () => {
  const problems = listProblems(
    '{ at: 5s, freeze_client: mailer, for: 30s }, { at: 5s, freeze_client: audit, for: 15s }',
  );
  expect(problems.filter(needsAttention).map(({ key, size }) => [key, Math.round(size)])).toEqual([
    ['wait:mailer', 30],
    ['wait:audit', 15],
  ]);
});

test.each([
  ['restart_client: audit, downtime: 20s', true],
  ['restart_client: audit, downtime: 20s, grace: 0s', undefined],
  ['freeze_client: audit, for: 20s', undefined],
])('the wait after %s is planned: %s', (step, planned) => {
  expect(
    listProblems(`{ at: 5s, ${step} }`)
      .filter(needsAttention)
      .map((each) => each.planned),
  ).toEqual([planned]);
});

test('a loss comes first, with its cause and the step behind it', () => {
  const problems = listProblems(
    '{ at: 5s, restart_client: billing, downtime: 20s, grace: 0s }',
    ', ack: auto, processing_time: 2s',
  );
  expect(problems[0]).toMatchObject({
    key: 'lost:billing',
    heirs: ['mailer'],
    causes: [{ count: problems[0]!.size, faults: [{ time: 5 }], in_chain: true }],
  });
});
