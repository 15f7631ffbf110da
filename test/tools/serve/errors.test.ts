/**
 * Promise: wrong data from a client end its channel or connection with RabbitMQ's own code and text, and affect no
 * other client. The texts are those of a real 3.10.8.
 */
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { connect as dial, type Socket } from 'node:net';
import { connect } from 'amqplib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import type { WireMethod } from '../../../sim/tools/serve/protocol/methods.ts';
import { readMethod } from '../../../sim/tools/serve/protocol/methods.ts';
import {
  type Frame,
  FrameReader,
  encodeFrame,
  FrameType,
  encodeMethodFrame,
  PROTOCOL_HEADER,
} from '../../../sim/tools/serve/protocol/frames.ts';
import { ServedCluster } from '../../../sim/tools/serve/served-cluster.ts';

let served: ServedCluster;
beforeAll(async () => {
  const [scenario] = parse(
    'name: one\nnodes: [rabbit1]\nusers: [{ name: mover, password: mover, tags: [impersonator] }]\npermissions: [{ user: mover, configure: ".*", write: ".*", read: ".*" }]\n',
  );
  const options = { version: '0', speed: 1, forReport: false, host: null, port: 0, recording: null };
  served = await ServedCluster.open(scenario!, options);
});
afterAll(async () => {
  await served.end();
  rmSync(served.recording);
});

const FRAME_MAX = 131_072;
const login = (password: string): Buffer =>
  Buffer.concat([
    PROTOCOL_HEADER,
    encodeMethodFrame(0, 'connection.start-ok', {
      clientProperties: { capabilities: { authentication_failure_close: true } },
      mechanism: 'PLAIN',
      response: `\0guest\0${password}`,
    }),
  ]);
const handshake = Buffer.concat([
  login('guest'),
  encodeMethodFrame(0, 'connection.tune-ok', { channelMax: 2_047, frameMax: FRAME_MAX }),
  encodeMethodFrame(0, 'connection.open', { virtualHost: '/' }),
  encodeMethodFrame(1, 'channel.open', {}),
]);
const publish = encodeMethodFrame(1, 'basic.publish', { routingKey: 'nowhere' });
/** The header of an empty message with this expiration. */
const contentHeader = ({ expiration }: { readonly expiration: string }): Buffer =>
  encodeFrame(FrameType.header, 1, (writer) => {
    writer.short(60);
    writer.short(0);
    writer.longlong(0);
    writer.short(0x0100);
    writer.shortstr(expiration);
  });
const raw = (type: number, channel: number, payload: Buffer): Buffer =>
  encodeFrame(type, channel, (writer) => writer.raw(payload));

/** The method with which the server closes the connection or the channel. */
async function awaitRefusal(bytes: Buffer): Promise<WireMethod & { readonly replyText: string }> {
  const socket: Socket = dial(served.ports.ports[0]!.port, served.ports.host);
  socket.write(bytes);
  const reader = new FrameReader(FRAME_MAX);
  // The reader expects a protocol header first, but the server sends none.
  reader.push(PROTOCOL_HEADER);
  try {
    for (;;) {
      const [chunk] = (await once(socket, 'data')) as [Buffer];
      const methods = reader.push(chunk).filter(({ type }: Frame) => type === FrameType.method);
      for (const { payload } of methods) {
        const method = readMethod(payload);
        if (method.type === 'connection.close' || method.type === 'channel.close') return method;
      }
    }
  } finally {
    socket.destroy();
  }
}

test.each([
  ['a wrong password', login('secret'), 403, 'ACCESS_REFUSED - Login was refused'],
  ['a frame that is too large', raw(1, 1, Buffer.alloc(200_000)), 501, '{frame_too_large,200000,131064}'],
  [
    'an unknown type of frame',
    raw(7, 1, Buffer.from('abc')),
    501,
    'type 7, all octets = <<"abc">>: unknown_frame',
  ],
  ['a heartbeat on a channel', raw(8, 1, Buffer.alloc(0)), 505, 'type 8, all octets = <<>>'],
  ['a body without a publish', raw(3, 1, Buffer.from('abc')), 505, 'expected method frame'],
  ['a method amid content', Buffer.concat([publish, publish]), 505, 'expected content header for class 60'],
  ['half a method', raw(1, 1, Buffer.from([0, 50, 0, 10, 0])), 501, 'cannot decode <<0>>'],
  ['a channel that is not open', encodeMethodFrame(9, 'tx.select', {}), 504, "expected 'channel.open'"],
  ['a size of prefetch', encodeMethodFrame(1, 'basic.qos', { prefetchSize: 5 }), 540, 'prefetch_size!=0 (5)'],
  [
    'an unknown delivery',
    encodeMethodFrame(1, 'basic.ack', { deliveryTag: 7 }),
    406,
    'unknown delivery tag 7',
  ],
  [
    'an expiration that is a date',
    Buffer.concat([publish, contentHeader({ expiration: '1766420000000' })]),
    406,
    "invalid expiration '1766420000000': {value_too_large,1766420000000}",
  ],
  ['a commit of nothing', encodeMethodFrame(1, 'tx.commit', {}), 406, 'channel is not transactional'],
])(
  'the cluster refuses wrong data with the code and text of RabbitMQ: %s',
  async (_, bytes, replyCode, words) => {
    const isLogin = bytes.subarray(0, 4).toString() === 'AMQP';
    const refusal = await awaitRefusal(isLogin ? bytes : Buffer.concat([handshake, bytes]));
    expect(refusal).toMatchObject({ replyCode });
    expect(refusal.replyText).toContain(words);
  },
);

test.each([
  ['0-9, as Perl does', [1, 1, 0, 9]],
  ['0-8', [1, 1, 8, 0]],
])('a client may begin with the protocol header of AMQP %s', async (_, version) => {
  const socket = dial(served.ports.ports[0]!.port, served.ports.host);
  socket.write(Buffer.from([...Buffer.from('AMQP'), ...version]));
  const [answer] = (await once(socket, 'data')) as [Buffer];
  socket.destroy();
  expect(answer[0]).toBe(FrameType.method);
});

test('line breaks are removed from the names of queues and exchanges', async () => {
  const connection = await connect(served.urls[0]!);
  const channel = await connection.createChannel();
  expect(await channel.assertQueue('letters\r\n')).toMatchObject({ queue: 'letters' });
  await channel.assertExchange('post\n', 'fanout');
  await channel.bindQueue('letters\n', 'post\n', '');
  await expect(channel.checkExchange('post')).resolves.toBeDefined();
  await connection.close();
});

test('only a user with the tag "impersonator" may publish with another user_id', async () => {
  const publishAs = async (user: string): Promise<string> => {
    const connection = await connect(served.urls[0]!.replace(/\/\/(?:[^@/]*@)?/, `//${user}:${user}@`));
    const channel = await connection.createConfirmChannel();
    const closed = once(channel, 'error');
    channel.publish('', 'nowhere', Buffer.from('x'), { userId: 'somebody' });
    const answer = await channel.waitForConfirms().then(
      () => 'confirmed',
      async () => String((await closed)[0]),
    );
    await connection.close();
    return answer;
  };
  expect(await publishAs('mover')).toBe('confirmed');
  expect(await publishAs('guest')).toContain("user_id property set to 'somebody'");
});

test('another client can publish while a client sends nonsense', async () => {
  const connection = await connect(served.urls[0]!);
  const channel = await connection.createConfirmChannel();
  const { queue } = await channel.assertQueue('');
  await awaitRefusal(Buffer.concat([handshake, Buffer.alloc(10_000, 0x5a)]));
  channel.sendToQueue(queue, Buffer.from('still here'));
  await channel.waitForConfirms();
  expect(await channel.checkQueue(queue)).toMatchObject({ messageCount: 1 });
  await connection.close();
});
