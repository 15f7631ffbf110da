/** Promise: `find` and `upgrade` judge a run by its jobs. */
import { describe, expect, test } from 'vitest';
import { ProblemJudge } from '../../../sim/commands/find/problem-judge.ts';
import { run } from './sample-jobs.ts';

const DEAD_LETTERS = "x-dead-letter-exchange: '', x-dead-letter-routing-key: parked";

const RETRY = `policies: [{ name: retry, pattern: ^parked, definition: { message-ttl: 2000, dead-letter-exchange: '', dead-letter-routing-key: orders } }]`;

const CRASH = 'chaos: [{ at: 2s, kill_client: packer }]\nsettle: 20s';

describe('the weaknesses of a run', () => {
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
    const judge = new ProblemJudge(scenario, { maxOutage: null, duplicates: true });
    expect(judge.listProblems(tried, []).map(({ kind }) => kind)).toEqual(kinds);
  });

  test.each([
    ['gone', 'lost', 'lost_unprocessed'],
    ['waiting', 'growing', 'unfinished'],
  ] as const)('include %s jobs (%s) that no cause or stall reports', (state, reason, kind) => {
    const { scenario, result, ...tried } = run('x-message-ttl: 100', 'start: 2s');
    const groups = [{ ...result.work.groups[0]!, state, reason }];
    const judge = new ProblemJudge(scenario, { maxOutage: null, duplicates: false });
    const impacts = judge.listProblems(
      {
        ...tried,

        result: {
          ...result,
          scorecard: { ...result.scorecard, lost: 1, stuck: 1 },
          work: { ...result.work, groups },
        },
      },
      [],
    );
    expect(impacts).toMatchObject([{ kind, queues: ['orders'], messages: groups[0]!.jobs }]);
  });
});
