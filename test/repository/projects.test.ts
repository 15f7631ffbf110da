// The path of a test file says when it runs, and no file is left out or run twice.
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { spawnSync } from '../../bench/shared/processes.ts';

const { stdout } = spawnSync(
  process.execPath,
  ['node_modules/vitest/vitest.mjs', 'list', '--filesOnly', '--json'],
  { encoding: 'utf8' },
);
const listed = JSON.parse(stdout) as { file: string; projectName: string }[];

function findTestFiles(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const file = path.resolve(folder, entry.name);
    if (!entry.isDirectory()) return /\.test\.[jt]s$/.test(file) ? [file] : [];
    return entry.name === 'node_modules' ? [] : findTestFiles(file);
  });
}

test('every test file belongs to exactly one project', () => {
  const files = ['test', 'sim', 'reports', 'bench', 'docs/examples'].flatMap(findTestFiles);
  expect(listed.map(({ file }) => path.resolve(file)).toSorted()).toEqual(files.toSorted());
});

test('no misspelt suffix puts a slow file into `npm test`', () => {
  const short = listed.filter(({ projectName }) => projectName === 'short');
  expect(short.filter(({ file }) => /\.[a-z]+\.test\.ts$/.test(file))).toEqual([]);
});

test('each push runs a sample of every slow project that needs no real broker', () => {
  const sampled = listed.filter(({ file }) => file.endsWith('.push.test.ts')).map((each) => each.projectName);
  const others = listed
    .map(({ projectName }) => projectName)
    .filter((name) => !name.startsWith('short') && !sampled.includes(name));
  expect(new Set(others)).toEqual(new Set(['real-time:program']));
});
