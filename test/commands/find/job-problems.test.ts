/** Promise: `find` and `upgrade` judge a run by its jobs. */
import { describe, expect, test } from 'vitest';
import { ProblemFilter } from '../../../sim/commands/find/problem-filter.ts';
import { run } from './sample-jobs.ts';
import { getFindingKind } from '../../../sim/output/words/finding-kinds.ts';

const DEAD_LETTERS = "x-dead-letter-exchange: '', x-dead-letter-routing-key: parked";

const RETRY = `policies: [{ name: retry, pattern: ^parked, definition: { message-ttl: 2000, dead-letter-exchange: '', dead-letter-routing-key: orders } }]`;

const CRASH = 'chaos: [{ at: 2s, kill_client: packer }]\nsettle: 20s';

describe('the findings of a run', () => {
  test.each([
    ['a TTL', 'x-message-ttl: 100', 'start: 2s', '', ['dropped']],
    ['an intended TTL', 'x-message-ttl: 100', 'start: 2s', 'intended_loss: { orders: [expired] }', []],
    ['healthy dead letters', DEAD_LETTERS, 'fail: 30%', '', ['parked']],
    ['parked poison', DEAD_LETTERS, 'poison: 30%', '', []],
    ['circling poison', DEAD_LETTERS, 'poison: 10%', RETRY, ['consumer_starved']],
    [
      'a crash after early acknowledgements',
      '',
      'ack: early, processing_time: 200ms',
      CRASH,
      ['confirmed_lost'],
    ],
    ['redeliveries with one success', '', 'fail: 30%, requeue: true', '', []],
  ])('with %s', (_, queueArguments, consumer, more, kinds) => {
    const { scenario, ...tried } = run(queueArguments, consumer, more);
    const filter = new ProblemFilter(scenario, { maxOutage: null, duplicates: true });
    expect(filter.select(tried, []).map((each) => getFindingKind(each).name)).toEqual(kinds);
  });

  test.each([
    ['gone', 'lost', 'lost'],
    ['waiting', 'growing', 'stuck'],
  ] as const)('include %s jobs (%s) that no cause or wait reports', (state, reason, kind) => {
    const { scenario, result, problems, ...tried } = run('x-message-ttl: 100', 'start: 2s');
    const [dropped] = problems;
    const groups = [{ ...dropped!.evidence.groups[0]!, state, reason }];
    const filter = new ProblemFilter(scenario, { maxOutage: null, duplicates: false });
    const changed = {
      ...tried,
      problems: [{ ...dropped!, kind, evidence: { ...dropped!.evidence, groups } }],
      result: { ...result, scorecard: { ...result.scorecard, lost: 1, stuck: 1 } },
    };
    expect(filter.select(changed, [])).toMatchObject([
      { kind, queues: ['orders'], messages: groups[0]!.jobs },
    ]);
  });
});
