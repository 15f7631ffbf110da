// A publisher and a consumer that survive failovers, with amqplib.
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'amqplib';

const URLS = process.env.AMQP_URLS.split(',');
const TIMEOUT_MS = 10_000;
const BUFFER_MAX = 10_000;
const buffer = [];

/** Returns false if the buffer is full, so that the caller can fail its own request. */
function submit(order) {
  if (buffer.length >= BUFFER_MAX) return false;
  buffer.push(order);
  return true;
}

async function publish(connection, fail) {
  const channel = await addTimeout(connection.createConfirmChannel());
  channel.on('error', fail);
  let isReturned = false;
  channel.on('return', () => (isReturned = true));
  for (;;) {
    const batch = buffer.slice(0, 100);
    for (const order of batch)
      channel.sendToQueue('orders', Buffer.from(order), {
        messageId: order,
        persistent: true,
        mandatory: true,
      });
    await addTimeout(channel.waitForConfirms());
    if (isReturned) throw new Error('no queue took the message');
    // Only confirmed messages leave the buffer. The next connection republishes the others.
    buffer.splice(0, batch.length);
    if (buffer.length === 0) await sleep(50);
  }
}

async function consume(connection, fail) {
  const channel = await connection.createChannel();
  channel.on('error', fail);
  await channel.assertQueue('orders', { arguments: { 'x-queue-type': 'quorum' } });
  await channel.prefetch(10);
  await channel.consume('orders', (message) => {
    if (message === null) return fail(new Error('the broker cancelled the consumer'));
    console.log(`processed ${message.content}`);
    try {
      channel.ack(message);
    } catch (error) {
      fail(error);
    }
  });
}

/** After any failure, starts the work again on the next node. */
async function stayConnected(name, work) {
  for (let attempt = 0; ; attempt += 1) {
    let connection;
    try {
      const url = new URL(URLS[attempt % URLS.length]);
      url.searchParams.set('heartbeat', '10');
      connection = await connect(url.href, {
        timeout: TIMEOUT_MS,
        clientProperties: { connection_name: name },
      });
      await new Promise((_, fail) => {
        connection.on('error', fail).on('close', fail);
        work(connection, fail).catch(fail);
      });
    } catch (error) {
      console.error(`${name}: ${String(error)}`);
    }
    // An unreachable node never answers, so do not wait for it.
    connection?.close().catch(() => {});
    await sleep(1_000);
  }
}

function addTimeout(promise) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('no answer in time')), TIMEOUT_MS);
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

void stayConnected('shop', publish);
void stayConnected('warehouse', (connection, fail) => addTimeout(consume(connection, fail)));

let orders = 0;
setInterval(() => {
  orders += 1;
  if (!submit(`order-${orders}`)) console.error('the buffer is full');
}, 100);
