/**
 * Promise: `watership serve` runs a program against the cluster. Its exit code is that of the program, or tells the
 * result of the expectations.
 */
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import process from 'node:process';
import { expect, test } from 'vitest';
import { listen } from '../../../../sim/tools/serve/ports.ts';
import { fileWith, inFolder, perform } from '../captured.ts';

const one = fileWith('one.yaml', 'name: one\nnodes: [rabbit1]\n');
const expecting = fileWith(
  'expecting.yaml',
  'name: one\nrabbitmq: "4.2"\nnodes: [rabbit1]\nexpect: { messages: { published: 1 } }\n',
);
const two = fileWith('two.yaml', 'name: two\nnodes: [rabbit1]\nmatrix: { net_ticktime: [8s, 60s] }\n');
const node = process.execPath;

test('`serve` gives the program the address of the cluster, and ends with its exit code', async () => {
  const words = ['serve', one, '--port', '0', '--json', '--', node, '-e'];
  const program = 'process.exit(/^amqp:..guest:guest@127.0.0.1:\\d+$/.test(process.env.AMQP_URL) ? 7 : 8)';
  const { code, out, err } = await perform([...words, program]);
  expect(code).toBe(7);
  expect(JSON.parse(out)).toMatchObject({ scenario: 'one', verdict: 'unchecked' });
  expect(err).toMatch(/^ready$/m);
});

test.each([
  ['definitions: users.json', true],
  ['users: [{ name: shop }]', true],
  ['users: [{ name: shop, password: tulip-77 }, { name: guest }]', false],
])('with %s, `serve` warns that it accepts wrong passwords: %s', async (users, warns) => {
  fileWith('users.json', JSON.stringify({ users: [{ name: 'shop', password: 'tulip-77', tags: [] }] }));
  const file = fileWith('users.yaml', `name: one\nnodes: [rabbit1]\n${users}\n`);
  const { code, err } = await perform(['serve', file, '--port', '0', '--', node, '-e', '']);
  expect(code).toBe(0);
  expect(err).toMatch(warns ? /any password is accepted for user "shop",/ : /^$/);
  expect(err).not.toContain('tulip-77');
});

const modern = 'name: two\nrabbitmq: "4.2"\nnodes: [rabbit1, rabbit2]\n';
const device = 'workloads: [{ name: device, consume: { protocol: mqtt, topic: news } }]\n';

test.each([
  ['--mqtt', [fileWith('modern.yaml', modern), '--mqtt'], 2],
  ['an MQTT workload', [fileWith('device.yaml', `${modern}${device}`)], 2],
  ['neither', [fileWith('plain.yaml', modern)], 0],
])('`serve` gives the program the MQTT addresses with %s', async (_, words, count) => {
  const program = `const { MQTT_URL, MQTT_URLS = '', MQTT_HOST, MQTT_PORT } = process.env;
    const urls = MQTT_URLS.match(/mqtt:[^,]+/g) ?? [];
    const isFirst = MQTT_URL === urls[0] && (!MQTT_URL || MQTT_URL.endsWith('@' + MQTT_HOST + ':' + MQTT_PORT));
    process.exit(isFirst ? 10 + urls.length : 9);`;
  const { code } = await perform(['serve', ...words, '--port', '0', '--', node, '-e', program]);
  expect(code).toBe(10 + count);
});

test('`serve` ends with 1 if the program succeeds and an expectation fails', async () => {
  const { code, out } = await perform(['serve', expecting, '--port', '0', '--', node, '-e', '']);
  expect(code).toBe(1);
  expect(out).toMatch(/^FAILED {2}.*:4 {2}expected published = 1, observed 0$/m);
  expect(out).toMatch(/^Next\n {2}npx watership serve --replay \S+ --report report\.html$/m);
});

test('`serve --answer` prints only the answer on stdout', async () => {
  const { out } = await perform([
    'serve',
    expecting,
    '--port',
    '0',
    '--answer',
    'json',
    '--',
    node,
    '-e',
    '',
  ]);
  expect(JSON.parse(out)).toMatchObject({ about: 'one', failures: ['expected published = 1, observed 0'] });
});

test('`serve` runs the program against each configuration of a matrix', async () => {
  const { code, out } = await perform(['serve', two, '--port', '0', '--', node, '-e', '']);
  expect(code).toBe(0);
  expect(out).toContain('net_ticktime=8s');
  expect(out).toContain('net_ticktime=60s');
});

test.each([
  ['a matrix without a program', ['serve', two], 'add a command after --'],
  ['a file that is no recording', ['serve', '--replay', one], 'cannot be read as a recording'],
  [
    'a missing program',
    ['serve', one, '--port', '0', '--', './no-such-program'],
    'cannot run ./no-such-program',
  ],
  ['MQTT on 3.10', ['serve', one, '--mqtt', '--port', '0'], 'MQTT is not modelled for 3.10'],
  ['a speed of 0', ['serve', '--speed', '0'], '--speed must be greater than 0'],
])('`serve` refuses %s', async (_, args, said) => {
  const { code, err } = await perform(args);
  expect(code).toBe(2);
  expect(err).toContain(said);
});

test('a Node.js program trusts the certificate of `serve` without a change', async () => {
  const url = "process.env.AMQP_URL.replace('amqp:', 'amqps:')";
  const program = `await import('amqplib').then(({ connect }) => connect(${url})).then((open) => open.close())`;
  const command = [process.execPath, '--input-type=module', '--eval', program];
  const { code } = await perform(['serve', '--port', '0', '--', ...command]);
  expect(code).toBe(0);
});

test('`serve` says first that no real client connected', async () => {
  const { out } = await perform(['serve', one, '--port', '0', '--', node, '-e', '']);
  expect(out).toMatch(/^NO MESSAGES[^]*\n\nCaveats\n {2}No real client connected/m);
});

test('`serve --record` writes a recording that replays, and never replaces an input', async () => {
  const recording = inFolder('one.run');
  const record = (file: string) =>
    perform(['serve', one, '--port', '0', '--record', file, '--', node, '-e', '']);
  expect((await record(recording)).out).toContain('--replay');
  expect((await perform(['serve', '--replay', recording])).code).toBe(0);
  const refused = [await record(one), await perform(['serve', '--replay', recording, '--report', recording])];
  for (const { code, err } of refused)
    expect([code, err]).toEqual([2, expect.stringContaining('not be overwritten')]);
});

test('`serve --record` keeps an earlier recording if the port is taken', async () => {
  const earlier = fileWith('earlier.run', 'earlier');
  const server = createServer();
  const port = await listen(server, '127.0.0.1', 0);
  const { code } = await perform(['serve', one, '--port', String(port), '--record', earlier]);
  server.close();
  expect([code, readFileSync(earlier, 'utf8')]).toEqual([2, 'earlier']);
});
