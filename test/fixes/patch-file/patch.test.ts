// A fix is written into the user's file without disturbing anything else, or not at all.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { diffLines, formatUnifiedDiff } from '../../../sim/fixes/patch-file/diff.ts';
import { createPatch } from '../../../sim/fixes/patch-file/patch.ts';
import { showPatch } from '../../../sim/fixes/patch-file/show-patch.ts';
import { execFileSync } from '../../../bench/shared/processes.ts';
import { listMigrations } from '../../../sim/fixes/advice/migrations.ts';
import { rewriteYaml } from '../../../sim/fixes/patch-file/rewrite-yaml.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { applyOverride, parseOverride } from '../../../sim/scenario/settings/overrides.ts';
import { toData } from '../../../sim/scenario/text/document.ts';
import { readScenarioDocument } from '../../../sim/scenario/spelling/normalise.ts';
import { loadText } from '../../simulation.ts';

function apply(text: string, ...set: readonly string[]): string {
  const document = readScenarioDocument('', text);
  for (const change of set) applyOverride(document, parseOverride(change));
  return rewriteYaml(text, () => toData(document));
}

function patch(text: string, ...set: readonly string[]) {
  return { file: 'a.yaml', lines: diffLines(text, apply(text, ...set)) };
}

const HEAD = 'name: a\nnodes: [a, b, c]\n';

function loadPatched(scenario: Scenario, set: readonly string[]): Scenario {
  const { file, lines } = createPatch(scenario, set)!;
  return loadText(file, lines.flatMap(({ sign, text }) => (sign === '-' ? [] : text)).join(''))[0]!;
}

test.each([
  ['a value before a comment', 'a:  1   # why\nb: 2\n', 'a=3', 'a:  3   # why\nb: 2\n'],
  ['a key in a flow map', 'q: [{ name: x.y, a: 1 }]\n', 'q.x.y.b=2', 'q: [{ name: x.y, a: 1, b: 2 }]\n'],
  [
    'a key in a block map',
    'q:\n  - name: x # own\n# end\nz: 1\n',
    'q.0.b.c=2',
    'q:\n  - name: x # own\n    b: { c: 2 }\n# end\nz: 1\n',
  ],
  ['a key with dots', 'a: 1', 'config.b.c=2', 'a: 1\nconfig: { b.c: 2 }'],
  [
    'an entry of a block list',
    'q:\r\n- name: x\r\n  a: 1\r\nz: 1\r\n',
    'q.+={ name: w }',
    'q:\r\n- name: x\r\n  a: 1\r\n- { name: w }\r\nz: 1\r\n',
  ],
  ['a block list as a whole', 'via:\n- a\n- b\nz: 1\n', 'via=[c]', 'via: [c]\nz: 1\n'],
  ['an empty value', 'n:\n  a:\n  b:\n', 'n.a.c=1', 'n:\n  a: { c: 1 }\n  b:\n'],
  ['a removed line', 'm:\n  a: 1 # old\n  b: 2\n', 'm.a=!unset', 'm:\n  b: 2\n'],
  ['a removed last key', 'm: { a: 1, b: 2 }\n', 'm.b=!unset', 'm: { a: 1 }\n'],
  ['an anchor alone', 'a: &own [x]\nc: *own\n', 'a=[z]', 'a: &own [z]\nc: [x]\n'],
  ['an alias alone', 'a: &own { b: 1 }\nc: *own\n', 'c.b=2', 'a: &own { b: 1 }\nc: { b: 2 }\n'],
  ['a merged key', 'a: &x { b: 1 }\nc:\n  <<: *x\n', 'c.b=2', 'a: &x { b: 1 }\nc:\n  <<: *x\n  b: 2\n'],
  [
    'the source of a merge',
    'a: &x { b: 1 }\nc: { <<: *x }\n',
    'a.b=2',
    'a: &x { b: 2 }\nc: { <<: *x, b: 1 }\n',
  ],
  [
    'a new key in such a source',
    'a: &x { b: 1 }\nc: { <<: *x }\n',
    'a.d=2',
    'a: &x { b: 1, d: 2 }\nc: { b: 1 }\n',
  ],
  [
    'a removed merged key',
    'a: &x { b: 1 }\nc: { <<: *x, d: 2 }\n',
    'c.b=!unset',
    'a: &x { b: 1 }\nc: { d: 2 }\n',
  ],
  ['a removed anchor', 'a: &x b\nc: [*x, d]\n', 'a=!unset', 'c: [b, d]\n'],
])('%s', (_, text, change, expected) => {
  expect(apply(text, change)).toBe(expected);
});

test.each([
  ['m: [{ a: 1, b: 2, c: 3, d: 4, e: 5 }]\n', 'm: [{ c: 3, f: 6 }]\n'],
  ['m:\n- a: 1\n  b: 2\n  c: 3 # kept\n  d: 4\n  e: 5\n', 'm:\n- c: 3 # kept\n  f: 6\n'],
])('neighbouring changes in %j', (text, expected) => {
  expect(apply(text, ...['a', 'b', 'd', 'e'].map((key) => `m.0.${key}=!unset`), 'm.0.f=6')).toBe(expected);
});

test('arguments that become empty go', () => {
  const [scenario] = loadText('a.yaml', `${HEAD}queues: [{ name: q, arguments: { x-expires: 9 } }]\n`);
  const { source } = loadPatched(scenario!, ['queues.q.arguments.x-expires=!unset']);
  expect(source.text).toBe(`${HEAD}queues: [{ name: q }]\n`);
});

test('there is no patch that would not load, or not give the changed scenario', () => {
  const [withSet] = loadText('a.yaml', HEAD, { overrides: [['net_ticktime', '9s']] });
  const [cell] = loadText('a.yaml', `${HEAD}matrix: { net_ticktime: [5s, 9s] }\n`);
  for (const scenario of [withSet!, cell!]) {
    expect(createPatch(scenario, ['net_ticktime=60s'])).toBeNull();
    expect(createPatch(scenario, ['queues.q.type=quorum'])).toBeNull();
    expect(createPatch(scenario, ['settle=5s'])!.lines.filter(({ sign }) => sign !== ' ')).toHaveLength(1);
  }
});

test('a thousand queues are patched, and listed for migration', () => {
  const names = Array.from({ length: 1_000 }, (_, nth) => `q${nth}`);
  const rows = [...names, 'spared'].map((name) => `  - { name: ${name} }\n`);
  const [scenario] = loadText('a.yaml', `${HEAD}queues:\n${rows.join('')}`);
  const patched = loadPatched(
    scenario!,
    names.map((name) => `queues.${name}.type=quorum`),
  );
  expect(listMigrations(scenario!, patched)).toEqual(names);
});

test.each(['', 'queues:\n  - { name: own }\n'])(
  'an imported queue is replaced by a whole row after %j',
  (own) => {
    const folder = mkdtempSync(path.join(tmpdir(), 'patch-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const queues = ['mail', 'spared'].map((name) => ({ name, vhost: '/', arguments: { 'x-max-length': 7 } }));
    writeFileSync(path.join(folder, 'd.json'), JSON.stringify({ queues }));
    const [scenario] = loadText(path.join(folder, 'a.yaml'), `${HEAD}definitions: d.json\n${own}`);
    const { topology, source } = loadPatched(scenario!, ['queues.mail.type=quorum']);
    expect(topology.queues.at(-1)).toMatchObject({
      name: 'mail',
      arguments: { 'x-max-length': 7, 'x-queue-type': 'quorum' },
    });
    expect(source.text).not.toContain('spared');
  },
);

test('the diff of an answer has no passwords', () => {
  const { lines } = showPatch(
    patch('v: { uri: "amqp://me:s3cret@hq", password: "s3 cret", delay: 0 }\n', 'v.delay=5'),
  );
  expect(lines.map(({ sign, line }) => [sign, line])).toEqual([
    ['-', 1],
    ['+', 1],
  ]);
  expect(JSON.stringify(lines)).not.toMatch(/s3|cret/);
});

test.each([
  ['v: { default_pass: hush, delay: 0 }', 'v.delay=5'],
  ['v: { "password_hash": "a hush", delay: 0 }', 'v.delay=5'],
  ['v: { cookie: a hush, delay: 0 } # token: hush', 'v.delay=5'],
  ['v: { uri: ["amqps://u:x/hush@y@a/v?password=hush"], delay: 0 }', 'v.delay=5'],
  ['v: { exec: { command: [check, --key, hush] }, delay: 0 }', 'v.delay=5'],
  ['v:\n  a: 1\n  preStop: |\n    rabbitmqctl add_user app hush\n    echo hush\n', 'v.preStop=!unset'],
])('the diff of %j has no secret', (text, change) => {
  const { lines } = showPatch(patch(text, change));
  expect(lines.map(({ text: line }) => line).join()).toMatch(/delay: 5|preStop/);
  expect(JSON.stringify(lines)).not.toContain('hush');
});

test('the diff shows a known command', () => {
  const { lines } = showPatch(patch('preStop: rabbitmq-upgrade drain\n', 'preStop=sleep 5'));
  expect(lines.map(({ text }) => text)).toEqual(['preStop: rabbitmq-upgrade drain', 'preStop: "sleep 5"']);
});

test('git applies the patch, also with two hunks and no line feed at the end', () => {
  const text = ['a: 1', ...Array.from({ length: 9 }, (_, nth) => `# remark ${nth}`), 'z: 1'].join('\n');
  const set = ['a=2', 'w=3'];
  const folder = mkdtempSync(path.join(tmpdir(), 'patch-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(path.join(folder, 'my shop.yaml'), text);
  execFileSync('git', ['apply'], {
    cwd: folder,
    input: formatUnifiedDiff('my shop.yaml', patch(text, ...set).lines),
  });
  expect(readFileSync(path.join(folder, 'my shop.yaml'), 'utf8')).toBe(
    `${text.replace('a: 1', 'a: 2')}\nw: 3`,
  );
});

test('a JSON file stays JSON', () => {
  const text = '{\n  "a": "x",\n  "q": [{ "name": "n" }],\n  "r": []\n}\n';
  expect(JSON.parse(apply(text, 'a=5s', 'q.n.b.c=[Error]', 'r.+={ name: m }'))).toEqual({
    a: '5s',
    q: [{ name: 'n', b: { c: ['Error'] } }],
    r: [{ name: 'm' }],
  });
});
