import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Workspace } from '../../bench/docs/transcripts.ts';
import { inFolder } from '../app/cli/captured.ts';
import { program } from '../build.ts';

test('the README works as typed, and quotes the current output', async () => {
  const workspace = new Workspace(inFolder('readme'), program, true);
  expect(readFileSync('README.md', 'utf8')).toBe(await workspace.follow('README.md'));
  expect(workspace.exitCodes).toEqual([0, 0, 0]);
});
