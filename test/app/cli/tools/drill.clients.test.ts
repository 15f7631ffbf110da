// `watership drill` with a command: the result in each form, the exit codes, and errors before anything starts. The
// applications run in real time and mostly wait, so their tests run at once.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { expect, test } from 'vitest';
import type { DrillResult } from '../../../../sim/tools/drill/drill.ts';
import { fileWith, perform } from '../captured.ts';

const quiet = fileWith('quiet.yaml', 'name: quiet\nnodes: [rabbit1]\n');
const warehouse = [process.execPath, 'docs/examples/drill/amqplib.mjs'];

test.concurrent('`drill` ends with 1 for an application that ignores a cancelled consumer, and --junit says so', async () => {
  const junit = fileWith('drill.xml', '');
  const options = ['--only', 'connection-closed,consumer-cancelled', '--wait', '6s', '--balanced'];
  const { code, out } = await perform(['drill', '--json', '--junit', junit, ...options, '--', ...warehouse]);
  const { verdict, failovers } = JSON.parse(out) as DrillResult;
  expect([code, verdict]).toEqual([1, 'not_recovered']);
  expect(JSON.parse(out)).toMatchObject({ time: 'real', time_because: '--balanced needs real connections' });
  expect(failovers).toMatchObject([
    { name: 'connection-closed', back_s: expect.any(Number) as number, reason: null },
    { name: 'consumer-cancelled', back_s: null, reason: 'did not resubscribe after basic.cancel' },
  ]);
  const written = readFileSync(junit, 'utf8');
  expect(written).toContain('<testsuite name="drill" tests="2" failures="1" errors="0" skipped="0">');
  expect(written).toContain(
    '<failure message="did not resubscribe after basic.cancel" type="not_recovered">',
  );
});

test.concurrent('`drill --failover` runs a scenario of the user, and prints the result', async () => {
  const split = fileWith(
    path.join('split.yaml'),
    'name: closed\ndescription: all of rabbit1 is cut off\nnodes: [rabbit1, rabbit2, rabbit3]\nchaos:\n  - { at: 10ms, kill: rabbit1 }\n  - { at: 1s, start: rabbit1 }\n',
  );
  const { code, out, err } = await perform([
    'drill',
    '--failover',
    split,
    '--only',
    'closed',
    '--details',
    '--quiet',
    '--',
    ...warehouse,
  ]);
  expect(code).toBe(0);
  expect(out).toMatch(/^RECOVERED +Your application recovered from the failover\./);
  expect(out).toContain('\nCaveats\n  No RabbitMQ version was given, so the drill assumed 4.3.\n');
  expect(out).toMatch(/✓ all of rabbit1 is cut off +recovered in \d+\.\d s/);
  expect(out.split('\n').filter((line) => line.length > 80)).toEqual([]);
  expect(out).toMatch(/\nclosed\n {2}- The fault and the cluster's recovery took/);
  expect(err).toBe('');
});

test.concurrent.each([
  ['recovers', ['--retry'], null],
  ['gives up', [], 'did not reconnect after a node had refused its connection'],
])('`drill --mqtt` finds that a device %s when its session is unavailable', async (_, words, reason) => {
  const device = [process.execPath, 'docs/examples/drill/mqtt-device.mjs', ...words];
  const options = ['--mqtt', '--json', '--only', 'node-stopped', '--wait', '5s'];
  const { out } = await perform(['drill', ...options, '--', ...device]);
  expect(JSON.parse(out)).toMatchObject({ mqtt: { subscriptions: 1 }, failovers: [{ reason }] });
});

test.concurrent('`drill --poke` makes an application publish, and finds that it does not recover', async () => {
  const poke = `node -e 'fetch("http://127.0.0.1:" + process.env.PORT)'`;
  const page = fileWith('drill.html', '');
  const words = ['--json', '--report', page, '--only', 'connection-closed', '--wait', '5s', '--poke', poke];
  const shop = [process.execPath, 'docs/examples/drill/web-shop.mjs', '--password', 'tulip-77'];
  const { code, out } = await perform(['drill', ...words, '--', ...shop]);
  expect(code).toBe(1);
  expect(JSON.parse(out)).toMatchObject({
    publishes: true,
    failovers: [{ back_s: null, remedy: expect.stringContaining("connection.on('close'") as string }],
    headline: { label: 'Not recovered' },
  });
  expect(readFileSync(page, 'utf8')).toMatch(/did not recover from 1 of 1 failover.*--password [^<]*\*\*\*/s);
  expect(readFileSync(page, 'utf8')).not.toContain('tulip-77');
});

test.each([
  { args: [], error: 'the command that starts your application is missing' },
  { args: ['--only', 'node-kiled', '--', 'true'], error: 'did you mean "node-killed"?' },
  { args: ['--only', ',', '--', 'true'], error: 'unknown failover ""' },
  { args: ['--junit', quiet, quiet, '--', 'true'], error: 'will not be overwritten' },
  { args: ['--properties', '{"priority":"high"}', '--', 'true'], error: 'priority has the wrong type' },
  { args: ['--failover', quiet, '--', 'true'], error: 'it has no chaos' },
  { args: ['--set', 'matrix.net_ticktime=[8s, 60s]', '--', 'true'], error: 'has a matrix of 2 scenarios' },
  { args: ['--wait', '30', '--', 'true'], error: '--wait must be a duration such as 30s, not "30"' },
])('`drill` refuses wrong options: $error', async ({ args, error }) => {
  const { code, err } = await perform(['drill', ...args]);
  expect(code).toBe(2);
  expect(err).toContain(error);
});

test.concurrent('`drill` names a command that does not exist', async () => {
  const { code, err } = await perform(['drill', '--', 'nod', 'service.js']);
  expect([code, err]).toEqual([2, expect.stringContaining('Command not found: nod')]);
});

test.concurrent('`drill` does not pass when it skipped every failover', async () => {
  const junit = fileWith('skipped.xml', '');
  const poke = `node -e 'fetch("http://127.0.0.1:" + process.env.PORT)'`;
  const words = ['--only', 'queue-away', '--junit', junit, '--poke', poke];
  const { code, out } = await perform([
    'drill',
    ...words,
    '--',
    process.execPath,
    'docs/examples/drill/web-shop.mjs',
  ]);
  expect(code).toBe(1);
  expect(out).toMatch(/^UNKNOWN Nothing was tested[^]*\nCaveats\n {2}Skipped because /);
  expect(readFileSync(junit, 'utf8')).toContain('tests="1" failures="0" errors="1"');
});

test.concurrent('`drill` masks the passwords that a failing application prints', async () => {
  const command = [
    'sh',
    '-c',
    'echo "cannot log in with $2 at $AMQP_URL"; exit 3',
    'sh',
    '--password',
    'tulip-77',
  ];
  const { code, err } = await perform(['drill', '--', ...command]);
  expect(code).toBe(2);
  expect(err).toContain('cannot log in with *** at amqp://guest:***@');
});
