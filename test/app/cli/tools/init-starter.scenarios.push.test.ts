// Without a source, `init` writes a scenario that runs, and whose commented lines are valid.
import { expect, test } from 'vitest';
import { STARTER_SCENARIO } from '../../../../sim/tools/init/starter.ts';
import { loaded } from '../../../scenario/a-file.ts';
import { fileWith, perform } from '../captured.ts';

test('the starter meets its own expectations', async () => {
  const { out, err } = await perform(['init']);
  expect(err).toBe('');
  const run = await perform([
    'run',
    fileWith('first.yaml', out),
    '--no-remedies',
    '--report',
    'none',
    '--jobs',
    '1',
  ]);
  expect(run).toMatchObject({ code: 0, out: expect.stringMatching(/^lost +0 /m) as string });
});

test.each(STARTER_SCENARIO.match(/# (?:- |[a-z]+: )[[{].*/g)!)('%s', (comment) => {
  const line = comment.slice(2);
  // Other nodes also need other addresses and steps.
  const text = line.startsWith('nodes')
    ? `name: orders\n${line}`
    : STARTER_SCENARIO.replace(/^expect.*/m, '')
        .replace(comment, () => line)
        .replaceAll(/# (?=- \{ name: (?:log|wait),)/g, '');
  expect(loaded(text).name).toBe('orders');
});

test('an option that describes a cluster still needs its definitions', async () => {
  expect((await perform(['init', '--nodes', 'a'])).err).toContain('--definitions is required');
});

test('definitions that start with a comment are invalid JSON', async () => {
  const file = fileWith('definitions.json', '// staging\n{ "vhosts": [{ "name": "/" }], "queues": [] }');
  expect((await perform(['init', file])).err).toContain('definitions.json:1:1: invalid JSON');
});
