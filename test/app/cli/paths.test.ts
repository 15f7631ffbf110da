// Promise: the spelling of a path decides nothing, and a path that cannot be read is the user's mistake.
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { parseArguments } from '../../../sim/app/cli/arguments.ts';
import type { ParsedArguments } from '../../../sim/app/cli/command.ts';
import { commands } from '../../../sim/app/cli/commands.ts';
import { describeDefect } from '../../../sim/app/shared/errors.ts';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import { listIncludedFiles } from '../../../sim/inputs/included-files.ts';
import { createLink, needPosix } from '../../posix.ts';
import { engine, inFolder, perform, scenarioText } from './captured.ts';

const top = inFolder('a (b) [c]').replaceAll(path.sep, '/');

function write(name: string, text = scenarioText): string {
  const file = `${top}/${name}`;
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, text);
  return file;
}

async function parse(...args: string[]): Promise<ParsedArguments> {
  const parsed = await parseArguments(args, commands, '1.0.0');
  if (parsed.kind !== 'command') throw new Error(`${args.join(' ')} is no command`);
  return parsed.given;
}

const one = write('checks/one.yaml');
for (const name of ['two.yaml', '.hidden.yaml', 'deep/three.yaml', 'deep/[x] (1).yaml'])
  write(`checks/${name}`);

const withPaths = commands.filter(({ operands }) => operands.arePaths);
const options = commands.flatMap((command) =>
  Object.entries(command.options).map(([name, option]) => ({ command, name, option })),
);
const fillOperands = ({ operands }: (typeof commands)[number]): string[] =>
  Array.from({ length: operands.least }, () => one);

describe('a command line', () => {
  test('only the operands that are words are no paths', () => {
    const others = commands.filter(({ operands }) => operands.most > 0 && !operands.arePaths);
    expect(others.map(({ name }) => name).toSorted()).toEqual(['break', 'explain', 'gallery', 'list']);
  });

  test('an option that is described as a file or a folder is a path', () => {
    const described = options.filter(({ option }) =>
      /^An? .*\bfile\b|\bthis (?:\w+ )?(?:file|folder)/.test(option.describe!),
    );
    const others = described.filter(({ option }) => option.path === undefined);
    expect(described.length).toBeGreaterThan(50);
    expect(others.map(({ name }) => name)).toEqual([]);
  });

  test.each(withPaths)('the operands of $name may have backslashes and wildcards', async (command) => {
    const rest = fillOperands(command).slice(1);
    for (const typed of [`${top}\\checks\\one.yaml`, `${top}\\checks\\o*.yaml`])
      expect((await parse(command.name, typed, ...rest)).operands).toEqual([one, ...rest]);
  });

  test('each option that is a path may have backslashes, and an input also wildcards', async () => {
    for (const { command, name, option } of options.filter((each) => each.option.path !== undefined)) {
      const typed = `${top}\\checks\\${option.path === 'input' ? 'on?' : 'one'}.yaml`;
      const given = await parse(command.name, ...fillOperands(command), `--${name}`, typed);
      expect([name, given.options[name]]).toEqual([name, option.array === true ? [one] : one]);
    }
  });

  test.each([
    ['checks/*.yaml', ['checks/one.yaml', 'checks/two.yaml']],
    ['checks/*', ['checks/deep', 'checks/one.yaml', 'checks/two.yaml']],
    ['checks/*/', ['checks/deep']],
    ['ch*/t??.yaml', ['checks/two.yaml']],
    ['checks/**/t*.yaml', ['checks/deep/three.yaml', 'checks/two.yaml']],
    ['checks/*/[x] (?).yaml', ['checks/deep/[x] (1).yaml']],
    ['checks/*.json', ['checks/*.json']],
    ['absent/*', ['absent/*']],
  ])('%s stands for %j', async (pattern, files) => {
    expect((await parse('check', `${top}/${pattern}`)).operands).toEqual(
      files.map((file) => `${top}/${file}`),
    );
  });

  test('a wildcard matches links like a shell, also a broken one', async () => {
    write('links/own.yaml');
    createLink(one, `${top}/links/file`);
    createLink(`${top}/checks`, `${top}/links/folder`);
    createLink(`${top}/absent`, `${top}/links/broken`);
    const expand = async (pattern: string) =>
      (await parse('check', `${top}/links/${pattern}`)).operands.map((file) => file.split('/links/')[1]);
    expect(await expand('*')).toEqual(['broken', 'file', 'folder', 'own.yaml']);
    expect(await expand('*/one.yaml')).toEqual(['folder/one.yaml']);
  });

  test.each(['odd/*.yaml', 'odd/a\\b.yaml'])('an existing file named %s wins', async (name) => {
    needPosix('POSIX paths');
    write('odd/other.yaml');
    write('odd/a/b.yaml');
    const file = write(name);
    expect((await parse('check', file)).operands).toEqual([file]);
  });

  test('words, URLs and the arguments of an application stay as they are', async () => {
    const pattern = `${top}/checks/*.yaml`;
    expect((await parse('explain', pattern)).operands).toEqual([pattern]);
    expect((await parse('test', '--grep', pattern)).options).toEqual({ grep: [pattern] });
    expect((await parse('serve', '--', 'node', pattern)).program).toEqual(['node', pattern]);
    expect((await parse('audit', 'https://mq.test/?a\\b', '-')).operands).toEqual([
      'https://mq.test/?a\\b',
      '-',
    ]);
  });

  test('the word after --bail may have a wildcard', async () => {
    const given = await parse('test', '--bail', `${top}/checks/o*.yaml`);
    expect(given).toMatchObject({ operands: [one], options: { bail: '' } });
  });

  test('an option for one file refuses several matches', async () => {
    await expect(parse('init', '--definitions', `${top}/checks/*.yaml`)).rejects.toThrow('matches 2');
  });

  test('--debug is suggested before the arguments of an application', () => {
    const text = describeDefect('x', 'npx watership serve -- node app.js', false, (_, plain) => plain);
    expect(text).toContain('npx watership serve --debug -- node app.js\n');
  });
});

describe('a scenario', () => {
  const handler = "export default function handle() {\n  return { settle: 'ack' };\n}\n";
  const writeShop = (definitions: string, module: string): string =>
    write(
      'shop/shop.yaml',
      `name: shop\nnodes: [mq1]\ndefinitions: ${definitions}\nsettle: 1s\nworkloads:\n` +
        `  - { name: depot, consume: { queue: parcels, handler: '${module}' } }\n`,
    );
  const definitions = write('shop/parts/definitions.json', '{"queues":[{"name":"parcels"}]}');
  const module = write('shop/parts/depot.js', handler);

  test.each([
    ['parts\\definitions.json', '.\\parts\\depot.js'],
    ['Parts/DEFINITIONS.json', 'parts/Depot.js'],
  ])('finds %s and %s on every system', async (...written) => {
    const file = writeShop(...written);
    expect(await perform(['check', file])).toMatchObject({ code: 0, err: '' });
    expect(listIncludedFiles(file)).toEqual([module, definitions]);
  });

  test.each([
    ['..\\checks\\one.yaml', "outside the scenario's directory"],
    ['C:\\shop\\definitions.json', 'absolute paths are not allowed'],
  ])('cannot import %s', async (written, message) => {
    expect((await perform(['check', writeShop(written, 'parts/depot.js')])).err).toContain(message);
  });

  test('has one trace hash, whatever the line ends of its handler', async () => {
    const hash = async (lineEnd: string): Promise<string> => {
      write('shop/parts/depot.js', handler.replaceAll('\n', lineEnd));
      const { out } = await perform(['run', writeShop('parts/definitions.json', 'parts/depot.js'), '--json']);
      return (JSON.parse(out) as RunResult).trace_hash;
    };
    expect(await hash('\r\n')).toBe(await hash('\n'));
  });
});

describe('a baseline', () => {
  const runTest = (file: string, lost: number, ...more: string[]) =>
    perform(['test', file, '--baseline', `${path.dirname(file)}.json`, '--no-remedies', ...more], {
      runner: engine(() => ({ messages: { published: 20, confirmed_lost: lost } })),
    });

  test('that has a file in another letter case fails its regression, and is updated to the name on disk', async () => {
    const typed = write('cased/Parcels.yaml');
    await runTest(typed, 0, '--update');
    const file = `${top}/cased/parcels.yaml`;
    renameSync(typed, file);
    expect((await runTest(file, 0)).code).toBe(0);
    expect((await runTest(file, 19)).code).toBe(1);
    await runTest(file, 19, '--update');
    expect(readFileSync(`${top}/cased.json`, 'utf8').match(/cased\/\w+/g)).toEqual(['cased/parcels']);
  });
});

describe('a path that cannot be read', () => {
  // Permissions do not bind root, so here the system refuses a name for its length.
  const refused = `${top}/${'a'.repeat(300)}/file.yaml`;

  test.each(withPaths)('gives exit code 2 as an operand of $name', async (command) => {
    const needed = { export: ['--format', 'csv'], upgrade: ['--to', '4.2'], drill: ['--', 'node'] }[
      command.name
    ];
    const { code, out, err } = await perform([
      command.name,
      refused,
      ...fillOperands(command).slice(1),
      ...(needed ?? []),
    ]);
    expect(out + err).toContain('file.yaml');
    expect(code).toBe(2);
  });

  test.each(['test', 'audit'])('is not taken for a missing baseline by %s', async (command) => {
    const { code, err } = await perform([command, one, '--baseline', refused]);
    expect(err).toContain(`cannot read ${refused}`);
    expect(code).toBe(2);
  });

  test('gives exit code 2 wherever permission is denied', async () => {
    const denied = Object.assign(new Error('EACCES'), { code: 'EACCES', path: 'secret' });
    const { code, err } = await perform(['export', one, '--format', 'ndjson'], {
      runner: () => {
        throw denied;
      },
    });
    expect({ code, err }).toEqual({ code: 2, err: 'watership: cannot access secret: permission denied\n' });
  });
});
