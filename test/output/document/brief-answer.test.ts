// The default answer in a terminal leaves repetitions and minor figures to `--details`, but no real second impact.
import { expect, test } from 'vitest';
import { describeOutcome } from '../../../sim/output/document/run-answer.ts';
import { listLimits } from '../../../sim/output/document/run-notes.ts';
import { renderTerminal } from '../../../sim/output/document/terminal/render-terminal.ts';
import { simulateResult } from '../../language/one-run.ts';
import { listHeadlines } from '../../analysis/problem-causes.ts';
import { nameHeadline } from '../../../sim/output/words/headline-kinds.ts';

function print(
  queue: string,
  consume: string,
  rest: string,
): { readonly brief: string; readonly limits: string } {
  const result = simulateResult(`
nodes: [oak, elm, ash]
queues: [{ name: jobs, declare_on: oak, type: ${queue} }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: oak, rate: 10/s, stop: 60s, confirms: true } }
  - { name: worker, consume: { queue: jobs, ${consume} } }
${rest}`);
  const brief = renderTerminal(describeOutcome(result)).replaceAll(/\s+/g, ' ');
  return { brief, limits: listLimits(result.answer).join(' ') };
}

test('a lasting partition keeps its cause and its wait, each in few words', () => {
  const { brief } = print(
    'quorum',
    'via: elm',
    'rabbitmq: "3.12"\nnet_ticktime: 8s\ncluster_partition_handling: ignore\nchaos: [{ at: 10s, partition: [oak], for: 20s }]',
  );
  expect(brief).toMatch(/shop: confirmed \d+ \S+ \d+ s /);
  expect(brief).toMatch(/net_ticktime: 8s, line \d+\).*With the ignore strategy[^(]+\(line \d+\)/);
});

test.each([2, 200])('the duplicates of a prefetch of %d show beside a longer stall', (prefetch) => {
  const { brief } = print(
    'classic',
    `via: elm, prefetch: ${prefetch}, processing_time: 150ms`,
    `rabbitmq: "3.13"
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: all } }]
chaos: [{ at: 30s, kill: oak, for: 15s }]`,
  );
  expect(brief).toMatch(/^STALLED .* duplicates [1-9]/);
});

test('a node that the scenario leaves down is named', () => {
  const { brief } = print('quorum', 'via: elm', 'rabbitmq: "3.13"\nchaos: [{ at: 10s, kill: ash }]');
  expect(brief).toContain('At the end: ash is down.');
});

test('a limit in one part of a version names that part', () => {
  const { limits } = print('stream', 'via: elm', 'rabbitmq: "4.0"\nchaos: [{ at: 10s, kill: oak }]');
  expect(limits).toMatch(/Not verified on RabbitMQ 4\.0: the model of \w+/);
});

test('many duplicates lead, rather than the few turns that a publisher skipped while it reconnected', () => {
  const result = simulateResult(`
nodes: [oak, elm, ash]
queues: [{ name: jobs, type: stream }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: [oak, elm], rate: 10/s, stop: 60s, confirms: true, republish_unconfirmed: true } }
  - { name: worker, consume: { queue: jobs, via: [oak, elm], prefetch: 10, arguments: { x-stream-offset: first } } }
rabbitmq: "4.2"
chaos: [{ at: 30s, kill: oak, for: 20s }]`);
  expect(listHeadlines(result.answer).map(nameHeadline)).toEqual(['duplicated', 'refused']);
});

test("the loss of a stream's follower is not said to meet no traffic", () => {
  const { brief } = print(
    'stream',
    'via: oak, prefetch: 10',
    'rabbitmq: "4.2"\nchaos: [{ at: 10s, kill: ash }]',
  );
  expect(brief).toMatch(/^NOTHING LOST/);
  expect(brief).not.toContain('meets no traffic');
});

test('a cluster with Mnesia gets no caveat about Khepri because a node waited for a silent peer', () => {
  const steps = '[{ at: 10s, power_off: ash }, { at: 12s, rolling_restart: [elm] }]';
  const { brief, limits } = print('quorum', 'via: oak', `rabbitmq: "3.13"\nchaos: ${steps}`);
  expect(brief + limits).not.toContain('Khepri');
});
