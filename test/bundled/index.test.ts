// Promise: the bundled scenarios are complete, and easy to find. The tests in test/bundled run them.
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { formatScenarioIndex, SCENARIO_INDEX } from '../../bench/docs/scenario-index.ts';
import { FIRST_SCENARIOS, SCENARIO_FOLDERS } from '../../sim/commands/explain/scenario-overview.ts';
import { hazards } from '../../sim/catalog/rules/registry.ts';
import { notShown } from '../../sim/catalog/rules/rule-status.ts';
import { readHazardDemoFiles } from '../../sim/commands/gallery/hazard-demos.ts';
import { bundledPaths } from '../../bench/shared/bundled-file.ts';
import { loadFile } from '../simulation.ts';
import { SHARDS } from './shards.ts';

const demos = readHazardDemoFiles();

test('each chapter has scenarios', () => {
  const chapters = new Set(bundledPaths.map((file) => file.split('/')[1]));
  expect([...chapters]).toEqual(
    expect.arrayContaining(['broker', 'failover', 'ha-semantics', 'hazards', 'partitions', 'tour']),
  );
});

test('the overview describes every folder, and begins with ten scenarios that exist', () => {
  expect(new Set(Object.keys(SCENARIO_FOLDERS))).toEqual(
    new Set(bundledPaths.map((file) => file.split('/')[1])),
  );
  const first = Object.keys(FIRST_SCENARIOS).map((file) => `scenarios/${file}`);
  expect(first).toHaveLength(10);
  expect(bundledPaths).toEqual(expect.arrayContaining(first));
});

test('scenarios/README.md is current (npm run docs:update -- scenarios/README.md)', () => {
  expect(readFileSync(SCENARIO_INDEX, 'utf8')).toBe(formatScenarioIndex());
});

test('no two scenarios have the same name', () => {
  const names = bundledPaths.map((file) => basename(file));
  expect(names).toHaveLength(new Set(names).size);
});

test('every scenario states its release, in each configuration of its matrix', () => {
  const unstated = bundledPaths.filter((file) => loadFile(file).some((each) => each.isVersionAssumed));
  expect(unstated).toEqual([]);
});

test('every hazard has a scenario that shows it', () => {
  const shown = new Set(demos.map(({ hazard }) => hazard));
  expect(hazards.filter(({ id }) => !shown.has(id) && !notShown.has(id)).map(({ id }) => id)).toEqual([]);
});

test('the scenario of a hazard has the number of the hazard in its file name', () => {
  for (const { file, hazard } of demos)
    expect(basename(file)).toMatch(new RegExp(`^${hazard.replace(/-(\d)$/, '-0$1')}-[a-z0-9-]+\\.yaml$`));
});

test('every shard of the scenarios has a test file', () => {
  const tested = readdirSync('test/bundled').map((file) =>
    file.replace(/\.scenarios(\.push)?\.test\.ts$/, ''),
  );
  expect(SHARDS.filter(({ name }) => !tested.includes(name))).toEqual([]);
});
