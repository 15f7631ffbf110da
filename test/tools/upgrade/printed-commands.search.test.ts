// Promise: the commands that `watership upgrade` prints are the ones that it rehearsed, and a blocker is never ignored.
import { describe, expect, test } from 'vitest';
import { listNodeUptimes } from '../../../sim/tools/adapters/measurements/node-uptimes.ts';
import { describeScenario } from '../../../sim/tools/rules/cluster/from-scenario.ts';
import { buildAnswer, listCostlyMistakes } from '../../../sim/tools/upgrade/answer.ts';
import { planUpgrade, type UpgradePlan } from '../../../sim/tools/upgrade/plan.ts';
import { measureRehearsal, prepareRehearsal } from '../../../sim/tools/upgrade/rehearsal.ts';
import { stripRehearsal } from '../../../sim/tools/upgrade/steps.ts';
import type { UpgradeStrategy } from '../../../sim/tools/upgrade/strategies.ts';
import { loadText, simulate } from '../../simulation.ts';
import { kinds, upgraded } from './every-kind.ts';
import { followPlan } from './follow-plan.ts';

const via = 'via: [mill1, mill2, mill3]';
const sure = `${via}, confirms: true, republish_unconfirmed: true`;
/**
 * The miller is too slow, nobody consumes "chaff", only its consumer declares "bran", and guest may not enter the yard.
 */
const MILL = `
name: mill
rabbitmq: "3.13"
nodes: [mill1, mill2, mill3]
vhosts: [{ name: "farm's yard" }]
users: [{ name: migration }]
permissions: [{ user: migration, vhost: "farm's yard", configure: ".*", write: ".*", read: ".*" }]
queues:
  - { name: grain, vhost: "farm's yard", type: quorum }
  - { name: chaff, vhost: "farm's yard", type: quorum, backlog: 20 }
  - { name: grain, type: quorum }
policies:
  - { name: cap, vhost: "farm's yard", pattern: ^grain$, priority: 7, definition: { max-length: 90000, delivery-limit: 50 } }
  - { name: all, vhost: "farm's yard", pattern: ".*", priority: -2000, apply-to: queues, definition: { delivery-limit: 50 } }
  - { name: from-old, pattern: ".*", priority: 1000, apply-to: quorum_queues, definition: { delivery-limit: 50 } }
workloads:
  - { name: farmer, publish: { user: migration, vhost: "farm's yard", routing_key: grain, rate: 2/s, ${sure} } }
  - { name: miller, consume: { user: migration, vhost: "farm's yard", queue: grain, prefetch: 1, processing_time: 600ms, ${via} } }
  - { name: trader, publish: { routing_key: [grain, bran], rate: 1/s, start: 1s, ${sure} } }
  - { name: baker, consume: { queue: grain, prefetch: 5, ${via} } }
  - { name: goat, consume: { queue: bran, prefetch: 5, declare: { durable: true, arguments: { x-queue-type: quorum } }, ${via} } }
`;

function planFor(text: string): UpgradePlan {
  return planUpgrade(describeScenario('mill', loadText('mill.yaml', text)[0]!), '3.13', '4.2')!;
}

function rehearse({ baseline }: UpgradePlan, strategy: UpgradeStrategy) {
  const trial = prepareRehearsal(baseline, strategy);
  const run = simulate(trial.scenario);
  return measureRehearsal(trial, run, listNodeUptimes(run));
}

test('the plan says what becomes of the federation that a policy has already', () => {
  const own =
    '  - { name: barter, pattern: ^shared, definition: { federation-upstream-set: all } }\nworkloads:';
  const { steps } = planFor(MILL.replace('workloads:', own)).strategies.find(
    ({ how }) => how === 'blue-green with federation',
  )!;
  expect(steps[0]!.commands.filter((line) => /^#.*"barter"/.test(line))).toEqual([
    expect.stringContaining('replaces its federation-upstream-set'),
    expect.stringContaining('duplicates messages'),
  ]);
});

describe('with two virtual hosts and competing policies', () => {
  const plan = planFor(MILL);
  const find = (how: string): UpgradeStrategy => plan.strategies.find((each) => each.how === how)!;
  const inPlace = ['node by node', 'with all nodes stopped at once', 'by replacing nodes (grow-then-shrink)'];
  const blueGreen = ['blue-green with federation', 'blue-green with shovels'];
  const follow = (strategy: UpgradeStrategy) =>
    followPlan(strategy.cluster ?? plan.baseline, plan.baseline, strategy.steps.map(stripRehearsal));

  test('these are all the strategies', () => {
    const strategies = plan.strategies.filter(({ kind }) => kind !== 'mistake');
    expect(strategies.map(({ how }) => how)).toEqual([...inPlace, ...blueGreen]);
  });

  test.each([...inPlace, ...blueGreen])(
    'the printed commands give the result of the rehearsal: %s',
    (how) => {
      const { typed, result } = follow(find(how));
      const rehearsal = rehearse(plan, find(how));
      expect(typed.filter(({ exit }) => exit !== 0)).toEqual([]);
      expect(rehearsal).toMatchObject({ lost: 0, refused: {}, failed_step: null });
      // Only the 20 messages that nobody consumes are left.
      for (const work of [result.work, rehearsal.work])
        expect(work).toMatchObject({ gone: 0, unfinished: 0, parked: 20 });
      if (!blueGreen.includes(how)) return;
      const listed = typed.filter(({ command }) => command.startsWith('list_queues'));
      const counts = listed.flatMap(({ output }) =>
        [...output.matchAll(/\tquorum\t(\d+)/g)].map(([, n]) => n),
      );
      expect(counts).toEqual(['0', '0', '0', '0']);
    },
  );

  test.each(blueGreen)(
    'the rehearsal has no bridge but its commands, and notices what stays behind: %s',
    (how) => {
      const strategy = find(how);
      const steps = strategy.steps.map((step) => ({
        ...step,
        trial: step.trial.map((row) => (row.typed?.line.includes('farm') ? { ...row, row: null } : row)),
      }));
      const rehearsal = rehearse(plan, { ...strategy, steps });
      expect(rehearsal.works).toBe(false);
      expect(rehearsal.lost).toBeGreaterThan(40);
    },
  );
});

describe.each(['metadata_store: khepri', 'feature_flags: [khepri_db]'])('from 3.13 with %s', (line) => {
  const text = `name: shop\nrabbitmq: "3.13"\n${line}\nnodes: [rabbit1, rabbit2, rabbit3]\n${kinds.quorum}`;

  test('only blue-green is recommended, with or without a rehearsal', () => {
    const plan = planFor(text);
    const trials = plan.strategies.slice(0, 2).map((strategy) => rehearse(plan, strategy));
    expect(trials[0]).toMatchObject({ how: 'node by node', forbidden: true, works: false });
    expect(buildAnswer(plan, trials).how).toBe('blue-green with federation');
    expect(buildAnswer(plan, []).how).toBe('blue-green with federation');
  });

  test('a cluster that is too large for two gets the blue-green steps without a rehearsal', () => {
    const nodes = Array.from({ length: 11 }, (_, nth) => `rabbit${nth + 1}`);
    const plan = planFor(text.replace('nodes: [rabbit1, rabbit2, rabbit3]', `nodes: [${nodes.join(', ')}]`));
    const { how, skipped } = buildAnswer(plan, []);
    expect(how).toBe('blue-green with federation');
    expect(skipped[0]!.message).toContain('cannot be simulated beside a second one');
  });
});

test('a mistake is not charged with the loss of the strategy that it varies', () => {
  const lines = `queues: [{ name: orders }]
workloads:
  - { name: till, publish: { routing_key: orders, rate: 10/s, confirms: true, persistent: false } }
  - { name: packer, consume: { queue: orders, prefetch: 10, processing_time: 120ms } }
`;
  const names = ['node by node, as above', 'feature flags right after the last node'];
  const { trials } = upgraded(lines, '3.13', '4.2', names, '[mill1]');
  expect(trials.map(({ works }) => works)).toEqual([false, false]);
  expect(listCostlyMistakes(trials)).toEqual([]);
  const worse = { ...trials[1]!, lost: trials[0]!.lost + 100 };
  expect(listCostlyMistakes([trials[0]!, worse])).toMatchObject([{ lost: 100 }]);
});
