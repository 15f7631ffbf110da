/**
 * Promise: when a node dies, its queues leave the metadata as described by CLU-17. When it returns, they are
 * recovered as described by CLU-15.
 */
import { describe, expect, test } from 'vitest';
import {
  toBindingKey,
  rabbitRoute,
  rabbitSemiDurableRoute,
} from '../../../../sim/rabbitmq/broker/routing/binding.ts';
import { purgeDeadQueues } from '../../../../sim/rabbitmq/broker/declarations/dead-queues.ts';
import { rabbitDurableExchange, rabbitExchange } from '../../../../sim/rabbitmq/broker/routing/exchange.ts';
import { rabbitDurableQueue, rabbitQueue } from '../../../../sim/rabbitmq/broker/queue-record.ts';
import { recoverTopology } from '../../../../sim/rabbitmq/broker/declarations/recovery.ts';
import { Pid } from '../../../../sim/world/erlang/message.ts';
import { BrokerWorld } from '../world.ts';

/** Moves a queue's process to another node, which the test will stop. */
function moveTo(world: BrokerWorld, queue: string, node: string, mirrored = false): void {
  const pid = new Pid(node, 1, world.caller());
  const record = world.database.read(rabbitQueue, queue)!;
  const policy = mirrored ? { name: 'ha', definition: { 'ha-mode': 'all' } } : null;
  world.database.put(rabbitQueue, queue, { ...record, pid, policy });
  const durable = world.database.read(rabbitDurableQueue, queue);
  if (durable !== undefined) world.database.put(rabbitDurableQueue, queue, { ...durable, pid, policy });
}

function purge(world: BrokerWorld, node: string): void {
  let done = false;
  purgeDeadQueues(world.context, world.caller(), node, () => (done = true));
  world.run(100_000);
  expect(done).toBe(true);
}

describe('a node that is down (CLU-17)', () => {
  test('a dead node leaves durable queues absent (BRK-14), transient queues deleted (BRK-15) and mirrored queues unchanged', () => {
    const world = new BrokerWorld();
    const client = world.connect();
    for (const queue of ['durable', 'ha']) client.declare(queue, { durable: true });
    client.declare('transient');
    client.declare('elsewhere');
    client.bind('durable', 'amq.direct', 'k');
    client.bind('transient', 'amq.direct', 'k');
    for (const queue of ['durable', 'transient']) moveTo(world, queue, 'rabbit2');
    moveTo(world, 'ha', 'rabbit2', true);
    world.database.down.add('rabbit2');
    purge(world, 'rabbit2');
    const live = [...world.database.entries(rabbitQueue)].map(([name]) => name);
    expect(live).toEqual(['ha', 'elsewhere']);
    expect(world.database.read(rabbitDurableQueue, 'durable')).toBeDefined();
    expect([...world.database.entries(rabbitRoute)]).toEqual([]);
    expect([...world.database.entries(rabbitSemiDurableRoute)]).toHaveLength(1);
    expect(world.records('queue_down')).toMatchObject([{ queue: 'durable', node: 'rabbit2' }]);
    expect(world.records('queue_deleted')).toMatchObject([{ queue: 'transient', node: 'rabbit2' }]);
    expect(client.declare('transient')).toMatchObject([{ type: 'queue.declare-ok' }]);
  });

  test('the queues of a dead node are purged ten at a time', () => {
    const world = new BrokerWorld();
    const client = world.connect();
    for (let i = 0; i < 25; i += 1) {
      client.declare(`q${i}`);
      moveTo(world, `q${i}`, 'rabbit2');
    }
    world.database.down.add('rabbit2');
    const { commits } = world.database;
    purge(world, 'rabbit2');
    expect(world.database.commits - commits).toBe(3);
    expect([...world.database.entries(rabbitQueue)]).toEqual([]);
  });

  test('the purge of a dead node also deletes a queue that was declared anew meanwhile (BRK-57)', () => {
    const world = new BrokerWorld();
    const client = world.connect();
    for (let i = 0; i < 11; i += 1) client.declare(`q${i}`);
    const anew = world.database.read(rabbitQueue, 'q10')!;
    for (let i = 0; i < 11; i += 1) moveTo(world, `q${i}`, 'rabbit2');
    world.database.down.add('rabbit2');
    let done = false;
    purgeDeadQueues(world.context, world.caller(), 'rabbit2', () => (done = true));
    // Another surviving node has already deleted the last queue, and the queue's client has declared it again.
    world.database.put(rabbitQueue, 'q10', anew);
    world.run(100_000);
    expect(done).toBe(true);
    expect([...world.database.entries(rabbitQueue)]).toEqual([]);
    expect(anew.pid!.process.alive).toBe(true);
    expect(world.records('queue_deleted').at(-1)).toMatchObject({ queue: 'q10', node: 'rabbit1' });
  });

  test('the purge of a node keeps queues whose process is alive', () => {
    const world = new BrokerWorld();
    world.connect().declare('q');
    purge(world, 'rabbit1');
    expect(world.database.read(rabbitQueue, 'q')).toBeDefined();
  });
});

describe('a node that boots (CLU-15)', () => {
  test('a node that boots recovers its own durable queues, exchanges and bindings, and erases the rest', () => {
    const world = new BrokerWorld();
    const client = world.connect();
    client.declareExchange('x', 'fanout', { durable: true });
    client.declare('here', { durable: true });
    client.declare('there', { durable: true });
    client.declare('transient');
    for (const queue of ['here', 'there', 'transient']) client.bind(queue, 'x', '');
    moveTo(world, 'there', 'rabbit2');
    world.database.forgetRam([rabbitQueue, rabbitExchange, rabbitRoute, rabbitSemiDurableRoute]);
    let done = false;
    recoverTopology(world.context, world.caller(), () => (done = true));
    world.run(100_000);
    expect(done).toBe(true);
    expect(world.queues.erased).toEqual([['here']]);
    expect([...world.database.entries(rabbitQueue)].map(([name]) => name)).toEqual(['here']);
    expect(world.database.read(rabbitExchange, 'x')).toBeDefined();
    const here = {
      source: 'x',
      destinationKind: 'queue',
      destination: 'here',
      routingKey: '',
      arguments: {},
    } as const;
    expect([...world.database.entries(rabbitRoute)].map(([key]) => key)).toEqual([toBindingKey(here)]);
    expect([...world.database.entries(rabbitSemiDurableRoute)]).toHaveLength(2);
  });

  test('a node that boots for the first time creates the default exchanges', () => {
    const world = new BrokerWorld();
    for (const name of ['', 'amq.direct', 'amq.fanout', 'amq.topic']) {
      world.database.put(rabbitExchange, name, undefined);
      world.database.put(rabbitDurableExchange, name, undefined);
    }
    recoverTopology(world.context, world.caller(), () => {});
    world.run(100_000);
    expect([...world.database.entries(rabbitExchange)].map(([name]) => name).toSorted()).toEqual([
      '',
      'amq.direct',
      'amq.fanout',
      'amq.headers',
      'amq.match',
      'amq.topic',
    ]);
  });

  test('a node that boots purges the queues of its own earlier incarnation', () => {
    const world = new BrokerWorld();
    world.connect().declare('q');
    const record = world.database.read(rabbitQueue, 'q')!;
    world.database.put(rabbitQueue, 'q', { ...record, pid: new Pid('rabbit1', 0, world.caller()) });
    recoverTopology(world.context, world.caller(), () => {});
    world.run(100_000);
    expect(world.database.read(rabbitQueue, 'q')).toBeUndefined();
  });
});
