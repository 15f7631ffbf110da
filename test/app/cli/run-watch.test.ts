// `run --watch` answers after each change of its inputs, and outlives an invalid file.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fileWith, inFolder, perform, terminalTo } from './captured.ts';
import { watchRuns } from '../../../sim/app/cli/run/watch-runs.ts';
import { runOnce } from '../../../sim/app/cli/run/run-command.ts';
import { readRunOptions } from '../../../sim/app/cli/run/run-options.ts';
import { simulate } from '../../simulation.ts';

const write = (name: string, more = ''): string =>
  fileWith('watched.yaml', `name: ${name}\nnodes: [a]\n${more}`);

test('each valid change rewrites the report, and nothing else does', async () => {
  const report = inFolder('watched.html');
  const options = readRunOptions({
    operands: [write('first')],
    options: { report, 'no-cache': true, trace: inFolder('watched.ndjson') },
  });
  // A trace takes one run, so the third change is a usage error.
  const changes = [
    () => report,
    () => write('typo', 'nodse: 1'),
    () => write('many', 'seeds: 2'),
    () => write('second'),
  ];
  const titles: string[] = [];
  let err = '';
  const terminal = terminalTo({ out: () => undefined, err: (text) => void (err += text) });
  const context = { terminal, loadEngine: () => Promise.resolve(simulate), workers: null, debug: false };
  const code = await watchRuns(options, (own) => runOnce(own, context), terminal, {
    watch: () => Promise.resolve(),
    next: () => {
      titles.push(/<title>.*?: (\w+)/.exec(readFileSync(report, 'utf8'))![1]!);
      return Promise.resolve(changes.length === 0 ? null : [changes.shift()!()]);
    },
  });
  expect([code, titles]).toEqual([0, ['first', 'first', 'first', 'first', 'second']]);
  expect(err.match(/^Changed/gm)).toHaveLength(3);
  expect(err).toMatch(/watched\.yaml:3:1[^]*--trace takes one run/);
});

test('saving cancels the search for a fix', async () => {
  const file = write(
    'old',
    `queues: [{ name: q, durable: false }]
workloads: [{ name: p, publish: { routing_key: q, rate: 2/s, stop: 3s, confirms: true } }]
chaos: [{ at: 4s, kill: a, for: 1s }]`,
  );
  const ran: string[] = [];
  const changes: string[][] = [];
  let notify: ((path: string) => void) | undefined;
  let out = '';
  const engine: typeof simulate = (scenario, options) => {
    // The head of the answer is printed when the search begins.
    if (out !== '' && ran.push(scenario.name) === 1) {
      changes.push([write('new')]);
      notify!(file);
    }
    return simulate(scenario, options);
  };
  const terminal = terminalTo({ out: (text) => void (out += text), err: () => undefined });
  const context = { terminal, loadEngine: () => Promise.resolve(engine), workers: null, debug: false };
  const options = readRunOptions({ operands: [file], options: { 'no-cache': true } });
  await watchRuns(options, (own, signal) => runOnce(own, { ...context, signal }), terminal, {
    watch: async (_, onChange) => void (notify = onChange),
    next: () => Promise.resolve(changes.shift() ?? null),
  });
  expect(ran).toEqual(['old', 'new']);
});

test('standard input cannot be watched', async () => {
  expect(await perform(['run', '-', '--watch'])).toMatchObject({
    code: 2,
    err: expect.stringContaining('needs files'),
  });
});
