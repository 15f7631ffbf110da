/**
 * Promise: the examples in docs/examples/clients run as they stand. They survive a killed node, but not a partition
 * with autoheal.
 */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { program } from '../build.ts';
import { WatchedProcess } from '../../bench/shared/processes.ts';

const folder = 'docs/examples/clients';

/** Each example with its command and a file of its library. Libraries without a file come from npm. */
const examples = [
  { library: 'amqplib', command: ['node', 'amqplib.js'] },
  { library: '@cloudamqp/amqp-client', command: ['node', 'amqp-client.js'] },
  {
    library: 'pika',
    command: ['/usr/bin/python3', 'pika-shop.py'],
    file: '/usr/lib/python3/dist-packages/pika',
  },
  {
    library: 'amqp091-go',
    command: ['/usr/bin/go', 'run', 'amqp091.go'],
    file: '/usr/share/gocode/src/github.com/rabbitmq/amqp091-go',
  },
  {
    library: 'bunny',
    command: ['/usr/bin/ruby', 'bunny.rb'],
    file: '/usr/share/doc/ruby-bunny',
  },
];

/** Serves a scenario to an example, and returns the exit code and the result. */
async function served(
  scenario: string,
  command: readonly string[],
): Promise<{ readonly code: number | string; readonly result: RunResult }> {
  const words = [program, 'serve', scenario, '--port', '0', '--json', '--', ...command];
  const env = { ...process.env, GO111MODULE: 'off', GOPATH: '/usr/share/gocode' };
  const server = new WatchedProcess([process.execPath, ...words], { cwd: folder, env });
  return { code: await server.waitForExit(), result: await server.readJson<RunResult>() };
}

describe.concurrent.each(examples)('$library', ({ command, file }) => {
  // CI installs the libraries, so a missing one is a failure there.
  const isSkipped = file !== undefined && !existsSync(file) && process.env['CI'] === undefined;
  const why = isSkipped ? ` (skipped: ${file} is missing)` : '';

  test.skipIf(isSkipped)(`the example loses no confirmed order when a node is killed${why}`, async () => {
    const { code, result } = await served('kill.yaml', command);
    // An order whose confirm was lost with the connection is published, and confirmed, twice.
    expect(result.by_workload['shop']!.confirmed).toBeGreaterThanOrEqual(500);
    expect(result.by_workload['shop']!.confirmed_lost).toBe(0);
    expect(code).toBe(0);
  });

  test.skipIf(isSkipped)(`the example loses confirmed orders by autoheal${why}`, async () => {
    const { code, result } = await served('autoheal.yaml', command);
    expect(result.by_workload['shop']!.confirmed).toBeGreaterThanOrEqual(500);
    expect(result.by_workload['shop']!.confirmed_lost).toBeGreaterThan(0);
    expect(code).toBe(1);
  });
});

const python = '/usr/lib/python3/dist-packages/pika';
const lacksPython = !existsSync(python) && process.env['CI'] === undefined;

test
  .skipIf(lacksPython)
  .concurrent('tests in Python get a cluster and a verdict of their own', async ({ onTestFinished }) => {
    const bin = mkdtempSync(path.join(tmpdir(), 'npx-'));
    onTestFinished(() => rmSync(bin, { recursive: true }));
    // In a project, npx finds the installed program.
    const npx = `#!/bin/sh\nshift\nexec "${process.execPath}" "${path.resolve(program)}" "$@"\n`;
    writeFileSync(path.join(bin, 'npx'), npx, { mode: 0o755 });
    const env = { ...process.env, PATH: `${bin}:${process.env['PATH']}` };
    const tests = new WatchedProcess(['/usr/bin/python3', 'test_orders.py'], { cwd: folder, env });
    expect({ code: await tests.waitForExit(), errors: tests.stderr }).toEqual({
      code: 0,
      errors: expect.stringContaining('OK'),
    });
  });
