// Promise: a matrix and `check` rank by the same risks, and a matrix states a critical risk that its choice brings.
import { expect, test } from 'vitest';
import { fileWith, perform } from '../../app/cli/captured.ts';

const PAIR = `name: pair
rabbitmq: "3.13"
nodes: [east, west]
queues: [{ name: letters, declare_on: east }]
policies: [{ name: ha, pattern: letters, definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: writer, publish: { routing_key: letters, via: [east, west], rate: 1/s, stop: 3m, confirms: true } }
  - { name: reader, consume: { queue: letters, via: [west, east], prefetch: 1 } }
`;
const STRATEGIES = `${PAIR}chaos: [{ at: 20s, partition: [east], for: 2m }]
matrix: { cluster_partition_handling: [ignore, pause_minority, autoheal] }
`;

async function print(...words: readonly string[]): Promise<string> {
  const { out, err } = await perform([...words]);
  return (out + err).replaceAll(/\s+/g, ' ');
}

test('on two nodes, a matrix and check both call pause_minority critical', async () => {
  const file = fileWith('pair.yaml', STRATEGIES);
  const out = await print('run', file, '--no-remedies', '--seeds', '1');
  expect(out).toMatch(/Critical risk with pause_minority \(two_nodes\): .*pause/);

  expect(await print('check', file)).toContain('critical: The cluster has only two nodes');
});

test('the winners of several cases share one note on their risk', async () => {
  const file = fileWith(
    'cases.yaml',
    STRATEGIES.replace('autoheal] }', 'autoheal], chaos.0.for: [2m, 130s] }'),
  );
  const out = await print('run', file, '--no-remedies', '--seeds', '1');
  expect(out.match(/Critical risk with .*? \(two_nodes\)/g)).toEqual([expect.stringMatching(/2m.*130s/)]);
});

test('compare states that risk too', async () => {
  const file = fileWith('single.yaml', STRATEGIES.replace(/^matrix.*/m, ''));
  const out = await print('compare', file, file, '--set-b', 'cluster_partition_handling=pause_minority');
  expect(out).toMatch(/B IS BETTER.*Critical risk with B \(two_nodes\)/);
});

test.each([
  ['ha-promote-on-shutdown', 'when-synced', 'always'],
  ['ha-promote-on-failure', 'always', 'when-synced'],
])('a tie of %s goes to the default, %s', async (key, usual, other) => {
  const file = fileWith(
    'tie.yaml',
    `${PAIR}matrix: { policies.ha.definition.${key}: [${other}, ${usual}] }\n`,
  );
  expect(await print('run', file, '--seeds', '1')).toMatch(
    new RegExp(`Prefer (${key} )?${usual}, which keeps RabbitMQ's default`),
  );
});
