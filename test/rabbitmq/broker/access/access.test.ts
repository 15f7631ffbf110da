/**
 * Promise: users may do what their permissions allow. A refusal uses RabbitMQ's words and costs other users nothing.
 */
import { describe, expect, test } from 'vitest';
import { AccessControl } from '../../../../sim/rabbitmq/broker/access/virtual-hosts.ts';
import { deliveredTo, BrokerWorld, type TestClient } from '../world.ts';

const ROUNDTRIP_US = 10_000;

const vhost = '/';
const clerk = {
  user: 'clerk',
  vhost,
  configure: '^clerk',
  write: '^(clerk|orders$)',
  read: '^(clerk|amq\\.)',
};

function setUp(): { world: BrokerWorld; admin: TestClient; connect: () => TestClient } {
  const world = new BrokerWorld({
    users: [
      { name: 'clerk', tags: [] },
      { name: 'idle', tags: [] },
      { name: 'stranger', tags: [] },
    ],
    permissions: [clerk, { user: 'idle', vhost, configure: '', write: '', read: '' }],
  });
  const admin = world.connect();
  admin.declareExchange('orders', 'fanout');
  admin.declare('secret');
  return { world, admin, connect: () => world.connect({ user: 'clerk' }) };
}

describe('a user with permissions', () => {
  test('a user can declare, bind, publish and consume within the permissions', () => {
    const { world, connect } = setUp();
    const client = connect();
    expect(client.declare('clerk.in')).toMatchObject([{ type: 'queue.declare-ok' }]);
    expect(client.bind('clerk.in', 'amq.topic', '#')).toMatchObject([{ type: 'queue.bind-ok' }]);
    client.bind('clerk.in', 'orders', '');
    expect(client.heard.at(-1)).toMatchObject({ type: 'channel.close', code: 403 });
    const other = connect();
    other.publish('orders', '');
    world.run(ROUNDTRIP_US);
    expect(other.heard).toEqual([]);
    expect(other.consume('clerk.in', 'c')).toMatchObject([{ type: 'basic.consume-ok' }]);
  });

  test.each<[string, (client: TestClient) => unknown, string]>([
    ['queue.declare', (client) => client.declare('other'), "queue 'other'"],
    ['basic.consume', (client) => client.consume('secret', 'c'), "queue 'secret'"],
    ['exchange.declare', (client) => client.declareExchange('x', 'fanout'), "exchange 'x'"],
    ['basic.publish', (client) => client.publish('amq.fanout', 'k'), "exchange 'amq.fanout'"],
    [
      'basic.publish to the default exchange',
      (client) => client.publish('', 'secret'),
      "exchange 'amq.default'",
    ],
    ['basic.publish to a missing exchange', (client) => client.publish('nowhere', ''), "exchange 'nowhere'"],
  ])('%s is refused without the permission', (_what, act, resource) => {
    const { world, connect } = setUp();
    const client = connect();
    client.heard.length = 0;
    act(client);
    world.run(ROUNDTRIP_US);
    expect(client.heard.at(-1)).toMatchObject({
      type: 'channel.close',
      code: 403,
      text: `ACCESS_REFUSED - access to ${resource} in vhost '/' refused for user 'clerk'`,
    });
    expect(deliveredTo(world)).toEqual([]);
  });

  test('a user needs the write permission for the dead-letter exchange of a new queue', () => {
    const { connect } = setUp();
    const client = connect();
    const declare = (exchange: string) =>
      client.ask({
        type: 'queue.declare',
        channel: 1,
        queue: 'clerk.in',
        passive: false,
        durable: true,
        exclusive: false,
        autoDelete: false,
        arguments: { 'x-dead-letter-exchange': exchange },
      });
    expect(declare('orders')).toMatchObject([{ type: 'queue.declare-ok' }]);
    expect(declare('amq.direct')).toMatchObject([{ code: 403 }]);
  });
});

test('a user without permissions in a virtual host cannot connect to it, and an empty pattern allows nothing', () => {
  const { world } = setUp();
  const stranger = world.connect({ user: 'stranger', channel: false, keepHeard: true });
  expect(stranger.heard.at(-1)).toMatchObject({
    type: 'connection.close',
    code: 530,
    text: "NOT_ALLOWED - access to vhost '/' refused for user 'stranger'",
  });
  const idle = world.connect({ user: 'idle' });
  expect(idle.declare('q')).toMatchObject([{ type: 'channel.close', code: 403 }]);
});

test('guest has all permissions unless the configuration limits them', () => {
  const { database } = new BrokerWorld();
  expect(new AccessControl(database, []).of('guest', vhost)).toBeNull();
  const limited = new AccessControl(database, [
    { user: 'guest', vhost, configure: '', write: '.*', read: '.*' },
  ]);
  expect(limited.of('guest', vhost)).not.toBeNull();
  const all = { user: 'root', vhost, configure: '.*', write: '.*', read: '.*' };
  expect(new AccessControl(database, [all]).of('root', vhost)).toBeNull();
  expect(new AccessControl(database, [all]).of('root', 'shop')).toBeUndefined();
});
