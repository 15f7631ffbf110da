// A fix is written into the user's file without disturbing anything else, or not at all.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { formatUnifiedDiff } from '../../../sim/core/fixes/diff.ts';
import { createPatch } from '../../../sim/core/fixes/patch.ts';
import { showPatch } from '../../../sim/core/fixes/show-patch.ts';
import { execFileSync } from '../../processes.ts';

function patch(text: string, ...set: readonly string[]) {
  return createPatch({ source: { file: 'a.yaml', text }, matrix: {} }, set);
}

function apply(text: string, ...set: readonly string[]): string | undefined {
  return patch(text, ...set)
    ?.lines.flatMap(({ sign, text: line }) => (sign === '-' ? [] : line))
    .join('');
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
    'q.+={ name: y }',
    'q:\r\n- name: x\r\n  a: 1\r\n- { name: y }\r\nz: 1\r\n',
  ],
  ['a block list as a whole', 'via:\n- a\n- b\nz: 1\n', 'via=[c]', 'via: [c]\nz: 1\n'],
  ['an empty value', 'n:\n  a:\n  b:\n', 'n.a.c=1', 'n:\n  a: { c: 1 }\n  b:\n'],
  ['a removed line', 'm:\n  a: 1 # old\n  b: 2\n', 'm.a=!unset', 'm:\n  b: 2\n'],
  ['a removed last key', 'm: { a: 1, b: 2 }\n', 'm.b=!unset', 'm: { a: 1 }\n'],
  ['a map that becomes empty', 'q: { a: { b: 1 }, c: 2 }\n', 'q.a.b=!unset', 'q: { c: 2 }\n'],
])('%s', (_, text, change, expected) => {
  expect(apply(text, change)).toBe(expected);
});

test('a change that the file alone cannot hold gives no patch', () => {
  expect(patch('a: &own { b: 1 }\nc: *own\n', 'c.b=2')).toBeNull();
  expect(patch('definitions: d.json\nqueues: []\n', 'queues.imported.durable=true')).toBeNull();
  const source = { file: 'a.yaml', text: 'a: 1\n' };
  expect(createPatch({ source: { ...source, overrides: [['a', '2']] }, matrix: {} }, ['a=3'])).toBeNull();
  expect(createPatch({ source, matrix: { a: 2 } }, ['a=3'])).toBeNull();
});

test('the diff of an answer has no passwords', () => {
  const { lines } = showPatch(
    patch('v: { uri: "amqp://me:s3cret@hq", password: "s3 cret", delay: 0 }\n', 'v.delay=5')!,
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
  const { lines } = showPatch(patch(text, change)!);
  expect(lines.map(({ text: line }) => line).join()).toMatch(/delay: 5|preStop/);
  expect(JSON.stringify(lines)).not.toContain('hush');
});

test('the diff shows a known command', () => {
  const { lines } = showPatch(patch('preStop: rabbitmq-upgrade drain\n', 'preStop=sleep 5')!);
  expect(lines.map(({ text }) => text)).toEqual(['preStop: rabbitmq-upgrade drain', 'preStop: sleep 5']);
});

test('git applies the patch, also with two hunks and no line feed at the end', () => {
  const text = ['a: 1', ...Array.from({ length: 9 }, (_, nth) => `# remark ${nth}`), 'z: 1'].join('\n');
  const set = ['a=2', 'w=3'];
  const folder = mkdtempSync(path.join(tmpdir(), 'patch-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(path.join(folder, 'my shop.yaml'), text);
  execFileSync('git', ['apply'], {
    cwd: folder,
    input: formatUnifiedDiff('my shop.yaml', patch(text, ...set)!.lines),
  });
  expect(readFileSync(path.join(folder, 'my shop.yaml'), 'utf8')).toBe(
    `${text.replace('a: 1', 'a: 2')}\nw: 3`,
  );
});

test('a JSON file stays JSON', () => {
  const text = '{\n  "a": "x",\n  "q": [{ "name": "n" }],\n  "r": []\n}\n';
  expect(JSON.parse(apply(text, 'a=5s', 'q.n.b.c=[Error]', 'r.+={ name: m }')!)).toEqual({
    a: '5s',
    q: [{ name: 'n', b: { c: ['Error'] } }],
    r: [{ name: 'm' }],
  });
});
