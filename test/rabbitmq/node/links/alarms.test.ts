// Promise: an alarm stops links as in the real version, also links that connect within their node (BRK-60).
import { expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';

/** The number of messages that a shovel has moved from one queue of a node to another while the disk was full. */
function movedInAlarm(version: string, uri: string, fullNode = 'rabbit1'): number {
  const result = simulateResult(`rabbitmq: "${version}"
nodes: [rabbit1, rabbit2]
queues: [{ name: from }, { name: to }]
workloads:
  - { name: past, publish: { routing_key: from, messages: 50, confirms: true, stop: 5s } }
  - { name: reader, consume: { queue: to } }
chaos:
  - { at: 10s, fill_disk: ${fullNode} }
  - at: 20s
    on: rabbit1
    rabbitmqctl: "set_parameter shovel s '{\\"src-uri\\": \\"${uri}\\", \\"src-queue\\": \\"from\\", \\"dest-uri\\": \\"${uri}\\", \\"dest-queue\\": \\"to\\"}'"
settle: 30s
`);
  return result.by_workload['reader']?.delivered ?? 0;
}

test('BRK-60: up to 4.1, a shovel without a host in its URI moves messages despite an alarm', () => {
  expect(movedInAlarm('3.13', 'amqp://')).toBe(50);
  expect(movedInAlarm('4.1', 'amqp://')).toBe(50);
  expect(movedInAlarm('4.2', 'amqp://')).toBe(0);
});

test('BRK-60: from 4.2, such a shovel misses an earlier alarm of another node', () => {
  expect(movedInAlarm('4.2', 'amqp://', 'rabbit2')).toBe(50);
  expect(movedInAlarm('4.2', 'amqp://localhost', 'rabbit2')).toBe(0);
});

test('a shovel with a host in its URI waits for the end of the alarm', () => {
  expect(movedInAlarm('4.1', 'amqp://localhost')).toBe(0);
});
