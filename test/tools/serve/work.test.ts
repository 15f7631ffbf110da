/** Promise: the jobs of a real client add up as it saw them, with an acknowledgement as a success. */
import { connect, type ConsumeMessage } from 'amqplib';
import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { rehearse } from '../../../sim/tools/serve/rehearse.ts';
import { nameHeadline } from '../../../sim/output/words/headline-kinds.ts';

const MESSAGES = 20;

const [scenario] = parse(
  `
name: shop
nodes: [rabbit1]
queues:
  - { name: orders, arguments: { x-dead-letter-exchange: '', x-dead-letter-routing-key: parked } }
  - { name: parked }
  - { name: emails }
`,
  { realClients: true },
);

type Reply = 'ack' | 'reject' | 'requeue';

/** Publishes to a queue and consumes it over loopback. Without `reply`, deliveries are acknowledged automatically. */
async function work(queue: string, reply?: (number: number, message: ConsumeMessage) => Reply) {
  const { result } = await rehearse(scenario!, async ({ url }) => {
    const connection = await connect(url, { clientProperties: { connection_name: 'app' } });
    const channel = await connection.createConfirmChannel();
    for (let number = 0; number < MESSAGES; number += 1)
      channel.sendToQueue(queue, Buffer.from(String(number)));
    await channel.waitForConfirms();
    await new Promise<void>((resolve) => {
      let open = MESSAGES;
      const handle = (message: ConsumeMessage | null): void => {
        if (message === null) return;
        const action = reply?.(Number(message.content.toString()), message);
        if (action === 'ack') channel.ack(message);
        else if (action !== undefined) channel.reject(message, action === 'requeue');
        if (action !== 'requeue' && (open -= 1) === 0) resolve();
      };
      void channel.consume(queue, handle, { noAck: reply === undefined });
    });
    // The reply shows that the broker has read everything before it.
    await channel.checkQueue(queue);
    await connection.close();
  });
  return result;
}

test('a redelivery that ends in one manual acknowledgement is processed once', async () => {
  const result = await work('orders', (number, { fields }) =>
    number < 5 && !fields.redelivered ? 'requeue' : 'ack',
  );
  expect(result.work).toMatchObject({ total: MESSAGES, processed_once: MESSAGES, acknowledged_early: 0 });
  expect(result.messages.redelivered).toBe(5);
  expect(result.answer.gravity).toBe('good');
});

test('an automatic acknowledgement is a success, and an early one', async () => {
  const result = await work('orders');
  expect(result.work).toMatchObject({
    total: MESSAGES,
    processed_once: MESSAGES,
    acknowledged_early: MESSAGES,
  });
});

test.each([
  ['orders', { parked: 3, gone: 0 }, { reason: 'set_aside', queue: 'parked' }, 'parked'],
  ['emails', { parked: 0, gone: 3 }, { reason: 'rejected', queue: 'emails' }, 'dropped'],
])('messages that the consumer of %s rejects are not processed', async (queue, counts, group, kind) => {
  const result = await work(queue, (number) => (number < 3 ? 'reject' : 'ack'));
  expect(result.work).toMatchObject({
    total: MESSAGES,
    processed_once: MESSAGES - 3,
    ...counts,
    groups: [group],
  });
  expect(nameHeadline(result.headline)).toBe(kind);
});
