/** Promise: if a user has topic permissions, routing keys outside of them are refused, and nothing else is. */
import { describe, expect, test } from 'vitest';
import {
  clearTopicPermissions,
  toTopicPermissionRow,
} from '../../../../sim/rabbitmq/broker/access/topic-access.ts';
import { type TestClient, BrokerWorld } from '../world.ts';
import { writeRow } from '../../../../sim/rabbitmq/broker/rows.ts';

const vhost = '/';

function setUp(write: string, read = '.*'): { world: BrokerWorld; connect: () => TestClient } {
  const world = new BrokerWorld({
    users: [{ name: 'clerk', tags: [] }],
    permissions: [{ user: 'clerk', vhost, configure: '.*', write: '.*', read: '.*' }],
  });
  const admin = world.connect();
  admin.declareExchange('news', 'topic');
  admin.declareExchange('plain', 'direct');
  for (const exchange of ['news', 'plain'])
    writeRow(
      world.context.database,
      world.caller(),
      toTopicPermissionRow({ user: 'clerk', vhost, exchange, write, read }),
      () => {},
    );
  world.run(10_000);
  return { world, connect: () => world.connect({ user: 'clerk' }) };
}

function refusals(world: BrokerWorld, client: TestClient): unknown[] {
  world.run(10_000);
  return client.heard.flatMap((method) => (method.type === 'channel.close' ? [method.text] : []));
}

describe('a user with topic permissions', () => {
  test.each([
    ['^a\\.', 'a.b', true],
    ['^a\\.', 'b.a', false],
    ['^{username}$', 'clerk', true],
    ['^{username}$', '{username}', false],
    ['{vhost}', 'x/y', true],
    ['', '', true],
    ['', 'a', false],
  ])(
    'a user with the topic write permission %j may publish with the routing key %j: %j',
    (write, key, allowed) => {
      const { world, connect } = setUp(write);
      const client = connect();
      client.publish('news', key);
      const text = `ACCESS_REFUSED - access to topic '${key}' in exchange topic 'news' in vhost '/' refused for user 'clerk'`;
      expect(refusals(world, client)).toEqual(allowed ? [] : [text]);
    },
  );

  test('a user needs the topic read permission to bind to a topic exchange, but not to a direct exchange', () => {
    const { world, connect } = setUp('.*', '^b');
    const client = connect();
    client.declare('q');
    client.bind('q', 'news', 'b');
    client.bind('q', 'plain', 'a');
    client.publish('plain', 'a');
    expect(refusals(world, client)).toEqual([]);
    client.bind('q', 'news', 'a');
    expect(refusals(world, client)).toHaveLength(1);
  });

  test('a connection keeps the topic permissions that it began with', () => {
    const { world, connect } = setUp('^a');
    const before = connect();
    clearTopicPermissions(world.context, world.caller(), vhost, 'clerk', null, () => {});
    world.run(10_000);
    const after = connect();
    after.publish('news', 'b');
    before.publish('news', 'b');
    expect([refusals(world, after).length, refusals(world, before).length]).toEqual([0, 1]);
  });
});
