// Promise: the leaders of new classic queues begin where the version's locator puts them (MIR-7).
import { expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';

/** The nodes that lead three queues. All queues were declared on the first of three nodes. */
function leaders(version: string, more: string, argument = ''): readonly (string | null | undefined)[] {
  const names = ['q1', 'q2', 'q3'];
  const queues = names.map((name) => `  - { name: ${name}, declare_on: a, arguments: {${argument}} }\n`);
  const result = simulateResult(`rabbitmq: "${version}"
nodes: [a, b, c]
${more}queues:
${queues.join('')}settle: 1s
`);
  return names.map((name) => {
    const queue = result.queues[name];
    return queue?.type === 'classic' ? queue.master : undefined;
  });
}

test('an argument, a policy or the configuration can spread the leaders of classic queues in 4.x', () => {
  const policy = 'policies: [{ name: p, pattern: .*, definition: { queue-leader-locator: balanced } }]\n';
  expect(leaders('4.0', '')).toEqual(['a', 'a', 'a']);
  expect(leaders('4.0', '', ' x-queue-leader-locator: balanced ')).toEqual(['a', 'b', 'c']);
  expect(leaders('4.0', policy)).toEqual(['a', 'b', 'c']);
  expect(leaders('4.0', 'config: { queue_leader_locator: balanced }\n')).toEqual(['a', 'b', 'c']);
  expect(leaders('4.0', '', ' x-queue-master-locator: min-masters ')).toEqual(['a', 'b', 'c']);
});

test('3.x has one locator for classic queues, and another one for the other types', () => {
  expect(leaders('3.13', 'config: { queue_leader_locator: balanced }\n')).toEqual(['a', 'a', 'a']);
  expect(leaders('3.13', 'config: { queue_master_locator: min-masters }\n')).toEqual(['a', 'b', 'c']);
  expect(leaders('4.0', 'config: { queue_master_locator: min-masters }\n')).toEqual(['a', 'a', 'a']);
});
