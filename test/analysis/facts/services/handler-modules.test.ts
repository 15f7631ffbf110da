// A handler module may publish anything, so what is missing behind it is unknown.
import { expect, test } from 'vitest';
import { runToVerdict } from '../../../../sim/engine/run-to-verdict.ts';
import { loadText } from '../../../simulation.ts';
import { createNarrator } from '../../../../sim/output/narrate-run.ts';

const FORWARD = `module.exports = () => ({ publish: [{ routingKey: 'bills' }] })`;

test.each([
  ['', '', {}],
  ['stop: 5s', '', { may_have_missed_more: true }],
  ['poison: 100%', '', { may_have_missed_more: true }],
  [
    'processing_time: 900ms, finish_after_disconnect: true',
    '{ at: 4.5s, reset: clerk }',
    { may_have_repeated_more: true },
  ],
])('with { %s } and [%s], its subscriber has %o', (clerk, chaos, doubts) => {
  const text = `name: module
nodes: [oak]
queues: [{ name: orders }, { name: bills }]
workloads:
  - { name: till, publish: { routing_key: orders, start: 1s, rate: 1/s, messages: 10, confirms: true } }
  - { name: clerk, consume: { queue: orders, handler: forward.js, ${clerk} } }
  - { name: books, consume: { queue: bills } }
chaos: [${chaos}]`;
  const { result } = runToVerdict(
    createNarrator(''),
    loadText('module.yaml', text, { handlers: { 'forward.js': FORWARD } })[0]!,
  );
  const { may_have_missed_more, may_have_repeated_more, inherited } = result.services!.nodes.find(
    ({ name }) => name === 'books',
  )!;
  expect({ may_have_missed_more, may_have_repeated_more, inherited }).toEqual({ ...doubts, inherited: [] });
});
