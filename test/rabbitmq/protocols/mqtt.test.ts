// Promise: MQTT follows its rules, and what is not modelled of it is refused.
import { expect, test } from 'vitest';
import { requireAmqp091 } from '../../../sim/scenario/protocol-support.ts';
import { loadFile, loadText, simulate } from '../../simulation.ts';

function load(name: string) {
  return loadFile(`test/recordings/protocols/${name}.yaml`)[0]!;
}

test('a tool that only knows AMQP 0-9-1 names the first MQTT client', () => {
  expect(() => requireAmqp091(load('full-queue'), 'capacity')).toThrow(/"mqtt" uses MQTT/);
});

test('a client that has left before CONNACK has no will (MQ-16)', () => {
  const text = `name: impatient
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
workloads:
  - { name: watcher, consume: { protocol: mqtt, topic: gone, via: [rabbit3] } }
  - name: device
    consume: { protocol: mqtt, topic: a, clean_session: false, connect_timeout: 5s, will: { topic: gone }, via: [rabbit1, rabbit2] }
chaos: [{ at: 2s, kill: rabbit1, for: 15s }]
settle: 15s`;
  const { by_workload: byWorkload } = simulate(loadText('impatient.yaml', text)[0]!).result;
  // The one will is that of the connection to the killed node.
  expect(byWorkload['device (will)']).toMatchObject({ published: 1, unconfirmed_lost: 1 });
  expect(byWorkload['watcher']).toMatchObject({ delivered: 0 });
});

test.each([
  ['5s', 1],
  ['10s', 0],
])('after retained publishes until %s and a crash at 10 s, the node has %i (MQ-15)', (stop, delivered) => {
  const text = `name: crash
rabbitmq: "4.2"
nodes: [rabbit1]
workloads:
  - { name: sensor, publish: { protocol: mqtt, topic: a, retain: true, rate: 2/s, stop: ${stop} } }
  - { name: latecomer, consume: { protocol: mqtt, topic: a, start: 20s } }
chaos: [{ at: 10s, kill: rabbit1, for: 1s }]
settle: 15s`;
  expect(simulate(loadText('crash.yaml', text)[0]!).result.by_workload['latecomer']).toMatchObject({
    delivered,
  });
});

test.each([
  ['3.13', 0],
  ['4.2.5', 0],
  ['4.3.5', 0],
  ['4.3.6', 1],
])(
  'with a short sync interval, a crashed %s node has %i retained messages (MQ-15)',
  (rabbitmq, delivered) => {
    const text = `name: crash
rabbitmq: "${rabbitmq}"
nodes: [rabbit1]
config: { mqtt.retained_message_store_dets_sync_interval: 100 }
workloads:
  - { name: sensor, publish: { protocol: mqtt, topic: a, retain: true, rate: 1/s, stop: 10s } }
  - { name: latecomer, consume: { protocol: mqtt, topic: a, start: 20s } }
chaos: [{ at: 10s, kill: rabbit1, for: 1s }]
settle: 15s`;
    expect(simulate(loadText('crash.yaml', text)[0]!).result.by_workload['latecomer']).toMatchObject({
      delivered,
    });
  },
);

test.each([10, 25])('a QoS 0 session on a silent node loses its prefetch of %i (MQ-9)', (prefetch) => {
  const text = `name: silent
rabbitmq: "4.2.5"
nodes: [ash, elm, oak]
net_ticktime: 20s
config: { default_queue_type: quorum, mqtt.prefetch: ${prefetch} }
workloads:
  - { name: app, publish: { protocol: mqtt, topic: a, via: elm, rate: 10/s, start: 2s, stop: 50s } }
  - name: device
    consume: { protocol: mqtt, topic: a, qos: 0, clean_session: false, keepalive: 30s, via: [ash, oak] }
chaos: [{ at: 8s, power_off: ash }]
settle: 25s`;
  expect(simulate(loadText('silent.yaml', text)[0]!).result.messages.confirmed_lost).toBe(prefetch);
});

test.each([
  ['client: mqtt, routing_key: a', '4.2', /protocol: mqtt/],
  ['protocol: mqtt, topic: a, heartbeat: 5s', '4.2', /use "keepalive"/],
  ['protocol: mqtt, topic: a/+', '4.2', /wildcards/],
  ['topic: a', '4.2', /add protocol: mqtt/],
  ['protocol: mqtt, topic: a', '3.10', /rewritten for 3\.12/],
  ['protocol: mqtt5, topic: a', '3.12', /3\.1[23]/],
])('a publisher with %s on %s is refused', (keys, version, message) => {
  const text = `name: bad\nrabbitmq: "${version}"\nnodes: [rabbit1]\nworkloads: [{ name: app, publish: { ${keys}, rate: 1/s, messages: 1 } }]`;
  expect(() => loadText('bad.yaml', text)).toThrow(message);
});
