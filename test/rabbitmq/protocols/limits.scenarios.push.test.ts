// Promise: the limits of MQTT, STOMP and AMQP 1.0, and of their libraries, are those that real brokers have.
import { expect, test } from 'vitest';
import { countJobOutcomes } from '../../../sim/analysis/result/job-outcomes.ts';
import { predictHeartbeatSeconds } from '../../../sim/scenario/predictions/clients.ts';
import { loadText, simulate } from '../../simulation.ts';

function run(version: string, publisher: string, consumer: string, more = '', nodes = 'mq1') {
  const text = `name: limits
rabbitmq: "${version}"
nodes: [${nodes}]
queues: [{ name: jobs }]
workloads:
  - { name: app, publish: { start: 1s, ${publisher} } }
  - { name: device, consume: { ${consumer} } }
${more}`;
  const { result } = simulate(loadText('limits.yaml', text)[0]!);
  const rules = result.answer.chain?.links.map(({ rule }) => rule);
  return { ...result, rules, received: result.messages.delivered_unique, outcomes: countJobOutcomes(result) };
}

const MQTT = 'protocol: mqtt, topic: a';
const SESSION = `${MQTT}, clean_session: false`;

test.each([
  ['4.0', '', 1],
  ['4.2', 'max_message_size: 30000000', 0],
  ['4.2', 'max_message_size: 30000000, mqtt.max_packet_size_authenticated: 30000000', 1],
])('on %s with { %s }, %i MQTT message of 20 MB arrives (MQ-23)', (version, config, received) => {
  expect(run(version, `${MQTT}, body: 20MB, messages: 1`, MQTT, `config: { ${config} }`).received).toBe(
    received,
  );
});

test.each(['qos: 2', 'body: 20MB'])('MQTT.js itself refuses %s in MQTT 5 (MJ-8)', (keys) => {
  const { messages, outcomes, rules } = run('4.2', `protocol: mqtt5, topic: a, messages: 3, ${keys}`, MQTT);
  expect([messages.published, outcomes['never sent'], rules]).toEqual([0, 3, ['MJ-8']]);
});

test.each([
  ['3.11', '', 1],
  ['4.2', '', 0],
  ['4.2', 'stomp.max_frame_size: 6000000', 1],
])('on %s with { %s }, %i STOMP message of 5 MB arrives (SP-10)', (version, config, received) => {
  const stomp = 'protocol: stomp, destination: /amq/queue/jobs';
  expect(run(version, `${stomp}, body: 5MB, messages: 1`, stomp, `config: { ${config} }`).received).toBe(
    received,
  );
});

test.each([
  ['4.2', 'mq1', 0],
  ['4.2', 'mq2', 0],
  ['3.13', 'mq1', 0],
  ['3.13', 'mq2', 3],
  ['4.2', 'mq1, for: 40s', 3],
])(
  'on %s with a full disk on %s, a returning subscriber gets %i messages (MQ-22)',
  (version, node, received) => {
    const chaos = `chaos: [{ at: 500ms, restart_client: device, downtime: 20s }, { at: 2s, fill_disk: ${node} }]`;
    expect(run(version, `${MQTT}, messages: 3`, SESSION, chaos, 'mq1, mq2').received).toBe(received);
  },
);

test.each([
  [1, '2MB', '25s', true],
  [0, '2MB', '25s', true],
  [1, '2MB', '15s', false],
  [1, '100kB', '25s', false],
])(
  'a subscriber with QoS %i and messages of %s freezes for %s. It loses some: %s (MQ-24)',
  (qos, body, time, loses) => {
    const chaos = `chaos: [{ at: 500ms, freeze_client: device, for: ${time} }]`;
    const { received } = run(
      '4.2',
      `${MQTT}, body: ${body}, rate: 1/s, messages: 8`,
      `${MQTT}, qos: ${qos}`,
      chaos,
    );
    expect(received < 8).toBe(loses);
  },
);

test.each([
  ['4.0', 1],
  ['4.1.0', 1],
  ['4.1', 3],
])('on %s, a subscriber whose queue is deleted gets %i of 3 messages (MQ-21)', (version, received) => {
  const chaos = 'chaos: [{ at: 2s, amqp: { queue.delete: { queue: mqtt-subscription-deviceqos1 } } }]';
  expect(run(version, `${MQTT}, rate: 0.2/s, messages: 3`, SESSION, chaos).received).toBe(received);
});

test.each([
  ['4.2', 'a', 1],
  ['4.2', 'b', 0],
  ['4.2', '.', 0],
  ['3.13', '.', 1],
])('on %s, client ID "%s" gets %i message past its topic permission (MQ-25)', (version, id, received) => {
  const users = `users: [{ name: fleet }]
permissions: [{ user: fleet, vhost: /, configure: ".*", write: ".*", read: ".*" }]
topic_permissions: [{ user: fleet, vhost: /, exchange: amq.topic, write: "^{client_id}$", read: "" }]`;
  expect(run(version, `${MQTT}, user: fleet, client_id: "${id}", messages: 1`, MQTT, users).received).toBe(
    received,
  );
});

test.each([
  ['keepalive: 4s', true],
  ['keepalive: 21s', false],
  ['keepalive: 4s, ack: early', false],
])('a slow subscriber with %s loses its clean session: %s (MJ-7)', (keys, loses) => {
  const { outcomes, rules = [] } = run(
    '4.2',
    `${MQTT}, messages: 40`,
    `${MQTT}, processing_time: 1s, ${keys}`,
  );
  expect([outcomes.lost + outcomes.dropped > 0, rules.includes('MJ-7')]).toEqual([loses, loses]);
});

test('a watchdog makes MQTT.js drop messages, unless an outbox keeps them (MJ-6)', () => {
  const publisher = `${MQTT}, via: [mq2], rate: 1/s, stop: 30s, watchdog: 5s`;
  const rest = [SESSION, 'chaos: [{ at: 3s, kill: mq1, for: 20s }]', 'mq1, mq2, mq3'] as const;
  expect(run('4.2', publisher, ...rest).outcomes['never sent']).toBeGreaterThan(5);
  expect(run('4.2', `${publisher}, buffer: outbox`, ...rest).received).toBe(29);
});

test.each([
  ['4.2', 'ack: never', 2_048],
  ['3.13', 'ack: never', 2_048],
  ['4.2', 'processing_time: 2ms', 2_600],
  ['3.13', 'processing_time: 2ms', 2_600],
])('on %s, rhea with %s gets %i of 2,600 messages (A1-18)', (version, keys, received) => {
  const receiver = `protocol: amqp10, address: /amq/queue/jobs, ${keys}`;
  expect(run(version, 'routing_key: jobs, messages: 2600', receiver).received).toBe(received);
});

test.each([
  ['/amq/queue/jobs', '', 1],
  ['/amq/queue/jobs', 'deprecated_features.permit.amqp_address_v1: true', 2],
  ['/queues/jobs', '', 2],
])(
  'across an upgrade to 4.3, %s with { %s } carries %i of 2 messages (A1-1)',
  (address, config, received) => {
    const link = `protocol: amqp10, address: ${address}`;
    const more = `config: { ${config} }\nchaos: [{ at: 2s, upgrade: [mq1], to: "4.3" }]`;
    expect(run('4.2', `${link}, rate: 0.05/s, messages: 2`, link, more).received).toBe(received);
  },
);

test("an AMQP 1.0 receiver without an idle timeout is watched by the broker's heartbeat (A1-13)", () => {
  const text = `name: idle
rabbitmq: "4.2"
nodes: [mq1]
config: { heartbeat: 30 }
queues: [{ name: jobs }]
workloads: [{ name: worker, consume: { protocol: amqp10, address: /queues/jobs } }]`;
  const scenario = loadText('idle.yaml', text)[0]!;
  expect(predictHeartbeatSeconds(scenario, scenario.workloads[0]!)).toBe(30);
});
