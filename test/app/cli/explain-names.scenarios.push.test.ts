// Promise: `explain` knows every name of a hazard or risk that another command prints.
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { unavoidableHazardNames } from '../../../sim/scenario/results.ts';
import { RISK_RULES } from '../../../sim/tools/rules/catalog/index.ts';
import { OBSTACLE_KINDS } from '../../../sim/tools/rules/upgrade/obstacle.ts';
import { perform } from './captured.ts';
import { findingKinds } from '../../../sim/output/words/finding-kinds.ts';

test('each name has an entry, which points to a page of the manual', async () => {
  const names = [
    ...unavoidableHazardNames,
    ...findingKinds.map(({ name }) => name),
    ...Object.entries(RISK_RULES).flatMap(([id, { alias = id, allowedAs = id }]) => [id, alias, allowedAs]),
    ...[...OBSTACLE_KINDS, 'mirroring'].map((kind) => `upgrade_${kind}`),
  ];
  for (const name of new Set(names)) {
    const { out } = await perform(['explain', `${name}:orders`]);
    expect([name, existsSync(/Manual +([^\s#]+)/.exec(out)?.[1] ?? '')]).toEqual([name, true]);
  }
});

test('only a name that is also a word of the catalog is searched for', async () => {
  const { out } = await perform(['explain', 'too_few_nodes']);
  expect(out).toContain('Use three nodes.');
  expect(out).not.toContain('HAZ');
  expect((await perform(['explain', 'memory'])).out).toMatch(/OOM-killed[^]*HAZ/);
});
