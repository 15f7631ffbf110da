import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { listWordedFailures } from '../../../sim/output/advice/trial-narration.ts';
import { simulate } from '../../simulation.ts';

test('the failures of a trial are only quoted if it was narrated', () => {
  const [scenario] = parse(`name: short
rabbitmq: "4.1"
nodes: [a]
queues: [{ name: q }]
workloads: [{ name: desk, publish: { routing_key: q, messages: 3, confirms: true } }]
expect: { messages: { confirmed: 4 } }`);
  const run = simulate(scenario!);
  expect(listWordedFailures(run)).toMatchObject([{ expected: expect.stringContaining('confirmed') }]);
  expect(() => listWordedFailures({ ...run, narration: undefined })).toThrow('narrated');
});
