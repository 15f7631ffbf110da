// Commands add and remove the members of a quorum queue, one at a time. A majority of the present members decides
// (QQ-2, QQ-3).
import { describe, expect, test } from 'vitest';
import { summariseWaitCauses } from '../../../analysis/summarise-wait-causes.ts';
import { consumer, elections, publisher, run, type QuorumExperiment } from './run.ts';

const nodes = ['rabbit1', 'rabbit2', 'rabbit3', 'rabbit4', 'rabbit5'];
const queues = (via: string, line: string, at: string): object => ({ at, 'rabbitmq-queues': line, on: via });

describe('a quorum queue among five nodes', () => {
  test('a quorum queue has three members by default, one of them where it was declared', () => {
    const result = run({ nodes, chaos: [] });
    expect(result.queues['q']).toMatchObject({ members: ['rabbit1', 'rabbit2', 'rabbit3'] });
    const small = { name: 'q', declare_on: 'rabbit4' };
    const args = { 'x-queue-type': 'quorum', 'x-quorum-initial-group-size': 1 };
    const one = run({ nodes, queues: [{ ...small, arguments: args }], chaos: [] });
    expect(one.queues['q']).toMatchObject({ members: ['rabbit4'], leader: 'rabbit4' });
  });

  test('a quorum queue moves to other nodes without losing a message', () => {
    const chaos = [
      queues('rabbit1', 'grow rabbit@rabbit4 all', '3s'),
      queues('rabbit1', 'grow rabbit@rabbit5 all', '4s'),
      queues('rabbit2', 'shrink rabbit@rabbit2', '5s'),
      queues('rabbit3', 'shrink rabbit@rabbit3', '6s'),
      queues('rabbit4', 'shrink rabbit@rabbit1', '7s'),
    ];
    const result = run({ nodes, workloads: [publisher('rabbit3')], chaos });
    expect(result.queues['q']).toMatchObject({
      members: expect.arrayContaining(['rabbit4', 'rabbit5']) as unknown,
    });
    expect((result.queues['q'] as unknown as { members: unknown[] }).members).toHaveLength(2);
    expect(result.messages).toMatchObject({ confirmed_lost: 0, unconfirmed_lost: 0, duplicated: 0 });
    expect(result.messages.drained).toBe(result.messages.published);
  });

  test('a quorum queue goes on without a stopped member, and gets it back', () => {
    const stopped = { at: '3s', stop_member: { queue: 'q', on: 'rabbit1' }, for: '10s' };
    const expected = (time: string, online: string[]) => ({ time, queues: { q: { online } } });
    const result = run({
      nodes,
      workloads: [publisher('rabbit2', { stop: '20s' })],
      chaos: [stopped],
      expect: {
        other_damage: 'any',
        at: [expected('8s', ['rabbit2', 'rabbit3']), expected('18s', ['rabbit1', 'rabbit2', 'rabbit3'])],
      },
    });
    expect(result.failures).toEqual([]);
    expect(elections(result)).toHaveLength(1);
    expect(result.messages.confirmed).toBe(result.messages.published);
  });

  test('the last member of a quorum queue cannot be deleted', () => {
    const args = { 'x-queue-type': 'quorum', 'x-quorum-initial-group-size': 1 };
    const chaos = [queues('rabbit1', 'delete_member q rabbit@rabbit1', '2s')];
    const result = run({ nodes, queues: [{ name: 'q', declare_on: 'rabbit1', arguments: args }], chaos });
    expect(result.timeline.find(({ event }) => event === 'operator')).toMatchObject({ exit: 69 });
    expect(result.queues['q']).toMatchObject({ members: ['rabbit1'], state: 'running' });
  });

  test('forget_cluster_node removes the member of the forgotten node', () => {
    const chaos = [
      { at: '3s', kill: 'rabbit2' },
      { at: '5s', rabbitmqctl: 'forget_cluster_node rabbit@rabbit2', on: 'rabbit1' },
      { at: '7s', kill: 'rabbit3' },
    ];
    const result = run({ nodes, workloads: [publisher('rabbit4')], chaos });
    expect(result.queues['q']).toMatchObject({ members: ['rabbit1', 'rabbit3'], online: ['rabbit1'] });
    // The confirmed messages are unreachable, but still on two disks.
    expect(result.messages.confirmed_lost).toBe(result.messages.unreachable);
  });

  test('a quorum queue loses its messages if its leader is cut off during its own removal', () => {
    const result = run({
      nodes: ['rabbit1', 'rabbit2'],
      net_ticktime: '1s',
      workloads: [publisher('rabbit1')],
      chaos: [
        queues('rabbit2', 'shrink rabbit@rabbit1', '3s'),
        { at: '3.35s', for: '10s', partition: [['rabbit1'], ['rabbit2']] },
      ],
      settle: '20s',
    });
    // First rabbit2 alone is the queue and commits messages. Then the old leader returns and takes over without these
    // messages. This makes it fail, and it starts again.
    const led = elections(result).map(({ node }) => node);
    expect(led[0]).toBe('rabbit2');
    expect(led.slice(1)).toContain('rabbit1');
    expect(result.messages.confirmed).toBeGreaterThan(400);
    expect(result.messages.unreachable).toBe(result.messages.confirmed);
  });

  test('a quorum queue moves its leader away from a node under maintenance', () => {
    const chaos = [
      { at: '4s', 'rabbitmq-upgrade': 'drain', on: 'rabbit1' },
      { at: '8s', 'rabbitmq-upgrade': 'revive', on: 'rabbit1' },
    ];
    const result = run({ nodes, workloads: [publisher('rabbit4'), consumer('rabbit5')], chaos });
    expect(['rabbit2', 'rabbit3']).toContain(elections(result)[0]!.node);
    expect(result.messages).toMatchObject({ unconfirmed_lost: 0, duplicated: 0 });
    expect(result.queues['q']).toMatchObject({ online: ['rabbit1', 'rabbit2', 'rabbit3'] });
  });
});

describe('members that come and go by themselves (Q4-3)', () => {
  const setting = (key: string): string => `quorum_queue.continuous_membership_reconciliation.${key}`;
  const collectChanges = (config: object, experiment: QuorumExperiment) =>
    run({
      rabbitmq: '4.3',
      nodes: ['rabbit1', 'rabbit2', 'rabbit3', 'rabbit4', 'rabbit5'],
      config: { [setting('enabled')]: true, ...config },
      settle: '60s',
      ...experiment,
    })
      .timeline.filter(({ event }) => event === 'member_added' || event === 'member_removed')
      .map(({ time, event, node }) => [Math.round(time), event, node]);
  const reset = [
    { at: '5s', rabbitmqctl: 'stop_app', on: 'rabbit2' },
    { at: '10s', rabbitmqctl: 'reset', on: 'rabbit2' },
  ];

  test('a node that left the cluster is replaced ten seconds later, if removal and a target size are configured', () => {
    const target = { [setting('target_group_size')]: 3 };
    const both = { ...target, [setting('auto_remove')]: true };
    const replaced = collectChanges(both, { chaos: reset });
    expect(replaced).toEqual([
      [16, 'member_removed', 'rabbit2'],
      [26, 'member_added', expect.stringMatching(/rabbit[45]/)],
    ]);
    expect(collectChanges(target, { chaos: reset })).toEqual([]);
    expect(collectChanges({ ...both, [setting('enabled')]: false }, { chaos: reset })).toEqual([]);
  });

  test('a node that is down is not replaced', () => {
    const settings = { [setting('auto_remove')]: true, [setting('target_group_size')]: 3 };
    expect(collectChanges(settings, { chaos: [{ at: '5s', kill: 'rabbit2' }] })).toEqual([]);
  });

  test('a policy lets a queue grow to an odd number of members, one at a time', () => {
    const grow = `set_policy five q '{"target-group-size":5}'`;
    const grown = collectChanges({}, { chaos: [{ at: '5s', rabbitmqctl: grow, on: 'rabbit1' }] });
    expect(grown.map(([time, event]) => [time, event])).toEqual([
      [16, 'member_added'],
      [26, 'member_added'],
    ]);
    const four = grow.replace('5', '4');
    expect(
      collectChanges(
        {},
        {
          nodes: ['rabbit1', 'rabbit2', 'rabbit3', 'rabbit4'],
          chaos: [{ at: '5s', rabbitmqctl: four, on: 'rabbit1' }],
        },
      ),
    ).toEqual([]);
  });
});

describe('QQ-59: the quorum-critical check', () => {
  const runCheck = (rabbitmq: string, fault: object): string => {
    const check = queues('rabbit2', 'check_if_node_is_quorum_critical', '10s');
    return run({ rabbitmq, chaos: [fault, check], settle: '15s' }).steps!.at(-1)!.outcome;
  };

  test.each([
    ['a drained node', 'failed', { at: '2s', 'rabbitmq-upgrade': 'drain', on: 'rabbit3' }],
    ['a stopped member', 'failed', { at: '2s', stop_member: { queue: 'q', on: 'rabbit3' } }],
    [
      'a member that runs again',
      'took_effect',
      { at: '2s', stop_member: { queue: 'q', on: 'rabbit3' }, for: '2s' },
    ],
    ['a node that has just frozen', 'failed', { at: '9900ms', freeze: 'rabbit3' }],
  ])('beside %s: %s', (_, outcome, fault) => {
    for (const rabbitmq of ['3.10', '3.13', '4.2']) expect(runCheck(rabbitmq, fault)).toBe(outcome);
  });
});

test.each(['3.13', '4.2'])('QQ-60: on %s, a deletion waits until a frozen member thaws', (rabbitmq) => {
  const deleteBeside = (freeze: object): string =>
    run({
      rabbitmq,
      net_ticktime: '60s',
      chaos: [freeze, { at: '5s', amqp: { 'queue.delete': { queue: 'q' } }, via: 'rabbit1' }],
      drain: false,
      settle: '20s',
    }).steps!.at(-1)!.outcome;
  expect(deleteBeside({ at: '3s', freeze: 'rabbit3' })).toBe('unfinished');
  expect(deleteBeside({ at: '3s', freeze: 'rabbit3', for: '30s' })).toBe('took_effect');
});

test('QQ-60: a publisher that waits for such a deletion is not told of a lost leader', () => {
  const waitCauses = summariseWaitCauses(
    run({
      rabbitmq: '4.2',
      net_ticktime: '60s',
      workloads: [publisher('rabbit1', { rate: '2/s', start: '15s', stop: '40s' })],
      chaos: [
        { at: '3s', freeze: 'rabbit3', for: '35s' },
        { at: '5s', amqp: { 'queue.delete': { queue: 'q' } }, via: 'rabbit1' },
      ],
    }),
  );
  // Once the queue is gone, its messages are unroutable.
  expect(waitCauses.map(({ rule }) => rule)).toEqual(['QQ-60', 'BRK-10']);
});
