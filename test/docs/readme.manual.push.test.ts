import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Workspace } from '../../bench/docs/transcripts.ts';
import { parseScenario, simulate } from '../../sim/app/api/index.ts';
import { inFolder } from '../app/cli/captured.ts';
import { program } from '../build.ts';

test('the README works as typed, and quotes the current output', async () => {
  const workspace = new Workspace(inFolder('readme'), program, true);
  expect(readFileSync('README.md', 'utf8')).toBe(await workspace.follow('README.md'));
  expect(workspace.exitCodes).toEqual([0, 0, 0]);
});

test.each([
  ['ignore', 'stuck'],
  ['pause_minority', 'unconfirmed'],
  ['autoheal', 'lost'],
] as const)("the README's table has the count of a run with %s", (strategy, outcome) => {
  const readme = readFileSync('README.md', 'utf8');
  const [, text = ''] = /```yaml\n([^]*?)```/.exec(readme) ?? [];
  const { result } = simulate(parseScenario(text, { set: { cluster_partition_handling: strategy } }));
  const count = result.scorecard[outcome].toLocaleString('en-US');
  expect(readme).toContain(`| \`${strategy}\` | ${count} are ${outcome}`);
});
