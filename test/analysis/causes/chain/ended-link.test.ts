import { expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';

test('messages that stay behind a federation link are traced to the step that ended it', () => {
  const { answer } = simulateResult(`rabbitmq: "3.13"
nodes: [mq1]
vhosts: [{ name: next }]
policies:
  - { name: federated, vhost: next, pattern: "^orders$", apply-to: queues, definition: { federation-upstream: old } }
parameters:
  - { component: federation-upstream, vhost: next, name: old, value: { uri: "amqp:///%2F" } }
queues: [{ name: orders }, { name: orders, vhost: next }]
workloads:
  - { name: checkout, publish: { routing_key: orders, rate: 5/s, stop: 8s, confirms: true } }
  - { name: billing, consume: { vhost: next, queue: orders } }
chaos:
  - { at: 4s, rabbitmqctl: clear_policy -p next federated }
`);
  const kinds = answer.chain?.links.map(({ kind }) => kind);
  expect(kinds).toEqual(expect.arrayContaining(['fault_began', 'link_terminated']));
});
