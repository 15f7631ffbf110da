// Gaps of a run's proof that other parts of the scenario could hide.
import { expect, test } from 'vitest';
import { simulateResult } from '../../../promises/one-run.ts';

test('a fault before the traffic is idle, although another one makes clients wait', () => {
  const { proof, scorecard } = simulateResult(`rabbitmq: "3.13"
nodes: [mq1]
queues: [{ name: jobs }]
workloads:
  - { name: web, publish: { routing_key: jobs, rate: 1/s, start: 20s, stop: 90s, confirms: true } }
  - { name: worker, consume: { queue: jobs, start: 20s } }
chaos:
  - { at: 1s, freeze: mq1, for: 2s }
  - { at: 30s, freeze: mq1, for: 50s }
`);
  expect(scorecard.outage.seconds).toBeGreaterThan(45);
  expect(proof.gaps).toMatchObject([{ kind: 'idle_fault' }]);
});

test('the consumer of a work queue without a publisher is idle, although a retry queue leads there', () => {
  const { proof } = simulateResult(`rabbitmq: "3.13"
nodes: [mq1]
queues:
  - { name: mail }
  - { name: jobs, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: retry } }
  - { name: retry, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: jobs } }
workloads:
  - { name: web, publish: { routing_key: mail, messages: 5, confirms: true } }
  - { name: mailer, consume: { queue: mail } }
  - { name: worker, consume: { queue: jobs } }
`);
  expect(proof.gaps).toMatchObject([{ kind: 'idle_consumer' }]);
});
