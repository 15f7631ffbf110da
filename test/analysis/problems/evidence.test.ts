// Promise: one list says what went wrong in a run, and every feature that filters it sees the same facts.
import { expect, test } from 'vitest';
import { rankFindings, createSkippedFinding } from '../../../sim/analysis/result/finding.ts';
import { countDropped } from '../../../sim/analysis/result/counts.ts';
import { simulate } from '../../simulation.ts';
import { parseScenario } from './sample-runs.ts';
import { nameHeadline } from '../../../sim/output/words/headline-kinds.ts';

test('a loss has its size, queue, publisher and cause', () => {
  const scenario = parseScenario(`
nodes: [rabbit1]
queues: [{ name: orders }]
workloads: [{ name: shop, publish: { routing_key: orders, confirms: true, persistent: false, messages: 5 } }]
chaos: [{ at: 4s, kill: rabbit1 }, { at: 6s, start: rabbit1 }]`);
  const { problems, causes } = simulate(scenario);
  expect(problems).toMatchObject([
    { kind: 'lost', size: 5, evidence: { queues: ['orders'], clients: ['shop'], hazard: 'HAZ-2' } },
  ]);
  expect(problems[0]!.evidence.causes[0]).toBe(causes[0]);
});

test('dead letters of one queue do not hide the drops of another', () => {
  const scenario = parseScenario(`
nodes: [rabbit1]
queues:
  - { name: orders, arguments: { x-max-length: 2 } }
  - { name: mails, arguments: { x-max-length: 1, x-dead-letter-exchange: '', x-dead-letter-routing-key: dead } }
  - { name: dead }
workloads:
  - { name: shop, publish: { routing_key: orders, messages: 5 } }
  - { name: mailer, publish: { routing_key: mails, messages: 10 } }`);
  const run = simulate(scenario);
  expect([countDropped(run.result.messages), run.result.messages.dead_lettered]).toEqual([3, 9]);
  expect(run.problems[0]).toMatchObject({ kind: 'dropped', size: 3, evidence: { queues: ['orders'] } });
  expect(run.problems[0]!.evidence).toMatchObject({
    hazard: 'HAZ-26',
    groups: [{ reason: 'dropped_by_limit' }],
  });
});

test('a skipped check ranks below every failure and above every pass', () => {
  const skipped = createSkippedFinding('check', 'skipped', 'Not checked.');
  const ranked = rankFindings([
    { ...skipped, kind: 'passed', status: 'passed', severity: 'critical' },
    skipped,
    { ...skipped, kind: 'info', status: 'failed', severity: 'info' },
    { ...skipped, kind: 'critical', status: 'failed', severity: 'critical' },
  ]);
  expect(ranked.map(({ kind }) => kind)).toEqual(['critical', 'info', 'skipped', 'passed']);
});

test('the loss of confirmed messages leads, however many unconfirmed ones another service loses', () => {
  const { result } = simulate(
    parseScenario(`
nodes: [rabbit1]
queues: [{ name: logs }, { name: orders }]
workloads:
  - { name: logger, publish: { routing_key: logs, rate: 50/s, messages: 100, persistent: false } }
  - { name: shop, publish: { routing_key: orders, rate: 50/s, messages: 20, confirms: true, persistent: false } }
  - { name: indexer, consume: { queue: logs, start: 12s } }
  - { name: billing, consume: { queue: orders, start: 12s } }
chaos: [{ at: 5s, kill: rabbit1, for: 2s }]`),
  );
  expect([nameHeadline(result.headline), result.answer.problems[0]!.key]).toEqual([
    'confirmed_lost',
    'lost:billing',
  ]);
});
