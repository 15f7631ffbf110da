// A dropped connection differs from a killed process: running handlers go on.
import { expect, test } from 'vitest';
import { describeStep } from '../../sim/scenario/chaos/step-text.ts';
import { loadText, simulate } from '../simulation.ts';
import { selectEvents } from './one-run.ts';

/** At the time of the step, each of the two workers is in the middle of a job. */
function load(step: string, keys = '') {
  return loadText(
    'reset.yaml',
    `name: reset
nodes: [a, b]
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, start: 1s, messages: 2, confirms: true } }
  - { name: worker, count: 2, consume: { queue: q, prefetch: 1, processing_time: 4s, ${keys} } }
chaos: [{ at: 2s, ${step} }]`,
  )[0]!;
}

test.each([
  ['reset: worker', 2, 2],
  ['reset_client: worker', 2, 2],
  ['reset: [worker.2]', 1, 1],
  ['reset: [worker, a]', 2, 2],
  ['reset: [b, worker]', 0, 0],
  ['kill_client: worker', 2, 0],
])('%s ends %i connections, and %i jobs finish twice', (step, connections, duplicates) => {
  const { result } = simulate(load(step));
  expect(selectEvents(result, 'connection_lost')).toHaveLength(connections);
  expect(result.work.processed_repeatedly).toBe(duplicates);
});

test.each(['reset: wroker', 'reset: a', 'reset: [worker, c]'])('%s is refused at its line', (step) => {
  expect(() => load(step)).toThrow(
    expect.objectContaining({ problems: [expect.objectContaining({ line: 7 })] }),
  );
});

test.each([
  '',
  'acks_on_new_channel: true',
  'acks_on_new_channel: true, supervisor: { delay: 1s }',
  'acks_on_new_channel: true, client: spring-boot',
])('a client with { %s } is only called killed if its handlers end', (keys) => {
  const scenario = load('kill_client: worker', keys);
  const { past, lane } = describeStep(scenario.chaos[0]!.action, null);
  expect(/kill/.test(past + lane)).toBe(simulate(scenario).result.work.processed_repeatedly === 0);
});
