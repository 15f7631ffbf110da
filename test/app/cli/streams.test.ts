// Commands read their files from pipes, and write them into pipes. `test/app/cli/processes.program.test.ts` has
// standard input.
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fileWith, inFolder, perform, scenarioText } from './captured.ts';
import { DEADLINE_MS, execFileSync, WatchedProcess } from '../../../bench/shared/processes.ts';
import { needPosix } from '../../posix.ts';

function pipeNamed(name: string): string {
  needPosix('named pipes');
  const pipe = inFolder(name);
  execFileSync('mkfifo', [pipe]);
  return pipe;
}

/** A pipe into which another program writes the text, as `<(command)` does. */
function pipeWith(name: string, text: string): string {
  const pipe = pipeNamed(name);
  spawn('sh', ['-c', 'cat "$0" > "$1"', fileWith(`${name}.text`, text), pipe], { timeout: DEADLINE_MS });
  return pipe;
}

const definitions = JSON.stringify({
  rabbit_version: '3.13.1',
  vhosts: [{ name: '/' }],
  queues: [{ name: 'orders', vhost: '/', durable: true, auto_delete: false, arguments: {} }],
});

test('`check` reads a scenario from a pipe', async () => {
  const { code, out } = await perform(['check', pipeWith('scenario', scenarioText)]);
  expect(out).toContain('ok');
  expect(code).toBe(0);
});

test('`check` shows an error in a pipe at its place', async () => {
  const { code, err } = await perform(['check', pipeWith('wrong', 'name: x\nnodez: [a]\n')]);
  expect(err).toMatch(/wrong:2:1: .*[^]*did you mean "nodes"/);
  expect(code).toBe(2);
});

test('`init` reads definitions and settings from pipes', async () => {
  const settings = pipeWith('settings', 'cluster_partition_handling = autoheal\n');
  const { out } = await perform([
    'init',
    '--definitions',
    pipeWith('export', definitions),
    '--conf',
    settings,
    '--nodes',
    'a,b,c',
  ]);
  expect(out).toContain('name: orders');
  expect(out).toContain('cluster_partition_handling: autoheal');
});

test('`init` writes into a pipe', async () => {
  const pipe = pipeNamed('out');
  const file = inFolder('out.yaml');
  const reader = new WatchedProcess(['sh', '-c', 'cat "$0" > "$1"', pipe, file]);
  const from = fileWith('definitions.json', definitions);
  expect((await perform(['init', '--definitions', from, '--nodes', 'a', '--out', pipe])).code).toBe(0);
  await reader.waitForExit();
  expect(readFileSync(file, 'utf8')).toContain('name: orders');
});
