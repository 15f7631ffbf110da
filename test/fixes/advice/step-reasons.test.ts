// Every change that a fix can make has a reason in the catalog.
import { expect, test } from 'vitest';
import type { z } from 'zod';
import { parse } from '../../../sim/inputs/load.ts';
import { findReason, listCosts } from '../../../sim/output/fix-text/step-reasons.ts';
import { growCluster } from '../../../sim/fixes/candidates/cluster-size.ts';
import { switchStrategy } from '../../../sim/fixes/candidates/recipes.ts';
import { createSettingEdit } from '../../../sim/fixes/candidates/setting-edits.ts';
import { staggerMaintenance } from '../../../sim/fixes/candidates/standard-setup.ts';
import { listUpgrades } from '../../../sim/fixes/candidates/upgrade-edits.ts';
import { createEdit, type Edit } from '../../../sim/fixes/edits/edit.ts';
import { listSites } from '../../../sim/fixes/edits/sites.ts';
import { getElementSchema, getShape, unwrap } from '../../../sim/scenario/checks/schema-keys.ts';
import { FRAMEWORKS } from '../../../sim/scenario/frameworks/frameworks.ts';
import { scenario as schema } from '../../../sim/scenario/schema/scenario.ts';
import { confSettings } from '../../../sim/scenario/settings/conf-keys.ts';
import { findDeclaration, type SettingContext } from '../../../sim/scenario/settings/setting.ts';
import type { Data } from '../../../sim/scenario/text/document.ts';
import { practices } from '../../../sim/catalog/rules/practices.ts';
import { makeAction } from '../../../sim/fixes/edits/edit-kinds.ts';

/** Together, these make each free-form map declare all of its keys. Those of frameworks have a test of their own. */
const CONTEXTS = ['shovel', 'federation-upstream'].map(
  (component) => ({ entry: { component }, siblings: {}, value: confSettings }) as unknown as SettingContext,
);

function listSettingPaths(own: z.core.$ZodType, path: string): readonly string[] {
  const declaration = findDeclaration(own);
  if (declaration !== undefined && 'keys' in declaration)
    return CONTEXTS.flatMap((context) => Object.entries(declaration.keys(context)))
      .filter(([, { owner }]) => owner !== 'nobody')
      .map(([key]) => `${path}.${key}`);
  if (declaration?.owner === 'nobody') return [];
  const inner = unwrap(own).flatMap((branch) => {
    const element = getElementSchema(branch);
    return element === undefined
      ? Object.entries(getShape(branch)).flatMap(([key, value]) => listSettingPaths(value, `${path}.${key}`))
      : listSettingPaths(element, path);
  });
  return declaration === undefined ? inner : [path, ...inner];
}

const lacksReason = (edit: Partial<Edit>): boolean =>
  findReason(createEdit({ action: makeAction('given'), changes: [], ...edit })) === undefined;

test('every setting has a reason', () => {
  const paths = [...new Set(listSettingPaths(schema, ''))].map((path) => path.slice(1));
  expect(paths).toEqual(
    expect.arrayContaining([
      'config.heartbeat',
      'parameters.value.max-hops',
      'workloads.consume.retry.delay',
    ]),
  );
  expect(paths.filter((target) => lacksReason({ target, key: target }))).toEqual([]);
});

test.each(Object.entries(FRAMEWORKS))('every setting of %s has a reason', (_, { keys }) => {
  const missing = Object.entries(keys).filter(
    ([key, { fix, decides }]) =>
      fix !== undefined && lacksReason({ key, frameworkKey: key, standsFor: decides }),
  );
  expect(missing.map(([key]) => key)).toEqual([]);
});

test('every recipe has a reason, and an unknown setting has none', () => {
  const recipes = Object.values(practices).flatMap((each) => each.recipes ?? []);
  expect(recipes.filter((recipe) => lacksReason({ recipe }))).toEqual([]);
  expect(lacksReason({ target: 'config.unheard_of', key: 'unheard_of' })).toBe(true);
});

const scenario = parse(`name: reasons
rabbitmq: "3.13"
nodes: [a, b, c, d]
disks: { a: 1GB }
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 1/s, confirms: true, heartbeat: 0s } }
  - { name: depot, consume: { queue: q, heartbeat: 1s } }
  - { name: boot, consume: { queue: q, client: spring-boot, settings: { listener.simple.retry.maxInterval: 1s } } }
chaos: [{ at: 1s, rolling_restart: [a], downtime: 9s }, { at: 2s, rolling_restart: [b], downtime: 9s }]
`)[0]!;
const split = parse(
  'name: split\nrabbitmq: "3.13"\nnodes: 3\nchaos: [{ at: 1s, freeze: rabbit1, for: 9s }]',
)[0]!;

function change(end: string, value: Data, more: Partial<Edit> = {}): Edit {
  const site = listSites(scenario, ['disk']).find(({ path }) => path.endsWith(end))!;
  return { ...createSettingEdit(site, value), ...more };
}

test.each([
  ['more nodes', growCluster(scenario)!],
  ['an upgrade', listUpgrades(scenario)[0]!],
  ['one node at a time', staggerMaintenance(scenario)!],
  ['the disk of one node', change('disks.a', '9GB')],
  ["another spelling of a framework's key", change('maxInterval', '9s')],
])('%s has a reason', (_, edit) => {
  expect(findReason(edit)).toBeDefined();
});

test('the reason follows the direction, and zero counts as off', () => {
  const reasons = [
    change('shop.publish.heartbeat', '10s', { direction: 'higher' }),
    change('depot.consume.heartbeat', '10s', { direction: 'higher' }),
    change('depot.consume.heartbeat', '10s', { direction: 'lower' }),
  ].map((edit) => findReason(edit)!.reason);
  expect(new Set(reasons).size).toBe(3);
});

test('each strategy and a watchdog on deliveries name what they give up', () => {
  const costs = [
    switchStrategy(split, 'autoheal'),
    switchStrategy(split, 'pause_minority'),
    [change('depot.consume.watchdog', '10s')],
    [change('shop.publish.watchdog', '10s')],
  ].map(listCosts);
  expect(costs).toEqual([
    [expect.stringMatching(/reset/)],
    [expect.stringMatching(/frozen/)],
    [expect.stringMatching(/idle/)],
    [],
  ]);
});
