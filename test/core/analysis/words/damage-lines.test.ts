// The entries below a chain, for damage that the chain explains only in part.
import { expect, test } from 'vitest';
import { parse, simulate } from '../../../../sim/app/api/index.ts';
import { listDamageEntries } from '../../../../sim/core/analysis/words/damage-lines.ts';
import { findPublisherWords } from '../../../../sim/core/analysis/words/vocabulary.ts';

function run(text: string) {
  const { result } = simulate(parse(`name: entries\nnodes: [mq1]\n${text}`)[0]!);
  return { ...result, entries: listDamageEntries(result.answer, findPublisherWords(result)).main };
}

test('redeliveries "for the reason above" are counted in every queue of the chain', () => {
  const { entries, messages } = run(`queues: [{ name: bills }, { name: mails }]
workloads:
  - { name: shop, publish: { routing_key: [bills, mails], messages: 60, confirms: true } }
  - { name: biller, consume: { queue: [bills, mails], prefetch: 13, concurrency: 5, processing_time: 2s } }
chaos: [{ at: 1s, reset: [biller] }]`);
  expect(messages.redelivered).toBe(26);
  expect(entries).toEqual(['26 redelivered, for the reason above.']);
});

test('a second step with the same recorded cause is named', () => {
  const { answer, entries } = run(`queues: [{ name: bills }]
workloads:
  - { name: shop, publish: { routing_key: bills, rate: 10/s, stop: 20s, confirms: true } }
  - { name: biller, consume: { queue: bills, ack: auto, processing_time: 500ms } }
chaos:
  - { at: 3s, crash: biller, for: 1s }
  - { at: 15s, restart_client: biller, downtime: 1s }`);
  expect(answer.damages![0]!.other_step).toEqual({ time: 3, text: 'Client "biller" crashed.' });
  expect(entries[0]).toContain('0:03');
});
