// The answer of a served cluster names the habit of a client that costs messages, in the words of its library.
import { type Channel, connect } from 'amqplib';
import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { rehearse } from '../../../sim/tools/serve/rehearse.ts';
import type { ScenarioRun } from '../../../sim/output/scenario-run.ts';

const FAILURE = `
name: cluster
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, declare_on: rabbit1 }]
chaos:
  - { after: { event: connection_opened, workload: shop, plus: 4s }, kill: node of shop }
  - { after: { event: node_killed, plus: 1s }, start: node of shop }
`;

/** The answer after a restart of the client's node. The client does its `work` before. */
async function answerAfter(
  work: (channel: Channel) => Promise<unknown>,
): Promise<ScenarioRun['result']['answer']> {
  const [scenario] = parse(FAILURE, { realClients: true });
  const { result } = await rehearse(
    scenario!,
    async (cluster) => {
      const connection = await connect(cluster.url, { clientProperties: { connection_name: 'shop' } });
      connection.on('error', () => {});
      await work(await connection.createChannel());
      await cluster.at('30s');
      expect(cluster.observe().nodes['rabbit1']?.state).toBe('running');
    },
    { time: 'virtual' },
  );
  return result.answer;
}

test('a shop that publishes transient messages without confirms is advised to change both', async () => {
  const { why, do_this: advice } = await answerAfter((channel) => {
    channel.sendToQueue('orders', Buffer.from('a book'));
    return channel.checkQueue('orders');
  });
  expect(why).toMatch(/^rabbit1 was killed\. Transient messages/);
  expect(advice?.sentence).toMatchInlineSnapshot(
    `"Change client "shop" to publish persistent messages ({ persistent: true }), wait for confirms (createConfirmChannel() and waitForConfirms()) and republish unconfirmed messages."`,
  );
});

test('a shop that acknowledges automatically is warned about messages in progress', async () => {
  const {
    label,
    why,
    do_this: advice,
  } = await answerAfter(async (channel) => {
    const got = new Promise((resolve) => void channel.consume('orders', resolve, { noAck: true }));
    channel.sendToQueue('orders', Buffer.from('a book'), { persistent: true });
    await got;
  });
  expect(label).toBe('Nothing lost');
  expect(why).toMatchInlineSnapshot(
    `"rabbit1 was killed. Consumer "shop" uses automatic acknowledgements, so the broker forgets each message as soon as it is sent. Any messages still being processed when the connection closed may be lost."`,
  );
  expect(advice?.sentence).toContain('(consume without noAck, and ack)');
});
