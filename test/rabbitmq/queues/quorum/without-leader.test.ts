// What a quorum queue misses while it has no leader, and what the next leader makes of it.
import { expect, test } from 'vitest';
import { consumer, publisher, run } from './run.ts';

const ALONE = { 'x-quorum-initial-group-size': 1 };
const DEAD_LETTERS = { 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'parked' };
const PARKED = { name: 'parked', declare_on: 'rabbit3' };
const FOUR_NODES = ['rabbit1', 'rabbit2', 'rabbit3', 'rabbit4'];
const TEN_MESSAGES = publisher('rabbit3', { messages: 10, stop: undefined });

function queue(more: object = {}): object {
  return { name: 'q', type: 'quorum', declare_on: 'rabbit1', arguments: more };
}

/** Leaves rabbit3 alone from 4 s on. */
function loseQuorum(duration: string): readonly object[] {
  return [
    { at: '3s', kill: 'rabbit2', for: duration },
    { at: '4s', kill: 'rabbit1' },
  ];
}

test.each([
  ['3.13', 'max-length', false],
  ['4.0.3', 'max-length', false],
  ['4.0.4', 'max-length', true],
  ['4.2', 'max-length', true],
  ['4.1.4', 'delivery-limit', true],
  ['4.1.5', 'delivery-limit', false],
  ['4.3', 'delivery-limit', true],
])('QQ-45: %s applies a missed %s: %s', (rabbitmq, key, isApplied) => {
  const { messages } = run({
    rabbitmq,
    queues: [queue(ALONE)],
    workloads: [TEN_MESSAGES, consumer('rabbit3', { ack: 'never', start: '35s', stop: '36s' })],
    chaos: [
      { at: '3s', kill: 'rabbit1', for: '10s' },
      { at: '6s', on: 'rabbit3', rabbitmqctl: `set_policy limit q '{"${key}":0}'` },
    ],
  });
  expect(messages.drained_deliveries).toBe(isApplied ? 0 : 10);
});

test.each([
  ['4.0', []],
  ['4.1', ['HAZ4-Q-58']],
])('QQ-46: on %s, x-expires running out without a quorum causes %j', (rabbitmq, hazards) => {
  const { causes } = run({
    rabbitmq,
    queues: [queue({ 'x-expires': 15_000 })],
    workloads: [TEN_MESSAGES, consumer('rabbit3', { prefetch: 1, processing_time: '500ms', start: '8s' })],
    chaos: loseQuorum('20s'),
    settle: '30s',
  });
  expect(causes.map(({ hazard }) => hazard)).toEqual(hazards);
});

test.each([
  ['kill', 1, 1, 10],
  ['kill', 4, 1, 0],
  ['power_off', 4, 1, 10],
  ['power_off', 11, 1, 0],
  ['kill', 1, 3, 0],
])('QQ-47: %s %i s after dead-lettering, with %i members, repeats %i', (fault, afterS, members, repeated) => {
  const { causes, by_queue: byQueue } = run({
    queues: [
      queue({ ...DEAD_LETTERS, 'x-quorum-initial-group-size': members, 'x-message-ttl': 29_000 }),
      PARKED,
    ],
    workloads: [TEN_MESSAGES, consumer('rabbit3', { queue: 'parked' })],
    chaos: [{ at: `${30 + afterS}s`, [fault]: 'rabbit1', for: '15s' }],
    settle: '20s',
  });
  expect(byQueue['parked']!.delivered).toBe(10 + repeated);
  expect(causes.map(({ rule }) => rule)).toEqual(repeated > 0 ? ['QQ-47'] : []);
});

test.each([
  ['3.13.1', '12s', 1],
  ['3.13.2', '12s', 2],
  ['3.13.3', '40s', 1],
  ['3.13.4', '40s', 2],
])(
  'QQ-49: on %s, growing during a freeze of %s leaves %i members in the record',
  (rabbitmq, freeze, count) => {
    const { queues } = run({
      rabbitmq,
      net_ticktime: '120s',
      queues: [queue(ALONE)],
      chaos: [
        { at: '3s', freeze: 'rabbit1', for: freeze },
        { at: '4s', on: 'rabbit3', 'rabbitmq-queues': 'grow rabbit@rabbit3 all' },
      ],
      settle: '30s',
    });
    expect(queues['q']).toHaveProperty('members.length', count);
  },
);

test.each([
  ['4.2.4', false],
  ['4.2.5', true],
])(
  'QQ-52: on %s, a deletion that waits for a dead member returns every new message: %s',
  (rabbitmq, returnsAll) => {
    const { messages } = run({
      rabbitmq,
      bindings: [{ source: 'amq.direct', destination: 'q', routing_key: 'q' }],
      workloads: [
        publisher('rabbit3', { exchange: 'amq.direct', mandatory: true, start: '6s', messages: 10 }),
      ],
      chaos: [
        { at: '1s', kill: 'rabbit2' },
        { at: '5s', via: 'rabbit3', amqp: { 'queue.delete': { queue: 'q' } } },
      ],
    });
    expect(messages.returned === messages.published).toBe(returnsAll);
  },
);

test('QQ-51: a dead-letter worker that finds no quorum for 5 min is replaced', () => {
  const keeping = {
    ...DEAD_LETTERS,
    'x-overflow': 'reject-publish',
    'x-dead-letter-strategy': 'at-least-once',
  };
  const { messages, rules } = run({
    queues: [queue({ ...keeping, 'x-message-ttl': 60_000 }), PARKED],
    workloads: [TEN_MESSAGES],
    chaos: [
      { at: '3s', kill: 'rabbit1' },
      { at: '2900ms', slow_disk: { node: 'rabbit2', fsync: '330s' }, for: '10s' },
    ],
    settle: '400s',
  });
  expect(rules).toContain('QQ-51');
  expect(messages.dead_lettered).toBe(10);
});

test('QQ-17: the leader delivers for a new member that cannot vote yet', () => {
  const { messages } = run({
    rabbitmq: '4.2',
    nodes: FOUR_NODES,
    workloads: [publisher('rabbit1', { start: '8s', messages: 10 }), consumer('rabbit4', { stop: '12s' })],
    chaos: [
      { at: '1s', slow_disk: { node: 'rabbit4', fsync: '20s' } },
      { at: '2s', on: 'rabbit1', 'rabbitmq-queues': 'add_member q rabbit@rabbit4' },
      { at: '6s', stop_member: { queue: 'q', on: 'rabbit4' } },
    ],
  });
  expect(messages.delivered).toBe(10);
});

test('QQ-53: channels resend what a leader ignored during a transfer that failed', () => {
  const { messages, rules } = run({
    queues: ['p', 'q'].map((name) => ({ ...queue(), name })),
    workloads: ['p', 'q'].map((name) => ({
      ...publisher('rabbit1', { routing_key: name, rate: '1/s' }),
      name,
    })),
    chaos: [
      ...['p', 'q'].flatMap((name) =>
        ['rabbit2', 'rabbit3'].map((on) => ({ at: '3s', stop_member: { queue: name, on }, for: '50s' })),
      ),
      { at: '4s', on: 'rabbit1', 'rabbitmq-queues': 'rebalance quorum' },
    ],
    settle: '60s',
  });
  expect(rules).toContain('QQ-53');
  expect(messages.confirmed).toBe(messages.published);
});

test.each(['3.13', '4.2'])('QQ-10: on %s, a first publish asks the leader of the first use', (rabbitmq) => {
  const service = { queue: 'q', via: 'rabbit2', prefetch: 1, processing_time: '1s', stop: '30s' };
  const { by_workload: byWorkload } = run({
    rabbitmq,
    net_ticktime: '60s',
    workloads: [
      publisher('rabbit2', { start: '20s', messages: 1, stop: undefined }),
      { name: 'looper', service: { ...service, publish: { routing_key: 'q' } } },
    ],
    chaos: [{ at: '4s', freeze: 'rabbit1', for: '30s' }],
  });
  expect(byWorkload['looper']).toMatchObject({ delivered: 1 });
});
