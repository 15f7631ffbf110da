// Promise: a loss that only some lengths of a partition cause is found, and its command repeats it.
import { expect, test } from 'vitest';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import type { TestReport } from '../../../sim/commands/test/report.ts';
import { fileWith, perform } from '../../app/cli/captured.ts';

const file = fileWith(
  'window.yaml',
  `name: window
rabbitmq: "3.13"
nodes: [a, b, c]
cluster_partition_handling: pause_minority
queues: [{ name: jobs, declare_on: a }]
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: [a, b, c], rate: 1/s, stop: 140s, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: [b, c, a] } }
chaos: [{ at: 10s, partition: [a], for: 120s }]
expect: { lost: 0, unconfirmed: any }
`,
);

async function repeat(command: string): Promise<RunResult> {
  const words = command.slice(command.indexOf('--seed')).replaceAll(/['"]/g, '').split(' ');
  return JSON.parse((await perform(['run', file, ...words, '--json', '--no-remedies'])).out) as RunResult;
}

test('--vary-faults fails a check that passes as written', async () => {
  const { code, out } = await perform(['test', file, '--vary-faults', '--json']);
  const { runs, varied_runs: varied } = (JSON.parse(out) as TestReport).files[0]!.cases[0]!;
  expect([code, runs[0]!.verdict]).toEqual([1, 'passed']);
  const { replay, scorecard } = varied!.find(({ verdict }) => verdict === 'failed')!;
  expect(await repeat(replay)).toMatchObject({ verdict: 'failed', scorecard: scorecard.messages });
});

test('a matrix says where its winner loses, on a map that fits a terminal', async () => {
  const words = ['run', file, '--set', 'matrix.cluster_partition_handling=[pause_minority, ignore]'];
  const { out } = await perform(words);
  const { out: details } = await perform([...words, '--details']);
  const { messages } = await repeat(
    /^Why\s+With pause_minority, a partition[^]*?(npx .*)/m.exec(details)![1]!,
  );
  expect(messages.confirmed_lost).toBeGreaterThan(0);
  expect(out.replaceAll(/\s+/g, ' ')).toMatch(/LEAST BAD Use pause_minority, but [^.]*lose messages/);
  expect(out).toContain('with the fix');
  expect(out).not.toMatch(/Still open:[^.]*lose\s+messages/);
  // Commands, failed checks and the accepting line are never wrapped, so that they can be copied or clicked.
  const isUnwrapped = (line: string): boolean => /^(?:FAILED|Accept) |npx/.test(line);
  expect(out.split('\n').filter((line) => line.length > 80 && !isUnwrapped(line))).toEqual([]);
});

test('run --seeds adds a losing length to its answer, and keeps its exit code', async () => {
  const { code, out } = await perform(['run', file, '--seeds', '2']);
  expect(code).toBe(0);
  expect(out.match(/^(?:Worse|Next)/gm)).toEqual(['Worse', 'Next']);
  expect(out).toMatch(/ s, seed \d+: \d+ messages lost/);
});
