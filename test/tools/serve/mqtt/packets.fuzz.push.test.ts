// Whatever MQTT clients send, the cluster goes on serving the others, writes only valid packets, and reaches a verdict.
// `WATERSHIP_FUZZ_SEED` and `WATERSHIP_FUZZ_RUNS` choose other or more inputs.
import process from 'node:process';
import fc from 'fast-check';
import { generate, type Packet } from 'mqtt-packet';
import { expect, test } from 'vitest';
import { toPublish } from './broker.ts';
import { HostedClient, HostedCluster } from './hosted-cluster.ts';

const CLUSTERS = [
  'name: one\nrabbitmq: "4.2"\nnodes: [rabbit1]\n',
  'name: old\nrabbitmq: "3.13"\nnodes: [rabbit1]\n',
  'name: quorum\nrabbitmq: "4.3"\nnodes: [rabbit1, rabbit2, rabbit3]\nconfig: { mqtt.durable_queue_type: quorum }\n',
];
const CLIENTS = 3;

const some = <Value>(value: fc.Arbitrary<Value>) => fc.option(value, { nil: undefined });
const rarely = <Value>(usual: fc.Arbitrary<Value>, odd: fc.Arbitrary<Value>) =>
  fc.oneof({ arbitrary: usual, weight: 7 }, { arbitrary: odd, weight: 1 });
const oddText = fc.oneof(
  fc.constantFrom(
    '',
    '/',
    '#',
    '+/#/+',
    '*',
    'a.b',
    '\u0000',
    '__proto__',
    'x-death',
    'CC',
    'a@b',
    'a:b',
    '#/'.repeat(200),
    'a/'.repeat(30_000),
  ),
  fc.string({ unit: 'grapheme', maxLength: 8 }),
);
const topic = rarely(fc.constantFrom('a', 'a/b', 'c'), oddText);
const filter = rarely(fc.constantFrom('a', 'a/+', '#'), oddText);
const qos = rarely(fc.constantFrom(0, 1), fc.constant(2));
const messageId = rarely(fc.integer({ min: 1, max: 4 }), fc.constantFrom(0, 65_535));
const seconds = fc.constantFrom(0, 1, 60, 0xffff_ffff);
const payload = fc.constantFrom('', 'x', 'y'.repeat(300));
const optional = { requiredKeys: [] };
const forwarded = {
  messageExpiryInterval: seconds,
  contentType: oddText,
  responseTopic: topic,
  correlationData: fc.uint8Array({ minLength: 1 }).map((bytes) => Buffer.from(bytes)),
  userProperties: fc.dictionary(oddText, oddText, { minKeys: 1, maxKeys: 2 }),
};
const connect = fc.record({
  cmd: fc.constant('connect'),
  clientId: rarely(fc.constantFrom('one', 'two', 'three'), oddText),
  clean: fc.boolean(),
  keepalive: fc.constantFrom(0, 1, 65_535),
  username: rarely(fc.constant(undefined), some(oddText)),
  will: some(fc.record({ topic, payload, qos, retain: fc.boolean() })),
  properties: fc.record(
    {
      sessionExpiryInterval: seconds,
      receiveMaximum: fc.nat(2),
      maximumPacketSize: fc.constantFrom(1, 100, 1_000_000),
    },
    optional,
  ),
});
const subscription = fc.record({ topic: filter, qos, nl: fc.boolean(), rap: fc.boolean(), rh: fc.nat(2) });
const publish = fc.record({
  cmd: fc.constant('publish'),
  ...{ topic, payload, qos, messageId, retain: fc.boolean(), dup: fc.boolean() },
  properties: rarely(fc.constant({}), fc.record({ ...forwarded, topicAlias: fc.nat(17) }, optional)),
});
const packet = fc.oneof(
  { weight: 8, arbitrary: publish },
  {
    weight: 4,
    arbitrary: fc.record({
      cmd: fc.constant('subscribe'),
      messageId,
      subscriptions: fc.array(subscription, { minLength: 1, maxLength: 3 }),
    }),
  },
  {
    weight: 3,
    arbitrary: fc.record({ cmd: fc.constant('puback'), messageId, reasonCode: fc.constantFrom(0, 0x80) }),
  },
  fc.record({
    cmd: fc.constant('unsubscribe'),
    messageId,
    unsubscriptions: fc.array(filter, { minLength: 1, maxLength: 2 }),
  }),
  fc.record({
    cmd: fc.constantFrom('pingreq', 'disconnect', 'pubrel'),
    messageId,
    reasonCode: fc.constant(0),
  }),
);
/** Bytes to overwrite, by their place in the packet. */
const damage = rarely<[number, number][]>(
  fc.constant([]),
  fc.array(fc.tuple(fc.nat(), fc.nat(255)), { maxLength: 3 }),
);
const step = fc.record({
  client: fc.nat(CLIENTS - 1),
  level: fc.constantFrom(4, 5, 5),
  connect,
  packet,
  damage: fc.tuple(damage, damage),
  splitAt: fc.nat(12),
  /** Without a pause, the next packet arrives before the node has answered. */
  pauseUs: rarely(fc.constantFrom(0, 100, 50_000), fc.constant(3_000_000)),
  next: rarely(fc.constant('go on'), fc.constantFrom('close', 'close', 'noise', 'kill', 'operator')),
  noise: fc.uint8Array({ maxLength: 20 }),
});
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

function encode(
  given: object,
  protocolVersion: number,
  changes: readonly (readonly [number, number])[],
): Buffer {
  let bytes: Buffer;
  try {
    bytes = generate({ ...given, protocolVersion } as Packet, { protocolVersion });
  } catch {
    // The library refuses to write some invalid packets.
    bytes = Buffer.from([0]);
  }
  for (const [place, value] of changes) bytes[place % bytes.length] = value;
  return bytes;
}

function perform(host: HostedCluster, steps: readonly Step[]): void {
  const clients = new Map<number, HostedClient>();
  for (const each of steps) {
    const known = clients.get(each.client);
    const client = known?.isClosed === false ? known : new HostedClient(host, 'rabbit1', each.level);
    clients.set(each.client, client);
    const bytes = Buffer.concat([
      ...(client === known ? [] : [encode(each.connect, client.protocolVersion, each.damage[0])]),
      encode(each.packet, client.protocolVersion, each.damage[1]),
      ...(each.next === 'noise' ? [each.noise] : []),
    ]);
    client.end.received(bytes.subarray(0, each.splitAt));
    client.end.received(bytes.subarray(each.splitAt));
    if (each.next === 'close') {
      client.end.closed();
      clients.delete(each.client);
    } else if (each.next === 'operator') {
      const connection = host.cluster.clientConnections().at(-1)?.number ?? 0;
      host.cluster.take({ kind: 'close', connection, reason: 'by hand' });
    } else if (each.next === 'kill') {
      host.advance(each.pauseUs);
      host.cluster.step({ kill: 'rabbit1', for: '1s' });
      host.advance(40_000_000);
    }
    host.advance(each.pauseUs);
  }
  for (const client of clients.values()) client.end.closed();
}

test('no input of MQTT clients crashes or hangs the cluster', () => {
  const seed = Number(process.env['WATERSHIP_FUZZ_SEED'] ?? 1);
  const numRuns = Number(process.env['WATERSHIP_FUZZ_RUNS'] ?? 30);
  const steps = fc.array(step, { maxLength: 60, size: 'max' });
  const property = fc.property(fc.constantFrom(...CLUSTERS), steps, (text, drawn) => {
    const host = new HostedCluster(text);
    perform(host, drawn);
    host.advance(70_000_000);
    expect(host.cluster.clientConnections()).toEqual([]);
    const bystander = host.open('bystander');
    bystander.subscribe('still/there', 1);
    bystander.send(toPublish('still/there', 'yes'));
    expect(bystander.takeDeliveries()).toEqual(['yes']);
    expect(host.cluster.end().result.by_workload['bystander']).toMatchObject({ published: 1, confirmed: 1 });
  });
  fc.assert(property, { seed, numRuns, endOnFailure: true });
});
