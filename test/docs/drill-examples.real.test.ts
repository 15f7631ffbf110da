/**
 * Promise: the examples in docs/examples/drill have a common bug, which a drill finds. The line marked `fix:` makes
 * them come back. Most applications wait in real time, so all tests run at once.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { afterAll, describe, expect, test } from 'vitest';
import type { DrillResult } from '../../sim/tools/drill/drill.ts';
import { program } from '../build.ts';
import { WatchedProcess } from '../../bench/shared/processes.ts';

const jars = ['/usr/share/java/amqp-client.jar', '/usr/share/java/slf4j-api.jar'];

/**
 * Each example with its command and a file of its library. amqplib comes from npm. `only`: the failover that shows the
 * bug soonest, for examples that run in real time.
 */
const examples = [
  { name: 'amqplib.mjs', command: [process.execPath] },
  {
    name: 'pika_warehouse.py',
    command: ['/usr/bin/python3'],
    file: '/usr/lib/python3/dist-packages/pika',
    only: 'channel-closed',
  },
  {
    name: 'bunny.rb',
    command: ['/usr/bin/ruby'],
    file: '/usr/share/doc/ruby-bunny',
    only: 'channel-closed',
  },
  {
    name: 'worker.php',
    command: ['/usr/bin/php'],
    file: '/usr/share/php/PhpAmqpLib/autoload.php',
    only: 'node-silent',
  },
  {
    name: 'Warehouse.java',
    command: ['/usr/bin/java', '-cp', jars.join(':')],
    file: jars[0],
    only: 'channel-closed',
  },
];

/** An application of three files, as modules of both kinds. Nothing in it handles an error, so it ends each time. */
const fragile = {
  'service.mjs': `import { connect } from 'amqplib';
    import { queue } from './queue.cjs';
    import { settle } from './settle.mjs';
    const channel = await (await connect(process.env.AMQP_URL)).createChannel();
    await channel.assertQueue(queue());
    await channel.consume('orders-1', (order) => settle(channel, order));`,
  'queue.cjs': `let calls = 0;
    exports.queue = () => 'orders-' + (calls += 1);`,
  'settle.mjs': `export const settle = (channel, order) => channel.ack(order);`,
};

/** The failovers that most bugs of the examples show in. */
const usual = 'node-killed,queue-away,channel-closed';

const folders: string[] = [];
afterAll(() => folders.forEach((folder) => rmSync(folder, { recursive: true })));

/** A folder with an application, in which it finds the packages of this project. */
function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'drill-'));
  folders.push(folder);
  symlinkSync(path.resolve('node_modules'), path.join(folder, 'node_modules'));
  for (const [name, source] of Object.entries(files)) writeFileSync(path.join(folder, name), source);
  return folder;
}

function drilled(command: readonly string[], only = usual): Promise<DrillResult> {
  const words = [path.resolve(program), 'drill', '--json', '--only', only, '--wait', '15s', '--', ...command];
  return new WatchedProcess([process.execPath, ...words]).readJson();
}

describe.concurrent.each(examples)('$name', ({ name, command, file, only }) => {
  // CI installs the libraries, so a missing one is a failure there.
  const isSkipped = file !== undefined && !existsSync(file) && process.env['CI'] === undefined;
  const why = isSkipped ? ` (skipped: ${file} is missing)` : '';

  test.skipIf(isSkipped)(
    `the drill finds the bug in the example, which recovers with its fix${why}`,
    async () => {
      const source = readFileSync(path.join('docs/examples/drill', name), 'utf8');
      const fixed = source.replace(/^( *).*(?:\/\/|#) fix: (.*)$/m, '$1$2');
      expect(fixed).not.toBe(source);
      const [failing, recovering] = await Promise.all(
        [source, fixed].map((text) => {
          const folder = folderWith({ [name]: text });
          return drilled([...command, path.join(folder, name)], only);
        }),
      );
      expect(failing).toMatchObject({
        verdict: 'not_recovered',
        time: command[0] === process.execPath ? 'virtual' : 'real',
      });
      expect(recovering!.verdict).toBe('recovered');
    },
  );
});

test.concurrent('a Node.js program that ends with each error is restarted on virtual time', async () => {
  const folder = folderWith(fragile);
  const result = await drilled([process.execPath, path.join(folder, 'service.mjs')]);
  // The second start declares `orders-1` again, because it has loaded its modules anew.
  expect(result).toMatchObject({ verdict: 'recovered', time: 'virtual', consumes: ['orders-1'] });
  expect(result.failovers.map(({ restarts }) => restarts.length > 0)).toEqual([true, true, true]);
});

test.concurrent.each([
  { code: 1, lifetimeMs: 3_600_000, time: 'virtual', verdict: 'recovered' },
  { code: 0, lifetimeMs: 3_600_000, time: 'virtual', verdict: 'unknown' },
  { code: 0, lifetimeMs: 3_600_000, time: 'real', verdict: 'unknown' },
  { code: 0, lifetimeMs: 12_000, time: 'virtual', verdict: 'recovered' },
])(
  'a program that exits with $code on a lost connection or after $lifetimeMs ms is $verdict in $time time',
  async ({ code, lifetimeMs, time, verdict }) => {
    const source = `import { connect } from 'amqplib';
      import { spawn } from 'node:child_process';
      ${time === 'real' ? "spawn('true');" : ''}
      const exit = () => process.exit(${code});
      setTimeout(exit, ${lifetimeMs});
      const connection = await connect(process.env.AMQP_URL);
      const channel = await connection.on('error', exit).on('close', exit).createChannel();
      await channel.assertQueue('orders');
      await channel.consume('orders', (order) => channel.ack(order));`;
    const folder = folderWith({ 'service.mjs': source });
    const result = await drilled([process.execPath, path.join(folder, 'service.mjs')], 'connection-closed');
    expect(result).toMatchObject({ verdict, time });
    expect(result.caveats.join(' ').includes('Restart=on-failure')).toBe(verdict === 'unknown');
  },
);

test.concurrent('a Node.js program that starts a process runs in real time, and the answer gives the reason', async () => {
  const start = `import { spawn } from 'node:child_process'; spawn('true');\n`;
  const source = start + readFileSync('docs/examples/drill/amqplib.mjs', 'utf8');
  const folder = folderWith({ 'service.mjs': source });
  const result = await drilled([process.execPath, path.join(folder, 'service.mjs')], 'connection-closed');
  expect(result).toMatchObject({ time: 'real', time_because: 'the application starts a process' });
});
