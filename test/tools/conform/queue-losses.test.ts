// What clients can tell of the losses of each queue. The run's own table of outcomes has the right answer.
import { expect, test } from 'vitest';
import { watchWorkloads } from '../../../sim/tools/adapters/events/workload-events.ts';
import { measureTimelines } from '../../../sim/tools/conform/client-timelines.ts';
import { measureSimulatedRun } from '../../../sim/tools/conform/conformance/evidence.ts';
import { addQueueLosses } from '../../../sim/tools/conform/conformance/outcome.ts';
import { sumCounts } from '../../../sim/tools/conform/conformance/timelines.ts';
import { MessageTally } from '../../../sim/tools/conform/tally.ts';
import { simulate } from '../../simulation.ts';
import { scenarioWith } from './scenario.ts';

const CRASH = '{ at: 3s, kill: rabbit2, for: 1s }';

/** 12 transient messages wait in "weak" when its node crashes. "safe" has delivered them all. */
function measure({
  type = 'direct',
  publish = 'routing_key: k, confirms: true',
  binding = '',
  weak = '',
  safe = '',
  late = 'start: 20s',
  chaos = CRASH,
  more = '',
}) {
  const scenario = scenarioWith(
    `rabbitmq: "3.13"
exchanges: [{ name: x, type: ${type} }]
queues: [{ name: safe, declare_on: rabbit1, ${safe} }, { name: weak, declare_on: rabbit2, ${weak} }]
bindings:
  - { source: x, destination: safe, routing_key: k }
  - { source: x, destination: safe, routing_key: other }
  - { source: x, destination: weak, routing_key: k, ${binding} }
workloads:
  - { name: shop, count: 2, publish: { exchange: x, start: 1s, messages: 6, persistent: false, ${publish} } }
  - { name: prompt, consume: { queue: safe } }
  - { name: late, consume: { queue: weak, ${late} } }
chaos: [${chaos}]
settle: 25s
${more}`,
    '[rabbit1, rabbit2]',
  );
  const tally = new MessageTally();
  const { result } = simulate(scenario, {
    onJournal: (journal) => watchWorkloads(journal, (event) => tally.add(event)),
  });
  return { result, tally, ...measureTimelines(scenario, tally, measureSimulatedRun(result)) };
}

test.each([
  [{}, 12, 'lost'],
  [{ publish: 'routing_key: [k, other, other], confirms: true' }, 4, 'lost'],
  [
    {
      type: 'headers',
      binding: 'arguments: { a: 1 }',
      publish: 'headers: [{ a: 1 }, { a: 2 }], confirms: true',
    },
    6,
    'lost',
  ],
  [{ publish: 'routing_key: k' }, 12, 'kept'],
  [{ chaos: '' }, 0, 'kept'],
  [{ chaos: '', late: 'stop: 500ms' }, 0, 'kept'],
])('with %j, one queue loses %i messages that the other delivered', (setup, count, outcome) => {
  const { result, tally, queues, lost } = measure(setup);
  expect(queues).toMatchObject([
    { queue: 'safe', received: 12, lost: 0 },
    { queue: 'weak', lost: count },
  ]);
  expect([sumCounts(lost!), result.scorecard.lost]).toEqual([count, count]);
  expect(addQueueLosses('kept', queues)).toBe(outcome);
  expect(tally.summarise()['confirmed_lost']).toBe(0);
});

test.each([
  [{ weak: 'arguments: { x-max-length: 3 }' }, 'removed'],
  [{ publish: 'routing_key: k, expiration: 1s' }, 'removed'],
  [{ chaos: '{ at: 3s, rabbitmqctl: purge_queue weak }' }, 'removed'],
  [{ chaos: '{ at: 3s, kill: rabbit2 }' }, 'queue_down'],
  [{ more: 'drain: false' }, 'unread'],
  [{ weak: 'type: stream', late: 'prefetch: 5', chaos: '' }, 'unread'],
  [{ weak: 'auto_delete: true', late: 'stop: 500ms', chaos: '' }, 'temporary'],
  [{ safe: 'arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: weak }' }, 'routes'],
  [{ chaos: '{ at: 0s, amqp: { queue.unbind: { queue: weak, exchange: x, routing_key: k } } }' }, 'routes'],
])('with %j, the losses are unknown (%s), and the lane has no zero', (setup, unknown) => {
  const { queues, lost } = measure(setup);
  expect(queues![1]).toEqual({ queue: 'weak', received: expect.any(Number), unknown });
  expect(lost).toBeUndefined();
});

test("another queue's limit hides no loss, and one that removed nothing leaves no doubt", () => {
  const { queues } = measure({ safe: 'arguments: { x-max-length: 100 }' });
  expect(queues).toMatchObject([{ lost: 0 }, { lost: 12 }]);
});
