// "Why" blames only what shares a connection, queue or replica with the impact, and says only what its records hold.
import { expect, test } from 'vitest';
import { parse } from '../../../../sim/inputs/load.ts';
import { shortenChain } from '../../../../sim/analysis/causes/chain/shorten.ts';
import type { ChainLink } from '../../../../sim/analysis/result/chain.ts';
import { listWhyLines } from '../../../../sim/output/words/why-lines.ts';
import { loadFile, simulate } from '../../../simulation.ts';

function explain(text: string) {
  const { answer, causes } = simulate(parse(`name: identity\n${text}`)[0]!).result;
  const links = answer.chain?.links.filter(({ key }) => key) ?? [];
  return {
    answer,
    causes,
    kinds: links.map(({ kind }) => kind),
    faultTimes: links.flatMap(({ fault }) => fault?.time ?? []),
  };
}

test.each(['queue: tiles, ack: auto', 'protocol: stomp, destination: /amq/queue/tiles'])(
  'deliveries to one consumer (%s) are not lost with another',
  (consumer) => {
    const { faultTimes, causes } = explain(`rabbitmq: "4.2"
nodes: [n1, n2, n3]
net_ticktime: 8s
queues: [{ name: tiles, declare_on: n1 }]
workloads:
  - { name: map, publish: { routing_key: tiles, via: n1, rate: 4/s, stop: 5s, confirms: true } }
  - { name: near, consume: { queue: tiles, via: n1, ack: auto } }
  - { name: far, consume: { ${consumer}, via: n2 } }
chaos:
  - { at: 2s, partition: [n2], for: 20s }
  - { at: 6s, kill_client: near }
`);
    expect(causes[0]).toMatchObject({ hazard: 'HAZ-20', fault: { time: 2 } });
    expect(faultTimes).toEqual([2]);
  },
);

test('the outage of a queue that it never uses does not explain the wait of a consumer', () => {
  const { answer } = explain(`rabbitmq: "4.2"
nodes: [n1, n2, n3]
queues: [{ name: tiles, declare_on: n1 }, { name: spare, declare_on: n3 }]
workloads:
  - { name: caller, rpc: { role: client, queue: tiles, via: n1, rate: 1/s, stop: 25s, timeout: 2s } }
  - { name: server, rpc: { role: server, queue: tiles, via: n1 } }
chaos:
  - { at: 3s, kill: n3 }
  - { at: 5s, freeze_client: server, for: 15s }
  - { at: 30s, start: n3 }
`);
  expect(answer.chain!.links.flatMap(({ fault }) => fault?.time ?? [])).toEqual([5]);
});

test('links say whether a record or the analysis ties them to the impact', () => {
  const [scenario] = loadFile('scenarios/hazards/HAZ-91-federation-link-deletes-its-queue.yaml');
  const { links } = simulate(scenario!).result.answer.chain!;
  expect(Object.fromEntries(links.map(({ kind, basis }) => [kind, basis]))).toMatchObject({
    fault_began: 'recorded',
    link_cleaned_up: 'recorded',
    // An exchange that finds no route does not know which queue it lacks.
    queue_deleted: 'inferred',
    found_queue_deleted_by_link: 'recorded',
  });
});

test('a drop by the delivery limit goes back to the shovel and its full destination', () => {
  const [scenario] = loadFile('scenarios/hazards/HAZ-92-shovel-uses-up-the-delivery-limit.yaml');
  const { links } = simulate(scenario!).result.answer.chain!;
  expect(links.map(({ actor, basis }) => `${actor} ${basis}`)).toEqual([
    'picking@depot inferred',
    'to-depot inferred',
    'outbound inferred',
  ]);
});

const createSites = (fault: string): string => `rabbitmq: "3.13"
nodes: { a1: { cluster: a }, b1: { cluster: b } }
cluster_partition_handling: pause_minority
queues: [{ name: out, cluster: a }, { name: in, cluster: b, type: quorum }]
parameters:
  - { component: shovel, name: over, cluster: b, value: { src-uri: "amqp://a1?heartbeat=5", src-queue: out, dest-uri: "amqp://", dest-queue: in } }
workloads:
  - { name: map, publish: { routing_key: out, via: a1, rate: 2/s, stop: 35s, confirms: true } }
  - { name: reader, consume: { queue: in, via: b1 } }
chaos: [{ at: 3100ms, ${fault}, for: 24s }]
`;

test.each(['partition: [a1]', 'freeze: b1'])(
  'net ticks and partition handling have no part between clusters (%s)',
  (fault) => {
    const { answer, causes, faultTimes } = explain(createSites(fault));
    const lines = [...listWhyLines(answer.chain!).map(({ text }) => text), ...answer.caveats];
    expect(faultTimes).toEqual([3.1]);
    expect(lines.join()).not.toMatch(/net_ticktime|pause_minority|lost quorum|\{/);
    expect(causes.map(({ hazard }) => hazard)).not.toContain('unexplained');
  },
);

test('a federation link that passes an alarm is not told to change a URI that it lacks', () => {
  const { answer } = explain(`rabbitmq: "3.13"
nodes: { a1: { cluster: a }, b1: { cluster: b } }
queues: [{ name: tiles, cluster: [a, b] }]
policies: [{ name: pull, pattern: tiles, definition: { federation-upstream: far }, cluster: b }]
parameters: [{ component: federation-upstream, name: far, cluster: b, value: { uri: "amqp://a1" } }]
workloads:
  - { name: map, publish: { routing_key: tiles, via: a1, rate: 2/s, stop: 20s, confirms: true } }
  - { name: reader, consume: { queue: tiles, via: b1 } }
chaos: [{ at: 2s, fill_disk: b1, for: 16s }]
`);
  expect(answer.why).toContain('despite the disk alarm');
  expect(answer.do_this).toBeNull();
});

test('redeliveries after a forced close go back to the command', () => {
  const { faultTimes } = explain(`nodes: [n1]
queues: [{ name: tiles }]
workloads:
  - { name: map, publish: { routing_key: tiles, messages: 4, confirms: true } }
  - { name: reader, consume: { client: java, queue: tiles, prefetch: 2, processing_time: 3s } }
chaos: [{ at: 1s, rabbitmqctl: close_all_connections test, on: n1 }]
`);
  expect(faultTimes).toEqual([1]);
});

const createTimeout = (consumer: string): string => `rabbitmq: "4.3"
nodes: [n1]
config: { consumer_timeout: 60000 }
queues: [{ name: tiles, type: quorum }]
workloads:
  - { name: map, publish: { routing_key: tiles, messages: 6, confirms: true } }
  - { name: reader, count: 2, consume: { queue: tiles, prefetch: 1, ${consumer} } }
settle: 5m
`;

test('a stall ends with the timeout of all consumers, not with what first held one up', () => {
  const { kinds } = explain(createTimeout('client: java, fail: 100%, refuse_with: nothing'));
  expect(kinds.slice(-2)).toEqual(['wait_prefetch', 'found_everybody_late']);
});

test('the headline of a stall counts a poison message among those that wait, as the table does', () => {
  const text = createTimeout('client: java, poison: 50%, refuse_with: nothing').replace(
    'messages: 6',
    'messages: 20',
  );
  const { answer, scorecard } = simulate(parse(`name: poison\n${text}`)[0]!).result;
  expect(answer.sentence).toContain(`${scorecard.stuck} messages are waiting`);
});

test.each([
  ['mq', false],
  ['mq-0', true],
])('a pod is the only address of a client that connects to %s: %s', (via, isOnly) => {
  const { answer } = explain(`rabbitmq: "4.2"
nodes: { kind: StatefulSet, name: mq, replicas: 1 }
queues: [{ name: tiles }]
workloads: [{ name: map, publish: { routing_key: tiles, via: ${via}, rate: 1/s, start: 3s, stop: 40s, confirms: true } }]
chaos: [{ at: 2s, freeze: mq-0, for: 25s }]
`);
  const text = answer.chain!.links.map((link) => link.text).join();
  expect(text).toContain(`could not connect to ${via},`);
  expect(text.includes('its only address')).toBe(isOnly);
});

test('a publisher without confirms does not wait for them', () => {
  const [scenario] = loadFile('test/analysis/causes/messages/witnesses/unconfirmed-at-end.yaml');
  expect(simulate(scenario!).causeSentences.join()).toContain('still in flight when the run ended');
});

test('a consumer timeout on 4.3 closes no channel', () => {
  expect(explain(createTimeout('processing_time: 70s')).answer.why).toContain('takes back a delivery');
});

test.each([
  ['doors', true],
  ['windows', false],
])('a refused subscription to "%s" explains unroutable messages: %s', (topic, isCause) => {
  const { answer } = explain(`rabbitmq: "4.2"
nodes: [n1]
config: { default_queue_type: quorum }
workloads:
  - { name: hub, publish: { protocol: mqtt, topic: doors, rate: 2/s, start: 1s, stop: 3s } }
  - { name: lock, consume: { protocol: mqtt, topic: ${topic} } }
`);
  const keys = answer.chain!.links.flatMap(({ settings }) => settings.map(({ key }) => key));
  expect(keys.includes('default_queue_type')).toBe(isCause);
});

test('a QoS 0 publisher gets no PUBACK, and its release has the known bugs of MQTT', () => {
  const { answer } = explain(`rabbitmq: "3.12.9"
nodes: [n1, n2]
workloads:
  - { name: hub, publish: { protocol: mqtt, topic: doors, qos: 0, via: n2, rate: 4/s, start: 1s, stop: 6s } }
  - { name: lock, consume: { protocol: mqtt, topic: doors, qos: 0, via: [n1, n2] } }
chaos: [{ at: 3s, kill: n1 }]
`);
  expect(answer.hazard).toBe('P-HAZ-1');
  expect(answer.why).not.toContain('PUBACK');
  expect(answer.caveats.join()).toContain('QoS 0 subscriber out (fixed in 3.12.12)');
});

test('a slow MQTT subscriber is advised neither a prefetch nor more consumers', () => {
  const { answer } = explain(`rabbitmq: "4.2"
nodes: [n1]
workloads:
  - { name: hub, publish: { protocol: mqtt, topic: doors, rate: 10/s, start: 1s, stop: 3s } }
  - { name: lock, consume: { protocol: mqtt, topic: doors, processing_time: 1s } }
`);
  expect(answer.do_this?.sentence).toBe('Make the handler of "lock" faster.');
});

test('expired messages that a power failure brings back expire again', () => {
  const { messages } = simulate(
    parse(`name: expiry
rabbitmq: "4.3"
nodes: [n1]
queues: [{ name: tiles, arguments: { x-message-ttl: 10000 } }]
workloads:
  - { name: map, publish: { routing_key: tiles, rate: 2/s, stop: 52s, confirms: true } }
  - { name: reader, consume: { queue: tiles, start: 70s } }
chaos: [{ at: 53s, power_off: n1 }, { at: 55s, start: n1 }]
`)[0]!,
  ).result;
  expect(messages.delivered).toBe(0);
});

test('shortening keeps the link that decided the impact, however many faults there are', () => {
  const link: ChainLink = {
    time: 0,
    kind: '',
    actor: '',
    text: '',
    rule: '',
    settings: [],
    because: [],
    key: true,
  };
  const faults = [1, 2, 3, 4].map((line) => ({ ...link, fault: { line, time: 0 } }));
  const links = shortenChain([
    ...faults,
    { ...link, because: [0] },
    { ...link, role: 'impact', because: [4] },
  ]);
  expect(links.map(({ key }) => key)).toEqual([true, true, true, false, true, true]);
});
