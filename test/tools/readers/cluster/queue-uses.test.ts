// The traffic that `init` invents puts every queue at the risk that it has in production, and fails no sound cluster.
import { expect, test } from 'vitest';
import { assembleScenario } from '../../../../sim/tools/readers/cluster-scenario.ts';
import { loadText, simulate } from '../../../simulation.ts';

const queue = (name: string, table: object = {}) => ({ name, vhost: '/', durable: true, arguments: table });
const into = (key: string | undefined, ttlMs?: number, exchange = '') => ({
  'x-dead-letter-exchange': exchange,
  'x-dead-letter-routing-key': key,
  'x-message-ttl': ttlMs,
});
const bind = (source: string, key: string, destination: string) => ({
  vhost: '/',
  source,
  routing_key: key,
  destination,
  destination_type: 'queue',
});

function importQueues(
  queues: readonly object[],
  bindings: readonly object[] = [],
  exchanges: readonly object[] = [],
) {
  return assembleScenario({
    kubernetes: null,
    settings: [],
    definitions: {
      file: 'd.json',
      text: JSON.stringify({ rabbit_version: '4.2.1', queues, bindings, exchanges }),
    },
    nodes: ['a', 'b', 'c'],
    queues: null,
    name: 'own',
    files: [],
  });
}

test.each([
  ['a TTL before a work queue', [queue('soon', into('jobs', 5_000)), queue('jobs')], ['delay', 'work']],
  ['a work queue with a TTL', [queue('jobs', into('dlq', 5_000)), queue('dlq')], ['work', 'dead_letters']],
  ['TTLs of messages', [queue('retry', into('jobs')), queue('jobs')], ['delay', 'work']],
  [
    'a loop with two TTLs',
    [queue('jobs', into('retry', 1_000)), queue('retry', into('jobs', 5_000))],
    ['work', 'delay'],
  ],
])('the roles for %s', (_, queues, roles) => {
  expect(importQueues(queues).queueUses.map(({ role }) => role)).toEqual(roles);
});

test.each([
  ['work', ['spark-jobs', 'deadline', 'failover', 'waitlist']],
  ['dead_letters', ['jobs_failed', 'jobsDLQ', 'DeadLetters', 'deadletter', 'parking-lot', 'errors2']],
])('whole words of a name show the role %s', (role, names) => {
  for (const name of names)
    expect(importQueues([queue('soon', into(name, 5_000)), queue(name)]).queueUses[1]!.role).toBe(role);
});

test('on a shared exchange, only the queue with the dead-letter key holds dead letters', () => {
  const { queueUses } = importQueues(
    [queue('jobs', into('bad', undefined, 'amq.direct')), queue('kept'), queue('bills')],
    [bind('amq.direct', 'bad', 'kept'), bind('amq.direct', 'bill', 'bills')],
  );
  expect(queueUses.map(({ address }) => address?.routing_key)).toEqual(['jobs', undefined, 'bill']);
});

test('a delayed message has a routing key that leads on', () => {
  const { queueUses } = importQueues(
    [queue('retry', into(undefined, 5_000, 'amq.direct')), queue('jobs')],
    [bind('amq.topic', '#', 'retry'), bind('amq.direct', 'job', 'jobs')],
  );
  expect(queueUses[0]!.address).toEqual({ exchange: 'amq.topic', routing_key: 'job' });
});

test('a queue without messages is named once', () => {
  const { guesses } = importQueues([queue('retry', into('elsewhere', 5_000))]);
  const sentences = guesses.map(({ sentence }) => sentence).filter((each) => each.includes('"retry"'));
  expect(sentences).toEqual([expect.stringContaining('Not tested')]);
});

test.each([
  ['a delay queue', [queue('retry', into('jobs', 10_000)), queue('jobs')], 20],
  ['a delay of a day', [queue('retry', into('jobs', 86_400_000)), queue('jobs')], 37],
  ['a dead-letter queue', [queue('kept'), queue('jobs', into('kept'))], 10],
])('%s passes without a fault, and loses what it holds with its disk', (_, queues, held) => {
  const { text } = importQueues(queues);
  const run = (chaos: string) =>
    simulate(loadText('own.yaml', text.replaceAll('120s', '25s'), { overrides: [['chaos', chaos]] })[0]!)
      .result;
  expect(run('[]').verdict).toBe('passed');
  expect(run('[{ at: 20s, wipe_disk: a }]').scorecard.lost).toBe(held);
});

test('the first scenario runs until the cluster is quiet', () => {
  expect(loadText('own.yaml', importQueues([queue('jobs')]).text)[0]!.settlesUntilQuiet).toBe(true);
});

test('the queue of a delayed exchange gets delayed messages, and the delay is named as a guess', () => {
  const later = {
    name: 'later',
    vhost: '/',
    type: 'x-delayed-message',
    durable: true,
    arguments: { 'x-delayed-type': 'topic' },
  };
  const { text, guesses } = importQueues([queue('jobs')], [bind('later', 'due.*', 'jobs')], [later]);
  const [scenario] = loadText('own.yaml', text);
  expect(scenario!.workloads[0]).toMatchObject({
    exchange: 'later',
    routingKeys: ['due.any'],
    headers: [{ 'x-delay': 5_000 }],
  });
  expect(guesses.map(({ entry }) => entry)).toContain('a delay of 5 s for "jobs"');
});
