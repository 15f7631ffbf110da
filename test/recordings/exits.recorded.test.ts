// CLI-35. Scripts on pika 1.2.0, Bunny 2.19.0 and amqplib 2.4.6 published persistent messages of 100 bytes to RabbitMQ
// 4.2.5 on the same busy host, and exited without closing their connections. A `paced` script slept for 100 ms before
// each publish. `enqueued` is what the queue had after each run.
import { expect, test } from 'vitest';
import { simulateResult } from '../language/one-run.ts';
import exits from './exits.json' with { type: 'json' };

test.each(exits)(
  'CLI-35: $client exits after $messages messages to a $queue queue, confirms: $confirms',
  ({ client, queue, confirms, paced, messages, enqueued }) => {
    const rate = paced ? 'rate: 10/s,' : '';
    const result = simulateResult(`rabbitmq: "4.2"
nodes: [mq1]
queues: [{ name: jobs, type: ${queue} }]
workloads:
  - name: script
    publish: { routing_key: jobs, client: ${client}, ${rate} messages: ${messages}, confirms: ${confirms}, exit: true }
`);
    const { drained, unconfirmed_lost: lost } = result.messages;
    expect(drained + lost).toBe(messages);
    // pika and Bunny share one model. Whether they lose the tail of a long burst varies from run to run.
    const alike = exits.filter(
      (row) => client !== 'amqplib' && row.client !== 'amqplib' && row.messages === messages,
    );
    const counts = [...enqueued, ...alike.flatMap((row) => row.enqueued)];
    expect(drained).toBeGreaterThanOrEqual(Math.min(...counts));
    expect(drained).toBeLessThanOrEqual(Math.max(...counts));
  },
);
