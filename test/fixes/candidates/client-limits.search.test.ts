// Promise: the search tests a publisher's outbox, and the settings that limit clients of the other protocols.
import { expect, test } from 'vitest';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import { fileWith, perform } from '../../app/cli/captured.ts';

test.each([
  [
    'workloads.app.publish.buffer=outbox',
    'routing_key: jobs, confirms: true, republish_unconfirmed: true, rate: 2/s, stop: 15s',
    '{ at: 4250ms, kill: mq1, for: 3s }',
  ],
  ['mqtt.max_packet_size_authenticated', 'protocol: mqtt5, topic: jobs, body: 20MB, messages: 2', ''],
  [
    'amqp_address_v1',
    'protocol: amqp10, address: /amq/queue/jobs, rate: 1/s, stop: 40s',
    '{ at: 2500ms, upgrade: [mq1], to: "4.3" }',
  ],
])('%s is advised', async (setting, publisher, chaos) => {
  const text = `name: limits
rabbitmq: "4.2"
nodes: [mq1]
queues: [{ name: jobs, type: quorum }]
bindings: [{ source: amq.topic, destination: jobs, routing_key: jobs }]
workloads:
  - { name: app, publish: { ${publisher} } }
  - { name: worker, consume: { queue: jobs, prefetch: 10 } }
chaos: [${chaos}]`;
  const { out } = await perform([
    'run',
    fileWith('limits.yaml', text),
    '--json',
    '--report',
    'none',
    '--jobs',
    '1',
  ]);
  expect((JSON.parse(out) as RunResult).answer.do_this?.set?.join(' ')).toContain(setting);
});
