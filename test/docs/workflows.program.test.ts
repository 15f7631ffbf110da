// The chapter about CI and its example workflows are correct: their commands exist and work together as described.
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { perform } from '../app/cli/captured.ts';
import { program } from '../build.ts';
import { spawnSync } from '../../bench/shared/processes.ts';

const root = path.resolve(import.meta.dirname, '../..');
const chapter = readFileSync(path.join(root, 'docs/guides/check-a-setup.md'), 'utf8');

interface Step {
  readonly uses?: string;
  readonly run?: string;
}
interface Workflow {
  readonly on: unknown;
  readonly jobs: Readonly<Record<string, { readonly 'runs-on': string; readonly steps: readonly Step[] }>>;
}
type Pipeline = Readonly<Record<string, { readonly extends?: string; readonly script?: readonly string[] }>>;

const workflow = parse(readFileSync(path.join(root, 'docs/ci/github-actions.yml'), 'utf8')) as Workflow;
const pipeline = parse(readFileSync(path.join(root, 'docs/ci/gitlab-ci.yml'), 'utf8')) as Pipeline;

function watershipLines(lines: readonly (string | undefined)[]): readonly string[] {
  return lines.filter((line): line is string => line?.startsWith('npx watership ') === true);
}

const onGithub = Object.values(workflow.jobs).map(({ steps }) => watershipLines(steps.map(({ run }) => run)));
const onGitlab = [pipeline['scenarios'], pipeline['result']].map((job) => watershipLines(job?.script ?? []));
const inChapter = [...chapter.matchAll(/^(?:\$ )?(npx watership (?:test|merge)\b.*?)(?: +[#|] .*)?$/gm)].map(
  ([, line = '']) => line,
);

describe('the workflow for GitHub Actions', () => {
  test('the workflow for GitHub Actions makes a baseline before it compares with it', () => {
    const steps = workflow.jobs['result']?.steps.map(({ run }) => run ?? '') ?? [];
    const made = steps.findIndex((run) => run.includes('--update'));
    expect(made).toBeGreaterThan(0);
    expect(steps.findIndex((run) => run.includes('--baseline'))).toBe(made);
  });

  test('each job of the workflow for GitHub Actions has a machine and complete steps', () => {
    expect(workflow.on).toBeTruthy();
    for (const { 'runs-on': where, steps } of Object.values(workflow.jobs)) {
      expect(where).toBe('ubuntu-latest');
      for (const { uses, run } of steps)
        expect([uses, run].filter((each) => each !== undefined)).toHaveLength(1);
    }
  });
});

describe('the pipeline for GitLab', () => {
  test('each job of the pipeline for GitLab has a script and extends an existing job', () => {
    for (const job of [pipeline['scenarios'], pipeline['result']]) {
      expect(watershipLines(job?.script ?? [])).not.toEqual([]);
      expect(pipeline[job?.extends ?? '']).toBeTruthy();
    }
  });
});

describe('the chapter about CI', () => {
  test('the chapter about CI has command lines', () => {
    expect(inChapter.length).toBeGreaterThan(8);
  });

  test.each([...inChapter, ...onGithub.flat(), ...onGitlab.flat()])(
    'the chapter about CI and its workflows only use existing options: %s',
    async (line) => {
      const [, , command = '', ...words] = line.split(' ');
      const { out, code } = await perform([command, '--help']);
      expect(code).toBe(0);
      for (const word of words.filter((each) => each.startsWith('--')))
        expect(out).toMatch(new RegExp(`^ +${word.split('=')[0]} `, 'm'));
    },
  );

  test('the links in the chapter about CI lead to files', () => {
    for (const [, target = ''] of chapter.matchAll(/\]\(([^)#]+)[^)]*\)/g))
      expect([target, existsSync(path.join(root, 'docs/guides', target))]).toEqual([target, true]);
  });
});

describe('the commands of the example workflows', () => {
  const folders: string[] = [];
  afterAll(() => folders.forEach((folder) => rmSync(folder, { recursive: true, force: true })));

  /** A checkout with two scenarios, and an `npx` that starts the program of this build. */
  function checkout(): string {
    const folder = mkdtempSync(path.join(tmpdir(), 'watership-workflow-'));
    folders.push(folder);
    mkdirSync(path.join(folder, 'scenarios'));
    mkdirSync(path.join(folder, 'bin'));
    mkdirSync(path.join(folder, 'results'));
    writeFileSync(
      path.join(folder, 'bin/npx'),
      `#!/bin/sh\nshift\nexec "${process.execPath}" "${program}" "$@"\n`,
    );
    chmodSync(path.join(folder, 'bin/npx'), 0o755);
    writeFileSync(
      path.join(folder, 'scenarios/quiet.yaml'),
      `name: quiet
rabbitmq: "4.2"
nodes: [a, b]
matrix: { net_ticktime: [8s, 12s] }
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, messages: 3 } }
  - { name: till, consume: { queue: orders } }
`,
    );
    return folder;
  }

  function shell(line: string, folder: string, environment: NodeJS.ProcessEnv = {}) {
    const { CI: _, GITHUB_ACTIONS: _actions, GITHUB_STEP_SUMMARY: _summary, ...own } = process.env;
    const env = { ...own, ...environment, PATH: `${path.join(folder, 'bin')}:${process.env['PATH'] ?? ''}` };
    const { status, stdout, stderr } = spawnSync('bash', ['-c', line], {
      cwd: folder,
      env,
      encoding: 'utf8',
    });
    return { status, stdout, stderr };
  }

  test('the commands for GitHub run every shard and merge the results into annotations, a summary and JUnit', () => {
    const folder = checkout();
    const [shards = [], results = []] = onGithub;
    for (const shard of [1, 2, 3]) {
      const line = (shards[0] ?? '').replaceAll('${{ matrix.shard }}', String(shard));
      expect(shell(line, folder)).toMatchObject({ status: 0, stderr: '' });
      copyFileSync(
        path.join(folder, `watership-${shard}.json`),
        path.join(folder, `results/watership-${shard}.json`),
      );
    }
    const summary = path.join(folder, 'summary.md');
    for (const line of results) {
      const environment = line.includes('--reporter github') ? { GITHUB_STEP_SUMMARY: summary } : {};
      expect(shell(line, folder, environment)).toMatchObject({ status: 0, stderr: '' });
    }
    expect(readFileSync(summary, 'utf8')).toMatch(/ 2 passed; runs\S+ 2 of 2 passed\./);
    expect(readFileSync(path.join(folder, 'watership.xml'), 'utf8')).toContain(
      '<testsuites name="watership" tests="2"',
    );
  });

  test('the commands for GitLab run every shard and merge the results into JUnit', () => {
    const folder = checkout();
    const [shards = []] = onGitlab;
    for (const index of ['1', '2', '3'])
      expect(shell(shards[0] ?? '', folder, { CI_NODE_INDEX: index, CI_NODE_TOTAL: '3' })).toMatchObject({
        status: 0,
        stderr: '',
      });
    for (const line of pipeline['result']?.script ?? [])
      expect(shell(line, folder)).toMatchObject({ status: 0, stderr: '' });
    expect(readFileSync(path.join(folder, 'watership.xml'), 'utf8')).toContain(
      '<testsuites name="watership" tests="2"',
    );
  });

  test('fish completes the commands with options and files, where fish is installed', () => {
    const folder = checkout();
    writeFileSync(path.join(folder, 'bin/watership'), '#!/bin/sh\nexec npx watership "$@"\n');
    chmodSync(path.join(folder, 'bin/watership'), 0o755);
    const script = shell('SHELL=/usr/bin/fish watership completion', folder).stdout;
    expect(script).toMatch(/^complete -c watership .*-gt 1' -a/m);
    expect(script).not.toMatch(/^complete .*-gt 1.* -f /m);
    if (spawnSync('fish', ['--version']).status !== 0) return;
    const completed = (line: string): string =>
      shell(`fish --no-config -c 'SHELL=fish watership completion | source; complete -C "${line}"'`, folder)
        .stdout;
    expect(completed('watership tes')).toMatch(/^test\tRun scenarios/);
    expect(completed('watership test --sh')).toMatch(/^--shard\t/);
    expect(completed('watership test sc')).toBe('scenarios/\n');
    expect(completed('watership sc')).not.toContain('scenarios');
  });

  test('bash completes the commands, and so does zsh where zsh is installed', () => {
    const folder = checkout();
    writeFileSync(path.join(folder, 'bin/watership'), '#!/bin/sh\nexec npx watership "$@"\n');
    chmodSync(path.join(folder, 'bin/watership'), 0o755);
    const inBash = shell(
      'source <(SHELL=/bin/bash watership completion); complete -p watership;' +
        'COMP_WORDS=(watership tes); COMP_CWORD=1; _watership_yargs_completions; echo "${COMPREPLY[*]}";' +
        'COMP_WORDS=(watership test --sh); COMP_CWORD=2; _watership_yargs_completions; echo "${COMPREPLY[*]}"',
      folder,
      { SHELL: '/bin/bash' },
    );
    expect(inBash.stdout.split('\n').slice(1, 3)).toEqual(['test', '--shard']);
    expect(inBash.stdout).toContain('-F _watership_yargs_completions watership');
    const script = shell('SHELL=/bin/zsh watership completion', folder).stdout;
    expect(script).toContain('#compdef watership');
    if (spawnSync('zsh', ['--version']).status !== 0) return;
    const inZsh = shell(
      `zsh -f -c 'compdef() { print compdef $* }; source <(SHELL=/bin/zsh watership completion); _describe() { print -l -- \${(P)2} }; _default() { print files };` +
        'words=(watership test sc); CURRENT=3; _watership_yargs_completions;' +
        `words=(watership t); CURRENT=2; _watership_yargs_completions'`,
      folder,
      { SHELL: '/bin/zsh' },
    );
    expect(inZsh.stdout).toContain('compdef _watership_yargs_completions watership');
    expect(inZsh.stdout).toMatch(/files[\s\S]*test:Run scenarios/);
  });
});
