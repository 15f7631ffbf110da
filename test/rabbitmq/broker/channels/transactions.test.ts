/**
 * Promise: a transaction keeps publishes and acknowledgements until the commit, and drops them at a rollback (BRK-43,
 * PAR-10).
 */
import { describe, expect, test } from 'vitest';
import { BasicMessage } from '../../../../sim/rabbitmq/broker/amqp/basic-message.ts';
import { BasicAck, BasicNack } from '../../../../sim/rabbitmq/broker/amqp/message-methods.ts';
import type { FakeClient, Poke } from '../fake-queue-type.ts';
import { type TestClient, deliveredTo, BrokerWorld } from '../world.ts';

const channel = 1;

function transactional(world: BrokerWorld): TestClient {
  const client = world.connect();
  client.declare('q');
  expect(client.ask({ type: 'tx.select', channel })).toEqual([{ type: 'tx.select-ok', channel }]);
  client.heard.length = 0;
  return client;
}

function poke(world: BrokerWorld, run: (client: FakeClient) => void): void {
  const said: Poke = { type: 'queue_confirm', run };
  world.queues.clients.at(-1)!.port.process.execution.receive(said);
  world.run(10_000);
}

function consumeThree(world: BrokerWorld): TestClient {
  const client = transactional(world);
  client.consume('q', 't');
  poke(world, ({ port }) => {
    const deliveries = [1, 2, 3].map((n) =>
      world.queues.delivery('q', 't', 10 + n, new BasicMessage(1, n, '', 'q', { persistent: true }, 10, n)),
    );
    port.deliver(false, deliveries);
  });
  client.heard.length = 0;
  return client;
}

const settled = (world: BrokerWorld): unknown[] =>
  world.queues.seen.flatMap((seen) => ('ids' in seen ? [[seen.what, seen.ids]] : []));

describe('BRK-43: publishes of a transaction', () => {
  test('the publishes of a transaction reach their queues at the commit, and tx.commit-ok waits for all confirms', () => {
    const world = new BrokerWorld();
    world.queues.confirmAtOnce = false;
    const client = transactional(world);
    client.publish('', 'q');
    client.publish('', 'q');
    world.run(10_000);
    expect(deliveredTo(world)).toEqual([]);
    expect(client.ask({ type: 'tx.commit', channel })).toEqual([]);
    expect(deliveredTo(world)).toEqual([['q'], ['q']]);
    expect(world.records('routed')).toHaveLength(2);
    poke(world, ({ port }) => port.confirmed('q', [1]));
    expect(client.heard).toEqual([]);
    poke(world, ({ port }) => port.confirmed('q', [2]));
    expect(client.heard).toEqual([{ type: 'tx.commit-ok', channel }]);
  });

  test('a rollback drops the publishes of a transaction, and so does the end of the channel', () => {
    const world = new BrokerWorld();
    const client = transactional(world);
    client.publish('', 'q');
    expect(client.ask({ type: 'tx.rollback', channel })).toEqual([{ type: 'tx.rollback-ok', channel }]);
    expect(client.ask({ type: 'tx.commit', channel })).toEqual([{ type: 'tx.commit-ok', channel }]);
    client.publish('', 'q');
    world.run(10_000);
    client.end.close('reset');
    world.run(10_000);
    expect(deliveredTo(world)).toEqual([]);
    expect(world.records('publish_dropped').map(({ message }) => message)).toEqual([1, 2]);
  });

  test('a commit fails if a queue refuses one publish, but the other publishes stay in their queues', () => {
    const world = new BrokerWorld();
    world.queues.confirmAtOnce = false;
    const client = transactional(world);
    client.publish('', 'q');
    client.publish('', 'q');
    client.ask({ type: 'tx.commit', channel });
    poke(world, ({ port }) => port.rejected('q', [1]));
    expect(client.heard).toEqual([]);
    poke(world, ({ port }) => port.confirmed('q', [2]));
    const text = 'PRECONDITION_FAILED - partial tx completion';
    expect(client.heard).toEqual([
      { type: 'channel.close', channel, code: 406, text, during: 'tx.commit', because: expect.any(Number) },
    ]);
    expect(deliveredTo(world)).toEqual([['q'], ['q']]);
  });

  test('a publish of a transaction is routed at once, and returned at the commit if its queue is gone', () => {
    const world = new BrokerWorld();
    const client = transactional(world);
    client.publish('', 'q', true);
    client.publish('amq.direct', 'bound-later', true);
    // The default exchange leads to the name, whether or not it has a queue yet (BRK-66).
    client.publish('', 'later', true);
    world.run(10_000);
    client.declare('later');
    const binding = { queue: 'later', exchange: 'amq.direct', routingKey: 'bound-later', arguments: {} };
    client.ask({ type: 'queue.bind', channel, ...binding });
    client.ask({ type: 'queue.delete', channel, queue: 'q', ifUnused: false, ifEmpty: false });
    expect(client.ask({ type: 'tx.commit', channel })).toMatchObject([
      { type: 'basic.return', message: { routingKey: 'q' } },
      { type: 'basic.return', message: { routingKey: 'bound-later' } },
      { type: 'tx.commit-ok' },
    ]);
  });

  test('a commit is not answered while the node is about to pause (PAR-10)', () => {
    const world = new BrokerWorld();
    world.queues.confirmAtOnce = false;
    const client = transactional(world);
    client.publish('', 'q');
    client.ask({ type: 'tx.commit', channel });
    world.mayConfirm = false;
    poke(world, ({ port }) => port.confirmed('q', [1]));
    expect(client.heard).toEqual([]);
    world.mayConfirm = true;
    poke(world, () => {});
    expect(client.heard).toEqual([{ type: 'tx.commit-ok', channel }]);
  });
});

describe('BRK-43: deliveries in a transaction', () => {
  test('the acknowledgements of a transaction reach the queue at the commit, in their order', () => {
    const world = new BrokerWorld();
    const client = consumeThree(world);
    client.ask(new BasicAck(1, 2, true));
    client.ask(new BasicNack(1, 3, false, true));
    expect(settled(world)).toEqual([]);
    client.ask({ type: 'tx.commit', channel });
    expect(settled(world)).toEqual([
      ['complete', [11, 12]],
      ['release', [13]],
    ]);
  });

  test('a rollback takes back acknowledgements, and the deliveries can be settled again', () => {
    const world = new BrokerWorld();
    const client = consumeThree(world);
    client.ask(new BasicAck(1, 1, false));
    client.ask(new BasicAck(1, 3, false));
    client.ask({ type: 'tx.rollback', channel });
    client.ask(new BasicAck(1, 3, true));
    client.ask({ type: 'tx.commit', channel });
    expect(settled(world)).toEqual([['complete', [11, 12, 13]]]);
  });
});

describe('BRK-43: a channel', () => {
  test('a client that does not wait for tx.commit-ok loses its connection', () => {
    for (const impatient of ['publish', 'ask'] as const) {
      const world = new BrokerWorld();
      world.queues.confirmAtOnce = false;
      const client = transactional(world);
      client.publish('', 'q');
      client.ask({ type: 'tx.commit', channel });
      if (impatient === 'publish') client.publish('', 'q');
      else client.say({ type: 'tx.select', channel });
      world.run(10_000);
      const text = "CHANNEL_ERROR - unexpected command while processing 'tx.commit'";
      const during = impatient === 'publish' ? 'basic.publish' : 'tx.select';
      expect(client.heard).toEqual([
        { type: 'connection.close', code: 504, text, during, because: expect.any(Number) },
      ]);
    }
  });

  test('a channel has either transactions or confirms, and a commit needs tx.select', () => {
    const refusal = (
      ...methods: ('tx.select' | 'tx.commit' | 'tx.rollback' | 'confirm.select')[]
    ): unknown => {
      const client = new BrokerWorld().connect();
      return methods.flatMap((type) => client.ask({ type, channel })).at(-1);
    };
    const code = 406;
    expect(refusal('tx.commit')).toMatchObject({
      code,
      text: 'PRECONDITION_FAILED - channel is not transactional',
    });
    expect(refusal('tx.rollback')).toMatchObject({ code });
    expect(refusal('confirm.select', 'tx.select')).toMatchObject({
      code,
      text: 'PRECONDITION_FAILED - cannot switch from confirm to tx mode',
    });
    expect(refusal('tx.select', 'confirm.select')).toMatchObject({
      code,
      text: 'PRECONDITION_FAILED - cannot switch from tx to confirm mode',
    });
    expect(refusal('tx.select', 'tx.select')).toEqual({ type: 'tx.select-ok', channel });
  });
});
