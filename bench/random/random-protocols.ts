/** The random experiments of `random-experiment.ts`, with clients that mix MQTT, STOMP, AMQP 1.0 and AMQP 0-9-1. */
import fc from 'fast-check';
import { versions } from '../../sim/catalog/versions/versions.ts';
import { randomExperiment } from './random-experiment.ts';
import { tenths, type RandomScenario } from './random-scenario.ts';

type Keys = Readonly<Record<string, fc.Arbitrary<unknown>>>;

const QUEUES = ['ha.a', 'ha.b', 'plain'];
const one = fc.constantFrom;

function generateMap(required: Keys, optional: Keys): fc.Arbitrary<object> {
  return fc.record({ ...required, ...optional }, { requiredKeys: Object.keys(required) });
}

function generateClients(nodes: readonly string[], isNative: boolean) {
  const via = fc.oneof(fc.shuffledSubarray([...nodes], { minLength: 1 }), fc.constant(['lb']));
  const queueAddress = one(...QUEUES.map((queue) => `${isNative ? '/queues' : '/amq/queue'}/${queue}`));
  const address = fc.oneof(queueAddress, one(`${isNative ? '/exchanges' : '/exchange'}/amq.topic/t.a`));
  const destination = one(
    '/topic/t.a',
    '/exchange/everywhere',
    '/queue/own',
    '/amq/queue/ha.a',
    '/amq/queue/plain',
  );
  const reconnect = one('never', '100ms', '1s', '1s');
  const connection = { reconnect, heartbeat: one('1s', '5s') };
  const will = fc.record({ topic: one('t/a', 'wills'), retain: fc.boolean() });
  const mqtt = {
    reconnect,
    will,
    clean_session: fc.boolean(),
    keepalive: one('1s', '5s'),
    reconnect_when_refused: fc.boolean(),
  };
  const mqtt5 = { ...mqtt, session_expiry: one('2s', '1h') };
  const reliable = { republish_unconfirmed: fc.boolean(), watchdog: one('3s'), max_in_flight: one(1, 20) };
  const persistent = fc.boolean();
  const publisher = (protocol: string, required: Keys, optional: Keys) =>
    generateMap(
      {
        protocol: one(protocol),
        via,
        rate: one('2/s', '8/s', '40/s'),
        start: tenths(0, 3),
        stop: tenths(8, 20),
        ...required,
      },
      optional,
    );
  const consumer = (protocol: string, required: Keys, optional: Keys) =>
    generateMap(
      { protocol: one(protocol), via, ...required },
      { start: tenths(0, 4), stop: tenths(8, 20), processing_time: one('20ms', '200ms'), ...optional },
    );
  const topic = one('t/a', 't/b');
  const filter = one('t/a', 't/+', '#');
  const qos = one(0, 1, 1, 2);
  const fail = one('20%');
  return {
    publish: fc.oneof(
      publisher('mqtt', { topic }, { ...mqtt, qos, retain: fc.boolean() }),
      publisher('mqtt5', { topic }, { ...mqtt5, qos: one(0, 1), retain: fc.boolean() }),
      publisher('stomp', { destination }, { ...connection, persistent }),
      publisher('stomp', { destination, receipts: one(true) }, { ...connection, ...reliable, persistent }),
      publisher('amqp10', { address, settled: one(true) }, { ...connection, persistent }),
      publisher('amqp10', { address }, { ...connection, ...reliable, persistent }),
      generateMap(
        { exchange: one('amq.topic'), routing_key: one('t.a'), via, rate: one('8/s'), stop: tenths(8, 20) },
        { confirms: fc.boolean(), persistent },
      ),
    ),
    consume: fc.oneof(
      consumer('mqtt', { topic: filter }, { ...mqtt, qos }),
      consumer('mqtt5', { topic: filter }, { ...mqtt5, qos }),
      consumer('stomp', { destination }, connection),
      consumer(
        'stomp',
        { destination: one('/topic/t.*'), durable: one(true) },
        { ...connection, ack: one('client-individual') },
      ),
      consumer(
        'stomp',
        { destination, ack: one('client', 'client-individual') },
        { ...connection, prefetch: one(1, 10), fail, concurrency: one(3) },
      ),
      consumer(
        'amqp10',
        { address: queueAddress },
        { ...connection, credit: one(1, 10), settled: fc.boolean() },
      ),
      consumer(
        'amqp10',
        { address: queueAddress, fail, outcome: one('rejected', 'released', 'modified') },
        { ...connection, credit: one(1, 10), watchdog: one('4s') },
      ),
      generateMap({ queue: one(...QUEUES), via }, { prefetch: one(10) }),
    ),
  };
}

function findVersion(scenario: RandomScenario) {
  return versions.find(({ name }) => name === scenario['rabbitmq'])!;
}

export const randomProtocolExperiment: fc.Arbitrary<RandomScenario> = randomExperiment
  .filter((base) => findVersion(base).speaksMqtt5 && !JSON.stringify(base['queues']).includes('stream'))
  .chain((base) => {
    const { publish, consume } = generateClients(base.nodes, findVersion(base).hasNativeAmqp10);
    return fc
      .record({
        publishers: fc.array(publish, { minLength: 1, maxLength: 2 }),
        consumers: fc.array(consume, { minLength: 1, maxLength: 3 }),
        bound: fc.subarray(QUEUES),
        sessions: one('classic', 'quorum'),
      })
      .map(({ publishers, consumers, bound, sessions }) => ({
        ...base,
        config: { 'mqtt.durable_queue_type': sessions },
        proxies: [{ name: 'lb', servers: base.nodes }],
        bindings: [
          ...(base['bindings'] as readonly object[]),
          ...bound.map((destination) => ({ source: 'amq.topic', destination, routing_key: 't.#' })),
        ],
        workloads: [
          ...publishers.map((spec, nth) => ({ name: `shop-${nth}`, publish: spec })),
          ...consumers.map((spec, nth) => ({ name: `house-${nth}`, consume: spec })),
        ],
      }));
  });
