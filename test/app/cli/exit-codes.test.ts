// The exit codes for scripts: 0 for success, 1 for a failed expectation, 2 for wrong use, 3 for a defect in
// Watership.
import { mkdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { InvariantError } from '../../../sim/kernel/invariant.ts';
import { engine, fileWith, inFolder, perform, scenarioText } from './captured.ts';
import { createLink, needPosix } from '../../posix.ts';

const quiet = fileWith('quiet.yaml', scenarioText);
const wrong = fileWith('wrong.yaml', 'name: wrong\nnodes: [a, b]\nwrkloads: []\n');
const definitions = fileWith('definitions.json', '{"queues":[{"name":"q"}]}');
const importing = fileWith('importing.yaml', `${scenarioText}definitions: definitions.json\n`);
const holds = engine(() => ({}));
const fails = engine(() => ({
  verdict: 'failed',
  failures: [{ line: 7, expected: 'confirmed_lost = 0', observed: 6 }],
}));
const breaks = engine(() => {
  throw new InvariantError('a copy ended twice');
});

describe('the exit code', () => {
  test('the exit code is 0 if all expectations hold', async () => {
    expect((await perform(['run', quiet], { runner: holds })).code).toBe(0);
  });

  test('the exit code is 1 if an expectation fails, and its line and the observed value are printed', async () => {
    const { code, out } = await perform(['run', quiet], { runner: fails });
    expect(code).toBe(1);
    expect(out).toContain(`${quiet}:7  expected confirmed_lost = 0, observed 6`);
  });

  test('the exit code is 1 if a run reaches a limit', async () => {
    const runner = engine(() => ({ verdict: 'unknown' }));
    expect((await perform(['run', quiet], { runner })).code).toBe(1);
  });

  test('the exit code is 3 for an internal error, with a command that repeats it and without a stack', async () => {
    const { code, err } = await perform(['run', quiet, '--seed', '17', '--set', 'net_ticktime=8s'], {
      runner: breaks,
    });
    expect(code).toBe(3);
    expect(err).toContain('a copy ended twice');
    expect(err).toContain(`watership run --debug ${quiet} --seed 17 --set net_ticktime=8s`);
    expect(err).not.toContain('    at ');
  });

  test.each([
    { name: '--debug', args: ['--debug'], environment: {} },
    { name: 'WATERSHIP_DEBUG=1', args: [], environment: { WATERSHIP_DEBUG: '1' } },
  ])('an internal error has its stack with $name', async ({ args, environment }) => {
    const { code, err } = await perform(['run', quiet, ...args], { runner: breaks, environment });
    expect(code).toBe(3);
    expect(err).toContain('    at ');
  });

  test('an internal error in a matrix cell has a command for this cell', async () => {
    const axis = ['--set', 'matrix.net_ticktime=[8s, 60s]'];
    const { err } = await perform(['run', quiet, ...axis], { runner: breaks });
    const commands = [...err.matchAll(/To reproduce it: (.*)/g)].map(([, command]) => command);
    expect(commands).toEqual(
      ['8s', '60s'].map(
        (value) => `npx watership run --debug ${quiet} --seed 1 --set "matrix.net_ticktime=[${value}]"`,
      ),
    );
  });

  test('an internal error of `export` has the command line that repeats it', async () => {
    const { code, err } = await perform(['export', quiet, '--format', 'ndjson'], { runner: breaks });
    expect(code).toBe(3);
    expect(err).toContain(`To reproduce it: npx watership export --debug ${quiet} --format ndjson`);
  });

  test('the exit code is 3 if drawing the report fails', async () => {
    const buildReport = () => {
      throw new TypeError('undefined is not a lane');
    };
    const runner = engine(() => ({ run: { buildReport } }));
    const { code, err } = await perform(['run', quiet, '--report', inFolder('broken.html')], { runner });
    expect(code).toBe(3);
    expect(err).toContain('undefined is not a lane');
  });

  test('the exit code is that of the worst run, and all runs happen', async () => {
    const seen: number[] = [];
    const runner = engine((_, { seed }) => {
      seen.push(seed);
      if (seed === 2) throw new InvariantError('no');
      return seed === 3 ? { verdict: 'failed' } : {};
    });
    expect((await perform(['run', quiet, '--seeds', '4'], { runner })).code).toBe(3);
    expect(seen).toEqual([1, 2, 3, 4]);
  });

  test('the exit code is 2 if one of several files is wrong, and the other files run', async () => {
    const { code, out, err } = await perform(['run', wrong, quiet], { runner: holds });
    expect(code).toBe(2);
    expect(err).toContain(`${wrong}:3:1`);
    expect(err).toContain('did you mean "workloads"?');
    expect(out).toContain('NO MESSAGES');
  });
});

mkdirSync(inFolder('a-folder'));

describe('wrong use of the command line', () => {
  test.each([
    { name: 'two kinds of sweep', args: ['run', quiet, '--matrix', '--sweep'], said: 'cannot be combined' },
    { name: 'a trace of a sweep', args: ['run', quiet, '--sweep', '--trace', 't'], said: 'for a single run' },
    { name: 'nothing to explain', args: ['explain'], said: 'ID or WORD is missing' },
    {
      name: 'an option of the gallery',
      args: ['explain', 'HAZ-8', '--json'],
      said: '--json needs --gallery',
    },
    { name: 'a misspelt search', args: ['explain', 'autohael'], said: 'did you mean "autoheal"?' },
    { name: 'an unknown command', args: ['rnu', quiet], said: 'did you mean "run"?' },
    {
      name: 'a file in place of a command',
      args: [quiet],
      said: `to run a scenario, use: watership run ${quiet}`,
    },
    { name: 'an unknown option', args: ['run', quiet, '--sede', '3'], said: 'did you mean "--seed"?' },
    { name: 'a dash for two hyphens', args: ['run', quiet, '—seeds', '3'], said: 'write --seeds' },
    {
      name: 'an export in place of a scenario',
      args: ['run', definitions],
      said: 'watership init --definitions',
    },
    { name: 'an unknown short option', args: ['run', quiet, '-q'], said: 'has no option -q' },
    { name: 'an option of another command', args: ['list', '--json'], said: 'has no option --json' },
    { name: 'no file', args: ['run'], said: 'FILE is missing' },
    { name: 'too many arguments', args: ['schema', 'tour'], said: 'unexpected argument "tour"' },
    {
      name: 'a search without a result',
      args: ['list', 'xyzzy'],
      said: 'no scenario mentions "xyzzy"',
    },
    { name: 'an option without its value', args: ['run', quiet, '--seed'], said: '--seed needs a value' },
    { name: 'an empty value', args: ['run', quiet, '--report='], said: '--report needs a value' },
    { name: 'an option twice', args: ['run', quiet, '--seed', '1', '--seed', '2'], said: 'more than once' },
    { name: 'a switch with a value', args: ['run', quiet, '--quiet=maybe'], said: 'takes no value' },
    { name: 'a seed that is no number', args: ['run', quiet, '--seed', '1e3'], said: 'a whole number' },
    { name: 'no seeds at all', args: ['run', quiet, '--seeds', '0'], said: 'from 1 to' },
    { name: 'a --set without a value', args: ['run', quiet, '--set', 'seed'], said: 'expects KEY=VALUE' },
    {
      name: 'a --set with an unknown key',
      args: ['run', quiet, '--set', 'nodez=[a]'],
      said: 'did you mean "nodes"',
    },
    {
      name: 'a trace of many runs',
      args: ['run', quiet, '--seeds', '2', '--trace', inFolder('t')],
      said: 'takes one run',
    },
    {
      name: 'a report over the scenario',
      args: ['run', quiet, '--report', quiet],
      said: 'will not be overwritten',
    },
    {
      name: 'a report that is a folder',
      args: ['run', quiet, '--report', inFolder('a-folder')],
      said: 'is a folder',
    },
    {
      name: 'a report below a file',
      args: ['run', quiet, '--report', `${quiet}/x.html`],
      said: 'cannot be written',
    },
    {
      name: 'report and trace in one file',
      args: ['run', quiet, '--report', inFolder('both'), '--trace', inFolder('both')],
      said: 'would be written twice',
    },
    ...[
      ['run', importing, '--trace', definitions],
      ['run', importing, '--report', definitions],
      ['run', quiet, '--set', 'definitions=definitions.json', '--report', definitions],
      ['test', importing, '--report', definitions],
      ['test', importing, '--reporter', `json=${definitions}`],
      ['test', importing, '--baseline', definitions, '--update', '--reporter', `json=${definitions}`],
      ['export', importing, '--format', 'ndjson', '--out', definitions],
      ['export', importing, '--format', 'conf', '--out', inFolder('')],
    ].map((args) => ({
      name: `the definitions that a scenario reads, as an output: ${args.slice(2).join(' ')}`,
      args,
      said: 'will not be overwritten',
    })),
    {
      name: 'a report without its file',
      args: ['run', quiet, '--report', 'static='],
      said: 'needs a file name',
    },
    {
      name: 'a page without its file',
      args: ['gallery', 'HAZ-8', '--report', 'static='],
      said: 'needs a file name',
    },
    {
      name: 'a missing file',
      args: ['run', inFolder('none.yaml')],
      said: 'cannot read the file: no such file',
    },
    {
      name: 'a file whose name has a typo',
      args: ['run', fileWith('warehouse.yaml', '').replace('warehouse', 'warehuose')],
      said: /warehuose\.yaml:1:1: cannot read the file: no such file\n {4}did you mean "[^"]*warehouse\.yaml"\?/,
    },
    {
      name: 'a number instead of names of nodes',
      args: ['init', '--definitions', fileWith('shop.json', '{}'), '--nodes', '3'],
      said: 'node names, not a count',
    },
    {
      name: 'settings instead of definitions',
      args: ['init', '--definitions', fileWith('shop.conf', 'heartbeat = 30\n'), '--nodes', 'a'],
      said: /shop\.conf is not a definitions export \(expected JSON\)\n {2}pass it as --conf /,
    },
    {
      name: 'definitions instead of settings',
      args: ['init', '--conf', fileWith('export.json', '{"rabbit_version":"3.13.7"}'), '--nodes', 'a'],
      said: /export\.json is a definitions export\n {2}pass it as --definitions /,
    },
    {
      name: 'a folder whose name has a typo',
      args: ['run', inFolder('a-foldr')],
      said: /a-foldr:1:1: cannot read the file: no such file\n {4}did you mean "[^"]*a-folder"\?/,
    },
    {
      name: 'a folder',
      args: ['run', inFolder('a-folder')],
      said: 'cannot read the file: it is a directory',
    },
    {
      name: 'a device without an end',
      args: ['check', '/dev/zero'],
      said: 'cannot read the file: it is not a regular file',
    },
    {
      name: 'a file name that is too long',
      args: ['check', 'a'.repeat(5_000)],
      said: 'file name too long',
    },
    { name: 'an empty file', args: ['run', fileWith('empty.yaml', '')], said: 'expected a YAML map' },
    {
      name: 'a binary file',
      args: ['run', fileWith('binary.yaml', Uint8Array.of(0, 159, 146, 150, 27, 91))],
      said: 'binary.yaml:1:',
    },
    { name: 'an unknown rule', args: ['explain', 'MIR-999'], said: 'unknown rule or hazard "MIR-999"' },
  ])('the exit code is 2, with a clear message and without a stack, for $name', async ({ args, said }) => {
    if (args.includes('/dev/zero')) needPosix('devices');
    const { code, out, err } = await perform(args, { runner: holds });
    expect(code).toBe(2);
    expect(err).toMatch(said);
    expect(err).not.toContain('    at ');
    expect(out).toBe('');
    expect(readFileSync(definitions, 'utf8')).toBe('{"queues":[{"name":"q"}]}');
  });

  test('`test` reports a file whose links lead in a circle, and runs the others', async () => {
    const loop = inFolder('loop.yaml');
    createLink(loop, loop);
    const { code, out } = await perform(['test', loop, quiet], { runner: holds });
    expect(out).toContain(`${loop}:1:1: cannot read the file: too many levels of symbolic links`);
    expect(out).toContain('1 passed');
    expect(code).toBe(2);
  });
});
