// The rules of audit as a part of the gate for fixes.
import { expect, test } from 'vitest';
import { findFix } from '../../../sim/app/shared/find-fix.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { describeScenario } from '../../../sim/tools/rules/index.ts';
import { listChanges } from '../../../sim/fixes/edits/edit.ts';
import { listUpgrades } from '../../../sim/fixes/candidates/upgrade-edits.ts';
import { text, scenario, findObjection } from '../../fixes/safety/gate-trials.ts';
import { selectCritical } from '../../../sim/runs/setup-risks.ts';
import { findSetupRisks } from '../../../sim/tools/rules/setup-risks.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { simulate } from '../../simulation.ts';
import { formatInstruction, formatLabel } from '../../../sim/output/fix-text/instructions.ts';

const listCriticalFindings = (changed: Scenario) => selectCritical(findSetupRisks(changed));

test('a change that brings a critical finding of audit is refused', () => {
  const changes = [{ path: 'cluster_partition_handling', value: 'ignore' }];
  expect(findObjection(changes, listCriticalFindings)).toMatch(/^brings a critical audit finding/);
});

test('the rules of audit see the values of a matrix cell, also if they share an anchor', () => {
  const cells = parse(`${text}matrix:
  policies.ha.definition.ha-sync-mode: [&mode automatic, manual]
  cluster_partition_handling: [pause_minority]
description: *mode
`);
  const policies = cells.map((cell) => describeScenario(cell.name, cell).definitions.policies[0]!);
  expect(policies.map(({ fields }) => fields['definition'])).toMatchObject([
    { 'ha-sync-mode': 'automatic' },
    { 'ha-sync-mode': 'manual' },
  ]);
});

test('the advice says so if the rules of audit could not check its fix', () => {
  const [transient] = parse(`name: transient
nodes: [n1]
queues: [{ name: q }]
workloads:
  - { name: desk, publish: { routing_key: q, rate: 2/s, stop: 3s, confirms: true, persistent: false } }
chaos: [{ at: 5s, kill: n1 }, { at: 7s, start: n1 }]
`);
  const run = simulate(transient!);
  const readCaveats = (listFindings: typeof listCriticalFindings) =>
    findFix(transient!, run, { listFindings }).result.answer.do_this?.caveats?.join(' ');
  expect(readCaveats(listCriticalFindings)).not.toContain('audit');
  expect(readCaveats(() => listCriticalFindings(parse('nodes: 7')[0]!))).toContain(
    'could not be checked for new audit findings',
  );
});

test('an upgrade names its path, migrates mirrored queues and keeps their policy, and so passes', () => {
  const upgrade = listUpgrades(scenario!).find((edit) => formatLabel([edit]) === 'RabbitMQ 4.3')!;
  expect(formatInstruction([upgrade])).toMatch(/^Migrate "q" .* 4\.3 \(through 4\.2\)$/);
  expect(findObjection(listChanges([upgrade]), listCriticalFindings)).toBeNull();
});
