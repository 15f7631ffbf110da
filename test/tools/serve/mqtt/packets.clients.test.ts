// A served node answers single packets as RabbitMQ 4.2.5 does. `openBroker` says how to run these tests on a real one.
import { connect } from 'amqplib';
import { generate } from 'mqtt-packet';
import { expect, test } from 'vitest';
import { openBroker, RawMqttClient, toPublish } from './broker.ts';

const open = RawMqttClient.open.bind(RawMqttClient);
const LASTING = { clean: false, properties: { sessionExpiryInterval: 60 } };

test('CONNACK of MQTT 5 has the limits of the node, and a client ID for a client without one', async () => {
  const { url } = await openBroker();
  const { connack } = await open(url, '', { properties: { sessionExpiryInterval: 0xffff_ffff } });
  expect(connack).toMatchObject({ reasonCode: 0, sessionPresent: false });
  expect(connack).toHaveProperty('properties', {
    assignedClientIdentifier: expect.stringMatching(/^[\w-]{22}$/) as string,
    maximumPacketSize: 16_777_216,
    maximumQoS: 1,
    sessionExpiryInterval: 86_400,
    sharedSubscriptionAvailable: false,
    topicAliasMaximum: 16,
  });
});

const password = Buffer.from('guest');
test.each([
  ['MQTT 3.1', { protocolVersion: 3, protocolId: 'MQIsdp' }, { returnCode: 0 }],
  ['a virtual host in the user name', { username: '/:guest', password }, { reasonCode: 0 }],
  ['a wrong password', { username: 'guest', password: Buffer.from('no') }, { reasonCode: 0x86 }],
  ['an unknown user', { protocolVersion: 4, username: 'nobody', password }, { returnCode: 4 }],
  ['an unknown virtual host', { username: 'nowhere:guest', password }, { reasonCode: 0x86 }],
  ['extended authentication', { properties: { authenticationMethod: 'SCRAM' } }, { reasonCode: 0x8c }],
  ['a will with QoS 2', { will: { topic: 'w', payload: 'w', qos: 2 } }, { reasonCode: 0x9b }],
] as const)('CONNECT with %s', async (_, asked, answer) => {
  const { url } = await openBroker();
  expect((await open(url, 'login', asked)).connack).toMatchObject({ cmd: 'connack', ...answer });
});

test('each filter has its own QoS, which a new SUBSCRIBE replaces and UNSUBSCRIBE ends', async () => {
  const { url } = await openBroker();
  const [client, publisher] = [await open(url, 'filters'), await open(url, 'filters-publisher')];
  const subscriptions = [
    { topic: 'f/+/a.b', qos: 2 as const },
    { topic: 'f/zero/#', qos: 0 as const },
  ];
  expect(await client.ask({ cmd: 'subscribe', messageId: 9, subscriptions })).toMatchObject({
    messageId: 9,
    granted: [1, 0],
  });
  const relay = async (topic: string, qos: 0 | 1): Promise<unknown> => {
    publisher.send(toPublish(topic, 'x', { qos }));
    if (qos === 1) await publisher.next();
    return client.next();
  };
  // A dot separates levels, as a slash does.
  expect(await relay('f/one/a.b', 1)).toMatchObject({ topic: 'f/one/a/b', qos: 1, messageId: 1 });
  expect(await relay('f/one/a.b', 0)).toMatchObject({ qos: 0 });
  expect(await relay('f/zero/1/2', 1)).toMatchObject({ qos: 0 });
  await client.subscribe('f/zero/#', 1);
  expect(await relay('f/zero/1/2', 1)).toMatchObject({ qos: 1, messageId: 2 });
  const unsubscriptions = ['f/zero/#', 'never'];
  expect(await client.ask({ cmd: 'unsubscribe', messageId: 3, unsubscriptions })).toMatchObject({
    cmd: 'unsuback',
    granted: [0, 0x11],
  });
  expect(await publisher.ask(toPublish('f/zero/1/2', 'x'))).toMatchObject({
    cmd: 'puback',
    reasonCode: 0x10,
  });
});

test('a resumed session sends unacknowledged messages again, and still knows its subscriptions', async () => {
  const { url } = await openBroker();
  const first = await open(url, 'resume', { ...LASTING, clean: true });
  const subscriptions = [{ topic: 'resume/#', qos: 1 as const }];
  await first.ask({
    cmd: 'subscribe',
    messageId: 1,
    subscriptions,
    properties: { subscriptionIdentifier: 7 },
  });
  const publisher = await open(url, 'resume-publisher');
  for (const payload of ['acknowledged', 'rejected', 'open']) {
    await publisher.ask(toPublish('resume/a', payload));
    await first.next();
  }
  first.send({ cmd: 'puback', messageId: 1, reasonCode: 0 });
  first.send({ cmd: 'puback', messageId: 2, reasonCode: 0x80 });
  first.send({ cmd: 'puback', messageId: 99, reasonCode: 0 });
  await first.disconnect();
  const second = await open(url, 'resume', LASTING);
  expect(second.connack).toMatchObject({ sessionPresent: true });
  expect(await second.next()).toMatchObject({
    payload: 'open',
    dup: true,
    properties: { subscriptionIdentifier: 7 },
  });
  expect(await second.ask({ cmd: 'unsubscribe', messageId: 1, unsubscriptions: ['resume/#'] })).toMatchObject(
    { granted: [0] },
  );
  await second.disconnect();
  expect((await open(url, 'resume')).connack).toMatchObject({ sessionPresent: false });
});

test('a retained message goes to new subscriptions without wildcards, until an empty one clears it', async () => {
  const { url } = await openBroker();
  const client = await open(url, 'retain');
  const isQuiet = async (): Promise<void> =>
    expect(await client.ask({ cmd: 'pingreq' })).toMatchObject({ cmd: 'pingresp' });
  await client.ask(toPublish('retain/a', 'kept', { retain: true }));
  await client.subscribe('retain/+', 1, { nl: true });
  await isQuiet();
  await client.subscribe('retain/a', 1, { nl: true, rh: 1 });
  expect(await client.next()).toMatchObject({ payload: 'kept', retain: true, qos: 1 });
  await client.subscribe('retain/a', 1, { nl: true, rh: 1 });
  await isQuiet();
  // No Local leaves the message without a route.
  expect(await client.ask(toPublish('retain/a', '', { retain: true }))).toMatchObject({ reasonCode: 0x10 });
  await client.subscribe('retain/a', 1, { nl: true });
  await isQuiet();
});

test('properties, the retain flag and topic aliases of MQTT 5 reach a subscriber', async () => {
  const { url } = await openBroker();
  const [client, publisher] = [await open(url, 'properties'), await open(url, 'properties-publisher')];
  await client.subscribe('properties/#', 0, { rap: true });
  const properties = {
    contentType: 'text/plain',
    responseTopic: 'answers/1',
    correlationData: Buffer.from([0, 255]),
    payloadFormatIndicator: true,
    userProperties: { tag: ['a', 'b'] },
  };
  await publisher.ask(toPublish('properties/a', 'one', { properties: { ...properties, topicAlias: 3 } }));
  expect(await client.next()).toMatchObject({ retain: false, properties });
  await publisher.ask(toPublish('', 'two', { retain: true, properties: { topicAlias: 3 } }));
  expect(await client.next()).toMatchObject({ topic: 'properties/a', payload: 'two', retain: true });
});

test('a message above the Maximum Packet Size of a subscriber is discarded', async () => {
  const { url } = await openBroker();
  const client = await open(url, 'small', { properties: { maximumPacketSize: 100, receiveMaximum: 1 } });
  const publisher = await open(url, 'small-publisher');
  await client.subscribe('small', 1);
  for (const payload of ['x'.repeat(200), 'fits']) await publisher.ask(toPublish('small', payload));
  expect(await client.next()).toMatchObject({ payload: 'fits' });
});

test('a will follows a takeover, a lost socket and a missed keep-alive, but not an orderly DISCONNECT', async () => {
  const { url } = await openBroker();
  const watcher = await open(url, 'will-watcher');
  await watcher.subscribe('wills', 0);
  const openWithWill = (payload: string, keepalive = 0) =>
    open(url, payload, { keepalive, will: { topic: 'wills', payload, qos: 1 } });
  await (await openWithWill('orderly')).disconnect();
  await (await openWithWill('asked')).disconnect(0x04);
  expect(await watcher.next()).toMatchObject({ payload: 'asked' });
  const taken = await openWithWill('taken');
  await open(url, 'taken');
  expect(await taken.next()).toMatchObject({ cmd: 'disconnect', reasonCode: 0x8e });
  expect(await watcher.next()).toMatchObject({ payload: 'taken' });
  (await openWithWill('lost')).socket.destroy();
  expect(await watcher.next()).toMatchObject({ payload: 'lost' });
  expect(await (await openWithWill('silent', 1)).next()).toMatchObject({
    cmd: 'disconnect',
    reasonCode: 0x8d,
  });
  expect(await watcher.next()).toMatchObject({ payload: 'silent' });
});

test('MQTT 3.1.1 gets a PUBACK for QoS 2', async () => {
  const { url } = await openBroker();
  const client = await open(url, 'qos-2', { protocolVersion: 4 });
  expect(await client.ask(toPublish('nobody', 'x', { qos: 2, messageId: 5 }))).toMatchObject({
    cmd: 'puback',
    messageId: 5,
  });
});

test.each([
  ['QoS 2', toPublish('t', 'x', { qos: 2 }), 0x9b],
  ['an oversized packet', Buffer.from([0x30, 0x81, 0x80, 0x80, 0x08]), 0x95],
  ['a topic alias above the limit', toPublish('t', 'x', { properties: { topicAlias: 17 } }), 0x94],
  ['an unknown topic alias', toPublish('', 'x', { properties: { topicAlias: 1 } }), 0x82],
  ['a length of five bytes', Buffer.from([0x30, 0x80, 0x80, 0x80, 0x80, 0x01]), null],
  ['a topic that is cut off', Buffer.from([0x30, 0x03, 0x00, 0x09, 0x61]), null],
  ['a second CONNECT', generate({ cmd: 'connect', clientId: 'again' }), null],
  ['PUBREL', { cmd: 'pubrel', messageId: 1, reasonCode: 0 }, null],
] as const)('%s closes only its own connection', async (_, packet, reasonCode) => {
  const { url } = await openBroker();
  const [client, other] = [await open(url, 'broken'), await open(url, 'bystander')];
  client.send(packet);
  const last = reasonCode === null ? [] : [{ cmd: 'disconnect', reasonCode }];
  for (const expected of last) expect(await client.next()).toMatchObject(expected);
  expect(await client.next()).toBe('closed');
  expect(await other.ask({ cmd: 'pingreq' })).toMatchObject({ cmd: 'pingresp' });
});

test.each([
  ['another protocol', Buffer.from('AMQP\u0000\u0000\u0009\u0001')],
  ['an oversized CONNECT', Buffer.from([0x10, 0x81, 0x80, 0x04])],
])('%s is not answered', async (_, bytes) => {
  const { url } = await openBroker();
  expect(await new RawMqttClient(url, 4).ask(bytes)).toBe('closed');
});

test('MQTT and AMQP 0-9-1 clients exchange messages with their properties', async () => {
  const { url, amqpUrl } = await openBroker();
  const connection = await connect(amqpUrl);
  const channel = await connection.createConfirmChannel();
  const { queue } = await channel.assertQueue('', { exclusive: true });
  await channel.bindQueue(queue, 'amq.topic', 'up.*');
  const device = await open(url, 'mixed');
  const properties = {
    contentType: 'text/plain',
    responseTopic: 'down/1',
    correlationData: Buffer.from('c1'),
    userProperties: { unit: 'K' },
  };
  await device.ask(toPublish('up/1', '293', { properties: { ...properties, messageExpiryInterval: 60 } }));
  const converted = {
    contentType: 'text/plain',
    correlationId: 'c1',
    deliveryMode: 2,
    headers: { unit: 'K', 'x-reply-to-topic': 'down.1' },
  };
  expect(await channel.get(queue, { noAck: true })).toMatchObject({
    content: Buffer.from('293'),
    fields: { exchange: 'amq.topic', routingKey: 'up.1' },
    properties: { ...converted, expiration: '60000' },
  });
  await device.subscribe('down/+', 1);
  channel.publish('amq.topic', 'down.1', Buffer.from('off'), converted);
  expect(await device.next()).toMatchObject({ topic: 'down/1', payload: 'off', qos: 1, properties });
  await connection.close();
});
