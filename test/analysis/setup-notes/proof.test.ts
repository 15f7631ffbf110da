// Gaps of a run's proof that other parts of the scenario could hide.
import { expect, test } from 'vitest';
import { simulateResult } from '../../language/one-run.ts';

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

test('a subscriber loses what a publisher that starts during its outage sends to the others', () => {
  const { scorecard, by_workload: clients } = simulateResult(`rabbitmq: "3.10"
nodes: [mq1, mq2]
exchanges: [{ name: events, type: fanout }]
queues: [{ name: audit, declare_on: mq1 }, { name: mail, declare_on: mq2 }]
bindings: [{ source: events, destination: audit }, { source: events, destination: mail }]
workloads:
  - { name: web, publish: { exchange: events, via: mq2, rate: 1/s, start: 10s, stop: 40s, confirms: true } }
  - { name: auditor, consume: { queue: audit, via: mq2 } }
  - { name: mailer, consume: { queue: mail, via: mq2 } }
chaos: [{ at: 5s, kill: mq1, for: 15s }]
`);
  expect(scorecard.lost).toBeGreaterThan(9);
  expect(scorecard.lost).toBe(clients['mailer']!.delivered! - clients['auditor']!.delivered!);
});

test.each(['', 'dedupe: true'])('a fault that repeats finished deliveries is not idle (%s)', (option) => {
  const { proof, messages } = simulateResult(`rabbitmq: "4.2"
nodes: [elm, oak, ash]
queues:
  - name: later
    type: quorum
    declare_on: elm
    arguments: { x-quorum-initial-group-size: 1, x-message-ttl: 10000, x-dead-letter-exchange: "", x-dead-letter-routing-key: parcels }
  - { name: parcels, type: quorum, declare_on: oak }
workloads:
  - { name: depot, publish: { routing_key: later, via: oak, rate: 20/s, messages: 20, confirms: true } }
  - { name: courier, consume: { queue: parcels, via: oak, prefetch: 10, ${option} } }
chaos: [{ at: 12s, kill: elm, for: 5s }, { at: 60s, kill: ash, for: 5s }]
`);
  expect(messages.delivered).toBe(40);
  expect(proof.gaps).toMatchObject([{ kind: 'idle_fault', sentence: expect.stringContaining('1:00') }]);
});
