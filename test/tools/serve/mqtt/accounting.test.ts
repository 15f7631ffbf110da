// The messages of real MQTT clients are counted and explained, recorded and replayed.
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { describeLongWaits } from '../../../../sim/tools/serve/waiting-clients.ts';
import { ONE_NODE, RawMqttClient, serveMqtt, toPublish } from './broker.ts';
import { HostedClient, HostedCluster } from './hosted-cluster.ts';

const THREE_NODES = 'name: mqtt\nrabbitmq: "4.2"\nnodes: [rabbit1, rabbit2, rabbit3]\n';
const LASTING = { protocolVersion: 4, clean: false } as const;
const SECOND_US = 1_000_000;

test.each([0, 1] as const)('a subscriber with QoS %i gets and settles messages of either QoS', (qos) => {
  const host = new HostedCluster();
  const [device, app] = [host.open('device'), host.open('app')];
  device.subscribe('news', qos);
  app.send(toPublish('news', 'one'), toPublish('news', 'zero', { qos: 0 }));
  expect(device.takeDeliveries()).toEqual(['one', 'zero']);
  const { messages, answer } = host.cluster.end().result;
  expect(messages).toMatchObject({
    published: 2,
    confirmed: 1,
    delivered: 2,
    duplicated: 0,
    confirmed_lost: 0,
    unconfirmed_lost: 0,
  });
  expect(answer.gravity).toBe('good');
});

test('confirmed messages for a QoS 0 subscriber on a cut-off node are lost, and the answer says why', () => {
  const host = new HostedCluster(THREE_NODES);
  host.open('device').subscribe('news', 0);
  const app = host.open('app', {}, 'rabbit2');
  host.cluster.step({ partition: [['rabbit1'], ['rabbit2', 'rabbit3']], for: '200s' });
  host.advance(100 * SECOND_US);
  app.send(toPublish('news', 'gone'));
  host.advance(150 * SECOND_US);
  const { messages, answer } = host.cluster.end().result;
  expect(messages).toMatchObject({ confirmed: 1, delivered: 0, confirmed_lost: 1 });
  expect(answer.hazard).toBe('P-HAZ-1');
});

test('a withheld PUBACK is reported as a wait, and the same packet counts as one message when it is sent again', () => {
  const host = new HostedCluster(THREE_NODES);
  host.open('device', LASTING).subscribe('news', 1);
  const app = host.open('app', LASTING, 'rabbit2');
  host.cluster.step({ kill: 'rabbit1', for: '5s' });
  host.advance();
  app.send(toPublish('news', 'again'), toPublish('news', 'given up', { messageId: 2 }));
  host.advance(30 * SECOND_US);
  expect(app.received.map(({ cmd }) => cmd)).toEqual(['connack']);
  expect(describeLongWaits(host.cluster)).toEqual([
    'Client "app" has waited 30 s for rabbit2 to answer PUBLISH.',
  ]);
  const device = host.open('device', LASTING);
  host.open('app', LASTING).send(toPublish('news', 'again'), toPublish('news', 'new', { messageId: 2 }));
  expect(device.takeDeliveries()).toEqual(['again', 'new']);
  const { messages } = host.cluster.end().result;
  expect(messages).toMatchObject({ published: 3, confirmed: 2, delivered: 2, unconfirmed_lost: 1 });
});

test('a client that sends everything at once and closes its socket still publishes, and its will counts apart', () => {
  const host = new HostedCluster();
  const watcher = host.open('watcher');
  watcher.subscribe('#', 1);
  const hasty = new HostedClient(host, 'rabbit1', 5);
  const will = { topic: 'left', payload: 'will', properties: { willDelayInterval: 5 } };
  const properties = { sessionExpiryInterval: 60 };
  hasty.send(
    { cmd: 'connect', clientId: 'hasty', protocolVersion: 5, will, properties },
    toPublish('news', 'last', { qos: 0 }),
  );
  hasty.end.closed();
  host.advance();
  expect(watcher.takeDeliveries()).toEqual(['last', 'will']);
  const { by_workload: clients, answer } = host.cluster.end().result;
  expect(clients).toMatchObject({ hasty: { published: 1 }, 'hasty (will)': { published: 1 } });
  expect(answer.caveats[0]).toContain('will delay');
});

test('real and simulated clients exchange messages, and expectations can name a client ID', () => {
  const host = new HostedCluster(`${ONE_NODE}workloads:
  - { name: sensor, publish: { protocol: mqtt, topic: up/1, rate: 1/s, start: 1s, stop: 4s } }
  - { name: lamp, consume: { protocol: mqtt, topic: down/+ } }
expect:
  other_damage: any
  workloads: { hub: { confirmed: 1 } }
  at: [{ time: before_drain, clients: { hub: connected } }]
`);
  const hub = host.open('hub');
  hub.subscribe('up/+', 1);
  host.advance(5 * SECOND_US);
  expect(hub.takeDeliveries()).toHaveLength(3);
  hub.send(toPublish('down/1', 'on'));
  const { messages, verdict } = host.cluster.end().result;
  expect(messages).toMatchObject({ published: 4, delivered: 4 });
  expect(verdict).toBe('passed');
});

test('a client that never completes CONNECT is closed, and RabbitMQ 3.12 refuses MQTT 5', () => {
  const host = new HostedCluster(ONE_NODE.replace('4.2', '3.12'));
  const [slow, modern] = [new HostedClient(host, 'rabbit1', 4), new HostedClient(host, 'rabbit1', 4)];
  slow.end.received(Buffer.from([0x10, 0x20]));
  modern.send({ cmd: 'connect', clientId: 'modern', protocolVersion: 5 });
  expect(modern.received).toMatchObject([{ cmd: 'connack', returnCode: 1 }]);
  expect(slow.isClosed).toBe(false);
  host.advance(10 * SECOND_US);
  expect(slow.isClosed).toBe(true);
});

test('a recording repeats the run exactly, without payloads and passwords', async () => {
  const served = await serveMqtt();
  const url = served.mqttUrls[0]!;
  await RawMqttClient.open(url, 'stranger', { username: 'guest', password: Buffer.from('tulip-77') });
  const client = await RawMqttClient.open(url, '', { will: { topic: 'news', payload: 'last-words' } });
  await client.subscribe('news', 0);
  await client.ask(toPublish('news', 'top-secret', { properties: { correlationData: Buffer.from([1]) } }));
  await client.next();
  expect(await client.ask(Buffer.from([0xff, 0]))).toBe('closed');
  const { result } = await served.end();
  expect(result.messages).toMatchObject({ published: 2, confirmed: 1 });
  expect(served.again().result).toEqual(result);
  const recorded = gunzipSync(readFileSync(served.recording)).toString();
  expect(recorded).toContain('stranger');
  expect(recorded).not.toMatch(/tulip|top-secret|last-words|"Buffer"/);
});
