/** Promise: a message leaves the cluster with the same content as it came, on any way through the broker. */
import { once } from 'node:events';
import { connect, type GetMessage } from 'amqplib';
import { expect, test } from 'vitest';
import { ClientContent, readContentHeader } from '../../../sim/tools/serve/protocol/content.ts';
import { FieldWriter } from '../../../sim/tools/serve/protocol/fields.ts';
import { serve } from './live-cluster.ts';

/** A header for each type of the protocol. The name of a header is the letter of its type. */
const headerTypes = Buffer.from(
  [
    '0153530000000161', // S, text
    '01747401', // t, boolean
    '016262ff', // b, signed 8 bits
    '014242ff', // B, unsigned 8 bits
    '017373fffe', // s, signed 16 bits
    '017575fffe', // u, unsigned 16 bits
    '014949fffffffe', // I, signed 32 bits
    '016969fffffffe', // i, unsigned 32 bits
    '016c6cfffffffffffffffe', // l, 64 bits, larger than the exact integers of JavaScript
    '0166663dcccccd', // f, 32-bit float
    '0164643fb999999999999a', // d, 64-bit float
    '0144440200000001', // D, decimal
    '0154540000000065920080', // T, timestamp
    '0178780000000200ff', // x, bytes that are no text
    '015656', // V, no value
    '01464600000003016156', // F, table
    '0141410000000156', // A, list
  ].join(''),
  'hex',
);

function headerFrame(headers: Buffer): Buffer {
  const writer = new FieldWriter();
  writer.short(60);
  writer.short(0);
  writer.longlong(2);
  writer.short(0x20_00);
  writer.nested(() => writer.raw(headers));
  return writer.take();
}

test('headers of a message keep their types, also beside a header that the broker adds', () => {
  const header = readContentHeader(headerFrame(headerTypes));
  const content = new ClientContent(header, Buffer.from('hi'));
  const writer = new FieldWriter();
  content.write(writer, header.broker, 0);
  expect(writer.take()).toEqual(header.properties);
  content.write(writer, { ...header.broker, headers: { ...header.broker.headers, 'x-new': 'n' } }, 0);
  const written = writer.take();
  expect(written.includes(headerTypes)).toBe(true);
  expect(written.includes('x-new')).toBe(true);
});

test('the body and properties of a message survive replicas and dead-lettering', async () => {
  const { urls } = await serve();
  const connection = await connect(urls[0]!);
  const channel = await connection.createConfirmChannel();
  const quorum = { 'x-queue-type': 'quorum' };
  await channel.assertQueue('letters', { arguments: quorum });
  await channel.assertQueue('orders', {
    arguments: { ...quorum, 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'letters' },
  });
  const body = Buffer.from(Array.from({ length: 200_000 }, (_, at) => at % 251));
  const properties = {
    contentType: 'application/pdf',
    appId: 'shop',
    timestamp: 1_700_000_000,
    type: 'order',
  };
  channel.sendToQueue('orders', body, { ...properties, headers: { kind: 'invoice' } });
  await channel.waitForConfirms();
  const first = await channel.get('orders');
  expect(first).not.toBe(false);
  channel.nack(first as GetMessage, false, false);
  let letter: GetMessage | false = false;
  while (letter === false) letter = await channel.get('letters', { noAck: true });
  expect(letter.content.equals(body)).toBe(true);
  expect(letter.properties).toMatchObject(properties);
  expect(letter.properties.headers).toMatchObject({ kind: 'invoice', 'x-first-death-reason': 'rejected' });
  await connection.close();
});

test('the error for a changed queue argument names the type that the client wrote', async () => {
  const { urls } = await serve();
  const connection = await connect(urls[0]!);
  const channel = await connection.createChannel();
  await channel.assertQueue('tasks');
  const closed = once(channel, 'error');
  // amqplib writes a small number as a byte.
  await expect(channel.assertQueue('tasks', { maxPriority: 5 })).rejects.toThrow('inequivalent');
  const [error] = await closed;
  expect(String(error)).toContain("received the value '5' of type 'byte' but current is none");
  await connection.close();
});

test.each([
  ['3.10', 0],
  ['3.12', undefined],
])('QQ-22: in %s basic.get of a quorum queue counts the first delivery as %s', async (version, count) => {
  const { urls } = await serve('', 1, `name: one\nrabbitmq: "${version}"\nnodes: [rabbit1]\n`);
  const connection = await connect(urls[0]!);
  const channel = await connection.createConfirmChannel();
  await channel.assertQueue('tasks', { arguments: { 'x-queue-type': 'quorum' } });
  channel.sendToQueue('tasks', Buffer.from('x'));
  await channel.waitForConfirms();
  const message = await channel.get('tasks');
  expect(message).toMatchObject({ fields: { redelivered: false } });
  expect((message as GetMessage).properties.headers?.['x-delivery-count']).toBe(count);
  await connection.close();
});

test('an octet that makes the buffer grow is written', () => {
  const writer = new FieldWriter();
  const expected = Buffer.alloc(20_000, 0xce);
  for (const value of expected) writer.octet(value);
  expect(writer.take().equals(expected)).toBe(true);
});
