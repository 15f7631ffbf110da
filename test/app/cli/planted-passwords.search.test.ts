// Searches what people share for the passwords of a scenario.
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { importEngine } from '../../../sim/core/experiments/engine.ts';
import { loadText } from '../../../sim/core/scenario/load.ts';
import { redactScenarioText } from '../../../sim/core/scenario/redaction/scenario-text.ts';
import { exportFormats } from '../../../sim/tools/conform/export/export-run.ts';
import { describeBeginning } from '../../../sim/tools/live/serve/recording.ts';
import { fileWith, inFolder, perform } from './captured.ts';

const TEXT = `name: shop
rabbitmq: "4.1"
nodes: [mq1]
config: { default_pass: PLANTED-conf }
users: [{ name: app, password: PLANTED-user }]
permissions: [{ user: app, configure: ".*", write: ".*", read: ".*" }]
queues: [{ name: orders, durable: false }, { name: inbox }]
parameters:
  - component: shovel
    name: move
    value: { src-uri: "amqp://app:PLANTED-uri@mq1", src-queue: inbox, dest-uri: "amqp://", dest-queue: orders }
workloads:
  - { name: shop, publish: { routing_key: inbox, rate: 1/s, stop: 4s, confirms: true } }
chaos:
  - { at: 1s, rabbitmqctl: add_user ops PLANTED-step }
  # - { at: 1s, rabbitmqctl: change_password ops PLANTED-comment }
  - at: 2s
    rabbitmqctl: set_parameter federation-upstream hq '{"uri":"amqp://app:PLANTED-json@mq1"}'
  - { at: 5s, kill: mq1, for: 1s }
expect:
  messages: { confirmed_lost: 0 }
  timeline: [{ event: operator, command: add_user ops PLANTED-step }]
`;
const FILES: Readonly<Record<string, string>> = {
  SCENARIO: fileWith('shop.yaml', TEXT),
  MODELLED: fileWith('modelled.yaml', TEXT.replace(/config:.*/, '')),
  OTHER: fileWith('other.yaml', TEXT.replaceAll('PLANTED', 'PLANTED-other')),
  INVALID: fileWith('invalid.yaml', TEXT.replace('name: app,', 'name: app, tgs: [],')),
  FAILING: fileWith('failing.yaml', TEXT.replace('command: add_user', 'command: change_password')),
  MATRIX: fileWith(
    'matrix.yaml',
    `${TEXT}matrix: { chaos.0.rabbitmqctl: [add_user a PLANTED-a, add_user b PLANTED-b] }\n`,
  ),
};
const OPTIONS = ['--set', 'users.app.password=PLANTED-set', '--allow-unmodelled'];

const findPlanted = (text: string): readonly string[] =>
  [...text.matchAll(/PLANTED/g)].map(({ index }) => text.slice(Math.max(0, index - 80), index + 20));

test.each([
  'run SCENARIO --details --report OUT/r.html --trace OUT/trace --picture OUT/p.svg',
  'run SCENARIO --json --report static=OUT/r.html',
  'run MATRIX --json --no-remedies',
  'run MATRIX --matrix --seeds 2 --report OUT/r.html',
  'run SCENARIO --sweep --seeds 2 --report OUT/r.html',
  'test FAILING MATRIX INVALID --no-remedies --report OUT/r.html --junit OUT/j --reporter json=OUT/r --baseline OUT/b --update',
  'compare SCENARIO OTHER --json --report OUT/r.html',
  'find SCENARIO --budget 4 --json --keep OUT/kept --out OUT --report OUT/r.html',
  'audit MODELLED --json --out OUT --report OUT/r.html --sarif OUT/sarif',
  'upgrade SCENARIO --to 4.2 --json --out OUT --report OUT/r.html',
  'play SCENARIO --out OUT/p.html',
  ...exportFormats.filter((each) => each !== 'conf').map((format) => `export SCENARIO --format ${format}`),
])('%s', async (line) => {
  const folder = inFolder(line.replaceAll(/\W/g, ''));
  mkdirSync(folder);
  const words = line.split(' ').map((word) => FILES[word] ?? word.replace('OUT', folder));
  const { code, out, err } = await perform([...words, ...(words[0] === 'audit' ? [] : OPTIONS)]);
  expect(code > 1 && !line.includes('INVALID') ? err : '').toBe('');
  const files = readdirSync(folder).map((name) => readFileSync(path.join(folder, name), 'utf8'));
  expect([out, err, ...files].flatMap(findPlanted)).toEqual([]);
});

test('exported configuration keeps the password of a shovel, and says so', async () => {
  const folder = inFolder('conf');
  const { err } = await perform(['export', FILES.SCENARIO!, '--format', 'conf', '--out', folder, ...OPTIONS]);
  expect(readFileSync(path.join(folder, 'definitions.json'), 'utf8')).toContain('PLANTED-uri');
  expect(err).toContain('definitions.json contains passwords');
});

const load = (text: string) => loadText('shop.yaml', text, { allowUnmodelled: true })[0]!;

test('what the cache, a report and a recording compress has no password either', async () => {
  const { report, ...run } = (await importEngine())(load(TEXT), { seed: 1, forReport: true });
  const recorded = describeBeginning(load(TEXT), { version: '', seed: 1, speed: 1 });
  const data = [{ ...run, history: undefined }, report!(''), recorded];
  expect(findPlanted(inspect(data, { depth: null, maxArrayLength: null, maxStringLength: null }))).toEqual(
    [],
  );
});

test('the scenario in a page gives the same result', async () => {
  const simulate = await importEngine();
  const [original, redacted] = [TEXT, redactScenarioText(TEXT)].map(
    (text) => simulate(load(text), { seed: 1 }).result,
  );
  expect(original!.expectations).toMatchObject({ held: 1, failed: 1 });
  expect({ ...redacted, trace_hash: '' }).toEqual({ ...original, trace_hash: '' });
});
