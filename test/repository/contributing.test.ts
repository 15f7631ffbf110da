// What contributors rely on: the entry point of bench/, the workflows, and the list of generated files.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { pages } from '../../bench/docs/pages.ts';
import { spawnSync } from '../../bench/shared/processes.ts';
import { needPosix } from '../posix.ts';

const read = (file: string): string => readFileSync(file, 'utf8');
const listMatches = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, match = '']) => match);

describe('npm run bench', () => {
  const bench = (...args: string[]) =>
    spawnSync(process.execPath, ['bench/cli.js', ...args], { encoding: 'utf8' });
  const tasks = listMatches(bench().stdout, /^ {2}([\w-]+) /gm);

  test('the help lists the same tasks as bench/README.md', () => {
    const [table = ''] = /\| Task \|[\s\S]*?\n\n/.exec(read('bench/README.md')) ?? [];
    expect(tasks).toContain('performance');
    expect(listMatches(table, /^\| `([\w-]+)/gm).toSorted()).toEqual(tasks.toSorted());
  });

  test('each task has its file', () => {
    const entries = listMatches(read('bench/cli.js'), /entry: '(.+)'/g);
    expect(entries).toHaveLength(tasks.length);
    expect(entries.filter((entry) => !existsSync(`bench/${entry}`))).toEqual([]);
  });

  test('--help after a task prints its usage, and does not run it', () => {
    const { status, stdout } = bench('textbook', '--help');
    expect(status).toBe(0);
    expect(stdout).toMatch(/^Usage: npm run bench -- textbook SEED COUNT/);
  });

  test('an unknown task is an error that lists the tasks', () => {
    const { status, stderr } = bench('textbok');
    expect(status).toBe(2);
    expect(stderr).toMatch(/^Unknown task "textbok"\..* textbook,/);
  });

  test('the documentation and the workflows only name existing scripts and tasks', () => {
    const { scripts } = JSON.parse(read('package.json')) as { scripts: object };
    const workflows = readdirSync('.github/workflows').map((file) => `.github/workflows/${file}`);
    const text = ['CONTRIBUTING.md', ...pages.filter((page) => page.includes('internals/')), ...workflows]
      .map(read)
      .join('\n');
    expect(listMatches(text, /npm run ([a-z][\w:-]*)/g).filter((name) => !(name in scripts))).toEqual([]);
    expect(tasks).toEqual(expect.arrayContaining(listMatches(text, /npm run bench -- ([a-z][\w-]*)/g)));
  });
});

test.each([
  ['test.yml', 'push', '.ci/run'],
  ['all-tests.yml', 'schedule', '.ci/run --all'],
])('the workflow %s starts on %s, and runs %s', (file, event, command) => {
  const { on, jobs } = parse(read(`.github/workflows/${file}`)) as {
    on: object;
    jobs: { test: { steps: { run?: string }[] } };
  };
  expect(Array.isArray(on) ? on : Object.keys(on)).toContain(event);
  expect(jobs.test.steps.at(-1)?.run).toBe(command);
});

test('.ci/run refuses an unknown option', () => {
  needPosix('a POSIX shell');
  const { status, stderr } = spawnSync('bash', ['.ci/run', '--al'], { encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 2, stderr: 'Usage: .ci/run [--all]\n' });
});

test('the generated files that .gitattributes names exist', () => {
  const files = listMatches(read('.gitattributes'), /^([^#*\s]+) linguist-generated$/gm);
  expect(files).not.toEqual([]);
  expect(files.filter((file) => !existsSync(file))).toEqual([]);
});
