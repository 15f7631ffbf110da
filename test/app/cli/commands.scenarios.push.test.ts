// The commands that run no simulation (help, version, check, list, schema, explain), and the errors of `conform`
// before it starts anything.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import type { CheckResult } from '../../../sim/tools/check/check.ts';
import { fileWith, perform, scenarioText } from './captured.ts';

const quiet = fileWith('quiet.yaml', scenarioText);
const root = path.resolve(import.meta.dirname, '../../..');

describe('help', () => {
  const listCommands = (help: string) => [...help.matchAll(/^ {2}(\w+) {2}/gm)].map(([, name]) => name!);

  test('--help describes the simulator and names the tools, and --all describes every released command', async () => {
    const { code, out } = await perform(['--help']);
    expect(code).toBe(0);
    expect(listCommands(out)).toEqual(['run', 'test', 'init', 'compare', 'play', 'explain']);
    const all = (await perform(['--help', '--all'])).out;
    expect(listCommands(all).toSorted().join(' ')).toBe(
      'alerts audit break capacity check compare completion conform drill explain export find gallery incident ' +
        'init list matrix merge play run schema seeds serve test upgrade',
    );
    const named = /the other commands: ([^.]+)\./.exec(out)![1]!.split(/,\s/);
    expect([...listCommands(out), ...named, 'matrix', 'seeds', 'list', 'gallery']).toEqual(listCommands(all));
    expect(`${out}${all}`.split('\n').filter((line) => line.length > 80)).toEqual([]);
  });

  test('without a command, the help is printed and the exit code is 2', async () => {
    expect(await perform([])).toEqual({ ...(await perform(['--help'])), code: 2 });
  });

  test('completion offers the flags that replace the aliases, and not the aliases', async () => {
    const complete = async (...words: string[]) =>
      (await perform(['--get-yargs-completions', 'watership', ...words])).out.match(/^[\w-]+/gm);
    const names = await complete('');
    expect(names).toEqual(expect.arrayContaining(['run', 'explain', 'merge']));
    expect(names).not.toContain('matrix');
    expect(await complete('run', '--')).toEqual(expect.arrayContaining(['--matrix', '--sweep']));
  });

  test('the help of `run` lists its options and exit codes', async () => {
    const { code, out } = await perform(['run', '--help']);
    expect(code).toBe(0);
    for (const option of ['seed', 'seeds', 'json', 'report', 'trace', 'set', 'quiet', 'allow-unmodelled'])
      expect(out).toContain(`--${option} `);
    expect(out).toContain('\n  3  internal error\n');
    expect(out).toContain('Usage: watership run FILE...');
  });

  test('`completion --help` prints its own help', async () => {
    expect((await perform(['completion', '--help'])).out).toMatch(/^Usage: watership completion\n/);
  });

  test('--version prints the version of the package', async () => {
    const { version } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')) as {
      version: string;
    };
    expect(await perform(['--version'])).toEqual({ code: 0, out: `${version}\n`, err: '' });
    expect(await perform(['-v'])).toEqual(await perform(['--version']));
  });

  test('-h prints the help of a command', async () => {
    expect(await perform(['run', '-h'])).toEqual(await perform(['run', '--help']));
  });
});

describe('check', () => {
  const soundText = `${scenarioText}cluster_partition_handling: pause_minority\n`;
  const sound = fileWith('sound.yaml', soundText);

  test('`check` accepts correct files, and prints their numbers of runs', async () => {
    const file = fileWith('cells.yaml', `${soundText}seeds: 5\nmatrix: { net_ticktime: [8s, 60s] }\n`);
    const { code, out } = await perform(['check', sound, file]);
    expect(code).toBe(0);
    expect(out).toBe(`ok  ${sound}  1 run\nok  ${file}  10 runs\n`);
  });

  const warned = fileWith(
    'warned.yaml',
    `${soundText}workloads: [{ name: shop, publish: { routing_key: q, rate: 1/s, stop: 50h } }]\nqueues: [{ name: q, type: quorum }]\n`,
  );
  const risky = fileWith('risky.yaml', `${soundText}queues: [{ name: orders }]\n`);

  test.each([sound, risky, warned])('`check` only validates a scenario (%#)', async (file) => {
    const { code, out } = await perform(['check', file]);
    expect([code, out]).toEqual([0, expect.stringContaining(`ok  ${file}`)]);
    expect(JSON.parse((await perform(['check', file, '--json'])).out)).toMatchObject({ passed: true });
  });

  test.each([
    ['partition_handling', scenarioText, 'cluster_partition_handling', 'pause_minority', 'ignore'],
    ['partition_handling', soundText, 'cluster_partition_handling', 'pause_minority', 'ignore'],
    ['unreplicated_queue', soundText, 'queues', '[{ name: q, type: quorum }]', '[{ name: q }]'],
  ])('`check` cites the value of a matrix that brings %s (%#)', async (kind, text, axis, ...values) => {
    const lines = `${text}matrix:\n  ${axis}:\n${values.map((value) => `    - ${value}`).join('\n')}`;
    const file = fileWith('axis.yaml', lines);
    const { findings } = JSON.parse((await perform(['check', file, '--json'])).out) as CheckResult;
    expect(findings.filter((each) => each.kind === kind)).toMatchObject([
      { location: { file, line: lines.split('\n').length } },
    ]);
  });

  test('`check` shows the mistakes of all files at their places', async () => {
    const one = fileWith('one.yaml', 'name: one\nnodes: [a, b]\nchoas: []\n');
    const two = fileWith('two.yaml', 'name: two\nnodes: [a, b]\nsettle: 8\n');
    const { code, out, err } = await perform(['check', one, sound, two]);
    expect(code).toBe(2);
    expect(err).toContain(`${one}:3:1`);
    expect(err).toContain('did you mean "chaos"?');
    expect(err).toContain(`${two}:3:`);
    expect(out).toBe(`ok  ${sound}  1 run\n`);
  });

  test('`check --json` prints only findings, and `--quiet` omits the files that are ok', async () => {
    const invalid = fileWith('typo.yaml', 'name: one\nnodes: [a, b]\nchoas: []\n');
    const pods = fileWith('pods.yaml', 'name: pods\nnodes: { kind: StatefulSet, name: mq, replicas: 2 }\n');
    const { code, out, err } = await perform(['check', invalid, pods, quiet, '--json']);
    const { passed, findings } = JSON.parse(out) as Pick<CheckResult, 'passed' | 'findings'>;
    expect([code, err, passed]).toEqual([2, '', false]);
    expect(findings[0]).toMatchObject({
      kind: 'invalid_file',
      location: { file: invalid, line: 3, column: 1 },
    });
    expect(findings[1]).toMatchObject({ status: 'failed', location: { file: pods }, fix: { tested: false } });
    expect(findings.at(-1)).toMatchObject({
      status: 'skipped',
      message: expect.stringContaining('is a guess'),
    });
    expect(await perform(['check', sound, '--quiet'])).toEqual({ code: 0, out: '', err: '' });
  });

  test('`check` applies --set and --allow-unmodelled', async () => {
    const file = fileWith(
      'unmodelled.yaml',
      `${scenarioText}config: { vm_memory_calculation_strategy: rss }\n`,
    );
    expect((await perform(['check', file])).code).toBe(2);
    expect((await perform(['check', file, '--allow-unmodelled'])).code).toBe(0);
    const { code, err } = await perform(['check', quiet, '--set', 'net_ticktime=soon']);
    expect(code).toBe(2);
    expect(err).toContain('net_ticktime=soon');
  });
});

test('`explain --scenarios --all` prints scenario files that exist', async () => {
  const { code, out } = await perform(['explain', '--scenarios', '--all']);
  expect(code).toBe(0);
  const paths = [...out.matchAll(/^ {2}(\S+\.yaml)$/gm)].map(([, file]) => file ?? '');
  expect(paths.length).toBeGreaterThan(100);
  expect(out.split('\n').filter((line) => line.length > 80 && !line.endsWith('.yaml'))).toEqual([]);
  for (const file of paths) expect(readFileSync(path.resolve(file), 'utf8')).toContain('name:');
});

test('`list` with words finds the scenarios that contain all of them', async () => {
  const { out } = await perform(['list', 'Quorum', 'migrate']);
  expect(out).toContain('should-i-migrate.yaml');
  expect(out).not.toContain('tour.yaml');
});

test('`schema` prints the committed JSON Schema', async () => {
  const { code, out } = await perform(['schema']);
  expect(code).toBe(0);
  expect(out).toBe(readFileSync(path.join(root, 'scenarios/scenario.schema.json'), 'utf8'));
});

describe('explain', () => {
  test.each([
    { id: 'MIR-16', said: 'MIR-16  ' },
    { id: 'mir16', said: 'MIR-16  ' },
    { id: 'HAZ-8', said: 'HAZ-8  ' },
  ])('`explain` knows $id', async ({ id, said }) => {
    const { code, out } = await perform(['explain', id]);
    expect(code).toBe(0);
    expect(out).toContain(said);
    expect(out.endsWith('\n')).toBe(true);
  });

  test('`explain` describes a hazard in at most ten lines, with a scenario that shows it', async () => {
    const { out } = await perform(['explain', 'HAZ-8']);
    expect(out.trimEnd().split('\n').length).toBeLessThanOrEqual(10);
    const labels = [...out.matchAll(/^ {4}(\S+(?: \S+)*) {2,}/gm)].map(([, label]) => label);
    expect(labels).toEqual(['What', 'Impact', 'When', 'Prevented by', 'Source', 'See it']);
    const [, shown = ''] = /npx watership run (\S+)/.exec(out) ?? [];
    expect((await perform(['check', shown])).code).toBe(0);
  });

  test('`explain --evidence` adds the evidence', async () => {
    const { out: short } = await perform(['explain', 'HAZ-8']);
    const { out } = await perform(['explain', 'HAZ-8', '--evidence']);
    expect(out.startsWith(short)).toBe(true);
    expect(out.slice(short.length)).toMatch(/Shown by +\d+ experiments also run on a real cluster/);
  });

  test('`explain` searches hazards, scenarios and rules by words, in any of their forms', async () => {
    const { code, out } = await perform(['explain', 'Delivery-limits']);
    expect(code).toBe(0);
    expect(out.match(/^(?:Hazards|Scenarios|Rules)/gm)).toEqual(['Hazards', 'Scenarios', 'Rules']);
    expect(out.split('\n').filter((line) => line.length > 80 && !line.endsWith('.yaml'))).toEqual([]);
    const [, best = ''] = /npx watership explain (\S+)/.exec(out) ?? [];
    expect((await perform(['explain', best])).out).toMatch(/delivery.limit/i);
    const { out: all } = await perform(['explain', 'delivery', 'limit', '--all']);
    expect(all.length).toBeGreaterThan(out.length);
  });

  test('`explain` finds a word that only the body of a scenario has, and skips filler words', async () => {
    const { out } = await perform(['explain', 'why', 'CONNECTION_FORCED', '--all']);
    expect(out).toContain('maintenance-runbook.yaml');
  });

  test('`explain` suggests a similar id for an unknown one', async () => {
    const { code, err } = await perform(['explain', 'MIRR-16']);
    expect(code).toBe(2);
    expect(err).toContain('did you mean MIR-16');
  });
});

describe('conform', () => {
  test('`conform` refuses a fault that a real cluster cannot have, at its line', async () => {
    const file = fileWith(
      'undoable.yaml',
      `${scenarioText}chaos:\n  - { at: 1s, slow_disk: { node: rabbit1, fsync: 1s } }\n`,
    );
    const { code, out, err } = await perform(['conform', file]);
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(err).toContain(`${file}:4:`);
    expect(err).toContain('not possible on a real cluster: slow_disk');
  });

  test('`conform` refuses a scenario with a matrix', async () => {
    const file = fileWith('matrix.yaml', `${scenarioText}matrix: { net_ticktime: [8s, 60s] }\n`);
    const { code, err } = await perform(['conform', file]);
    expect(code).toBe(2);
    expect(err).toContain('expands to 2 scenarios');
  });

  test.each([
    ['--repeat', '0'],
    ['--repeat', 'three'],
    ['--seeds', '-1'],
  ])('`conform` refuses %s %s', async (option, value) => {
    const { code, err } = await perform(['conform', quiet, option, value]);
    expect(code).toBe(2);
    expect(err).toContain(`${option} must be a whole number from 1`);
  });
});
