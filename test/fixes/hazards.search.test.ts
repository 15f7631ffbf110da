// Each hazard that a setting prevents gets a tested fix or choice, which loses no job and ranks above no change.
import { expect, test } from 'vitest';
import { measureDamage } from '../../bench/planted/damage.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { applyAdvice } from '../../sim/commands/run/apply-advice.ts';
import { compareDamage } from '../../bench/planted/damage-order.ts';
import { findFix } from '../../sim/app/shared/find-fix.ts';
import { parse } from '../../sim/inputs/load.ts';
import { readHazardDemoFiles } from '../../sim/commands/gallery/hazard-demos.ts';
import { getOrInsert } from '../../sim/kernel/get-or-insert.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { simulate } from '../simulation.ts';

/** For each hazard, a setting that the advice or one of its alternatives has to change. */
const preventable: Readonly<Record<string, string>> = {
  'HAZ-1': 'routing_key=orders.new',
  'HAZ-2': 'persistent=true',
  'HAZ-3': 'ha-sync-mode=automatic',
  'HAZ-4': 'ha-sync-mode=automatic',
  'HAZ-5': 'ha-promote-on-shutdown=when-synced',
  'HAZ-6': 'ha-promote-on-failure=when-synced',
  'HAZ-7': 'nodes=[rabbit1, rabbit2, rabbit3]',
  'HAZ-8': 'type=quorum',
  'HAZ-9': 'cluster_partition_handling=pause_minority',
  'HAZ-11': 'mandatory=true',
  'HAZ-13': 'persistent=true',
  'HAZ-14': 'republish_unconfirmed=true',
  'HAZ-15': 'ha-params=[rabbit1, rabbit2, rabbit3]',
  'HAZ-16': 'type=quorum',
  // A second mirror on these two nodes is refused, because it would bring the risk of a split-brain.
  'HAZ-17': 'type=quorum',
  'HAZ-18': 'type=quorum',
  'HAZ-19': 'ha-sync-mode=automatic',
  'HAZ-20': 'ack=manual',
  'HAZ-21': 'confirms=true',
  'HAZ-22': 'confirms=true',
  'HAZ-24': 'auto_delete=false',
  'HAZ-25': 'durable=true',
  'HAZ-26': 'max-length=250',
  'HAZ-27': 'dead-letter-exchange=last-resort',
  'HAZ-28': 'dead-letter-exchange',
  'HAZ-39': 'dedupe=shared',
  'HAZ-48': 'type=quorum',
  'HAZ-50': 'cluster_partition_handling=pause_minority',
  // With a quorum queue, this run ends with messages stuck.
  'HAZ-65': 'prefetch=10',
  'HAZ-66': 'confirms=true',
  'HAZ-67': 'ack-mode=on-confirm',
  'HAZ-68': 'dead-letter-exchange=',
  'HAZ4-1': 'x-queue-type=quorum',
  'HAZ4-4': 'mandatory=true',
  'HAZ4-Q-2': 'dead-letter-exchange',
  'HAZ4-Q-3': 'max-length=250',
  'HAZ4-Q-9': 'x-quorum-initial-group-size=5',
  'HAZ4-Q-21': 'prefetch=10',
  'HAZ4-Q-22': 'confirm_timeout=',
  'HAZ4-Q-23': 'requeue=false',
  'HAZ4-Q-40': 'reconnect=1s',
  'HAZ4-Q-53': 'x-initial-cluster-size=3',
  'HAZ4-Q-54': 'resubscribe=true',
  'HAZ4-Q-55': 'x-initial-cluster-size=3',
};

const notBySetting = ['HAZ-29', 'HAZ4-12', 'HAZ4-Q-56'];

const results = new Map<string, RunResult>();
const demos = readHazardDemoFiles([...Object.keys(preventable), ...notBySetting]);

function advise(scenario: Scenario): RunResult {
  return findFix(scenario, simulate(scenario)).result;
}

function findDemo(hazard: string): Scenario {
  return demos.find((each) => each.hazard === hazard)!.cells.find((cell) => cell.expect.hazard.here)!;
}

function adviseOnHazard(hazard: string): RunResult {
  return getOrInsert(results, hazard, () => advise(findDemo(hazard)));
}

function listHelpfulChanges({ answer }: RunResult): string {
  const { set = [], choice, step_table: table } = answer.do_this!;
  return [...set, ...(choice?.set ?? []), ...(table?.rows ?? []).flatMap(({ changes }) => changes)].join(' ');
}

test.each(Object.entries(preventable))('%s is fixed, and %s helps', (hazard, change) => {
  const result = adviseOnHazard(hazard);
  const { set, choice } = result.answer.do_this!;
  const fixed = simulate(applyAdvice(findDemo(hazard), choice?.set ?? set!)).result;
  const [before, after] = [measureDamage(result), measureDamage(fixed)];
  expect(listHelpfulChanges(result)).toContain(change);
  expect(after.gone).toBe(0);
  expect(compareDamage(after, before)).toBeLessThan(0);
});

test.each(['HAZ-15', 'HAZ4-Q-55'])('%s gets no net_ticktime that only outlasts its partition', (hazard) => {
  expect(adviseOnHazard(hazard).answer.do_this!.set!.join()).not.toContain('net_ticktime');
});

test.each(notBySetting)('%s has no remedy, and gets advice instead', (hazard) => {
  const { sentence, step_table: table } = adviseOnHazard(hazard).answer.do_this!;
  expect([sentence, ...(table?.remarks ?? [])].join(' ')).toContain('(not tested)');
});

test('a cluster of 4.1, which has no mirrors, gets a quorum queue', () => {
  const [scenario] = parse(`name: unmirrored
rabbitmq: "4.1"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, declare_on: rabbit1 }]
workloads: [{ name: shop, publish: { routing_key: orders, via: rabbit2, rate: 5/s, stop: 5s, confirms: true } }]
chaos: [{ at: 2s, kill: rabbit1 }]
`);
  const result = advise(scenario!);
  expect(listHelpfulChanges(result)).toContain('type=quorum');
  expect(JSON.stringify(result.answer.do_this)).not.toContain('ha-mode');
});

test('a single node is never advised to mirror', () => {
  const [scenario] = parse(`name: alone
nodes: [n1]
queues: [{ name: q }]
workloads: [{ name: desk, publish: { routing_key: q, rate: 2/s, stop: 9s, confirms: true } }]
chaos: [{ at: 4s, wipe_disk: n1 }, { at: 6s, start: n1 }]
`);
  const { answer } = advise(scenario!);
  expect(answer.do_this).not.toBeNull();
  expect(JSON.stringify(answer.do_this)).not.toMatch(/mirror|ha-mode/i);
});
