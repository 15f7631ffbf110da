// Plants a secret in each key of a scenario that can hold one, and searches every output of every command for them.
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { inspect } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { describe, expect, onTestFinished, test } from 'vitest';
import { spawnSync } from '../../../bench/shared/processes.ts';
import { commands } from '../../../sim/app/cli/commands.ts';
import { aliases } from '../../../sim/app/cli/commands/aliases.ts';
import { importEngine } from '../../../sim/runner/engine.ts';
import { exportFormats } from '../../../sim/tools/conform/export/export-run.ts';
import { loadText } from '../../simulation.ts';
import { needPosix } from '../../posix.ts';
import { fileWith, inFolder, perform } from './captured.ts';
import { BROKERS, LOST_QUORUM, PODS } from './planted-secrets.ts';

const withoutConfig = BROKERS.replace(/^config:\n(?: .*\n)+/m, '').replace(/, config: \{.*?\}/, '');
const WORDS: Readonly<Record<string, string>> = {
  BROKERS: fileWith('shop.yaml', BROKERS),
  PODS: fileWith('pods.yaml', PODS),
  CITING: fileWith('citing.yaml', LOST_QUORUM),
  MODELLED: fileWith('modelled.yaml', withoutConfig),
  OTHER: fileWith('other.yaml', BROKERS.replaceAll('PLANTED', 'PLANTED-other')),
  OTHER_PODS: fileWith('other-pods.yaml', PODS.replaceAll('PLANTED', 'PLANTED-other')),
  INVALID: fileWith('invalid.yaml', BROKERS.replace('name: app,', 'name: app, tgs: [],')),
  FAILING: fileWith('failing.yaml', BROKERS.replace('command: add_user', 'command: change_password')),
  SURVIVING: fileWith('surviving.yaml', BROKERS.replace(/^expect:[^]*/m, 'expect: { survives: kill }\n')),
  MATRIX: fileWith(
    'matrix.yaml',
    `${BROKERS}matrix:
  chaos.0.rabbitmqctl: [add_user a PLANTED-a]
  workloads.shop.publish.headers.0.token: [PLANTED-cell, PLANTED-route]\n`,
  ),
  CLIENTS: fileWith(
    'clients.yaml',
    'workloads: [{ name: shop, publish: { routing_key: q, rate: 1/s, headers: { x-ref: PLANTED-client } } }]\n',
  ),
  RECORDING: fileWith(
    'recording.json',
    JSON.stringify({
      name: 'shop',
      description: '',
      broker: 'RabbitMQ 4.1.0',
      machine: 'quiet',
      repeats: 1,
      figures: { published: [500] },
      queue_figures: {},
      confirm_latency: {},
      answers: {},
      times: {},
      command_seconds: [],
      timelines: [{ lost: [], duplicated: [], redelivered: [], traffic: [] }],
    }),
  ),
  LOG: path.resolve(import.meta.dirname, '../../tools/incident/logs/real/4.3-killed-twice.txt'),
  RULES: fileWith('rules.yml', 'groups: [{ name: mq, rules: [{ alert: Down, expr: up == 0 }] }]\n'),
  NODE: process.execPath,
  APPLICATION: path.resolve(import.meta.dirname, '../../../docs/examples/drill/amqplib.mjs'),
};
const SET = '--set users.app.password=PLANTED-set --allow-unmodelled';
const hasPromtool = spawnSync('promtool', ['--version']).status === 0;

/** The commands of one line run in turn, in one folder. */
const LINES = [
  `run BROKERS ${SET} --details --report OUT/r.html --trace OUT/trace --picture OUT/p.svg`,
  `run BROKERS ${SET} --no-remedies --json --report static=OUT/r.html`,
  'run PODS --no-remedies --details --report OUT/r.html --trace OUT/trace',
  'run CITING --allow-unmodelled --no-remedies --json --report OUT/r.html && ' +
    'test CITING --allow-unmodelled --no-remedies --seeds 1 --details --reporter json=OUT/r --junit OUT/j',
  `run MATRIX ${SET} --no-remedies --json`,
  `run MATRIX ${SET} --matrix --seeds 2 --report OUT/r.html`,
  `run BROKERS ${SET} --no-remedies --sweep --seeds 2 --report OUT/r.html`,
  'test FAILING MATRIX SURVIVING PODS INVALID --allow-unmodelled --no-remedies --report OUT/r.html --junit OUT/j ' +
    '--reporter json=OUT/r --reporter tap=OUT/t --reporter github --baseline OUT/b --update && merge OUT/r --details',
  'check BROKERS PODS INVALID --allow-unmodelled --json && check BROKERS PODS INVALID',
  `compare BROKERS OTHER ${SET} --json --report OUT/r.html && compare PODS OTHER_PODS --json --details`,
  'find MODELLED --budget 1 --json --keep OUT/kept --out OUT --report OUT/r.html',
  'audit MODELLED PODS --budget 1 --json --out OUT --report OUT/r.html --sarif OUT/sarif --junit OUT/j',
  `upgrade BROKERS ${SET} --to 4.2 --json --out OUT --report OUT/r.html`,
  `capacity BROKERS ${SET} --consumers-away 1m --json --report OUT/r.html`,
  `alerts RULES BROKERS ${SET} --json --out OUT/tests --report OUT/r.html`,
  'incident LOG --clients CLIENTS --seeds 1 --json --out OUT/replay.yaml --report OUT/r.html',
  `conform BROKERS ${SET} --recording RECORDING --seeds 2 --picture OUT/p.svg && ` +
    `conform BROKERS ${SET} --recording RECORDING --seeds 2 --json`,
  'init BROKERS && init PODS && init INVALID',
  `play BROKERS ${SET} --out OUT/p.html`,
  `serve BROKERS ${SET} --port 0 --json --record OUT/recording --report OUT/r.html -- NODE --version`,
  `drill BROKERS ${SET} --only connection-closed --json --report OUT/r.html --junit OUT/j -- NODE APPLICATION`,
  ...exportFormats.filter((each) => each !== 'conf').map((each) => `export BROKERS ${SET} --format ${each}`),
];

/** These read no scenario. The configuration files of `init` are in `secrets.scenarios.push.test.ts`. */
const OTHER_COMMANDS = ['explain', 'break', 'schema', 'completion'];

const findPlanted = (text: string): readonly string[] =>
  [...text.matchAll(/PLANTED/g)].map(({ index }) => text.slice(Math.max(0, index - 200), index + 20));

/** A text with all its encoded blocks. A compressed block may be a page again. */
function unpackPage(page: string): readonly string[] {
  const blocks = [...page.matchAll(/<script type="application\/([\w-]+)" id="[^"]+">([^<]*)/g)];
  return [page, ...blocks.flatMap(([, type, text]) => unpackBlock(type!, Buffer.from(text!, 'base64')))];
}

function unpackBlock(type: string, bytes: Buffer): readonly string[] {
  if (type === 'gzip') return unpackPage(gunzipSync(bytes).toString());
  if (type === 'octet-stream') return [bytes.toString('latin1')];
  // JSON is not encoded, and the one block in zstd is the program.
  expect(['json', 'zstd']).toContain(type);
  return [];
}

function readOutputs(folder: string): readonly string[] {
  const texts: string[] = [];
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (!statSync(path.join(folder, name)).isFile()) continue;
    const bytes = readFileSync(path.join(folder, name));
    const isGzip = bytes[0] === 0x1f && bytes[1] === 0x8b;
    texts.push(...unpackPage((isGzip ? gunzipSync(bytes) : bytes).toString()));
  }
  return texts;
}

test('every command that reads a scenario is searched', () => {
  const searched = LINES.flatMap((line) => line.split(' && ')).map((each) => each.split(' ')[0]);
  const names = commands.filter((each) => !aliases.includes(each)).map(({ name }) => name);
  expect(names.filter((name) => !searched.includes(name) && !OTHER_COMMANDS.includes(name))).toEqual([]);
});

test.for(LINES)('%s', async (line, { skip }) => {
  skip(line.startsWith('alerts') && !hasPromtool, 'needs promtool');
  const folder = inFolder(`line-${LINES.indexOf(line)}`);
  mkdirSync(folder);
  const printed: string[] = [];
  for (const command of line.split(' && ')) {
    const words = command.split(' ').map((word) => WORDS[word] ?? word.replace('OUT', folder));
    const { code, out, err } = await perform(words, { environment: { PATH: process.env.PATH } });
    expect(code > (line.includes('INVALID') ? 2 : 1) ? err : '').toBe('');
    printed.push(out, err);
  }
  const named = [...line.matchAll(/OUT\/(\S+)/g)].map(([, name]) => name);
  expect(readdirSync(folder)).toEqual(expect.arrayContaining(named));
  expect([...new Set([...printed, ...readOutputs(folder)].flatMap(findPlanted))]).toEqual([]);
});

test('the search sees what a page has compressed', async () => {
  const file = fileWith('told.yaml', 'name: t\nnodes: [PLANTED]\n');
  const page = inFolder('told.html');
  await perform(['play', file, '--out', page]);
  const [, ...unpacked] = unpackPage(readFileSync(page, 'utf8'));
  expect(unpacked.join()).toContain('PLANTED');
});

test('a cause cites the setting that holds the cookies, without them', async () => {
  const { out } = await perform(['run', WORDS.CITING!, '--allow-unmodelled', '--no-remedies', '--json']);
  expect(out).toContain('mq2: { cookie: \\"***\\" }');
});

test.each(Object.entries({ BROKERS, LOST_QUORUM }))(
  'what the cache stores of %s has no secret',
  async (_, text) => {
    const [scenario] = loadText('shop.yaml', text, { allowUnmodelled: true });
    const { report, ...run } = (await importEngine())(scenario!, { seed: 1, forReport: true });
    const data = [{ ...run, history: undefined }, report!('')];
    expect(findPlanted(inspect(data, { depth: null, maxArrayLength: null, maxStringLength: null }))).toEqual(
      [],
    );
  },
);

describe('a file that must hold a password', () => {
  const readMode = (file: string): number => statSync(file).mode & 0o777;
  const usualMode = readMode(fileWith('usual', ''));
  const text = `name: t
nodes: [mq1]
users: [{ name: app, password: PLANTED-user }]
queues: [{ name: orders, durable: false }, { name: inbox }]
parameters:
  - component: shovel
    name: move
    value: { src-uri: "amqp://guest:PLANTED-uri@mq1", src-queue: inbox, dest-uri: "amqp://", dest-queue: orders }
workloads: [{ name: shop, publish: { routing_key: orders, rate: 1/s, stop: 3s, confirms: true } }]
chaos: [{ at: 4s, kill: mq1, for: 1s }]
`;
  /** `topMode` is that of the folder two levels up. The usual folder of a test will not do, because it is private. */
  const writeSource = (mode: number, topMode = 0o755): string => {
    needPosix('file modes');
    const top = mkdtempSync('/tmp/watership-source-');
    onTestFinished(() => rmSync(top, { recursive: true }));
    const file = path.join(top, 'scenarios/source.yaml');
    mkdirSync(path.dirname(file));
    writeFileSync(file, text);
    chmodSync(file, mode);
    chmodSync(path.dirname(file), 0o755);
    chmodSync(top, topMode);
    return file;
  };

  test.each([
    ['600', [], 0o600],
    ['640', [], 0o600],
    ['644', [], usualMode],
    ['644', ['--set', 'users.app.password=PLANTED-set'], 0o600],
  ])('exported from mode %s with %j', async (mode, options, expected) => {
    const folder = inFolder(`conf-${mode}-${options.length}`);
    const source = writeSource(Number.parseInt(mode, 8));
    const { err } = await perform(['export', source, '--format', 'conf', '--out', folder, ...options]);
    const definitions = path.join(folder, 'definitions.json');
    expect(readFileSync(definitions, 'utf8')).toContain('PLANTED-uri');
    expect(err).toContain('definitions.json contains passwords');
    expect(readMode(definitions)).toBe(expected);
  });

  test.each([
    ['700', 0o600],
    ['750', 0o600],
    ['711', usualMode],
  ])('exported from below a folder of mode %s, also through a public link', async (mode, expected) => {
    const source = writeSource(0o644, Number.parseInt(mode, 8));
    const link = path.join(path.dirname(writeSource(0o644)), 'link.yaml');
    symlinkSync(source, link);
    for (const file of [source, link]) {
      const folder = inFolder(`below-${mode}-${path.basename(file)}`);
      await perform(['export', file, '--format', 'conf', '--out', folder]);
      expect(readMode(path.join(folder, 'definitions.json'))).toBe(expected);
    }
  });

  test('a patch is as private as its scenario, even in place of a public file', async () => {
    const [source, patch, start] = [writeSource(0o600), fileWith('fix.patch', ''), process.cwd()];
    chmodSync(patch, 0o644);
    process.chdir(path.dirname(source));
    await perform(['run', source, '--patch', patch]).finally(() => process.chdir(start));
    expect(readFileSync(patch, 'utf8')).toContain('PLANTED-user');
    expect(readMode(patch)).toBe(0o600);
  });
});
