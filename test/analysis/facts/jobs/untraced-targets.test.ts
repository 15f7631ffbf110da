import { expect, test } from 'vitest';
import { loadText, simulate } from '../../../simulation.ts';

const serve = (keys: string): string =>
  `service: { queue: drafts, publish: { exchange: later, routing_key: ${keys} } }`;
const MODULE = 'consume: { queue: drafts, handler: edit.js }';
const handlers = {
  'edit.js': `module.exports = () => ({ publish: [{ exchange: 'later', routingKey: 'a' }] })`,
};

test.each([
  ['one routing key', serve('a'), 'fanout', 'ticker', 10],
  ['several routing keys', serve('[a, b]'), 'fanout', 'ticker', 10],
  ['several routing keys, and all queues stay', serve('[a, b]'), 'fanout', 'archive', 0],
  ['a handler module', MODULE, 'fanout', 'ticker', 10],
  ['a handler module whose headers may decide the route', MODULE, 'headers', 'ticker', null],
])('losses behind a delay queue are counted or get a note with %s', (_, editor, type, victim, lost) => {
  const text = `name: news
rabbitmq: "4.1"
nodes: [oak]
exchanges: [{ name: later, type: ${type} }, { name: news, type: fanout }]
queues: [{ name: drafts }, { name: delay, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: news } }]
bindings: [{ source: later, destination: delay }]
workloads:
  - { name: desk, publish: { routing_key: drafts, rate: 2/s, start: 1s, stop: 15s } }
  - { name: editor, ${editor} }
  - { name: archive, consume: { queue: archive, declare: { durable: true }, bind: [{ exchange: news }] } }
  - { name: ticker, consume: { queue: ticker, declare: { auto_delete: true }, bind: [{ exchange: news }] } }
chaos: [{ at: 5200ms, crash: ${victim}, for: 5s }]`;
  const { notes, work } = simulate(loadText('news.yaml', text, { handlers })[0]!).result;
  expect(notes.some(({ kind }) => kind === 'losses_not_traced') ? null : work.gone).toBe(lost);
});
