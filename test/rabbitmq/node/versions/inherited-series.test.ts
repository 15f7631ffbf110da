// RabbitMQ 4.4 runs as 4.3, except for what was read in its source.
import { describe, expect, test } from 'vitest';
import { readBehaviours } from '../../../../sim/catalog/versions/behaviours.ts';
import { ADVISED_SERIES } from '../../../../sim/catalog/versions/releases.ts';
import { complaintsAbout, selectEvents, simulateResult } from '../../../language/one-run.ts';

test('4.4 differs from 4.3 only in the behaviours that were read, and advice does not lead to it', () => {
  const changed = {
    shovelsFailRefusedMessages: true,
    shovelsCloseChannelsFirst: false,
    placesMembersByTag: true,
    cleanupNeedsWholeList: true,
  };
  expect(readBehaviours('4.4')).toEqual({ ...readBehaviours('4.3'), ...changed });
  expect(ADVISED_SERIES).toBe('4.3');
});

test.each([
  ['4.3.6', 'quorum', 10],
  ['4.3.7', 'quorum', 2],
  ['4.4', 'quorum', 2],
  ['4.4', 'classic', 10],
])('V44-1: on %s, a shovel from a %s queue to a full one delivers %i of 10', (version, type, delivered) => {
  const result = simulateResult(`rabbitmq: "${version}"
nodes: [mq]
queues:
  - { name: out, type: ${type} }
  - { name: in, arguments: { x-max-length: 2, x-overflow: reject-publish } }
parameters:
  - { component: shovel, name: move, value: { src-uri: "amqp://", src-queue: out, dest-uri: "amqp://", dest-queue: in } }
workloads:
  - { name: till, publish: { routing_key: out, rate: 100/s, messages: 10, confirms: true } }
  - { name: clerk, consume: { queue: in, start: 1s } }
`);
  expect(result.by_workload['clerk']!.delivered).toBe(delivered);
});

test('on 4.4.1, a shovel keeps the messages that are too large for its destination', () => {
  const { messages } = simulateResult(`rabbitmq: "4.4.1"
nodes: { a: { cluster: a }, b: { cluster: b, config: { max_message_size: 4096 } } }
queues: [{ name: scans, cluster: [a, b] }]
parameters:
  - { component: shovel, name: move, value: { src-uri: "amqp://", src-queue: scans, dest-uri: "amqp://b", dest-queue: scans } }
workloads:
  - { name: camera, publish: { routing_key: scans, via: a, rate: 1000/s, messages: 2, body: 5kB, confirms: true } }
  - { name: clerk, consume: { queue: scans, via: b } }
settle: 10s
`);
  expect(messages).toMatchObject({ confirmed: 2, confirmed_lost: 0 });
});

test.each([
  ['4.3.9', true],
  ['4.4.0', true],
  ['4.4.1', false],
  ['4.4', false],
])('V44-4: on %s, a consumer with 257 channels keeps its connection: %s', (version, isKept) => {
  const result = simulateResult(`rabbitmq: "${version}"
nodes: [mq]
queues: [{ name: jobs }]
workloads: [{ name: clerk, consume: { queue: jobs, channels: 257, reconnect: never } }]
settle: 1s
`);
  expect(selectEvents(result, 'connection_lost', { code: 530 })).toHaveLength(isKept ? 0 : 1);
});

test.each([
  ['', false],
  ['channel_max: 2047', true],
])('V44-4: after an upgrade to 4.4 with { %s }, 257 channels are allowed: %s', (config, isAllowed) => {
  const result = simulateResult(`rabbitmq: "4.3"
nodes: [mq]
config: { ${config} }
queues: [{ name: jobs }]
workloads: [{ name: clerk, consume: { queue: jobs, channels: 257, start: 30s, reconnect: never } }]
chaos: [{ at: 1s, upgrade: mq, to: "4.4" }]
settle: 35s
`);
  expect(selectEvents(result, 'connection_lost', { code: 530 })).toHaveLength(isAllowed ? 0 : 1);
});

describe('V44-2: members by zone', () => {
  const nodes = ['a1', 'a2', 'a3', 'b1', 'c1'].map(
    (name) => `${name}: { config: { node_tags.zone: ${name[0]} } }`,
  );
  const policy = (tag: string): string =>
    `policies: [{ name: p, pattern: ., definition: { member-placement-tag: ${tag} } }]`;

  test.each([
    ['no tag', '', '', 'a3 a1 a2'],
    ['the argument', 'x-member-placement-tag: zone', '', 'a1 b1 c1'],
    ['the policy', '', policy('zone'), 'a1 b1 c1'],
    ['the setting', '', 'config: { quorum_queue.member_placement_tag: zone }', 'a1 b1 c1'],
    [
      'a policy whose tag no node has, over the argument',
      'x-member-placement-tag: zone',
      policy('rack'),
      'a3 a1 a2',
    ],
  ])('%s', (_, argument, rest, members) => {
    const queue = simulateResult(`rabbitmq: "4.4"
nodes: { ${nodes.join(', ')} }
queues: [{ name: jobs, type: quorum, declare_on: a3, arguments: { ${argument} } }]
${rest}
`).queues['jobs']!;
    const placed = members.split(' ');
    expect(queue).toMatchObject({ leader: placed[0], members: placed });
  });
});

test.each([
  ['rabbitmq: "4.4"', 1],
  ['rabbitmq: "4.3"\nchaos: [{ at: 1s, upgrade: mq, to: "4.4" }]', 1],
  ['rabbitmq: "4.3"', 0],
])('with %j, the answer says %i time that 4.4 was not compared', (lines, count) => {
  const { assumed = [], caveats } = simulateResult(`${lines}\nnodes: [mq]\n`).answer;
  expect([...assumed, ...caveats].filter((caveat) => caveat.includes('RabbitMQ 4.4'))).toHaveLength(count);
});

test.each([
  ['protocol: stomp, destination: /amq/queue/jobs', 'rewritten STOMP plugin'],
  ['routing_key: jobs, headers: { x-opt-delivery-time: 5 }', 'delayed messages'],
])('a publisher with %s is told what is not modelled', (keys, feature) => {
  const listCaveats = (version: string): string =>
    simulateResult(`rabbitmq: "${version}"
nodes: [mq]
queues: [{ name: jobs, type: quorum }]
workloads: [{ name: till, publish: { ${keys}, messages: 1 } }]
`).answer.caveats.join('\n');
  expect(listCaveats('4.4')).toContain(feature);
  expect(listCaveats('4.3')).not.toContain(feature);
});

test.each([
  ['4.3', 'config: { channel_tx_message_max: 100 }', 'is valid in RabbitMQ, but is not modelled'],
  ['4.3', 'config: { stomp.max_connections: 5 }', 'requires RabbitMQ 4.4'],
  ['4.3', 'config: { consumer_timeout_response: close }', 'one of notify_consumer, close_channel'],
  ['4.4', 'config: { management.listeners.tcp.1: 15672 }', 'is not modelled'],
  [
    '4.3',
    'queues: [{ name: q, type: quorum, arguments: { x-member-placement-tag: zone } }]',
    'requires RabbitMQ 4.4',
  ],
  [
    '4.4',
    'queues: [{ name: q, type: stream, arguments: { x-stream-initial-offset: 5 } }]',
    'is new in RabbitMQ 4.4',
  ],
])('on %s, %s %s', (version, line, complaint) => {
  expect(String(complaintsAbout(`rabbitmq: "${version}"\nnodes: [mq]\n${line}\n`))).toContain(complaint);
});
