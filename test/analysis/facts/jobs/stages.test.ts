// A chain of services is counted end to end.
import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { createJobTable } from '../../../../sim/output/words/job-table.ts';
import { run } from './run-jobs.ts';

const listCounts = ({ work }: RunResult) =>
  work.end_to_end!.stages.map(
    ({ consumers, messages, processed }) => `${consumers.join()} ${processed}/${messages}`,
  );

function runChain({ clerk = '', clerks = 1, books = '', persistent = true, chaos = '' }): RunResult {
  return run(`nodes: [oak, ash]
queues: [{ name: orders, declare_on: ash }, { name: bills }, { name: letters }]
workloads:
  - { name: post, consume: { queue: letters } }
  - { name: books, service: { queue: bills, publish: { routing_key: letters, confirms: true }, ${books} } }
  - name: clerk
    count: ${clerks}
    service: { queue: orders, concurrency: 10, processing_time: 2s, publish: { routing_key: bills, confirms: true }, ${clerk} }
  - { name: till, publish: { routing_key: orders, start: 1s, rate: 1/s, messages: 10, confirms: true, persistent: ${persistent} } }
chaos: [${chaos}]`);
}

describe('a service that cannot publish its output', () => {
  const chaos = '{ at: 10.5s, kill: ash, for: 5s }';

  test.each(['', 'via: ash', 'via: ash, finish_after_disconnect: true', 'via: ash, ack: early'])(
    'has lost the job with its input (%s)',
    (clerk) => {
      const result = runChain({ clerk, chaos, persistent: false });
      expect(listCounts(result)).toEqual(['clerk 8/10', 'books 8/8', 'post 8/8']);
      expect(result.answer.lead).toMatchObject({ column: 'lost', count: 2, of: 10 });
      expect(result.services!.nodes.at(-1)).toMatchObject({
        due: 10,
        inherited: [{ outcome: 'lost', count: 2, origin: 'clerk' }],
      });
    },
  );

  test('repeats its work if the input is redelivered', () => {
    const { scorecard, messages } = runChain({ chaos });
    expect(messages.redelivered).toBeGreaterThanOrEqual(2);
    expect(scorecard).toMatchObject({ lost: 0, duplicates: messages.redelivered });
  });

  test('has not finished while the input is out of reach', () => {
    expect(runChain({ chaos: '{ at: 10.5s, kill: ash }' }).scorecard).toMatchObject({ lost: 0, stuck: 2 });
  });

  test('loses the job if it discards the redelivery', () => {
    const { scorecard, answer } = runChain({
      chaos,
      clerk: 'via: ash, finish_after_disconnect: true, dedupe: true',
    });
    expect(scorecard.lost).toBe(2);
    expect(answer.chain!.links.at(-1)!.kind).toBe('found_deduplicated_without_output');
  });
});

test('a healthy chain states the messages that entered it, and no sum', () => {
  const result = runChain({});
  expect(result.answer.sentence).toMatch(/^All 10 messages were processed once at each stage/);
  expect(result.answer.sentence).not.toContain('30');
  expect(createJobTable(result).rows.map(({ consumer }) => consumer)).toEqual(['clerk', 'books', 'post']);
});

test('an effect on several stages is a share of all their messages', () => {
  const { answer, work } = runChain({ clerk: 'poison: 30%', books: 'poison: 50%' });
  expect(work.groups).toHaveLength(2);
  expect(answer.lead).toMatchObject({ count: work.gone, of: 10 + work.by_consumer['books']!.total });
});

test('repeated outputs count once at every later stage', () => {
  const result = runChain({
    clerks: 2,
    chaos: '{ at: 10.5s, freeze: ash }, { at: 13s, kill: ash, for: 2s }',
  });
  expect(result.work.by_consumer['post']!.total).toBeGreaterThan(10);
  const further = result.work.by_consumer['post']!.total - 10;
  expect(result.work.end_to_end!.stages.map(({ repeated }) => repeated)).toEqual([
    undefined,
    further,
    further,
  ]);
  expect(listCounts(result)).toEqual(['clerk 10/10', 'books 10/10', 'post 10/10']);
});

test('confirmed retry copies are not among the confirmed messages of the headline', () => {
  const { answer, work } = run(`nodes: [oak]
queues: [{ name: orders }]
workloads:
  - { name: till, publish: { routing_key: orders, messages: 5, confirms: true, persistent: false } }
  - { name: clerk, consume: { queue: orders, fail_first: 1, confirm_copies: true, retry: { mode: delay_queue, delay: 5s } } }
chaos: [{ at: 2s, kill: oak, for: 1s }]`);
  expect(answer.lead).toMatchObject({ count: 5, of: 5 });
  expect(work.end_to_end).toBeUndefined();
});
