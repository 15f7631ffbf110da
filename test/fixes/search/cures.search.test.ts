// The search with a goal, from a scenario to its advice. Fresh runs repeat each row and each claim.
import { expect, test } from 'vitest';
import { checkClaims } from '../../../bench/checker/check-claims.ts';
import { checkSteps } from '../../../bench/checker/check-steps.ts';
import { adviseWithCommands, createCommandRunner } from '../../../bench/checker/commands.ts';
import type { Advice } from '../../../sim/analysis/result/answer.ts';
import { planRuns } from '../../../sim/runner/plan.ts';
import { findGridFix } from '../../../sim/commands/survival/grid-fix.ts';
import { describeGridFix, SurvivalCheck } from '../../../sim/commands/survival/index.ts';
import { listEarlierValues } from '../../../sim/commands/test/settings.ts';
import type { RemedyOptions } from '../../../sim/commands/with-remedies.ts';
import { listComparedRuns } from '../../../bench/checker/compared-runs.ts';
import { loadText, simulate } from '../../simulation.ts';

function load(text: string) {
  return loadText('cure.yaml', `name: cure\n${text}`)[0]!;
}

function advise(text: string, options: RemedyOptions = {}): Advice {
  const scenario = load(text);
  const { answer } = adviseWithCommands(scenario, simulate(scenario), {
    goal: 'damage',
    variationsMax: 3,
    ...options,
  }).result;
  const runCommand = createCommandRunner(scenario);
  expect([...checkSteps(answer, runCommand), ...checkClaims(answer, runCommand)]).toEqual([]);
  return answer.do_this!;
}

/** Each row as its role and the key of its first change. */
function listRows({ step_table: table }: Advice): readonly string[] {
  return table!.rows.map(({ role, changes }) => `${role} ${changes[0]!.split('=')[0]!.split('.').at(-1)}`);
}

const MIRRORED = `rabbitmq: "3.13"
nodes: [a, b, c]
net_ticktime: 20s
cluster_partition_handling: pause_minority
queues: [{ name: loaves, declare_on: a }]
policies: [{ name: ha, pattern: loaves, definition: { ha-mode: all } }]`;

test('one setting cures its cause, and hardening only adds optional steps', () => {
  const text = `${MIRRORED}
workloads:
  - { name: oven, publish: { routing_key: loaves, via: [a, b, c], rate: 1/s, stop: 10s, confirms: true } }
  - { name: van, consume: { queue: loaves, via: [b, c, a], prefetch: 5, start: 80s } }
chaos: [{ at: 12s, rolling_restart: [b, c] }, { at: 60s, kill: a, for: 10s }]`;
  const [cure, ...others] = listRows(advise(text, { goal: 'hardening' }));
  expect([cure, ...listRows(advise(text))]).toEqual(['cure ha-sync-mode', 'cure ha-sync-mode']);
  expect(new Set(others.map((row) => row.split(' ')[0]))).toEqual(new Set(['optional']));
});

const IMPATIENT = `${MIRRORED}
workloads:
  - { name: oven, publish: { routing_key: loaves, via: a, rate: 1/s, stop: 50s, confirm_timeout: 4s, confirms: true, republish_unconfirmed: true } }
  - { name: van, consume: { queue: loaves, via: a, prefetch: 5 } }
chaos: [{ at: 5s, power_off: c, for: 40s }]`;

test('a migration that ends both the wait and the duplicates is the only step', () => {
  expect(listRows(advise(IMPATIENT, { variationsMax: 0 }))).toEqual(['cure type']);
});

test.each([
  ['damage', 'outage: "< 60s"'],
  ['expectations', 'duplicates: 0'],
] as const)('the goal "%s" leaves the wait alone if the file expects %s', (goal, expected) => {
  expect(listRows(advise(`${IMPATIENT}\nexpect: { ${expected} }`, { goal, variationsMax: 0 }))).toEqual([
    'cure dedupe',
  ]);
});

test('a high rate is searched and recovered at a low one, and the fix is confirmed as written', () => {
  const advice = advise(`rabbitmq: "3.13"
nodes: [a]
queues: [{ name: loaves }]
workloads:
  - { name: oven, publish: { routing_key: loaves, rate: 500/s, stop: 60s, confirms: true, buffer: outbox } }
  - { name: van, consume: { queue: loaves, prefetch: 1, reconnect: never } }
chaos: [{ at: 50s, restart: a, downtime: 1s }]`);
  const { before, after } = listComparedRuns(advice)[0]!;
  expect(listRows(advice)).toEqual(['cure reconnect']);
  expect(advice.gain).toMatch(/at 4 messages\/s/);
  expect(advice.first_step!.set).toContain('workloads.oven.publish.rate=4/s');
  expect([before.scorecard.stuck > 4_000, after.scorecard.stuck]).toEqual([true, 0]);
});

test.each([
  [[], 'republish_unconfirmed=true'],
  [[{ path: 'workloads.oven.publish.buffer', was: 'outbox', is: null }], 'buffer=outbox'],
])('failed cells get the one change of code that passes, and first the undoing of %j', (edits, change) => {
  const scenario = load(`rabbitmq: "4.2"
nodes: [a]
queues: [{ name: loaves, type: quorum }]
workloads:
  - { name: oven, publish: { routing_key: loaves, rate: 1/s, stop: 10s, confirms: true } }
  - { name: van, consume: { queue: loaves, prefetch: 5 } }
expect: { survives: any_node, accept: too_few_nodes }`);
  const check = new SurvivalCheck(
    planRuns([{ file: 'cure.yaml', scenarios: [scenario] }], { seed: null, seeds: null })[0]!,
  );
  for (const { cell, seed } of check.jobs()) check.add(cell, simulate(cell.scenario, { seed }));
  const rounds = findGridFix(check, {
    undo: listEarlierValues(edits),
    findRisks: undefined,
  });
  let round = rounds.next();
  for (; round.done !== true; round = rounds.next())
    for (const [nth, each] of round.value.scenarios.entries())
      round.value.onRun(nth, simulate(each, { seed: round.value.getSeed?.(nth) ?? each.seed }));
  expect(describeGridFix(round.value!).set!.filter((each) => !each.includes('heartbeat'))).toEqual([
    `workloads.oven.publish.${change}`,
  ]);
});

test('many alike queues are searched on a few, and the fix is confirmed on all', () => {
  const scenario = load(`nodes: [a]
queues: [${Array.from({ length: 8 }, (_, nth) => `{ name: shelf-${nth + 1} }`).join(', ')}]
workloads:
  - { name: oven, count: 8, publish: { routing_key: "shelf-{n}", rate: 1/s, stop: 5s, confirms: true, persistent: false } }
  - { name: van, count: 8, consume: { queue: "shelf-{n}", start: 15s } }
chaos: [{ at: 6s, restart: a, downtime: 1s }]`);
  const large = { ...simulate(scenario), events: 1_000_000 };
  const advice = adviseWithCommands(scenario, large, { goal: 'damage' }).result.answer.do_this!;
  const { before, after } = listComparedRuns(advice)[0]!;
  const { published } = large.result.messages;
  expect(listRows(advice)).toEqual(['cure persistent']);
  expect([advice.step_table!.as_written, before, after].map(({ scorecard }) => scorecard.lost)).toEqual([
    published,
    published,
    0,
  ]);
});
