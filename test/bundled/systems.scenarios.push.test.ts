// Promise: the answer to a bundled system fits a screen, and shows everybody who was affected.
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadScenario } from '../../sim/inputs/load.ts';
import { isAffected } from '../../sim/analysis/result/service-tree.ts';
import { simulate } from '../simulation.ts';
import { perform } from '../app/cli/captured.ts';

test.each(readdirSync('scenarios/systems').filter((name) => name.endsWith('.yaml')))('%s', async (name) => {
  const file = `scenarios/systems/${name}`;
  const lines = (await perform(['run', file, '--no-remedies'])).out.trimEnd().split('\n');
  expect(lines.length).toBeLessThanOrEqual(40);
  // Only commands may be wider than 80 columns. They stay on one line, so that they can be pasted.
  expect(lines.filter((line) => line.length > 80 && !line.startsWith('  npx '))).toEqual([]);
  const affected = simulate(loadScenario(file)).result.services!.nodes.filter(isAffected);
  const rows = lines.map((line) => /^[│├└ ]*([\w-]+)\*? +[▁-█·]/.exec(line)?.[1]);
  expect(rows).toEqual(expect.arrayContaining(affected.map((node) => node.name)));
});
