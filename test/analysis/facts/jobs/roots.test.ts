// Each output of a service knows the message with which its chain began.
import { expect, test } from 'vitest';
import { runToVerdict } from '../../../../sim/engine/run-to-verdict.ts';
import { loadText } from '../../../simulation.ts';
import { run } from './run-jobs.ts';
import { createNarrator } from '../../../../sim/output/narrate-run.ts';

function writeChain({ clerk = '', clerks = 1, stop = '11s', post = '', more = '' }): string {
  return `nodes: [oak]
exchanges: [{ name: billed, type: fanout }]
queues: [{ name: orders }, { name: bills }, { name: letters }, { name: taxes, arguments: { x-max-length: 2, x-overflow: reject-publish } }]
workloads:
  - { name: till, publish: { routing_key: orders, start: 1s, stop: ${stop}, rate: 2/s, confirms: true } }
  - { name: clerk, count: ${clerks}, service: { queue: orders, prefetch: 1, publish: { exchange: billed, confirms: true }, ${clerk} } }
  - { name: books, service: { queue: bills, publish: { routing_key: letters, confirms: true } } }
  - { name: post, consume: { queue: letters, ${post} } }
${more || 'bindings: [{ source: billed, destination: bills }]'}`;
}

function listRows(text: string) {
  const rows = [
    ...runToVerdict(createNarrator(''), loadText('roots.yaml', `name: roots\nrabbitmq: "4.1"\n${text}`)[0]!)
      .outcomes,
  ];
  return (consumer: string) => rows.filter(({ consumers }) => consumers.includes(consumer));
}

test.each([
  { clerk: 'poison: 30%' },
  { clerk: 'poison: 30%', clerks: 3 },
  { clerk: 'fail: 40%, retry: { mode: delay_queue, delay: 1s, attempts: 2 }' },
])('the last stage has the roots that the first one processed: %o', (options) => {
  const select = listRows(writeChain(options));
  const processed = select('clerk').filter((row) => row.processed > 0);
  expect(processed.length).toBeLessThan(select('clerk').length);
  expect(
    select('post')
      .map(({ root }) => root)
      .toSorted(),
  ).toEqual(processed.map(({ message }) => message).toSorted());
  expect(processed.map(({ root }) => root)).toEqual(processed.map(({ message }) => message));
});

test('a fast-forwarded range has the root of its first message', () => {
  const rows = listRows(`${writeChain({ stop: '1h' })}\nfast_forward: true`)('post');
  expect(Math.max(...rows.map(({ messages }) => messages))).toBeGreaterThan(1_000);
  expect(rows.map(({ root }) => root)).toEqual(
    rows.map(({ message }) => message.split('..')[0]!.replace('books', 'till')),
  );
});

// The full queue "taxes" nacks the third output until 0:06, so "clerk" keeps repeating it.
test.each([
  ['is no loss if another was processed', '4s', 2],
  ['is lost once if none was', '20s', 19],
])('a discarded repeat %s', (_, at, dropped) => {
  const text = writeChain({
    clerk: 'processing_time: 200ms',
    post: 'start: 25s',
    more: `  - { name: tax, consume: { queue: taxes, start: 6s } }
bindings: [{ source: billed, destination: bills }, { source: billed, destination: taxes }]
chaos: [{ at: ${at}, amqp: { queue.purge: { queue: letters } } }]`,
  });
  expect(run(text).scorecard.dropped).toBe(dropped);
  const surplus = listRows(text)('post').filter(({ outcome }) => outcome === 'surplus');
  expect(new Set(surplus.map(({ root }) => root))).toEqual(new Set(['till-3']));
});
