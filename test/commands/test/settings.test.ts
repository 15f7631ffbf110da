// The settings that a baseline stores, and the edits that a failure lists.
import { expect, test } from 'vitest';
import {
  collectSettings,
  formatChangedSetting,
  listChangedSettings,
  locateChangedSettings,
} from '../../../sim/commands/test/settings.ts';
import { loadFile } from '../../simulation.ts';
import { fileWith } from '../../app/cli/captured.ts';

const collect = (text: string) =>
  collectSettings(
    loadFile(fileWith('settings.yaml', `name: shop\nnodes: [mq1]\n${text}\n`), { allowUnmodelled: true })[0]!,
  );
const bind = (key: string) => `{ source: amq.topic, destination: a, routing_key: ${key} }`;

test.each([
  ['net_ticktime: 60s', 'net_ticktime: 300s', ['net_ticktime: 60s → 300s']],
  ['description: one\nqueues: [{ name: a }, { name: b }]', 'queues: [{ name: b }, { name: a }]', []],
  ['queues: [{ name: a, type: quorum }]', 'queues: [{ name: a }]', ['queues.a.type: quorum (removed)']],
  [
    'queues: [{ name: a }]',
    'queues: [{ name: a.b, type: quorum }]',
    ['queues.a (removed)', 'queues."a.b": { type: quorum } (added)'],
  ],
  [
    `queues: [{ name: a }]\nbindings: [${bind('x')}, ${bind('z')}]`,
    `queues: [{ name: a }]\nbindings: [${bind('z')}]`,
    [`bindings: ${bind('x')} (removed)`],
  ],
  ['config: { heartbeat: 10 }', 'config: { heartbeat: 60 }', ['config.heartbeat: 10 → 60']],
])('%j becomes %j', (before, after, edits) => {
  expect(listChangedSettings(collect(before), collect(after)).map(formatChangedSetting)).toEqual(edits);
});

test('imported definitions count, and a huge section is a digest', () => {
  const load = (length: number, durable: boolean) => {
    const queues = Array.from({ length }, (_, nth) => ({ name: `q${nth}`, vhost: '/', durable }));
    fileWith('settings.json', JSON.stringify({ queues }));
    return collect('rabbitmq: "3.13"\ndefinitions: settings.json');
  };
  const [small, huge] = [load(1, true), load(501, true)];
  expect(listChangedSettings(small, load(1, false))).toEqual([
    { path: 'queues.q0.durable', was: 'true', is: 'false' },
  ]);
  expect(JSON.stringify(huge).length).toBeLessThan(300);
  expect(listChangedSettings(small, huge).map(({ path }) => path)).toEqual(['queues.*']);
});

test.each([
  'users: [{ name: headers, password: "86420975" }]',
  'config: { default_pass: 86420975 }',
  'chaos: [{ at: 1s, rabbitmqctl: add_user ann 86420975 }]',
  ...['api-key: 86420975', 'Authorization: Bearer 86420975', 'credentials: { ann: 86420975 }'].map(
    (header) =>
      `queues: [{ name: a }]\nworkloads: [{ name: p, publish: { routing_key: a, rate: 1/s, stop: 1s, headers: { ${header} } } }]`,
  ),
])('the secret in %j is withheld', (text) => {
  const stored = JSON.stringify(collect(text));
  expect(stored).toContain('***');
  expect(stored).not.toContain('86420975');
});

test('an edit has its line, unless its value comes from elsewhere', () => {
  const before = 'net_ticktime: 60s\nsettle: 5s\nqueues: [{ name: a, type: quorum }, { name: gone }]';
  const text = `net_ticktime: 30s\nsettle: 5s\nqueues:\n- name: a.b\n- name: a\nbindings:\n- ${bind('x')}`;
  const changes = listChangedSettings(collect(before), collect(text.replace('5s', '9s')));
  expect(
    locateChangedSettings({ file: 'a.yaml', text }, changes).map(({ path, line }) => [path, line]),
  ).toEqual([
    ['net_ticktime', 1],
    ['settle', undefined],
    ['queues.a.type', 5],
    ['queues.gone', undefined],
    ['queues."a.b"', 4],
    [`bindings: ${bind('x')}`, 7],
  ]);
});
