// A limit on a latency counts what never finished, or timed out, as beyond it.
import { expect, test } from 'vitest';
import { simulateResult } from '../../language/one-run.ts';

const write = (queue: string, consume: string, publish = 'stop: 8s'): string => `rabbitmq: "4.2"
nodes: [mq1]
queues: [{ name: jobs, arguments: { ${queue} } }, { name: failed }, { name: mails }]
workloads:
  - { name: shop, publish: { routing_key: jobs, rate: 5/s, confirms: true, ${publish} } }
  - { name: packer, consume: { queue: jobs, prefetch: 1, ${consume} } }
  - { name: blog, publish: { routing_key: mails, messages: 3, confirms: true } }
  - { name: mailer, consume: { queue: mails } }
`;
const SCENARIOS = {
  'a few messages expire': write('x-message-ttl: 500', 'processing_time: 250ms'),
  'most messages expire': write('x-message-ttl: 500', 'processing_time: 1s'),
  'the consumer hangs': `${write('', '')}chaos: [{ at: 6s, freeze_client: packer }]\n`,
  'most messages are nacked': write('x-max-length: 2, x-overflow: reject-publish', 'processing_time: 1s'),
  'poison messages are parked': write(
    'x-dead-letter-exchange: "", x-dead-letter-routing-key: failed',
    'poison: 20%',
  ),
  'the traffic lasts to the end': `${write('', 'processing_time: 150ms', '')}settle: 5s\n`,
  'confirms time out': `${write('', '', 'stop: 8s, confirm_timeout: 1s')}chaos: [{ at: 2s, freeze: mq1, for: 2s }]\n`,
  'a few calls time out': `rabbitmq: "4.2"
nodes: [mq1]
queues: [{ name: jobs }]
workloads:
  - { name: web, rpc: { queue: jobs, rate: 5/s, stop: 8s, timeout: 1s } }
  - { name: server, rpc: { role: server, queue: jobs, stop: 7s } }
`,
};

test.each<readonly [keyof typeof SCENARIOS, string, boolean]>([
  ['the consumer hangs', 'availability: { end_to_end_latency_max: "< 1h" }', false],
  ['a few messages expire', 'queues: { jobs: { end_to_end_latency_p99: "< 5s" } }', false],
  ['a few messages expire', 'queues: { jobs: { end_to_end_latency_p50: "< 5s" } }', true],
  ['most messages expire', 'workloads: { packer: { end_to_end_latency_p50: "< 5s" } }', false],
  ['most messages expire', 'workloads: { shop: { end_to_end_latency_p50: "< 5s" } }', false],
  ['most messages expire', 'workloads: { mailer: { end_to_end_latency_max: "< 5s" } }', true],
  ['most messages are nacked', 'availability: { confirm_latency_p50: "< 1s" }', false],
  ['most messages are nacked', 'availability: { end_to_end_latency_max: "< 5s" }', true],
  ['poison messages are parked', 'availability: { end_to_end_latency_max: "< 1s" }', true],
  ['the traffic lasts to the end', 'availability: { end_to_end_latency_max: "< 1s" }', true],
  ['the traffic lasts to the end', 'availability: { confirm_latency_p99: "< 1s" }', true],
  ['confirms time out', 'workloads: { shop: { confirm_latency_p99: "< 1m" } }', false],
  ['a few calls time out', 'workloads: { web: { call_latency_p99: "< 500ms" } }', false],
  ['a few calls time out', 'workloads: { web: { call_latency_p50: "< 500ms" } }', true],
])('if %s, { %s } holds: %s', (name, limit, holds) => {
  const { failures } = simulateResult(`${SCENARIOS[name]}expect: { ${limit} }`);
  const observed = failures
    .filter(({ expected }) => expected.includes('latency'))
    .map((each) => each.observed);
  expect(observed).toEqual(holds ? [] : [expect.stringContaining('never finished')]);
});
