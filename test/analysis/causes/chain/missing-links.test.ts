// Promise: "Why" has the link that decided the impact: the missing route, the deletion, the quorum or the window.
import { describe, expect, test } from 'vitest';
import { checkAnswer } from '../../../../bench/checker/check.ts';
import { RunRecording } from '../../../../bench/checker/recording.ts';
import { loadText } from '../../../simulation.ts';

/** The answer, which the checker has verified, and the kinds of its key links. */
function explain(text: string) {
  const recording = new RunRecording(loadText('shop.yaml', `name: shop\n${text}`)[0]!);
  const { answer } = recording.run.result;
  expect(checkAnswer(answer, recording)).toEqual([]);
  return { ...answer, kinds: answer.chain!.links.filter(({ key }) => key).map(({ kind }) => kind) };
}

describe.each(['at-most-once', 'at-least-once'])('%s dead letters without a route', (strategy) => {
  const delayed = (key: string, step = '') => `nodes: [mq1]
exchanges: [{ name: due, type: direct }]
queues:
  - name: delay
    type: quorum
    arguments:
      x-message-ttl: 1000
      x-dead-letter-exchange: due
      x-dead-letter-routing-key: billing
      x-dead-letter-strategy: ${strategy}
      x-overflow: reject-publish
  - { name: bills }
bindings: [{ source: due, destination: bills, routing_key: ${key} }]
workloads:
  - { name: app, publish: { routing_key: delay, rate: 1/s, stop: 12s, confirms: true } }
  - { name: worker, consume: { queue: bills, stop: 4500ms } }
${step && `chaos: [{ at: 5s, amqp: { ${step} } }]`}
`;

  test.each([
    ['queue.delete: { queue: bills }', 'Queue "bills" no longer existed'],
    [
      'queue.unbind: { queue: bills, exchange: due, routing_key: billing }',
      'no longer bound to exchange "due"',
    ],
  ])('lead back to %s', (step, clause) => {
    const { kinds, why } = explain(delayed('billing', step));
    expect(kinds[0]).toBe('fault_began');
    expect(why).toContain(clause);
  });

  test('name the exchange and the key that have no binding', () => {
    expect(explain(delayed('shipping')).why).toMatch(/"due".*"billing"|"billing".*"due"/);
  });
});

test.each([
  ['', 'kill: mq1, for: 5s', 'exclusive reply queue'],
  ['', 'rabbitmqctl: close_all_connections bye, on: mq1', 'exclusive reply queue'],
  [', direct_reply_to: true', 'kill: mq1, for: 5s', 'direct reply-to address'],
])('failed calls lead back to the end of their reply route (%s %s)', (option, step, route) => {
  const { kinds, why } = explain(`rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: compute, declare_on: mq2 }]
workloads:
  - { name: api, rpc: { queue: compute, via: [mq1, mq3], rate: 2/s, stop: 12s, timeout: 20s${option} } }
  - { name: agent, rpc: { role: server, queue: compute, via: mq2, processing_time: 3s, concurrency: 64 } }
chaos: [{ at: 6s, ${step} }]
`);
  expect(kinds).toEqual(['fault_began', 'connection_lost', 'found_call_failed']);
  expect(why).toContain(route);
});

test.each(['classic', 'quorum', 'stream'])('a deleted %s queue has not lost its leader or quorum', (type) => {
  const { kinds, why } = explain(`rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: jobs, type: ${type} }]
workloads:
  - { name: app, publish: { protocol: amqp10, address: /queues/jobs, rate: 1/s, stop: 30s } }
  - { name: worker, consume: { queue: jobs, prefetch: 5 } }
chaos: [{ at: 5s, rabbitmqctl: delete_queue jobs }]
`);
  expect(kinds[0]).toBe('fault_began');
  expect(why).not.toMatch(/quorum|leader/);
});

test('messages in flight to a dead node could not have been confirmed without a quorum either', () => {
  const { kinds } = explain(`nodes: [mq1, mq2, mq3]
queues: [{ name: jobs, type: quorum }]
workloads:
  - { name: app, publish: { routing_key: jobs, rate: 1/s, stop: 70s, confirms: true } }
  - { name: worker, consume: { queue: jobs } }
chaos: [{ at: 5s, power_off: [mq1, mq2], for: 45s }]
`);
  expect(kinds).toContain('found_lostQuorum');
});

test.each([
  [1, 1, '2.5/s'],
  [2, 1, '5/s'],
  [1, 3, '2.5/s'],
])('a window of %d limits the rate of %d clients on a slow link', (window, count, rate) => {
  const { kinds, why } = explain(`nodes: [mq1]
queues: [{ name: jobs }]
workloads: [{ name: app, count: ${count}, publish: { routing_key: jobs, rate: 20/s, stop: 10s, confirms: true, max_in_flight: ${window} } }]
links: [{ clients: { latency: 200ms } }]
`);
  expect(kinds).toEqual(['found_confirm_window']);
  expect(why).toContain(`about ${rate} instead of 20/s`);
});

test('a queue whose mirrors never held a message is still mirrored', () => {
  const { kinds } = explain(`rabbitmq: "3.13"
nodes: [mq1, mq2]
queues: [{ name: jobs, declare_on: mq1, backlog: 3 }]
workloads: [{ name: worker, consume: { queue: jobs, via: mq2, start: 20s } }]
chaos:
  - at: 2s
    rabbitmqctl: set_policy mirror jobs '{"ha-mode":"all"}'
  - { at: 10s, rabbitmqctl: stop_app, on: mq1 }
`);
  expect(kinds.at(-1)).toBe('found_waits_for_old_leader');
});

test.each([
  ['found_healingIgnored', '{ at: 6s, freeze: mq2, for: 85s }'],
  ['found_neverHealed', '{ at: 2s, kill: mq3 }, { at: 6s, partition: [[mq1], [mq2, mq3]], for: 100s }'],
])('an autoheal that never starts is explained by %s', (kind, steps) => {
  const { kinds } = explain(`rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
cluster_partition_handling: autoheal
seed: 10 # With most seeds, mq1 notices the partition after a freeze.
queues: [{ name: jobs, type: quorum }]
workloads: [{ name: app, publish: { routing_key: jobs, via: mq2, messages: 1 } }]
chaos: [${steps}]
`);
  expect(kinds).toContain(kind);
});
