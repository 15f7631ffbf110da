// A rebalance hands a queue to a member that is down, so its leader waits for 30 s and then goes on.
import { expect, test } from 'vitest';
import { summariseWaitCauses } from '../../../analysis/summarise-wait-causes.ts';
import { consumer, publisher, run, type QuorumExperiment } from './run.ts';

const LED = ['p', 'q', 'r'];
const QUEUES = [
  ...LED.map((name) => ({ name, type: 'quorum', declare_on: 'rabbit1' })),
  { name: 'idle', type: 'quorum', declare_on: 'rabbit3' },
];

function runRebalance(experiment: QuorumExperiment) {
  return run({
    queues: QUEUES,
    chaos: [
      { at: '2s', kill: 'rabbit2' },
      { at: '4s', on: 'rabbit1', 'rabbitmq-queues': 'rebalance quorum' },
    ],
    settle: '200s',
    ...experiment,
  });
}

test.each([
  ['3.12', false],
  ['3.13.1', false],
  ['3.13.2', true],
  ['4.2', true],
  ['4.3', true],
])('QQ-57: %s keeps the dead letters that arrive during a transfer: %s', (rabbitmq, isKept) => {
  const delay = { 'x-message-ttl': 500, 'x-dead-letter-exchange': 'due' };
  const { messages } = runRebalance({
    rabbitmq,
    exchanges: [{ name: 'due', type: 'fanout' }],
    queues: [...QUEUES, { name: 'delay', declare_on: 'rabbit1', arguments: delay }],
    bindings: LED.map((destination) => ({ source: 'due', destination })),
    workloads: [
      publisher('rabbit1', { routing_key: 'delay', rate: '2/s' }),
      consumer('rabbit1', { queue: LED }),
    ],
  });
  expect(messages.delivered === LED.length * messages.published).toBe(isKept);
});

test.each([
  ['3.13', 5],
  ['4.1', 5],
  ['4.2', 30],
])('QQ-58: on %s, the failed transfers of a rebalance begin %i s apart', (rabbitmq, seconds) => {
  const unordered = summariseWaitCauses(
    runRebalance({
      rabbitmq,
      workloads: LED.map((name) => ({
        ...publisher('rabbit1', { routing_key: name, rate: '4/s', stop: '100s' }),
        name,
      })),
    }),
  );
  const waitCauses = unordered.toSorted((a, b) => a.from - b.from);
  expect(waitCauses.map(({ rule }) => rule)).toEqual(['QQ-53', 'QQ-53', 'QQ-53']);
  expect(waitCauses.map(({ from }) => Math.round(from - waitCauses[0]!.from))).toEqual([
    0,
    seconds,
    2 * seconds,
  ]);
});

test.each(['3.10', '4.2'])(
  'QQ-53: on %s, a leader that resumes notices a channel that has closed',
  (rabbitmq) => {
    const { by_workload: byWorkload } = runRebalance({
      rabbitmq,
      workloads: [
        publisher('rabbit1', { routing_key: LED, messages: 6, stop: undefined }),
        consumer('rabbit3', { queue: LED, ack: 'never', stop: '25s' }),
        consumer('rabbit1', { queue: LED, start: '3s' }),
      ],
    });
    expect(byWorkload['from-rabbit1']).toMatchObject({ delivered: 6 });
  },
);

test('a run that ends during a transfer does not blame a lost quorum', () => {
  const waitCauses = summariseWaitCauses(runRebalance({ rabbitmq: '4.2', settle: '10s', drain: false }));
  expect(waitCauses.map(({ kind, rule }) => [kind, rule])).toEqual([['queue_down', 'QQ-53']]);
});
