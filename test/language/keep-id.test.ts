// A service with `keep_id` gives its output the message ID of its input, so an idempotent consumer skips later outputs
// with that ID. Watership still counts each output as a message of its own.
import { expect, test } from 'vitest';
import { handlerLogged } from '../../sim/world/records/applications.ts';
import { loadText, simulate } from '../simulation.ts';

/** A handler that logs each message ID, from which the tests learn what "last" has handled. */
const LOG = 'module.exports = ({ id }) => console.log(id)';
/** A handler that republishes each message to its own queue once, and then forwards it to "d". */
const RETRY = `module.exports = ({ attempt, queue }) =>
  ({ publish: [attempt === 1 ? { routingKey: queue, retry: true } : { routingKey: 'd' }] })`;

/** Loads a scenario in which "shop" feeds the queues "a" and "b", and "last" reads "d". `workloads` connect them. */
function load(workloads: string) {
  const text = `name: keep-id
rabbitmq: "4.2"
nodes: [mq1]
queues:
  - { name: a }
  - { name: b }
  - { name: c }
  - { name: d, type: quorum }
  - { name: later, arguments: { x-message-ttl: 100, x-dead-letter-exchange: "", x-dead-letter-routing-key: d } }
bindings: [{ source: amq.fanout, destination: a }, { source: amq.fanout, destination: b }]
workloads:
  - { name: shop, publish: { exchange: amq.fanout, start: 1s, messages: 2, confirms: true } }
  - { name: last, consume: { queue: d, dedupe: shared, handler: log.js } }
${workloads}`;
  return loadText('keep-id.yaml', text, { handlers: { 'log.js': LOG, 'retry.js': RETRY } })[0]!;
}

/** The YAML row of a service that consumes from `queue` and publishes to the queue `target`. */
const formatService = (name: string, queue: string, target: string, keepsId = true, more = ''): string =>
  `  - { name: ${name}, service: { queue: ${queue}, publish: { routing_key: ${target}, keep_id: ${keepsId} }, ${more} } }\n`;

const OF_SHOP = ['shop-1', 'shop-2'];
const listFour = (name: string): string[] => [1, 2, 3, 4].map((number) => `${name}-${number}`);

// "shop" publishes two messages to a fanout exchange. "first" gets each from both queues, and so publishes four
// outputs, which "second" passes on to the idempotent consumer "last". Each row has: its title, whether "first" keeps
// IDs, the service "second", and the IDs that "last" handles.
test.each([
  ['two services', true, formatService('second', 'c', 'd'), OF_SHOP],
  ['a dead-letter exchange', true, formatService('second', 'c', 'later'), OF_SHOP],
  [
    'a retry',
    true,
    formatService('second', 'c', 'd', true, 'fail_first: 1, retry: { mode: delay_queue }'),
    OF_SHOP,
  ],
  [
    "a handler's own retry and output",
    true,
    formatService('second', 'c', 'd', true, 'handler: retry.js'),
    OF_SHOP,
  ],
  ['only the second service', false, formatService('second', 'c', 'd'), listFour('first')],
  ['only the first service', true, formatService('second', 'c', 'd', false), listFour('second')],
])('the IDs that an idempotent consumer handles, when kept through %s', (_, firstKeeps, second, expected) => {
  const handled: string[] = [];
  const { result } = simulate(load(formatService('first', '[a, b]', 'c', firstKeeps) + second), {
    onJournal: (journal) => journal.on(handlerLogged, ({ text }) => handled.push(journal.text(text))),
  });
  expect(handled.toSorted()).toEqual(expected);
  expect(result.by_queue['d']).toMatchObject({ delivered: 4, duplicated: 0 });
  expect(result.work.gone).toBe(0);
});

// Each row has: its title, the services, and the number of warnings.
test.each([
  ['fan-in', formatService('x', 'a', 'd') + formatService('y', 'b', 'd'), 1],
  ['a loop', formatService('x', 'a', 'd', false) + formatService('y', 'd', 'd'), 1],
  ['fan-in with one new ID', formatService('x', 'a', 'd') + formatService('y', 'b', 'd', false), 0],
  ['competing services', formatService('x', 'a', 'd') + formatService('y', 'a', 'd'), 0],
  ['a chain', formatService('x', 'a', 'c') + formatService('y', 'c', 'd'), 0],
])('warns if different messages reach an idempotent consumer with one ID: %s', (_, services, count) => {
  const { warnings = [] } = load(services);
  expect(warnings.filter(({ message }) => message.includes('the same ID'))).toHaveLength(count);
});
