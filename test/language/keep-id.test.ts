// A service with keep_id passes on the ID that applications see, while each output stays a message of its own.
import { expect, test } from 'vitest';
import { simulate } from '../../sim/core/engine/simulate.ts';
import { loadText } from '../../sim/core/scenario/load.ts';
import { handlerLogged } from '../../sim/model/world/records/applications.ts';

const LOG = 'module.exports = ({ id }) => console.log(id)';
const RETRY = `module.exports = ({ attempt, queue }) =>
  ({ publish: [attempt === 1 ? { routingKey: queue, retry: true } : { routingKey: 'd' }] })`;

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

const formatService = (name: string, queue: string, target: string, keepsId = true, more = ''): string =>
  `  - { name: ${name}, service: { queue: ${queue}, publish: { routing_key: ${target}, keep_id: ${keepsId} }, ${more} } }\n`;

const OF_SHOP = ['shop-1', 'shop-2'];
const listFour = (name: string): string[] => [1, 2, 3, 4].map((number) => `${name}-${number}`);

// "first" gets each message from two queues, and so publishes two outputs for it.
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
