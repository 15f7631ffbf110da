/**
 * Promise: headers exchanges match as described by BRK-4, alternate exchanges get messages that no queue gets
 * (BRK-6), and CC and BCC add routing keys (BRK-7).
 */
import { describe, expect, test } from 'vitest';
import type { FieldTable } from '../../../../sim/rabbitmq/broker/amqp/basic-message.ts';
import { BasicPublish } from '../../../../sim/rabbitmq/broker/amqp/message-methods.ts';
import { headersMatch } from '../../../../sim/rabbitmq/broker/routing/headers-match.ts';
import { clearPolicy, setPolicy } from '../../../../sim/rabbitmq/broker/policies/policies.ts';
import { deliveredTo, BrokerWorld, type TestClient } from '../world.ts';

const ROUNDTRIP_US = 10_000;

function publishWith(client: TestClient, exchange: string, routingKey: string, headers: FieldTable): void {
  client.say(new BasicPublish(1, exchange, routingKey, false, 1, 1, { persistent: true, headers }, 100));
}

function declareWith(client: TestClient, exchange: string, exchangeType: string, args: FieldTable) {
  return client.ask({
    type: 'exchange.declare',
    channel: 1,
    exchange,
    exchangeType,
    passive: false,
    durable: true,
    autoDelete: false,
    internal: false,
    arguments: args,
  });
}

describe('a binding of a headers exchange (BRK-4)', () => {
  const both = { k: 1, l: 'red' };
  test.each<[string, FieldTable, FieldTable, boolean]>([
    ['x-match is all by default', both, both, true],
    ['x-match all needs every header', { 'x-match': 'all', ...both }, { k: 1 }, false],
    ['x-match any needs one header', { 'x-match': 'any', ...both }, { k: 2, l: 'red' }, true],
    ['x-match any without headers matches no message', { 'x-match': 'any' }, both, false],
    ['x-match all without headers matches every message', { 'x-match': 'all' }, {}, true],
    ['a void value needs only the presence of the header', { k: null }, { k: 'whatever' }, true],
    ['a void value does not match a missing header', { k: null }, { l: 1 }, false],
    ['headers that begin with x- are ignored', { k: 1, 'x-kind': 'a' }, { k: 1 }, true],
    [
      'x-match all-with-x also needs headers that begin with x-',
      { 'x-match': 'all-with-x', k: 1, 'x-kind': 'a' },
      { k: 1 },
      false,
    ],
    [
      'x-match any-with-x accepts a header that begins with x-',
      { 'x-match': 'any-with-x', k: 1, 'x-kind': 'a' },
      { 'x-kind': 'a' },
      true,
    ],
    ['a number does not match the same number as text', { k: 1 }, { k: '1' }, false],
    ['equal tables match', { k: { a: 1 } }, { k: { a: 1 } }, true],
  ])('%s', (_says, args, headers, matches) => {
    expect(headersMatch(args, headers)).toBe(matches);
  });

  test('a binding with an unknown x-match is refused', () => {
    const world = new BrokerWorld();
    const client = world.connect();
    client.declare('q');
    const refused = client.ask({
      type: 'queue.bind',
      channel: 1,
      queue: 'q',
      exchange: 'amq.match',
      routingKey: '',
      arguments: { 'x-match': 'some' },
    });
    expect(refused).toMatchObject([
      {
        type: 'channel.close',
        code: 406,
        text: 'PRECONDITION_FAILED - Invalid x-match field value <<"some">>; expected all, any, all-with-x, or any-with-x',
      },
    ]);
  });
});

test('a headers exchange routes each message by its headers, also behind another exchange (BRK-4, BRK-5)', () => {
  const world = new BrokerWorld();
  const client = world.connect();
  for (const queue of ['red', 'blue']) {
    client.declare(queue);
    client.ask({
      type: 'queue.bind',
      channel: 1,
      queue,
      exchange: 'amq.headers',
      routingKey: 'ignored',
      arguments: { colour: queue },
    });
  }
  client.declareExchange('front', 'fanout');
  client.ask({
    type: 'exchange.bind',
    channel: 1,
    source: 'front',
    destination: 'amq.headers',
    routingKey: '',
    arguments: {},
  });
  for (const colour of ['red', 'blue', 'green', 'red']) publishWith(client, 'front', 'k', { colour });
  client.publish('front', 'k');
  world.run(ROUNDTRIP_US);
  expect(deliveredTo(world)).toEqual([['red'], ['blue'], ['red']]);
});

describe('an alternate exchange (BRK-6)', () => {
  test('an alternate exchange takes only messages that its exchange cannot route, and can have an alternate itself', () => {
    const world = new BrokerWorld();
    const client = world.connect();
    client.declare('known');
    client.declare('rest');
    declareWith(client, 'x', 'direct', { 'alternate-exchange': 'y' });
    declareWith(client, 'y', 'topic', { 'alternate-exchange': 'z' });
    declareWith(client, 'z', 'fanout', {});
    client.bind('known', 'x', 'k');
    client.bind('rest', 'z', '');
    for (const key of ['k', 'other']) client.publish('x', key);
    world.run(ROUNDTRIP_US);
    expect(deliveredTo(world)).toEqual([['known'], ['rest']]);
  });

  test('a message is unroutable if the alternate exchange is missing or leads back', () => {
    const world = new BrokerWorld();
    const client = world.connect();
    declareWith(client, 'x', 'direct', { 'alternate-exchange': 'missing' });
    declareWith(client, 'y', 'direct', { 'alternate-exchange': 'y' });
    client.publish('x', 'k');
    client.publish('y', 'k');
    world.run(ROUNDTRIP_US);
    expect(world.records('unroutable')).toHaveLength(2);
  });

  test('a policy can set the alternate exchange, but the argument of the exchange wins', () => {
    const world = new BrokerWorld();
    const client = world.connect();
    for (const queue of ['a', 'p']) client.declare(queue);
    declareWith(client, 'to-a', 'fanout', {});
    declareWith(client, 'to-p', 'fanout', {});
    declareWith(client, 'x.own', 'direct', { 'alternate-exchange': 'to-a' });
    declareWith(client, 'x.none', 'direct', {});
    client.bind('a', 'to-a', '');
    client.bind('p', 'to-p', '');
    const policy = {
      name: 'ae',
      vhost: '/',
      pattern: '^x',
      definition: { 'alternate-exchange': 'to-p' },
      priority: 0,
      applyTo: 'exchanges',
    } as const;
    setPolicy(world.context, world.caller(), policy, () => {});
    world.run(ROUNDTRIP_US);
    declareWith(client, 'x.late', 'direct', {});
    for (const exchange of ['x.own', 'x.none', 'x.late']) client.publish(exchange, 'k');
    world.run(ROUNDTRIP_US);
    clearPolicy(world.context, world.caller(), { vhost: '/', name: 'ae' }, () => {});
    world.run(ROUNDTRIP_US);
    client.publish('x.none', 'k');
    world.run(ROUNDTRIP_US);
    expect(deliveredTo(world)).toEqual([['a'], ['p'], ['p']]);
    expect(world.records('unroutable')).toHaveLength(1);
  });

  test('a second declaration without the same alternate exchange is refused (BRK-12)', () => {
    const world = new BrokerWorld();
    const client = world.connect();
    declareWith(client, 'x', 'direct', { 'alternate-exchange': 'y' });
    expect(declareWith(client, 'x', 'direct', {})).toMatchObject([
      {
        code: 406,
        text:
          "PRECONDITION_FAILED - inequivalent arg 'alternate-exchange' for exchange 'x' in vhost '/': " +
          "received none but current is the value 'y' of type 'longstr'",
      },
    ]);
  });
});

test('CC and BCC add routing keys, and consumers see only CC (BRK-7)', () => {
  const world = new BrokerWorld();
  const client = world.connect();
  for (const queue of ['to', 'cc', 'bcc']) client.declare(queue);
  publishWith(client, '', 'to', { CC: ['cc', 'to'], BCC: ['bcc'] });
  world.run(ROUNDTRIP_US);
  expect(deliveredTo(world)).toEqual([['bcc', 'cc', 'to']]);
  const [seen] = world.queues.seen;
  expect(seen).toMatchObject({ what: 'deliver' });
  const { headers } = seen?.what === 'deliver' ? seen.delivery.message.properties : {};
  expect(headers).toEqual({ CC: ['cc', 'to'] });
});

test('an internal exchange takes messages from exchanges only (BRK-8)', () => {
  const world = new BrokerWorld();
  const client = world.connect();
  client.declare('q');
  client.ask({
    type: 'exchange.declare',
    channel: 1,
    exchange: 'inner',
    exchangeType: 'fanout',
    passive: false,
    durable: false,
    autoDelete: false,
    internal: true,
    arguments: {},
  });
  client.bind('q', 'inner', '');
  declareWith(client, 'outer', 'direct', { 'alternate-exchange': 'inner' });
  client.publish('outer', 'k');
  client.publish('inner', 'k');
  world.run(ROUNDTRIP_US);
  expect(deliveredTo(world)).toEqual([['q']]);
  expect(client.heard.at(-1)).toMatchObject({
    code: 403,
    text: "ACCESS_REFUSED - cannot publish to internal exchange 'inner' in vhost '/'",
  });
});
