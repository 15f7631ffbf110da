// Quorum queues of 4.3 in a cluster. The tests show what clients notice of a new leader, of a lost consumer, and of a
// message that always fails.
import { expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';
import { consumer, elections, publisher, run, type QuorumExperiment } from './run.ts';

const on43 = (experiment: QuorumExperiment) => run({ rabbitmq: '4.3', ...experiment });

/**
 * A run in which a consumer on rabbit3 holds ten messages when its node is killed. Another consumer waits. `more` has
 * additional steps.
 */
function runWithLostConsumer(...more: readonly object[]) {
  return on43({
    nodes: ['rabbit1', 'rabbit2', 'rabbit3', 'rabbit4', 'rabbit5'],
    queues: [
      {
        name: 'q',
        declare_on: 'rabbit1',
        arguments: { 'x-queue-type': 'quorum', 'x-quorum-initial-group-size': 5 },
      },
    ],
    workloads: [
      publisher('rabbit2', { messages: 10 }),
      consumer('rabbit3', { ack: 'never', start: '500ms' }),
      consumer('rabbit2', { start: '4s' }),
    ],
    chaos: [{ at: '5s', kill: 'rabbit3' }, ...more],
    settle: '90s',
  });
}

test('messages of a consumer on a killed node wait a minute for the node (Q4-32)', () => {
  const result = runWithLostConsumer();
  expect(result.by_workload['from-rabbit2']!.delivered).toBe(10);
  expect(result.availability.longest_without_delivery).toBeGreaterThan(60);
  expect(result.availability.longest_without_delivery).toBeLessThan(66);
});

test('messages of a consumer on a killed node are delivered again when the node returns (Q4-32)', () => {
  const result = runWithLostConsumer({ at: '10s', start: 'rabbit3' });
  expect(result.by_workload['from-rabbit2']!.delivered).toBe(10);
  expect(result.availability.longest_without_delivery).toBeLessThan(25);
});

test('messages of a consumer on a killed node stay locked if the queue gets another leader (Q4-33)', () => {
  const result = runWithLostConsumer({ at: '10s', rabbitmqctl: 'stop_app', on: 'rabbit1' });
  expect(elections(result)).toHaveLength(1);
  expect(result.by_workload['from-rabbit2']!.delivered).toBe(0);
});

test('a message that always fails is delivered 21 times (Q4-28)', () => {
  const workloads = [
    publisher('rabbit1', { messages: 1 }),
    consumer('rabbit1', { prefetch: 1, fail: '100%', requeue: true }),
  ];
  const { messages } = on43({ workloads });
  expect(messages).toMatchObject({ delivered: 21, dropped_by_delivery_limit: 1 });
});

test('a message that is refused with a nack never reaches the delivery limit (Q4-27)', () => {
  const refusing = (more: object) =>
    on43({
      workloads: [
        publisher('rabbit1', { messages: 1 }),
        consumer('rabbit1', { prefetch: 1, requeue: true, ...more }),
      ],
    }).messages;
  expect(refusing({ fail_first: 50, refuse_with: 'nack' })).toMatchObject({ delivered: 51, acked: 1 });
  expect(refusing({ fail_first: 50 })).toMatchObject({ delivered: 21, dropped_by_delivery_limit: 1 });
  // Containers of Spring refuse messages with a nack by default.
  expect(refusing({ fail_first: 50, client: 'spring' })).toMatchObject({ delivered: 51, acked: 1 });
});

test('a late consumer loses its channel if the client does not know basic.cancel (Q4-30)', () => {
  const late = (more: object) =>
    on43({
      queues: [
        {
          name: 'q',
          declare_on: 'rabbit1',
          arguments: { 'x-queue-type': 'quorum', 'x-consumer-timeout': 2000 },
        },
      ],
      workloads: [publisher('rabbit1', { messages: 1 }), consumer('rabbit1', { ack: 'never', ...more })],
    }).timeline;
  expect(late({})).toContainEqual(expect.objectContaining({ event: 'consumer_cancelled' }));
  const closed = expect.objectContaining({ event: 'channel_closed', code: 406 });
  expect(late({ consumer_cancel_notify: false })).toContainEqual(closed);
});

test('a negative delivery limit means no limit (Q4-28)', () => {
  const limited = (limit: number) =>
    on43({
      queues: [
        {
          name: 'q',
          declare_on: 'rabbit1',
          arguments: { 'x-queue-type': 'quorum', 'x-delivery-limit': limit },
        },
      ],
      workloads: [
        publisher('rabbit1', { messages: 1 }),
        consumer('rabbit1', { prefetch: 1, fail_first: 50, requeue: true }),
      ],
    }).messages.delivered;
  expect([limited(-1), limited(30)]).toEqual([51, 31]);
});

test('the configuration or a policy sets how long messages wait for a lost node (Q4-32)', () => {
  const lost = (more: object, ...chaos: object[]) =>
    Math.round(
      on43({
        ...more,
        workloads: [
          publisher('rabbit2', { messages: 10 }),
          consumer('rabbit3', { ack: 'never', start: '500ms' }),
          consumer('rabbit2', { start: '4s' }),
        ],
        chaos: [...chaos, { at: '5s', kill: 'rabbit3' }],
        settle: '70s',
      }).availability.longest_without_delivery!,
    );
  const none = lost({});
  const policy = { at: '2s', rabbitmqctl: `set_policy p q '{"consumer-disconnected-timeout": 20000}'` };
  expect([
    none - lost({ config: { consumer_disconnected_timeout: 10_000 } }),
    none - lost({}, policy),
  ]).toEqual([50, 40]);
});

test('open publishes are sent again as soon as a broken connection is back (Q4-16)', () => {
  const result = on43({
    workloads: [publisher('rabbit2', { stop: '30s', rate: '2/s' })],
    chaos: [{ at: '4s', partition: [['rabbit1'], ['rabbit2']], for: '15s' }],
    net_ticktime: '4s',
    settle: '20s',
  });
  expect(result.messages.confirmed).toBe(result.messages.published);
  expect(result.messages.duplicated).toBe(0);
});

test('a new channel finds the new leader although the metadata cannot name it yet (Q4-13)', () => {
  const result = on43({
    nodes: ['rabbit1', 'rabbit2', 'rabbit3', 'rabbit4', 'rabbit5'],
    net_ticktime: '60s',
    queues: [
      {
        name: 'q',
        declare_on: 'rabbit1',
        arguments: { 'x-queue-type': 'quorum', 'x-quorum-initial-group-size': 5 },
      },
    ],
    workloads: [publisher('rabbit2', { start: '20s', stop: '25s' })],
    // The queue still has two members of three. The metadata store has two of five, which is no majority, so no
    // record can be written.
    chaos: [
      { at: '1s', 'rabbitmq-queues': 'delete_member q rabbit@rabbit4', on: 'rabbit1' },
      { at: '2s', 'rabbitmq-queues': 'delete_member q rabbit@rabbit5', on: 'rabbit1' },
      { at: '4s', kill: ['rabbit4', 'rabbit5'] },
      { at: '5s', power_off: 'rabbit1' },
    ],
  });
  expect(result.messages.confirmed).toBe(result.messages.published);
  expect(result.availability.longest_without_confirm).toBeLessThan(1);
});

test('a new channel waits for the next leader, and gets no nack (Q4-14)', () => {
  const result = on43({
    workloads: [publisher('rabbit3', { start: '5s' })],
    chaos: [
      { at: '4s', kill: ['rabbit1', 'rabbit2'] },
      { at: '8s', start: 'rabbit2' },
    ],
  });
  expect(result.messages).toMatchObject({ published: 249, confirmed: 249, nacked: 0 });
  expect(result.availability.longest_without_confirm).toBeGreaterThan(3);
});

test('4.3 delays retries as configured, and 3.10 refuses the arguments for it (Q4-29)', () => {
  const retry = { 'x-delayed-retry-type': 'all', 'x-delayed-retry-min': 1000, 'x-delayed-retry-max': 3000 };
  const experiment = {
    queues: [{ name: 'q', declare_on: 'rabbit1', arguments: { 'x-queue-type': 'quorum', ...retry } }],
    workloads: [
      publisher('rabbit1', { messages: 1 }),
      consumer('rabbit1', { prefetch: 1, fail: '100%', requeue: true, processing_time: '1ms' }),
    ],
    settle: '20s',
  };
  // The message is delivered at 1, 2, 4 and 7 s, and then every 3 s for the rest of the half minute.
  expect(on43(experiment).messages.delivered).toBe(11);
  expect(() => run(experiment)).toThrow('this requires RabbitMQ 4.3');
});

test('transfer_leadership moves the leader, and force_shrink lets a queue go on with one member', () => {
  const force = `eval 'rabbit_quorum_queue:force_shrink_member_to_current_member(<<"/">>, <<"q">>).'`;
  const result = on43({
    nodes: ['rabbit1', 'rabbit2', 'rabbit3', 'rabbit4', 'rabbit5'],
    chaos: [
      { at: '1s', 'rabbitmq-queues': 'transfer_leadership q rabbit@rabbit2', on: 'rabbit1' },
      { at: '4s', 'rabbitmq-queues': 'transfer_leadership q rabbit@rabbit2', on: 'rabbit1' },
      { at: '7s', kill: ['rabbit2', 'rabbit3'] },
      { at: '9s', rabbitmqctl: force, on: 'rabbit1' },
      { at: '12s', rabbitmqctl: "eval 'node().'", on: 'rabbit1' },
    ],
  });
  const exits = result.timeline.filter(({ event }) => event === 'operator').map(({ exit }) => exit);
  expect(exits).toEqual([0, 69, 0, 64]);
  expect(elections(result).map(({ node }) => node)).toEqual(['rabbit2', 'rabbit1']);
  expect(result.queues['q']).toMatchObject({ members: ['rabbit1'], state: 'running' });
});

test('a new member does not count for the majority until it has caught up (Q4-4)', () => {
  const replaced = (version: string) =>
    run({
      rabbitmq: version,
      nodes: ['rabbit1', 'rabbit2', 'rabbit3', 'rabbit4'],
      // The backlog of 20 MB takes some 16 seconds to reach the new member.
      links: [{ between: ['rabbit1', 'rabbit4'], bandwidth: '10Mbit' }],
      workloads: [
        publisher('rabbit2', { body: '20kB', messages: 1000, rate: '1000/s' }),
        { ...publisher('rabbit2', { start: '8s', stop: '40s', rate: '10/s' }), name: 'shop' },
      ],
      chaos: [
        { at: '5s', kill: 'rabbit3' },
        { at: '10s', 'rabbitmq-queues': 'add_member q rabbit@rabbit4', on: 'rabbit1' },
      ],
    });
  const [new43, old] = [replaced('4.3'), replaced('3.10')];
  expect(new43.queues['q']).toMatchObject({ members: expect.arrayContaining(['rabbit4']) as unknown });
  expect(new43.by_workload['shop']!.longest_without_confirm).toBeLessThan(1);
  expect(old.by_workload['shop']!.longest_without_confirm).toBeGreaterThan(10);
});

test('transfer_leadership refuses a member that is still catching up, and drain moves the leader away (Q4-12)', () => {
  const result = on43({
    nodes: ['rabbit1', 'rabbit2', 'rabbit3', 'rabbit4'],
    links: [{ between: ['rabbit1', 'rabbit4'], bandwidth: '10Mbit' }],
    workloads: [publisher('rabbit2', { body: '20kB', messages: 1000, rate: '1000/s' })],
    chaos: [
      { at: '5s', 'rabbitmq-queues': 'add_member q rabbit@rabbit4', on: 'rabbit1' },
      // The new member is still catching up, which takes some 16 seconds.
      { at: '9s', 'rabbitmq-queues': 'transfer_leadership q rabbit@rabbit4', on: 'rabbit1' },
      { at: '40s', 'rabbitmq-queues': 'transfer_leadership q rabbit@rabbit4', on: 'rabbit1' },
      { at: '45s', 'rabbitmq-upgrade': 'drain', on: 'rabbit4' },
    ],
  });
  const [, refused, moved, drained] = result.timeline.filter(({ event }) => event === 'operator');
  expect(refused).toMatchObject({ exit: 69, output: expect.stringMatching(/non_voter$/) as unknown });
  expect([moved, drained]).toMatchObject([{ exit: 0 }, { exit: 0 }]);
  const [first, second] = elections(result);
  expect(first!.node).toBe('rabbit4');
  expect(second!.node).not.toBe('rabbit4');
  expect(second!.time).toBeLessThan(drained!.time);
});

test('after a reset of its connections, a silent leader is replaced only after the net tick (Q4-8)', () => {
  const electedAfter = (resets: readonly object[]): number => {
    const result = on43({
      net_ticktime: '40s',
      workloads: [publisher('rabbit2', { stop: '90s' }), publisher('rabbit3', { stop: '90s' })],
      chaos: [...resets, { at: '20s', power_off: 'rabbit1' }],
    });
    return elections(result)[0]!.time - 20;
  };
  expect(electedAfter([])).toBeLessThan(12);
  const resets = [
    { at: '5s', reset: ['rabbit1', 'rabbit2'] },
    { at: '5s', reset: ['rabbit1', 'rabbit3'] },
  ];
  expect(electedAfter(resets)).toBeGreaterThan(29);
});

test('a new declaration of a deleted queue fails if a node still has a member of the old queue (Q4-40)', () => {
  const { timeline } = on43({
    workloads: [publisher('rabbit1', { messages: 20, mandatory: true })],
    chaos: [
      { at: '5s', partition: [['rabbit1', 'rabbit2'], ['rabbit3']], for: '35s' },
      { at: '20s', amqp: { 'queue.delete': { queue: 'q' } }, via: 'rabbit1' },
      {
        at: '45s',
        amqp: { 'queue.declare': { queue: 'q', durable: true, arguments: { 'x-queue-type': 'quorum' } } },
        via: 'rabbit2',
      },
    ],
  });
  const reply = timeline.find(({ event, method }) => event === 'amqp_reply' && method === 'queue.declare');
  expect(reply).toMatchObject({ code: 541, text: 'INTERNAL_ERROR' });
});

test('messages that still wait for a delayed retry at the end are not lost (Q4-29)', () => {
  const { messages, queues } = simulateResult(`rabbitmq: "4.3"
nodes: [rabbit1, rabbit2]
queues: [{ name: q, arguments: { x-queue-type: quorum, x-delayed-retry-type: all, x-delayed-retry-min: 60000 } }]
workloads:
  - { name: shop, publish: { routing_key: q, via: rabbit1, rate: 10/s, messages: 20, start: 5s } }
  - { name: house, consume: { queue: q, via: rabbit2, heartbeat: 2s, reconnect: never } }
chaos: [{ at: 4s, cut_clients: rabbit2, for: 20s }]
settle: 20s
expect: { at: [{ time: end, queues: { q: { messages_ready: 0, messages_delayed: 20 } } }] }
`);
  expect(queues['q']).toMatchObject({ messages_delayed: 20 });
  expect(messages).toMatchObject({ published: 20, confirmed_lost: 0, unconfirmed_lost: 0 });
});
