import { expect, test } from 'vitest';
import { run } from './run-jobs.ts';

test.each([
  ['several routing keys, and a queue goes missing', '[a, b]', 'ticker', true, 0],
  ['one routing key', 'a', 'ticker', false, 10],
  ['several routing keys, and all queues stay', '[a, b]', 'archive', false, 0],
])(
  'losses behind a delay queue are counted or get a note if a service has %s',
  (_, keys, victim, hasNote, lost) => {
    const { notes, work } = run(`nodes: [oak]
exchanges: [{ name: later, type: fanout }, { name: news, type: fanout }]
queues: [{ name: drafts }, { name: delay, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: news } }]
bindings: [{ source: later, destination: delay }]
workloads:
  - { name: desk, publish: { routing_key: drafts, rate: 2/s, start: 1s, stop: 15s } }
  - { name: editor, service: { queue: drafts, publish: { exchange: later, routing_key: ${keys} } } }
  - { name: archive, consume: { queue: archive, declare: { durable: true }, bind: [{ exchange: news }] } }
  - { name: ticker, consume: { queue: ticker, declare: { auto_delete: true }, bind: [{ exchange: news }] } }
chaos: [{ at: 5200ms, crash: ${victim}, for: 5s }]`);
    expect(notes.some(({ kind }) => kind === 'losses_not_traced')).toBe(hasNote);
    if (!hasNote) expect(work.gone).toBe(lost);
  },
);
