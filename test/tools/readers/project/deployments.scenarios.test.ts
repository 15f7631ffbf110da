/**
 * Deployments modelled on public repositories. `checks.tsv` says what the answer for each must and must not contain.
 */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { perform } from '../../../app/cli/captured.ts';

const folder = path.join(import.meta.dirname, 'deployments');
const rows = readFileSync(path.join(folder, 'checks.tsv'), 'utf8')
  .trim()
  .split('\n')
  .map(
    (line) => line.split('\t') as [file: string, args: string, must: string, mustNot: string, answer: string],
  );

test.each(rows)('%s: %s', async (file, args, must, mustNot) => {
  const { out, err } = await perform(
    args.split(' ').map((word) => word.replace('{}', path.join(folder, file))),
  );
  // The name of a file must not satisfy the pattern.
  const output = (out + err).replaceAll(folder, '').replaceAll(file, '');
  expect(output).toMatch(new RegExp(must, 'im'));
  expect(output).not.toMatch(new RegExp(mustNot, 'm'));
});
