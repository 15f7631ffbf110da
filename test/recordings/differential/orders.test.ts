// Orders of events that RabbitMQ leaves open, and that real brokers have shown.

import { expect, test } from 'vitest';
import type { Program, ProgramTrace } from '../../../bench/differential/program.ts';
import { simulateProgram } from '../../../bench/differential/simulated-broker.ts';

const declare = { do: 'queue.declare', on: 'a1', durable: true } as const;
const publish = { do: 'basic.publish', on: 'a1' } as const;
const quorum = { 'x-queue-type': 'quorum' };
const deadLetters = { 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': '@q1' };
const NUMBERS = [0, 1, 2, 3, 4, 5, 6, 7];

function listBodies(trace: ProgramTrace, source: string): string {
  return trace
    .flatMap((step) => step[source] ?? [])
    .map((message) => (message as { body: string }).body)
    .join();
}

test('a channel that fails on an unimplemented option leaves its queues before the other channels end', async () => {
  const program: Program = [
    { ...declare, queue: '@q0', arguments: { ...deadLetters, 'x-max-length': 0 } },
    { ...declare, queue: '@q1', arguments: quorum },
    { do: 'basic.consume', on: 'a1', queue: '@q0', consumerTag: 'k0' },
    { do: 'basic.consume', on: 'a2', queue: '@q1', consumerTag: 'k1' },
    { ...publish, body: 'm1', routingKey: '@q0' },
    { ...publish, body: 'm2', routingKey: '@q0', immediate: true },
  ];
  const traces = await Promise.all(
    NUMBERS.map((nth) => simulateProgram(program, '4.1', { stall: { stepIndex: 5, nth } })),
  );
  for (const trace of traces) expect(trace[5]!['error a']).toMatchObject([{ code: 540, method: '60.40' }]);
  expect(new Set(traces.map((trace) => listBodies(trace, 'deliver a2 k1')))).toEqual(new Set(['', 'm1']));
});

test('a quorum queue can apply a policy before a classic queue hears of it (CLU-26)', async () => {
  const program: Program = [
    { ...declare, queue: '@q0', arguments: { ...quorum, ...deadLetters, 'x-overflow': 'drop-head' } },
    { ...declare, queue: '@q1', arguments: { 'x-overflow': 'reject-publish' } },
    { ...publish, body: 'm1', routingKey: '@q0' },
    { do: 'set_policy', name: '@policy', pattern: '^@q', definition: { 'max-length': 0 } },
  ];
  const traces = await Promise.all(NUMBERS.map((schedule) => simulateProgram(program, '4.1', { schedule })));
  expect(new Set(traces.map((trace) => listBodies(trace, 'deliver i-drain')))).toEqual(new Set(['', 'm1']));
});

test('a commit keeps its order in streams while the channel registers with its queues', async () => {
  const stream = { 'x-queue-type': 'stream' };
  const toAll = { ...publish, routingKey: '@q0', properties: { headers: { BCC: ['@q1', '@q2'] } } };
  const program: Program = [
    { ...declare, queue: '@q0', arguments: quorum },
    { ...declare, queue: '@q1', arguments: stream },
    { ...declare, queue: '@q2', arguments: stream },
    { do: 'tx.select', on: 'a1' },
    ...['m1', 'm2', 'm3'].map((body) => ({ body, ...toAll })),
    { do: 'tx.commit', on: 'a1' },
  ];
  const trace = await simulateProgram(program, '4.1');
  for (const queue of ['@q1', '@q2']) expect(listBodies(trace, `deliver i-drain ${queue}`)).toBe('m1,m2,m3');
});
