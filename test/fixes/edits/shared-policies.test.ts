// A fix reaches all that its queue needs, and changes no other queue.
import { expect, test } from 'vitest';
import { formatChange } from '../../../sim/fixes/edits/change.ts';
import { type Edits, listChanges } from '../../../sim/fixes/edits/edit.ts';
import { createPatch } from '../../../sim/fixes/patch-file/patch.ts';
import { reread } from '../../../sim/fixes/edits/reread.ts';
import { listUpgrades } from '../../../sim/fixes/candidates/upgrade-edits.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { findPolicy } from '../../../sim/scenario/queries/queue-policy.ts';
import { loadText } from '../../simulation.ts';
import { offerRecipe, offerRecipeWith, offerSettings } from '../offered-edits.ts';
import { expandLines } from '../../../sim/output/fix-text/grouped-queues.ts';
import { listLines } from '../../../sim/output/fix-text/edit-lines.ts';

const MAIL = '{ name: mail }';
const WITH_RUSH = `${MAIL}, { name: rush, arguments: { x-max-priority: 5 } }`;
const MIRRORED = { 'ha-mode': 'all' };
const BOUNDED = { 'max-length': 9 };
const PARKING = { 'dead-letter-exchange': '', 'dead-letter-routing-key': 'dead-letters' };

function load(queues: string, definition: object): Scenario {
  const text = `name: a
rabbitmq: "3.13"
nodes: [a, b, c]
queues: [${queues}]
policies: [{ name: all, pattern: ., definition: ${JSON.stringify(definition)} }]
workloads: [{ name: post, consume: { queue: mail, declare: { durable: true } } }]
`;
  return loadText('a.yaml', text)[0]!;
}

const convert = (scenario: Scenario): Edits => offerSettings(scenario, /^queues\..*type$/);

/** For each of the original queues. */
function listKeysInForce(scenario: Scenario, edits: Edits): readonly unknown[] {
  expect(createPatch(scenario, listChanges(edits).map(formatChange))).not.toBeNull();
  const fixed = reread(scenario, listChanges(edits));
  return scenario.topology.queues.map((_, nth) => findPolicy(fixed, fixed.topology.queues[nth]!)?.definition);
}

test('a conversion leaves other queues their mirrors', () => {
  const scenario = load(WITH_RUSH, { ...MIRRORED, ...BOUNDED });
  expect(listKeysInForce(scenario, convert(scenario))).toEqual([BOUNDED, { ...MIRRORED, ...BOUNDED }]);
});

test('a policy changes in place once all of its queues are converted', () => {
  const scenario = load(`${MAIL}, { name: bills }`, { ...MIRRORED, ...BOUNDED });
  const edits = convert(scenario);
  expect(reread(scenario, listChanges(edits)).topology.policies).toHaveLength(1);
  expect(listKeysInForce(scenario, edits)).toEqual([BOUNDED, BOUNDED]);
  expect(listLines(edits).at(-1)!.text).toMatch(/remove ha-mode once/);
});

test('the command for a new policy covers the whole group', () => {
  const edits = convert(load(WITH_RUSH, { ...MIRRORED, ...BOUNDED }));
  const queues = [{ vhost: '/', name: 'mail', others: ['fax'] }];
  const lines = expandLines(
    { queueCount: 3, testedCount: 2, queues, workloads: [] },
    listChanges(edits),
    listLines(edits),
  );
  expect(lines.at(-1)!.text).toMatch(/set_policy --priority 1 .*\(mail\|fax\).* # once/);
});

test('an upgrade names the queues that lose their mirrors', () => {
  const [none, some] = [MAIL, WITH_RUSH].map(
    (queues) => listUpgrades(load(queues, MIRRORED)).at(-1)!.drawback,
  );
  expect(none).toBeUndefined();
  expect(some).toEqual({ kind: 'lostMirrors', subjects: [['rush']] });
});

test.each([
  [MAIL, [PARKING]],
  [WITH_RUSH, [PARKING, MIRRORED]],
])('dead-letter keys outlive the mirroring of %s', (queues, keys) => {
  const scenario = load(queues, MIRRORED);
  const edits = offerRecipeWith(scenario, 'delivery_limit', new Set(['mail']), convert(scenario));
  expect(listKeysInForce(scenario, edits)).toEqual(keys);
});

test('a delivery limit reaches no other queue of the policy', () => {
  const classic = load(`${WITH_RUSH}, { name: bills }`, BOUNDED);
  const scenario = reread(classic, listChanges(convert(classic)));
  const fixed = reread(scenario, listChanges(offerRecipe(scenario, 'delivery_limit', 'mail')));
  expect(fixed.topology.queues.slice(0, 3).map((queue) => findPolicy(fixed, queue)?.definition)).toEqual([
    { ...BOUNDED, ...PARKING, 'delivery-limit': 2 },
    BOUNDED,
    BOUNDED,
  ]);
});

test.each([
  ['delivery_limit', 'x-delivery-limit'],
  ['at_least_once', 'x-dead-letter-strategy'],
] as const)('%s adds %s to every declaration', (recipe, key) => {
  const scenario = load(MAIL, PARKING);
  const edits = offerRecipeWith(scenario, recipe, new Set(['mail']), convert(scenario));
  const { topology, workloads } = reread(scenario, listChanges(edits));
  expect(topology.queues[0]!.arguments).toHaveProperty(key);
  expect(workloads).toMatchObject([{ declare: { arguments: topology.queues[0]!.arguments } }]);
});
