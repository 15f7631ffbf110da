// Promise: `watership upgrade` states the whole price in its first lines, and gives no advice that cannot apply.
import { describe, expect, test } from 'vitest';
import { isSafe } from '../../../sim/tools/upgrade/answer.ts';
import { kinds, upgraded } from './every-kind.ts';
import { listUpgradeFindings } from '../../../sim/tools/upgrade/findings.ts';
import { formatObstacle } from '../../../sim/tools/rules/index.ts';

const usual = 'node by node, as above';
const unmigrated = 'classic queues not migrated';
const mirroring = 'policies: [{ name: ha, pattern: "^o", definition: { ha-mode: all } }]\n';

test('an upgrade that loses confirmed messages has the verdict "Loses messages"', () => {
  const lines = `queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, persistent: false, confirms: true, republish_unconfirmed: true } }
`;
  const upgrade = upgraded(lines, '4.2', '4.3');
  const { answer, trial } = upgrade;
  expect(trial!.confirmed_lost).toBeGreaterThan(0);
  expect(answer).toMatchObject({ kind: 'loses_messages', gravity: 'bad', tone: 'lost' });
  expect(listUpgradeFindings(upgrade)[0]).toMatchObject({
    kind: 'rehearsal',
    status: 'failed',
    severity: 'critical',
  });
  expect(isSafe(upgrade)).toBe(false);
});

describe('a mirrored queue on the way to a version without mirroring', () => {
  test('is migrated first, and the answer says what happens otherwise', () => {
    const lines = kinds.mirrored.replace(', republish_unconfirmed: true', '');
    const { answer, steps, trial, trials } = upgraded(lines, '3.13', '4.2', [usual, unmigrated]);
    expect(answer.sentence).toContain(
      `queue "orders" is no longer replicated and ${trials[1]!.lost} unconfirmed messages are lost`,
    );
    expect(answer.do_this?.sentence).toMatch(
      /^\(1\) Migrate queue "orders".* \(2\) Policy "ha": remove mirroring/,
    );
    expect(answer.caveats.join(' ')).toContain(
      'The migration itself pauses publishers and was not rehearsed.',
    );
    expect(steps[0]!.title).toBe('Migrate queue "orders" to a quorum queue');
    expect(trial).toMatchObject({ name: usual, lost: 0, without_replica: [] });
    expect(trial!.scenario).toContain('x-queue-type: quorum');
  });

  test.each([
    ['an explicit type', 'queues: [{ name: orders, type: classic }]'],
    [
      'classic arguments',
      'queues: [{ name: orders, arguments: { x-max-priority: 5, x-queue-master-locator: random } }]',
    ],
    ['no durability', 'queues: [{ name: orders, durable: false }]'],
    ['a namesake', 'vhosts: [{ name: eu }]\nqueues: [{ name: orders, vhost: eu }, { name: orders }]'],
    [
      'a client that declares it',
      'workloads: [{ name: work, consume: { queue: orders, declare: { durable: true } } }]',
    ],
  ])('is a quorum queue in the rehearsal, although it has %s', (_, lines) => {
    const { plan } = upgraded(`${mirroring}${lines}\n`, '3.13', '4.3', []);
    expect(plan.strategies[0]).toMatchObject({ migration: 'before', withoutReplica: [] });
    expect(plan.strategies.at(-1)).toMatchObject({ name: unmigrated, withoutReplica: ['orders'] });
  });

  test('is named in the headline if it cannot become a quorum queue', () => {
    const lines = `${mirroring}queues: [{ name: orders, auto_delete: true }]\n`;
    const { answer } = upgraded(lines, '3.13', '4.2', []);
    expect(answer.sentence).toContain('Queue "orders" is no longer replicated.');
    expect(answer.do_this?.sentence).not.toContain('Migrate');
  });
});

test('obstacles are findings with a location and a fix, and a missing rehearsal is a skipped one', () => {
  const findings = listUpgradeFindings(upgraded(mirroring, '3.13', '4.2', []));
  expect(findings).toMatchObject([
    {
      kind: 'mirroring_policy',
      status: 'failed',
      severity: 'critical',
      hazard: 'U-HAZ-15',
      location: { line: expect.any(Number) },
      fix: { lines: [{ place: 'shell' }] },
    },
    { kind: 'not_rehearsed', status: 'skipped' },
  ]);
});

test('mirroring is advised only if the target version still has it', () => {
  const adviceTo = (to: string) => upgraded(kinds.classic, '3.10', to, []).answer.do_this?.sentence;
  expect(adviceTo('3.12')).toContain('mirror it');
  expect(adviceTo('4.2')).toBe('Migrate queue "orders" to a quorum queue.');
});

test.each([
  ['a node', '[solo]', ''],
  ['a node with a mirroring policy', '[solo]', mirroring],
  ['a pod', '{ kind: StatefulSet, replicas: 1 }', ''],
])('%s without peers gets planned downtime, and no advice for clusters', (_, nodes, policies) => {
  const lines = `${policies}cluster_partition_handling: autoheal\nqueues: [{ name: orders }]\n`;
  const { plan, steps } = upgraded(lines, '3.10', '4.3', [], nodes);
  const advice = [
    ...plan.obstacles.map(({ remedy }) => remedy),
    ...steps.flatMap(({ title, commands }) => [title, ...commands]),
    ...plan.strategies.map(({ how }) => how),
  ];
  expect(advice.join('\n')).not.toMatch(
    /mirror it|quorum|drain|rebalance|one at a time|node by node|at once/i,
  );
  expect(plan.obstacles.map(formatObstacle).join(' ')).toContain('cannot be upgraded without downtime');
});
