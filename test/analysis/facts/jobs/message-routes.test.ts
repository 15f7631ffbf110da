// A queue that a failure has taken away misses the messages of its routes, whoever has published them.
import { expect, test } from 'vitest';
import { loadText, simulate } from '../../../simulation.ts';

const handlers = {
  'sort.js': `module.exports = ({ number }) => ({
    publish: [{ exchange: 'post', routingKey: number % 3 === 0 ? 'parcel.north' : 'parcel.south' }],
  })`,
};
const sortBy = (keys: string, more = ''): string =>
  `service: { queue: parcels, publish: { exchange: post, routing_key: ${keys}, confirms: true, ${more} } }`;
const BOTH = '[parcel.north, parcel.south]';
const DELETION = (at: string) => `[{ at: ${at}, amqp: { queue.delete: { queue: vans } } }]`;

/** "sorter" publishes 30 messages, one each second from 1 s. "clerk" gets them all, and "courier" those of `bound`. */
function run(sorter: string, bound: string, chaos: string, type = 'type: topic') {
  const text = `name: parcels
rabbitmq: "4.2"
nodes: [elm]
exchanges: [{ name: post, ${type} }]
queues: [{ name: parcels }, { name: archive }, { name: vans }]
bindings:
  - { source: post, destination: archive, routing_key: "#" }
  - { source: post, destination: vans, routing_key: "${bound}" }
workloads:
  - { name: depot, publish: { routing_key: parcels, start: 1s, rate: 1/s, messages: 30, confirms: true } }
  - { name: sorter, ${sorter} }
  - { name: clerk, consume: { queue: archive } }
  - { name: courier, consume: { queue: vans } }
chaos: ${chaos}`;
  const { work } = simulate(loadText('parcels.yaml', text, { handlers })[0]!).result;
  expect(work.by_consumer['clerk']).toMatchObject({ processed_once: 30, gone: 0 });
  const { processed_once: processed, gone } = work.by_consumer['courier']!;
  return { processed, gone };
}

test.each([
  ['one key', sortBy('parcel.north'), 'parcel.*', 12, 18],
  ['both of two keys', sortBy(BOTH), 'parcel.*', 12, 18],
  ['one of two keys', sortBy(BOTH), 'parcel.north', 6, 9],
  [
    'one of the keys of a handler module',
    'consume: { queue: parcels, handler: sort.js }',
    'parcel.north',
    4,
    6,
  ],
])('the subscriber of %s loses what its deleted queue misses', (_, sorter, bound, processed, gone) => {
  expect(run(sorter, bound, DELETION('12.5s'))).toEqual({ processed, gone });
});

test('a queue that is missing from the start loses what its bindings would have brought', () => {
  expect(run(sortBy(BOTH), 'parcel.north', DELETION('0.5s'))).toEqual({ processed: 0, gone: 15 });
});

test('a queue misses the delayed messages that are due after its deletion', () => {
  const sorter = sortBy('parcel.north', 'headers: { x-delay: 10000 }');
  const type = 'type: x-delayed-message, arguments: { x-delayed-type: topic }';
  expect(run(sorter, 'parcel.*', DELETION('22.5s'), type)).toEqual({ processed: 12, gone: 18 });
});
