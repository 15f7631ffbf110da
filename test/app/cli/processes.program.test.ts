// The built program behaves like its sources, in one process and in several. It cleans up whenever and however it is
// ended.
import { mkdirSync, readdirSync, readFileSync, watch } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { fileWith, inFolder, perform, scenarioText } from './captured.ts';
import { program } from '../../build.ts';
import { spawnSync, WatchedProcess } from '../../../bench/shared/processes.ts';

const file = fileWith(
  'pooled.yaml',
  `${scenarioText}matrix: { net_ticktime: [8s, 60s] }
queues: [{ name: q, durable: true }]
workloads: [{ name: shop, publish: { routing_key: q, via: rabbit1, rate: 20/s, stop: 5s, confirms: true } }]
chaos: [{ at: 2s, nemesis: { kinds: [kill], every: 1s, lasting: [1s, 2s], until: 4s } }]
expect: { messages: { published: { min: 90 } } }
`,
);
const run = (...args: string[]) => spawnSync(process.execPath, [program, ...args], { encoding: 'utf8' });
const start = (...args: string[]) => new WatchedProcess([process.execPath, program, ...args]);

test('the program prints its help, and returns the exit code 2 for a wrong option', () => {
  expect(run('--help')).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('Usage: watership COMMAND'),
  });
  expect(run('run', '--sede').status).toBe(2);
});

test.each([[], ['run'], ['test'], ['conform']])(
  'the program prints the help of %s as the sources do',
  async (...command) => {
    expect(run(...command, '--help').stdout).toBe((await perform([...command, '--help'])).out);
  },
);

test('the program prints the same results as its sources, in one process and in three', async () => {
  const words = ['run', file, '--seeds', '6', '--json'];
  const { code, out } = await perform(words);
  expect(out.trimEnd().split('\n')).toHaveLength(12);
  for (const jobs of ['1', '3'])
    expect(run(...words, '--jobs', jobs)).toMatchObject({ status: code, stdout: out, stderr: '' });
});

test('the program reads a scenario from standard input, and writes a report to standard output', () => {
  const checked = spawnSync(process.execPath, [program, 'check', '-'], {
    encoding: 'utf8',
    input: scenarioText,
  });
  expect(checked).toMatchObject({ status: 0, stderr: '' });
  const line = `"${process.execPath}" "${program}" run - --report /dev/stdout`;
  const { stdout, stderr } = spawnSync('sh', ['-c', line], {
    encoding: 'utf8',
    input: scenarioText,
    maxBuffer: 16_000_000,
  });
  expect(stdout).toMatch(/^<!doctype html>[^]*<\/html>\s*$/);
  expect(stderr).toContain('No messages were published.');
});

test('the program ends without an error when its output is closed early', () => {
  const line = `"${process.execPath}" "${program}" schema | head -c 5`;
  const { stderr, stdout } = spawnSync('sh', ['-c', line], { encoding: 'utf8' });
  expect({ stderr, bytes: stdout.length }).toEqual({ stderr: '', bytes: 5 });
});

test.skipIf(process.platform !== 'linux')(
  'a full disk behind standard output gives one line and exit code 2',
  () => {
    const line = `"${process.execPath}" "${program}" schema >/dev/full`;
    const { stderr, status } = spawnSync('sh', ['-c', line], { encoding: 'utf8' });
    expect(stderr).toMatch(/^watership: standard output cannot be written: ENOSPC.*\n$/);
    expect(status).toBe(2);
  },
);

test.each(['SIGINT', 'SIGTERM', 'SIGHUP'] as const)(
  'a served cluster ends on %s with its result and its report',
  async (signal) => {
    const report = inFolder(`${signal}.html`);
    const running = start('serve', '--port', '0', '--json', '--report', report);
    await running.waitUntil('the cluster', () => running.stderr.includes('ready\n'));
    running.child.kill(signal);
    expect(await running.waitForExit()).toBe(0);
    expect(JSON.parse(running.stdout)).toMatchObject({ verdict: 'unchecked' });
    expect(readFileSync(report, 'utf8')).toContain('<html');
  },
);

test('an interrupted run reports its result up to the interruption', async () => {
  const endless = fileWith(
    'endless.yaml',
    `${scenarioText}queues: [{ name: q }]
workloads: [{ name: shop, publish: { routing_key: q, rate: 1000/s, stop: 10000s, confirms: true } }]
limits: { events: 10000000000, messages: 10000000, virtual_time: 20000s }
`,
  );
  const folder = inFolder('endless');
  mkdirSync(folder);
  const watcher = watch(folder);
  // The trace has content when the run is under way.
  const isUnderWay = new Promise<void>((resolve) => {
    watcher.on('change', (kind) => {
      if (kind === 'change') resolve();
    });
  });
  const running = start('run', endless, '--trace', path.join(folder, 'trace.ndjson'));
  await running.waitFor('the trace', isUnderWay);
  watcher.close();
  running.child.kill('SIGINT');
  expect(await running.waitForExit()).toBe(130);
  expect(running.stdout).toMatch(
    /interrupted at [\d.]+ s of virtual time, so the\s+result\s+is\s+inconclusive\.[^]*\nlost +\d/,
  );
  expect(running.stderr).toMatch(
    /^This run simulates about 10,000,000 messages[^]*\nwatership: interrupted\n$/,
  );
  expect(readdirSync(folder)).toEqual([]);
});

describe('a run of many seeds', () => {
  const begin = async (folder: string) => {
    const report = inFolder(`${folder}/report.html`);
    const running = start('run', file, '--seeds', '100000', '--jobs', '2', '--json', '--report', report);
    await running.waitUntil('the first result', () => running.stdout !== '');
    return running;
  };

  test('a long run ends with 141 and leaves no file behind when its output is closed', async () => {
    const running = await begin('unread');
    running.child.stdout.destroy();
    expect(await running.waitForExit()).toBe(141);
    expect(readdirSync(inFolder('unread'))).toEqual([]);
  });

  test('a long run ends with 130 and leaves no file behind when it is interrupted', async () => {
    const running = await begin('interrupted');
    running.child.kill('SIGINT');
    expect(await running.waitForExit()).toBe(130);
    expect(running.stderr).toBe('watership: interrupted\n');
    expect(readdirSync(inFolder('interrupted'))).toEqual([]);
  });
});
