/**
 * Promise: if the metadata cannot be changed in time, the client's connection is closed with the name of the failed
 * operation.
 */
import { expect, test } from 'vitest';
import { BrokerWorld, type TestClient } from '../world.ts';

const NO_ARGUMENTS = {};

test.each<[string, (client: TestClient) => unknown, string]>([
  [
    'exchange.declare',
    (client) => client.declareExchange('y', 'fanout'),
    "failed to declare exchange 'y' in vhost '/' because the operation timed out",
  ],
  [
    'exchange.delete',
    (client) => client.ask({ type: 'exchange.delete', channel: 1, exchange: 'x', ifUnused: false }),
    "failed to delete exchange 'x' in vhost '/' due to a timeout",
  ],
  ['queue.bind', (client) => client.bind('q', 'x', 'k'), 'Could not add binding due to timeout'],
  [
    'queue.unbind',
    (client) =>
      client.ask({
        type: 'queue.unbind',
        channel: 1,
        queue: 'q',
        exchange: 'x',
        routingKey: 'k',
        arguments: NO_ARGUMENTS,
      }),
    'Could not remove binding due to timeout',
  ],
])('%s closes the connection if the metadata store does not answer in time', (_name, operation, text) => {
  const world = new BrokerWorld();
  const client = world.connect();
  client.declare('q');
  client.declareExchange('x', 'direct');
  client.bind('q', 'x', 'other');
  world.database.isStuck = true;
  expect(operation(client)).toMatchObject([
    { type: 'connection.close', code: 541, text: `INTERNAL_ERROR - ${text}` },
  ]);
});

test('an existing queue or exchange can be declared while the metadata store is stuck', () => {
  const world = new BrokerWorld();
  const client = world.connect();
  client.declare('q');
  client.declareExchange('x', 'direct');
  world.database.isStuck = true;
  expect(client.declare('q')).toMatchObject([{ type: 'queue.declare-ok' }]);
  expect(client.declareExchange('x', 'direct')).toMatchObject([{ type: 'exchange.declare-ok' }]);
});
