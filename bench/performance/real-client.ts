/**
 * Measures a broker with a real client. `AMQP_URL=... node real-client.js` prints one line of JSON: the median time for
 * a single confirm, and the confirmed and the consumed messages a second with 200 messages on the way.
 */
import process, { stdout } from 'node:process';
import { connect } from 'amqplib';

export interface RealClient {
  readonly confirmMs: number;
  readonly confirmedPerSecond: number;
  readonly consumedPerSecond: number;
}

const SINGLE_MESSAGES = 200;
const AT_ONCE = 200;
const WARM_UP_MS = 2_000;
const DURATION_MS = 1_500;

const connection = await connect(process.env['AMQP_URL']!);
const channel = await connection.createConfirmChannel();
const { queue } = await channel.assertQueue('real-client', { durable: true });
await channel.purgeQueue(queue);
const body = Buffer.alloc(100);
const publish = (): Promise<void> =>
  new Promise((resolve) => void channel.sendToQueue(queue, body, {}, () => resolve()));

/** Publishes for some time with 200 messages on the way, and returns the confirmed messages a second. */
async function publishFor(durationMs: number): Promise<number> {
  const fromMs = performance.now();
  let confirmed = 0;
  const publishers = Array.from({ length: AT_ONCE }, async () => {
    for (; performance.now() - fromMs < durationMs; confirmed += 1) await publish();
  });
  await Promise.all(publishers);
  return (confirmed / (performance.now() - fromMs)) * 1_000;
}

// Both sides compile their code first.
await publishFor(WARM_UP_MS);
const latencies: number[] = [];
for (let count = 0; count < SINGLE_MESSAGES; count += 1) {
  const fromMs = performance.now();
  await publish();
  latencies.push(performance.now() - fromMs);
}
const confirmedPerSecond = await publishFor(DURATION_MS);

const { messageCount } = await channel.checkQueue(queue);
await channel.prefetch(AT_ONCE);
const consumingFromMs = performance.now();
let consumed = 0;
await new Promise<void>((resolve) => {
  void channel.consume(queue, (message) => {
    if (message === null) return;
    channel.ack(message);
    consumed += 1;
    if (consumed === messageCount) resolve();
  });
});
const consumingMs = performance.now() - consumingFromMs;
await channel.deleteQueue(queue);
await connection.close();

const measured: RealClient = {
  confirmMs: latencies.toSorted((a, b) => a - b)[SINGLE_MESSAGES / 2]!,
  confirmedPerSecond,
  consumedPerSecond: (consumed / consumingMs) * 1_000,
};
stdout.write(`${JSON.stringify(measured)}\n`);
