// Promise: a run passes only if a further message would get from each publisher to each of its subscribers.
import { describe, expect, test } from 'vitest';
import { excuseChecks } from '../../../sim/analysis/checks/stated-verdict.ts';
import { ProblemFilter } from '../../../sim/commands/find/problem-filter.ts';
import { getStatedVerdict } from '../../../sim/output/describe-run.ts';
import { parseScenario } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';

const runText = (text: string) => simulate(parseScenario(text));

interface Setup {
  readonly publish?: string;
  readonly consume?: string | null;
  readonly chaos?: string;
  readonly queue?: string;
  readonly more?: string;
}

/** The traffic ends at 5 s, before any fault, so only a further message can show what became of the route. */
function run({ publish = '', consume = '', chaos = '', queue = '', more = '' }: Setup) {
  const { result } = runText(`name: route
rabbitmq: "4.2"
nodes: [mq1]
exchanges: [{ name: events, type: fanout }]
queues: [{ name: jobs${queue} }]
bindings: [{ source: events, destination: jobs }]
workloads:
  - { name: shop, publish: { exchange: events, rate: 1/s, stop: 5s${publish} } }
${consume === null ? '' : `  - { name: worker, consume: { queue: jobs, prefetch: 5${consume} } }`}
${more}
chaos: [${chaos}]
expect: { accept: idle_fault }`);
  const unrecovered = Object.entries(result.clients!).flatMap(([name, ending]) =>
    ending === 'not_recovered' ? name : [],
  );
  return { result, verdict: result.verdict, unrecovered };
}

const RESTART = '{ at: 10s, kill: mq1, for: 2s }';

describe('after its traffic, a route', () => {
  test.each<[string, Setup, readonly string[]]>([
    [
      'has lost its binding',
      { queue: ', durable: false', consume: ', declare: { durable: false }', chaos: RESTART },
      ['worker'],
    ],
    ['has a publisher that never reconnects', { publish: ', reconnect: never', chaos: RESTART }, ['shop']],
    ['is blocked by an alarm that lasts', { chaos: '{ at: 10s, fill_disk: mq1 }' }, ['shop']],
  ])('fails if it %s', (_, setup, clients) => {
    const { result, verdict, unrecovered } = run(setup);
    expect([verdict, unrecovered]).toEqual(['failed', clients]);
    expect(result.wait_causes.at(-1)!.fault?.time).toBe(10);
  });

  test.each<[string, Setup]>([
    ['has come back', { chaos: RESTART }],
    ['has a publisher that needs five minutes to reconnect', { publish: ', reconnect: 5m', chaos: RESTART }],
    ['has no consumer', { publish: ', confirms: true', consume: null, chaos: RESTART }],
    ['has a consumer that the scenario has stopped', { consume: ', stop: 8s', chaos: RESTART }],
    [
      'is unbound by a step',
      { chaos: '{ at: 10s, amqp: { queue.unbind: { queue: jobs, exchange: events } } }' },
    ],
    [
      'has a publisher that a step kills for good',
      { publish: ', reconnect: never', chaos: '{ at: 10s, kill_client: shop }' },
    ],
    [
      'has one of two competing consumers left',
      { more: '  - { name: helper, consume: { queue: jobs, prefetch: 5, stop: 8s } }', chaos: RESTART },
    ],
  ])('passes if it %s', (_, setup) => {
    expect(run(setup)).toMatchObject({ verdict: 'passed', unrecovered: [] });
  });
});

test('the further messages are in no figure', () => {
  const { result } = run({ chaos: RESTART });
  expect([result.messages.published, result.work.processed_once]).toEqual([4, 4]);
});

test('a publisher that would reconnect after its traffic has stopped has recovered', () => {
  const { result, unrecovered } = run({
    publish: ', confirms: true, reconnect: 2m',
    chaos: '{ at: 2.5s, kill: mq1, for: 1s }',
  });
  expect([result.scorecard.refused > 0, result.verdict, unrecovered]).toEqual([true, 'passed', []]);
});

test.each([
  ['invoices', 'failed'],
  ['jobs', 'passed'],
])('returns of key "%s" while its queue does not exist: %s', (key, verdict) => {
  const { result } = runText(`name: returns
rabbitmq: "4.2"
nodes: [mq1]
workloads:
  - { name: shop, publish: { routing_key: ${key}, rate: 1/s, stop: 10s, confirms: true, mandatory: true } }
  - { name: worker, consume: { queue: jobs, start: 4s, declare: { durable: true } } }
expect: {}`);
  expect([result.scorecard.refused > 0, result.verdict]).toEqual([true, verdict]);
});

test('a queue that takes messages is available, whatever its nodes report of its members', () => {
  const { result } = runText(`name: half-added
rabbitmq: "3.11"
nodes: [oak, elm, fir]
links: [{ between: all, bandwidth: 20Mbit }]
queues: [{ name: ledger, type: quorum, members: [oak, elm], backlog: { messages: 1000, body: 50kB } }]
workloads: [{ name: till, publish: { routing_key: ledger, via: elm, rate: 1/s, stop: 1m, confirms: true } }]
chaos:
  - { at: 5s, rabbitmq-queues: add_member ledger rabbit@fir }
  - { at: 10s, rabbitmqctl: stop, on: oak }`);
  expect(result.scorecard).toMatchObject({ ends: [], outage: { end: 'recovered' } });
});

test('a reader that resubscribes at the end of a stream has skipped its last messages, and has recovered', () => {
  const { result, unrecovered } = run({
    queue: ', type: stream',
    consume: ', reconnect: 20s',
    chaos: '{ at: 2500ms, reset_client: worker }',
  });
  expect(unrecovered).toEqual([]);
  expect(result.scorecard).toMatchObject({ dropped: 2, stuck: 0 });
  expect(result.scorecard.outage.seconds).toBeCloseTo(20, -1);
});

test('a publisher whose exchange went with a restart after its traffic has that restart as its cause', () => {
  const { result } = runText(`name: transient-exchange
rabbitmq: "3.13"
nodes: [mq1]
exchanges: [{ name: events, type: fanout, durable: false }]
queues: [{ name: jobs }]
bindings: [{ source: events, destination: jobs }]
workloads:
  - { name: shop, publish: { exchange: events, rate: 1/s, stop: 5s, confirms: true } }
  - { name: worker, consume: { queue: jobs } }
chaos: [${RESTART}]`);
  const kinds = result.answer.chain?.links.filter(({ key }) => key).map(({ kind }) => kind);
  expect(kinds).toEqual(['fault_began', 'exchange_lost', 'found_routeGone']);
});

test('many healthy publishers do not hide a route that stays broken', () => {
  const { verdict, unrecovered } = run({
    publish: ', reconnect: never',
    more: '  - { name: web, count: 600, publish: { routing_key: jobs, messages: 1, confirms: true } }',
    chaos: '{ at: 10s, reset_client: shop }',
  });
  expect({ verdict, unrecovered }).toEqual({ verdict: 'failed', unrecovered: ['shop'] });
});

describe('the trial of routes in a setup with many events', () => {
  const runBusy = (limits: string) =>
    run({
      publish: ', reconnect: 4min',
      more: `  - { name: poller, consume: { queue: jobs, poll: 1ms } }\n${limits}`,
      chaos: '{ at: 6s, reset_client: shop }',
    });

  test('goes on until a late publisher is back', () => {
    expect(runBusy('settle: 2s')).toMatchObject({ verdict: 'passed', unrecovered: [] });
  });

  test('is inconclusive if it reaches the limit on events before that', () => {
    expect(runBusy('settle: 2s\nlimits: { events: 300000 }')).toMatchObject({
      verdict: 'unknown',
      unrecovered: [],
    });
  });

  test('ends within the limit if some publishers repeat nacked messages, and others get no answer', () => {
    const publish = 'routing_key: jobs, rate: 7/s, stop: 35s, confirms: true, republish_unconfirmed: true';
    const { result } = runText(`name: route
rabbitmq: "3.10"
nodes: [mq1, mq2, mq3]
queues: [{ name: jobs, type: quorum, declare_on: mq1 }]
workloads:
  - { name: shop, publish: { ${publish}, via: [mq1, mq2, mq3] } }
  - { name: till, publish: { ${publish}, via: mq3 } }
chaos: [{ at: 10s, kill: mq1 }, { at: 20s, kill: mq2 }]
limits: { events: 300000 }`);
    expect(result.scorecard).toMatchObject({ isIncomplete: false, ends: ['queue_down'] });
  });

  test('finds a route broken if a service uses up the events by repeating nacked outputs', () => {
    const { result } = runText(`name: route
rabbitmq: "3.13"
nodes: [mq1, mq2]
queues: [{ name: inputs, declare_on: mq2 }, { name: jobs, declare_on: mq1 }]
workloads:
  - { name: shop, publish: { routing_key: inputs, via: mq2, rate: 5/s, stop: 4s, confirms: true } }
  - { name: billing, service: { queue: inputs, via: mq2, prefetch: 50, publish: { exchange: amq.fanout, confirms: true } } }
bindings: [{ source: amq.fanout, destination: jobs }]
chaos: [{ at: 5s, kill: mq1 }]
limits: { events: 300000 }`);
    expect(result.scorecard).toMatchObject({ isIncomplete: false, ends: ['queue_down'] });
  });

  describe('that reaches the limit after a loss', () => {
    const runLossy = (expectation: string) => {
      const scenario = parseScenario(`name: route
rabbitmq: "4.2"
nodes: [mq1]
queues: [{ name: jobs }, { name: notes }]
workloads:
  - { name: shop, publish: { routing_key: jobs, rate: 1/s, stop: 3s, reconnect: 30min } }
  - { name: desk, publish: { routing_key: notes, messages: 2, confirms: true, persistent: false } }
  - { name: poller, consume: { queue: jobs, poll: 1ms, reconnect: 1s } }
chaos: [{ at: 4s, kill: mq1, for: 1s }]
settle: 15s
limits: { events: 200000 }
expect: { ${expectation} }`);
      const ended = simulate(scenario);
      const filter = new ProblemFilter(scenario, { maxOutage: null, duplicates: false });
      return { ended, found: filter.select(ended, []).map(({ kind }) => kind) };
    };

    test('fails on that loss, and does not pass once the loss is excused', () => {
      const { ended, found } = runLossy('accept: idle_fault');
      const { verdict, failures } = ended.result;
      expect({ verdict, found }).toEqual({ verdict: 'failed', found: ['lost'] });
      expect(failures).toMatchObject([
        { limit: 'events', expected: expect.stringContaining('300000') },
        { columns: ['lost'] },
      ]);
      const keys = ended.judgement.checked.map(({ key }) => key);
      expect(excuseChecks(getStatedVerdict(ended), keys).verdict).toBe('unknown');
    });

    test('is inconclusive if the loss is allowed, and a search still finds the loss', () => {
      const { ended, found } = runLossy('lost: any, not_recovered: 1, accept: idle_fault');
      expect({ verdict: ended.result.verdict, found }).toEqual({ verdict: 'unknown', found: ['lost'] });
    });
  });
});

test.each([
  ['mq3', []],
  ['mq2, mq3', ['queue_down']],
])('a stream only works while a majority stores its messages: after a kill of %s', (nodes, ends) => {
  const { result } = runText(`name: route
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: log, type: stream, declare_on: mq1 }]
workloads: [{ name: shop, publish: { routing_key: log, via: mq1, rate: 1/s, stop: 10s } }]
chaos: [{ at: 5s, kill: [${nodes}] }]`);
  expect(result.scorecard.ends).toEqual(ends);
});

test.each([
  ['the join of a new node has deleted its queue', '', 'stopped'],
  ['a fault has deleted its queue before the join', '{ at: 6s, kill: mq2, for: 1s },', 'not_recovered'],
])('only a step that is meant to do so takes a route away after the traffic: %s', (_, fault, ending) => {
  const { result } = runText(`name: route
rabbitmq: "3.13"
nodes: { mq1: {}, mq2: { clustered: false } }
workloads: [{ name: shop, publish: { routing_key: own, via: mq2, rate: 1/s, start: 2s, stop: 5s, confirms: true } }]
chaos: [
  { at: 1s, amqp: { queue.declare: { queue: own, durable: ${fault === ''} } }, via: mq2 }, ${fault}
  { at: 20s, rabbitmqctl: stop_app, on: mq2 },
  { at: 23s, rabbitmqctl: join_cluster rabbit@mq1, on: mq2 },
  { at: 30s, rabbitmqctl: start_app, on: mq2 }]`);
  expect(result.clients).toEqual({ shop: ending });
});
