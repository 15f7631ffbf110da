/**
 * Measures the heap of a served cluster while an application publishes and consumes 500 messages a second.
 * `node --expose-gc served-heap.js MINUTES` prints one line of JSON: the live heap after the first tenth of MINUTES
 * virtual minutes, and at the end.
 */
import process, { argv, stdout } from 'node:process';
import { connect } from 'amqplib';
import { parse } from '../../sim/inputs/load.ts';
import { rehearse } from '../../sim/tools/serve/rehearse.ts';

const EVERY_MS = 10;
const MESSAGES_AT_ONCE = 5;

const [scenario] = parse(`
name: served-heap
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, type: quorum }]
`);

async function measure(minutes: number): Promise<void> {
  const live: number[] = [];
  const body = Buffer.alloc(100);
  await rehearse(
    scenario!,
    async (cluster) => {
      const connection = await connect(cluster.url);
      const channel = await connection.createConfirmChannel();
      await channel.prefetch(100);
      await channel.consume('orders', (message) => channel.ack(message!));
      let published = 0;
      const publishing = setInterval(() => {
        for (let count = 0; count < MESSAGES_AT_ONCE; count += 1)
          channel.sendToQueue('orders', body, { messageId: `order-${(published += 1)}` });
      }, EVERY_MS);
      for (const seconds of [minutes * 6, minutes * 60]) {
        await cluster.at(`${seconds}s`);
        globalThis.gc!();
        live.push(process.memoryUsage().heapUsed);
      }
      clearInterval(publishing);
      await connection.close();
    },
    { time: 'virtual', timeLimit: `${minutes + 1}m` },
  );
  stdout.write(`${JSON.stringify({ earlyBytes: live[0], lateBytes: live[1] })}\n`);
}

await measure(Number(argv[2] ?? 60));
