// Promise: the ledger follows copies in clusters of up to 24 nodes, also where only one of the last nodes has them.
import { expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';

const names = Array.from({ length: 20 }, (_, index) => `n${index + 1}`);
const others = names.slice(0, -1).join(', ');
const mirrored = `nodes: [${names.join(', ')}]
policies: [{ name: all, pattern: "^ha", definition: { ha-mode: all, ha-promote-on-failure: always } }]
queues: [{ name: ha.orders, declare_on: n1 }]
workloads: [{ name: shop, publish: { routing_key: ha.orders, via: n20, rate: 10/s, stop: 5s, confirms: true } }]
`;

test('messages whose only copy is on the last of twenty mirrors are not lost', () => {
  const { messages } = simulateResult(`${mirrored}chaos: [{ at: 6s, kill: [${others}] }]\nsettle: 5s\n`);
  expect(messages).toMatchObject({ confirmed: 49, confirmed_lost: 0, drained: 49 });
});

test('messages of a deleted queue with twenty mirrors count as purged', () => {
  const { messages } = simulateResult(
    `${mirrored}chaos: [{ at: 6s, rabbitmqctl: delete_queue ha.orders, on: n20 }]\nsettle: 5s\n`,
  );
  expect(messages).toMatchObject({ confirmed: 49, drained: 0, purged: 49 });
});
