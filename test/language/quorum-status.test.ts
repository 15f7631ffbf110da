// The status of a quorum queue, as operators see it, tested through whole scenarios.
import { expect, test } from 'vitest';
import { selectEvents, simulateResult } from './one-run.ts';

const status = 'rabbitmq-queues: quorum_status q, on: rabbit1';

/** The node and the state in each line of the table. */
function statesIn(output: unknown): unknown[] {
  return String(output)
    .split('\n')
    .filter((line) => line.includes('rabbit@') && line.startsWith('│'))
    .map((line) =>
      line
        .split('│')
        .slice(1, 3)
        .map((cell) => cell.trim()),
    );
}

test('quorum_status shows the leader, the followers and the members that do not answer', () => {
  const result = simulateResult(`nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: q, arguments: { x-queue-type: quorum } }, { name: c }]
workloads: [{ name: w, publish: { routing_key: q, rate: 10/s, stop: 5s, confirms: true } }]
chaos:
  - { at: 6s, ${status} }
  - { at: 7s, rabbitmqctl: stop_app, on: rabbit2 }
  - { at: 8s, kill: rabbit3 }
  - { at: 10s, ${status} }
  - { at: 11s, rabbitmq-queues: quorum_status c, on: rabbit1 }
  - { at: 12s, rabbitmq-diagnostics: quorum_status nobody, on: rabbit1 }
settle: 5s
drain: false
`);
  const [first, second] = selectEvents(result, 'operator', { command: 'quorum_status q' });
  expect(new Set(statesIn(first?.['output']))).toEqual(
    new Set([
      ['rabbit@rabbit1', 'leader'],
      ['rabbit@rabbit2', 'follower'],
      ['rabbit@rabbit3', 'follower'],
    ]),
  );
  expect(new Set(statesIn(second?.['output']))).toEqual(
    new Set([
      ['rabbit@rabbit1', 'leader'],
      ['rabbit@rabbit2', 'noproc'],
      ['rabbit@rabbit3', '{nodedown,rabbit@rabbit3}'],
    ]),
  );
  expect(
    selectEvents(result, 'operator', { exit: 69 }).map(({ output }) => String(output).split('\n').at(-1)),
  ).toEqual(['Cannot get quorum status of a classic queue', 'not_found']);
});

test('a quorum queue without a majority is listed as running, but its messages cannot be read', () => {
  const result = simulateResult(`nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: q, declare_on: rabbit1, arguments: { x-queue-type: quorum } }]
workloads: [{ name: w, publish: { routing_key: q, rate: 10/s, messages: 20, confirms: true } }]
chaos: [{ at: 5s, kill: [rabbit2, rabbit3] }, { at: 9s, rabbitmqctl: list_queues name state messages_ready, on: rabbit1 }]
settle: 5s
expect:
  at:
    - { time: 9s, queues: { q: { state: running, leader: rabbit1, online: [rabbit1], messages_ready: 20 } } }
    - { time: end, queues: { q: { state: running, messages_ready: 20 } } }
`);
  expect(result.failures).toEqual([]);
  expect(result.messages).toMatchObject({ unreachable: 20, drained: 0 });
  const [listed] = selectEvents(result, 'operator');
  expect(listed?.['output']).toMatch(/q\trunning\t20/);
});

test('a quorum queue that lost its leader and its majority is down', () => {
  const result = simulateResult(`nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: q, declare_on: rabbit1, arguments: { x-queue-type: quorum } }]
chaos: [{ at: 5s, kill: [rabbit1, rabbit2] }]
settle: 9s
expect: { at: [{ time: 12s, queues: { q: { state: down, messages_ready: 0 } } }] }
`);
  expect(result.failures).toEqual([]);
});

test('a queue with a single active consumer refuses basic.get, which closes the channel only', () => {
  const result = simulateResult(`nodes: [rabbit1]
queues: [{ name: q, arguments: { x-queue-type: quorum, x-single-active-consumer: true } }]
workloads: [{ name: poll, get: { queue: q, every: 500ms, start: 1s, stop: 2s, reconnect: never } }]
settle: 2s
`);
  const [closed] = selectEvents(result, 'channel_closed', { workload: 'poll' });
  expect(closed).toMatchObject({ code: 405 });
  expect(selectEvents(result, 'connection_lost')).toEqual([]);
});

test.each(['3.10', '4.3'])(
  'basic.get on a quorum queue fails at once if the node of its last leader is down (%s)',
  (version) => {
    const result = simulateResult(`rabbitmq: "${version}"
nodes: [rabbit1, rabbit2]
queues: [{ name: q, declare_on: rabbit1, arguments: { x-queue-type: quorum } }]
chaos:
  - { at: 1s, kill: rabbit1 }
  - { at: 3s, amqp: { basic.get: { queue: q } }, via: rabbit2 }
settle: 1s
`);
    const text = "INTERNAL_ERROR - Cannot get a message from queue 'queue 'q' in vhost '/'': nodedown";
    expect(selectEvents(result, 'amqp_reply')).toMatchObject([{ code: 541, text }]);
  },
);
