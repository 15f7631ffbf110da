// A name of `accept` covers the damage of its own recorded cause, and no other.
import { expect, test } from 'vitest';
import { formatAcceptance } from '../../../sim/commands/survival/acceptance.ts';
import { formatFaultId, SurvivalCheck } from '../../../sim/commands/survival/index.ts';
import { findColumnHazards } from '../../../sim/analysis/problems/unavoidable-hazards.ts';
import { readFileSync } from 'node:fs';
import { loadFile, loadText, simulate } from '../../simulation.ts';

const DUPLICATE_LINK = 'scenarios/hazards/HAZ-93-two-nodes-run-one-federation-link.yaml';

test.each([
  [DUPLICATE_LINK, ['duplicate_federation_link']],
  ['scenarios/hazards/HAZ-90-new-channel-on-an-isolated-node.yaml', ['mirror_confirms_before_pause']],
  ['scenarios/hazards/HAZ-91-federation-link-deletes-its-queue.yaml', []],
])('the loss in %s has the names %j', (file, names) => {
  const run = simulate(loadFile(file)[0]!);
  expect(run.result.scorecard.lost).toBeGreaterThan(0);
  expect(findColumnHazards(run, 'lost')).toEqual(names);
});

function freezeLink(accept: string) {
  const text = readFileSync(DUPLICATE_LINK, 'utf8').replace(
    /^chaos:.*/ms,
    `expect: { survives: any_node, accept: [${accept}] }`,
  );
  const file = 'meters.yaml';
  const check = new SurvivalCheck({ file, scenario: loadText(file, text)[0]!, firstSeed: 1, seeds: 1 });
  const cell = check.cells.find(({ added }) => formatFaultId(added) === 'freeze:office1')!;
  check.add(cell, simulate(cell.scenario, { seed: 1 }));
  return { check, columns: cell.failures.map(({ column }) => column) };
}

test('a loss fails without its name, and the line that adds the name has a warning', () => {
  const { check, columns } = freezeLink('mnesia_split_brain');
  expect(columns).toContain('lost');
  expect(
    formatAcceptance(check.plan.scenario, { checkedRuns: [], checks: [check], flows: undefined })?.warning,
  ).toContain('lost messages');
  expect(freezeLink('duplicate_federation_link').columns).not.toContain('lost');
});

test('a name does not cover a second cause of loss in the same run', () => {
  const text = readFileSync(DUPLICATE_LINK, 'utf8')
    .replace('prefetch: 10', 'ack: early, processing_time: 300ms')
    .replace('chaos:', 'chaos:\n  - { at: 4s, kill_client: billing }');
  const run = simulate(loadText('meters.yaml', text)[0]!);
  expect(run.problems.flatMap(({ evidence }) => evidence.causes.map(({ hazard }) => hazard))).toContain(
    'HAZ-93',
  );
  expect(findColumnHazards(run, 'lost')).toEqual([]);
});
