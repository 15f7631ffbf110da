// Promise: an answer uses the words of its clients' protocol, and names what happened to them.
import { expect, test } from 'vitest';
import { fileWith, perform } from '../../app/cli/captured.ts';

async function run(name: string, lines: string): Promise<string> {
  const file = fileWith(`${name}.yaml`, `name: ${name}\nrabbitmq: "4.2"\nnodes: [mq1, mq2]\n${lines}`);
  const { out } = await perform(['run', file, '--details', '--no-remedies', '--report', 'none']);
  return out.replaceAll(/\s+/g, ' ');
}

test.each([
  ['mqtt5', 'topic: jobs', /were refused.*no successful PUBACKs/],
  ['amqp10', 'address: /queues/jobs', /were rejected.*no accepted outcomes/],
  ['stomp', 'destination: /amq/queue/jobs, receipts: true', /no receipts/],
])('a refusal in %s is no nack', async (protocol, keys, words) => {
  const out = await run(
    protocol,
    `queues: [{ name: jobs, type: classic, declare_on: mq1 }]
bindings: [{ source: amq.topic, destination: jobs, routing_key: jobs }]
workloads:
  - { name: app, publish: { protocol: ${protocol}, ${keys}, via: [mq2], rate: 1/s, stop: 25s } }
  - { name: worker, consume: { protocol: amqp10, address: /queues/jobs, via: [mq2] } }
chaos: [{ at: 3s, kill: mq1, for: 12s }]`,
  );
  expect(out).toMatch(words);
  // The metric keeps its name.
  expect(out.replace(/ nacked \d+ /, ' ')).not.toMatch(/\b(?:nack(?:s|ed)?|channels?|confirms?)\b|\(\)/);
});

test('a QoS 0 publisher that stores its messages while offline has waited', async () => {
  const out = await run(
    'offline',
    `workloads:
  - { name: app, publish: { protocol: mqtt, qos: 0, topic: a, via: [mq1], rate: 1/s, start: 2s, stop: 6s } }
  - { name: device, consume: { protocol: mqtt, topic: a, via: [mq2] } }
chaos: [{ at: 1s, cut_clients: mq1, for: 20s }]`,
  );
  expect(out).toMatch(/STALLED Publisher "app"/);
});

test('the loss through a cumulative ACK names the kill', async () => {
  const file = 'scenarios/hazards/P-HAZ-10-cumulative-ack.yaml';
  const options = ['--seed', '1', '--set', 'workloads.warehouse.consume.ack=client', '--no-remedies'];
  const { out } = await perform(['run', file, ...options, '--report', 'none']);
  expect(out).toMatch(/Why\s[^]*"warehouse" was killed\.\s+\S+\s+With ack:client/);
});
