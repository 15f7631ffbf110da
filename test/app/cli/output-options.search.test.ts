// Aims every output option of every command at a file that a user wrote.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { commands } from '../../../sim/app/cli/commands.ts';
import { exportFormats } from '../../../sim/tools/conform/export/export-run.ts';
import { fileWith, inFolder, perform } from './captured.ts';

const MINE = `name: shop
seeds: 1
rabbitmq: "4.1"
nodes: [mq1]
queues: [{ name: orders, durable: false }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, stop: 4s, confirms: true } }
chaos:
  - { at: 5s, kill: mq1, for: 1s }
`;
const scenario = fileWith('shop.yaml', MINE);
const testShard = inFolder('test-shard.json');
const searchShard = inFolder('search-shard.ndjson');
const logs = inFolder('logs');
const rules = fileWith('alerts.yml', 'groups: [{ name: mq, rules: [{ alert: Down, expr: up == 0 }] }]\n');
const definitions = fileWith('definitions.json', '{ "queues": [{ "name": "orders", "durable": true }] }');

/** The other arguments, by command or by command and option. By default, they are only the scenario. */
const ARGUMENTS: Readonly<Record<string, readonly string[]>> = {
  init: ['--definitions', definitions, '--nodes', 'mq1'],
  compare: [scenario, scenario],
  find: [scenario, '--budget', '4'],
  incident: [logs, '--no-runs'],
  upgrade: [scenario, '--to', '4.2'],
  alerts: [rules, scenario],
  drill: [],
  explain: ['--gallery'],
  gallery: [],
  export: [scenario, '--format', 'conf'],
  merge: [testShard],
  'merge out': [searchShard],
  'merge report': [searchShard],
};

const outputs = commands.flatMap(({ name: command, options }) =>
  Object.entries(options)
    .filter(([option, { type }]) => type === 'string' && option !== 'tolerance')
    .filter(
      ([option, { describe = '' }]) =>
        /^(?:out|baseline)$/.test(option) || /\b(?:write|save|(?<!-)record)s?\b/i.test(describe),
    )
    .map(([option, { describe = '' }]) => ({ command, option, isFolder: describe.includes('folder') })),
);

function aim(command: string, option: string, target: string) {
  return perform([
    command,
    ...(ARGUMENTS[`${command} ${option}`] ?? ARGUMENTS[command] ?? [scenario]),
    `--${option}`,
    option === 'reporter' ? `tap=${target}` : target,
    ...(option === 'baseline' ? ['--update'] : []),
    ...(command === 'drill' ? ['--', process.execPath, '--version'] : []),
  ]);
}

beforeAll(async () => {
  await perform(['test', scenario, '--no-remedies', '--reporter', `json=${testShard}`]);
  await aim('find', 'keep', searchShard);
  await perform(['export', scenario, '--format', 'logs', '--out', logs]);
});

test('the output options are found', () => {
  expect(outputs.map(({ option }) => option)).toEqual(
    expect.arrayContaining(
      'junit keep out patch picture record report reporter sarif save-snapshot trace'.split(' '),
    ),
  );
});

const snapshots = outputs.filter(({ option }) => option === 'save-snapshot');
const fileOutputs = outputs.filter((each) => !snapshots.includes(each));

test.each(snapshots)('$command --save-snapshot keeps the file of a user', async ({ command }) => {
  const server = createServer((_, response) => response.writeHead(500).end()).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const url = `http://monitor:secret@127.0.0.1:${(server.address() as AddressInfo).port}`;
  const file = fileWith('overview.json', MINE);
  const more = command === 'upgrade' ? ['--to', '4.2'] : [];
  for (const target of [file, path.dirname(file)]) {
    const { code, err } = await perform([command, url, ...more, '--save-snapshot', target]);
    expect([code, err]).toEqual([2, expect.stringContaining('not an empty folder')]);
  }
  expect(readFileSync(file, 'utf8')).toBe(MINE);
});

test.each(fileOutputs)(
  '$command --$option keeps the file of a user',
  async ({ command, option, isFolder }) => {
    const folder = inFolder(`${command}-${option}`);
    mkdirSync(folder);
    if (isFolder) await aim(command, option, folder);
    // Only `--picture` insists on an extension.
    const files = (isFolder ? readdirSync(folder) : ['mine.svg']).map((name) => path.join(folder, name));
    expect(files).not.toEqual([]);
    for (const file of files) writeFileSync(file, MINE);
    const { code, err } = await aim(command, option, isFolder ? folder : files[0]!);
    const makesBackup = option === 'out' && !['alerts', 'conform', 'play'].includes(command);
    expect(err).toContain(folder);
    expect(code === 2).toBe(!makesBackup);
    for (const file of files) expect(readFileSync(makesBackup ? `${file}.bak` : file, 'utf8')).toBe(MINE);
  },
);

test.each([
  ...['report', 'trace', 'picture'].map((option) => `run --${option} FILE`),
  'run --no-remedies --report static=FILE',
  'audit --sarif FILE',
  ...['default', 'dot', 'json', 'junit', 'tap', 'github'].map(
    (name) => `test --strict --no-remedies --reporter ${name}=FILE`,
  ),
  ...exportFormats.map((format) => `export --format ${format} --out FILE`),
])('what "%s" wrote is replaced without a backup', async (line) => {
  const target = inFolder(`${line.replaceAll(/\W/g, '')}.svg`);
  await perform([...line.split(' ').map((word) => word.replace('FILE', target)), scenario]);
  expect(existsSync(target)).toBe(true);
  const isFolder = /logs|conf/.test(line);
  for (const file of isFolder ? readdirSync(target).map((name) => path.join(target, name)) : [target])
    expect((await aim('init', 'out', file)).err).not.toContain('.bak');
});
