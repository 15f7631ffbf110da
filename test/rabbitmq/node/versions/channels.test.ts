// Promise: connections and channels of 4.3 differ from those of 3.10, and clients see the same differences as on a
// real node.
import { describe, expect, test } from 'vitest';
import { complaintsAbout, selectEvents, simulateResult } from '../../../language/one-run.ts';
import { joinAlternatives, listVersionsWith } from '../../../../sim/catalog/versions/versions.ts';

const base = 'rabbitmq: "4.3"\nnodes: [rabbit1, rabbit2]\n';

describe('B4-12: direct reply-to', () => {
  const calls = (chaos: string, via = 'rabbit2'): string => `${base}queues: [{ name: prices }]
workloads:
  - { name: shop, rpc: { queue: prices, via: ${via}, rate: 20/s, messages: 60, timeout: 2s, direct_reply_to: true } }
  - { name: server, rpc: { role: server, queue: prices, via: rabbit1, confirms: true, processing_time: 5ms } }
${chaos}settle: 5s
`;

  test.each(['rabbit1', 'rabbit2'])('direct replies reach the channel of the caller by way of %s', (via) => {
    const result = simulateResult(calls('', via));
    expect(result.by_workload['shop']).toMatchObject({ calls: 60, calls_answered: 60 });
    expect(result.messages).toMatchObject({ published: 120, delivered: 120, confirmed_lost: 0 });
  });

  test('a reply to a caller that has left is confirmed and dropped, and the next connection gets later replies', () => {
    const frozen = `chaos:
  - { at: 1s, freeze_client: server, for: 500ms }
  - { at: 1200ms, kill_client: shop }
`;
    const result = simulateResult(calls(frozen));
    const { calls_failed: failed = 0 } = result.by_workload['shop']!;
    expect(failed).toBeGreaterThan(1);
    expect(result.unroutable).toEqual([
      { exchange: '', workload: 'server', messages: failed, confirmed: failed },
    ]);
    expect(result.messages).toMatchObject({ confirmed_lost: 0, unconfirmed_lost: 0 });
    expect(result.rules).toContain('B4-12');
    expect(result.by_workload['shop']).toMatchObject({ calls: 60, calls_answered: 60 - failed });
  });

  test('direct_reply_to is refused for servers, and for versions without it', () => {
    const workload = (role: string): string =>
      `queues: [{ name: q }]\nworkloads:\n  - { name: a, rpc: { role: ${role}, queue: q, direct_reply_to: true } }\n`;
    expect(complaintsAbout(base + workload('server'))).toEqual([
      expect.stringContaining('an RPC server does not accept direct_reply_to'),
    ]);
    expect(complaintsAbout(`nodes: [rabbit1]\n${workload('client')}`)).toEqual([
      expect.stringContaining(
        `only modelled for RabbitMQ ${joinAlternatives(listVersionsWith(({ modelsDirectReplies }) => modelsDirectReplies))}`,
      ),
    ]);
  });
});

describe('C4-26: a client that asks for small frames', () => {
  const asking = (version: string, frameMax: string): string => `rabbitmq: "${version}"
nodes: [rabbit1]
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 10/s, messages: 10, frame_max: ${frameMax} } }
settle: 2s
`;

  test('4.3 refuses a client with a frame_max of 4096 bytes, after three seconds of silence', () => {
    const result = simulateResult(asking('4.3', '4096B').replace('settle: 2s', 'settle: 6s'));
    expect(result.messages.published).toBe(0);
    const [refused] = selectEvents(result, 'client_refused');
    expect(refused?.['text']).toContain(
      'negotiated frame_max = 4096 is lower than the minimum allowed value (8192)',
    );
    expect(refused?.time).toBeCloseTo(3, 1);
  });

  test.each([
    ['4.3', '8192B'],
    ['3.10', '4096B'],
  ])('RabbitMQ %s accepts a client with a frame_max of %s', (version, frameMax) => {
    expect(simulateResult(asking(version, frameMax)).messages.published).toBe(10);
  });
});

test.each([
  ['4.3', 0],
  ['3.10', 1],
])('C4-26: a message of more than 16 MiB closes its channel in 4.3 only (here %s)', (version, confirmed) => {
  const { messages } = simulateResult(`rabbitmq: "${version}"
nodes: [rabbit1]
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 1/s, messages: 1, body: 17MB, confirms: true } }
settle: 5s
`);
  expect(messages).toMatchObject({ published: 1, confirmed });
});
