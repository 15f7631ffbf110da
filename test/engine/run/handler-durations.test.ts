// A run treats the `durationMs` of a handler module as it treats `processing_time`.
import { expect, test } from 'vitest';
import { loadText, simulate } from '../../simulation.ts';

function run(publish: string, consume: string, seconds: number, more = '') {
  const text = `name: surveys
rabbitmq: "4.2"
nodes: [mq]
queues: [{ name: surveys }]
workloads:
  - { name: office, publish: { routing_key: surveys, confirms: true, ${publish} } }
  - { name: plotter, consume: { queue: surveys, ${consume} } }
${more}`;
  const handlers = { 'plot.js': `module.exports = () => ({ durationMs: ${seconds * 1_000} })` };
  const { work, unsettled } = simulate(loadText('surveys.yaml', text, { handlers })[0]!).result;
  return { processed: work.processed_once, reasons: work.groups.map(({ reason }) => reason), unsettled };
}

test.each([
  [25, 1, 'prefetch: 1'],
  [60, 3, 'prefetch: 1'],
  [60, 2, 'ack: auto'],
  [1_200, 1, 'prefetch: 1'],
])('a handler that takes %i s finishes %i messages with { %s }', (seconds, messages, consume) => {
  expect(run(`messages: ${messages}`, `${consume}, handler: plot.js`, seconds)).toEqual({
    processed: messages,
    reasons: [],
    unsettled: undefined,
  });
});

test.each([
  ['under endless traffic', 'rate: 1/s', 'concurrency: 100', ''],
  ['when "settle" ends the run', 'messages: 1', 'prefetch: 1', 'settle: 40s'],
])('a slow handler is not stalled %s', (_, publish, consume, more) => {
  const ofModule = run(publish, `${consume}, handler: plot.js`, 60, more);
  expect(ofModule).toEqual(run(publish, `${consume}, processing_time: 60s`, 60, more));
  expect(ofModule.reasons).not.toContain('stalled');
});
