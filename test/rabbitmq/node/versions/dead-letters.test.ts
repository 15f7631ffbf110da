// Promise: retries through waiting queues end as in the real version: they go on, or are dropped as a cycle.
import { describe, expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';

const waiting = (name: string, next: string): string =>
  `  - { name: ${name}, arguments: { x-message-ttl: 100, x-dead-letter-exchange: "", x-dead-letter-routing-key: ${next} } }\n`;

describe('a consumer that rejects each message three times (BRK-59)', () => {
  const retries = (version: string, queues: string): string => `rabbitmq: "${version}"
nodes: [rabbit1]
queues:
  - { name: work, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: wait1 } }
${queues}workloads:
  - { name: shop, publish: { routing_key: work, rate: 100/s, messages: 10, confirms: true } }
  - { name: worker, consume: { queue: work, fail_first: 3 } }
settle: 5s
`;
  const twoQueues = waiting('wait1', 'wait2') + waiting('wait2', 'work');

  test.each(['3.10', '3.11', '3.12'])(
    'RabbitMQ %s drops a message after two tries through two waiting queues',
    (version) => {
      const result = simulateResult(retries(version, twoQueues));
      expect(result.messages).toMatchObject({ confirmed: 10, delivered: 20 });
      expect(result.rules).toContain('BRK-59');
    },
  );

  test.each(['3.13', '4.0', '4.3'])(
    'RabbitMQ %s retries a message through two waiting queues until it is handled',
    (version) => {
      expect(simulateResult(retries(version, twoQueues)).messages).toMatchObject({
        confirmed: 10,
        delivered: 40,
      });
    },
  );

  test('RabbitMQ 3.10 retries a message through one waiting queue until it is handled', () => {
    expect(simulateResult(retries('3.10', waiting('wait1', 'work'))).messages).toMatchObject({
      delivered: 40,
    });
  });
});

test.each([
  ['3.13.2', 'late', 5],
  ['3.13.2', 'early', 0],
  ['3.13.3', 'late', 0],
])('BRK-100: on %s, a retry loop that rejects in queue "%s" drops %i messages', (release, queue, dropped) => {
  const to = (target: string): string => `x-dead-letter-exchange: "", x-dead-letter-routing-key: ${target}`;
  const { scorecard } = simulateResult(`rabbitmq: "${release}"
nodes: [a]
queues:
  - { name: jobs, arguments: { x-message-ttl: 500, ${to(queue)} } }
  - { name: ${queue}, arguments: { ${to('wait')} } }
  - { name: wait, arguments: { x-message-ttl: 500, ${to('jobs')} } }
workloads:
  - { name: shop, publish: { routing_key: jobs, messages: 5, confirms: true } }
  - { name: worker, consume: { queue: ${queue}, fail_first: 1 } }`);
  expect(scorecard.dropped).toBe(dropped);
});
