// Autoheal's state machine, with immediate answers from its surroundings. The tests check the choice of the winner
// and the reaction to each message.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { AutohealActions } from '../../../sim/rabbitmq/partitions/autoheal-actions.ts';
import {
  computePartitions,
  Autoheal,
  type MonitorStatus,
} from '../../../sim/rabbitmq/partitions/autoheal.ts';
import type { AutohealMemory } from '../../../sim/rabbitmq/partitions/outside-process.ts';
import type { MonitorBehaviour } from '../../../sim/rabbitmq/partitions/port.ts';

interface Facts {
  self?: string;
  members?: string[];
  partitions?: string[];
  statuses?: Record<string, Partial<MonitorStatus> | null>;
  connections?: Record<string, number>;
  running?: string[];
  behaviour?: MonitorBehaviour;
}

function autoheal(facts: Facts = {}, memory: AutohealMemory = null) {
  const { self = 'a', members = ['a', 'b', 'c'], partitions = [], connections = {} } = facts;
  const deeds: string[] = [];
  let mnesiaDown: () => void = () => {};
  const actions: Pick<AutohealActions, keyof AutohealActions> = {
    self,
    behaviour: facts.behaviour ?? {},
    members: () => members,
    partitions: () => partitions,
    markRule: () => {},
    tell: (node, message) => {
      const { type, ...rest } = message as { type: string };
      deeds.push(`to ${node}: ${type} ${Object.values(rest).flat().join(' ')}`.trim());
    },
    noteRequest: (leader) => deeds.push(`requested ${leader}`),
    noteDenial: (reason) => deeds.push(`denied ${reason}`),
    noteWinner: (winner, losers) => deeds.push(`winner ${winner} / ${losers.join(' ')}`.trim()),
    noteAbort: (reason) => deeds.push(`aborted ${reason}`),
    noteFinish: () => deeds.push('finished'),
    noteRestart: (winner) => deeds.push(`restarting ${winner}`),
    askStatus: (nodes, done) =>
      done(
        new Map(
          nodes.map((node) => {
            const status = facts.statuses?.[node];
            return [node, status === null ? null : { partitions: [], nodes: members, ...status }];
          }),
        ),
      ),
    countConnections: (nodes, done) => done(new Map(nodes.map((node) => [node, connections[node] ?? 0]))),
    askRunning: (nodes, done) => done(nodes.filter((node) => (facts.running ?? members).includes(node))),
    awaitMnesiaDown: (nodes, _again, done) => {
      deeds.push(`waits for Mnesia of ${nodes.join(' ')}`);
      mnesiaDown = done;
    },
    crashMonitor: () => deeds.push('crashes'),
    safeToStart: (node) => deeds.push(`${node} may start`),
    restartSelf: (winner, remembered) =>
      deeds.push(`restarts for ${winner}${remembered === null ? '' : ', remembering'}`),
  };
  const machine = new Autoheal(actions as AutohealActions, memory);
  const since = (act: () => void): string[] => {
    deeds.length = 0;
    act();
    return [...deeds];
  };
  const send = (message: object): string[] => since(() => machine.handle(message as never));
  return { machine, since, send, mnesiaDown: () => since(() => mnesiaDown()), deeds };
}

const START = { type: 'request_start', node: 'b' };

/** The leader's decision for these facts: the winner and the losers. */
function decision(facts: Facts): string | undefined {
  return autoheal(facts)
    .send(START)
    .find((deed) => deed.startsWith('winner'));
}

describe('the partitions', () => {
  test('PAR-19: autoheal splits the members into partitions, one view after the other', () => {
    expect(computePartitions(['a', 'b', 'c'], [])).toEqual([['a', 'b', 'c']]);
    expect(computePartitions(['a', 'b', 'c'], [['a', ['b', 'c']]])).toEqual([['a'], ['b', 'c']]);
    expect(
      computePartitions(
        ['a', 'b', 'c', 'd'],
        [
          ['a', ['b', 'd']],
          ['b', ['a', 'c', 'd']],
        ],
      ),
    ).toEqual([['b'], ['d'], ['a', 'c']]);
  });

  test('PAR-19: the partitions hold each member once, in the order of the members', () => {
    const names = ['a', 'b', 'c', 'd', 'e'];
    const view = fc.tuple(fc.constantFrom(...names), fc.subarray(names));
    fc.assert(
      fc.property(fc.shuffledSubarray(names, { minLength: 1 }), fc.array(view), (members, views) => {
        const known = views.filter(([node]) => members.includes(node));
        const partitions = computePartitions(members, known);
        expect(partitions.flat().toSorted()).toEqual(members.toSorted());
        for (const nodes of partitions) {
          expect(nodes).toEqual(members.filter((node) => nodes.includes(node)));
          expect(nodes.length).toBeGreaterThan(0);
        }
      }),
    );
  });
});

describe('the winner', () => {
  test.each([
    ['has more client connections', { partitions: ['b', 'c'], connections: { a: 1 } }, 'a / b c'],
    [
      'has more client connections on all its nodes together',
      { partitions: ['b', 'c'], connections: { a: 2, b: 1, c: 2 } },
      'b / a',
    ],
    [
      'has more nodes if the connections are equal',
      { partitions: ['b', 'c'], connections: { a: 2, b: 1, c: 1 } },
      'b / a',
    ],
    [
      'is the greater list if connections and nodes are equal',
      { members: ['a', 'b'], partitions: ['b'] },
      'b / a',
    ],
    [
      'is compared in the order of the schema',
      { members: ['c', 'a', 'd', 'b'], partitions: ['b', 'c'] },
      'c / a d',
    ],
  ] as [string, Facts, string][])('PAR-20: the winner %s', (_why, facts, expected) => {
    expect(decision(facts)).toBe(`winner ${expected}`);
  });

  test('PAR-20: the best of three sides wins, and all others lose', () => {
    expect(
      decision({
        partitions: ['b', 'c'],
        statuses: { b: { partitions: ['a', 'c'] } },
        connections: { a: 3, b: 3, c: 4 },
      }),
    ).toBe('winner c / b a');
  });

  test('PAR-21: a side with one more connection wins, although it has fewer nodes', () => {
    const facts = { members: ['a', 'b', 'c', 'd', 'e'], partitions: ['b', 'c', 'd', 'e'] };
    expect(decision({ ...facts, connections: { a: 5, b: 1, c: 1, d: 1, e: 1 } })).toBe('winner a / b c d e');
  });
});

describe('the autoheal leader', () => {
  test('PAR-16, PAR-18: a node that knows of a partition asks the first member by name for a decision', () => {
    const { since, machine } = autoheal({ self: 'c', members: ['c', 'b', 'a'] });
    expect(since(() => machine.maybeStart())).toEqual(['requested a', 'to a: request_start c']);
  });

  test('PAR-19: the leader denies a decision while a monitor is silent or two nodes are not connected', () => {
    expect(autoheal({ partitions: ['b'], statuses: { b: null } }).send(START)).toEqual([
      'denied local nodes down: b',
    ]);
    expect(autoheal({ partitions: ['b'], statuses: { c: { nodes: ['a', 'c'] } } }).send(START)).toEqual([
      'denied remote nodes disconnected: c',
    ]);
  });

  test('PAR-22: the leader hands over to the winner, and ignores further requests until autoheal is finished', () => {
    const leader = autoheal({ partitions: ['b', 'c'] });
    expect(leader.send(START)).toEqual(['winner b / a', 'to b: become_winner a']);
    expect(leader.send(START)).toEqual([]);
    expect(leader.since(() => leader.machine.maybeStart())).toEqual([]);
    expect(leader.send({ type: 'autoheal_finished', winner: 'b' })).toEqual(['finished']);
    expect(leader.send(START)).toEqual(['winner b / a', 'to b: become_winner a']);
  });

  test.each([
    ['leader', START, { type: 'winner_is', winner: 'c' }],
    ['leader', START, { type: 'autoheal_finished', winner: 'c' }],
    ['leader', START, { type: 'become_winner', losers: ['c'] }],
    ['winner', { type: 'become_winner', losers: ['c'] }, { type: 'autoheal_finished', winner: 'a' }],
  ])('PAR-42: a %s that waits after %j crashes on %j', (_, first, second) => {
    const { send } = autoheal({ partitions: ['b', 'c'] });
    send(first);
    expect(send(second)).toEqual(['crashes']);
  });

  test('PAR-22, PAR-24: a leader that loses asks the winner for a report after its restart', () => {
    const leader = autoheal({ partitions: ['b', 'c'] });
    leader.send(START);
    expect(leader.send({ type: 'winner_is', winner: 'b' })).toEqual([
      'restarting b',
      'restarts for b, remembering',
    ]);
    expect(leader.send(START)).toEqual([]);
    const again = autoheal({ partitions: [] }, { winner: 'b', losers: ['a'] });
    expect(again.deeds).toEqual(['to b: report_autoheal_status']);
    expect(again.send(START)).toEqual([]);
    again.send({ type: 'autoheal_finished', winner: 'b' });
    expect(again.send(START)).not.toEqual([]);
  });

  test('PAR-25: the leader gives up if the winner is lost, but not if another node is lost', () => {
    for (const [lost, expected] of [
      ['b', ['aborted b down']],
      ['c', []],
    ] as const) {
      const leader = autoheal({ partitions: ['b', 'c'] });
      leader.send(START);
      expect(leader.since(() => leader.machine.nodeDown(lost))).toEqual(expected);
    }
    const leader = autoheal({
      partitions: ['b', 'c'],
      connections: { b: 1 },
      statuses: { b: { partitions: ['c'] } },
    });
    leader.send(START);
    expect(leader.since(() => leader.machine.rabbitDown('c'))).toEqual([]);
    expect(leader.since(() => leader.machine.rabbitDown('b'))).toEqual([
      'aborted b down',
      'waits for Mnesia of c',
    ]);
  });
});

describe('the autoheal winner', () => {
  const become = { type: 'become_winner', losers: ['a', 'c'] };

  test('PAR-22, PAR-23: the winner waits until all losers have stopped, then lets them start together', () => {
    const winner = autoheal({ self: 'b' });
    expect(winner.send(become)).toEqual(['to a: winner_is b', 'to c: winner_is b']);
    expect(winner.since(() => winner.machine.rabbitDown('c'))).toEqual([]);
    expect(winner.since(() => winner.machine.rabbitDown('a'))).toEqual(['waits for Mnesia of a c']);
    expect(winner.mnesiaDown()).toEqual(['a may start', 'c may start', 'to a: autoheal_finished b']);
  });

  test('PAR-22: the winner gives up at once if the application of a loser does not run', () => {
    const winner = autoheal({ self: 'b', running: ['a', 'b'] });
    expect(winner.send(become)).toEqual(['aborted c down', 'waits for Mnesia of a c']);
  });

  test('PAR-22: the winner begins again for the same losers, and gives up for others', () => {
    const winner = autoheal({ self: 'b' });
    winner.send(become);
    expect(winner.send(become)).toEqual(['to a: winner_is b', 'to c: winner_is b']);
    expect(winner.send({ type: 'become_winner', losers: ['c'] })).toEqual([
      'aborted partitions have changed',
      'waits for Mnesia of a c',
    ]);
  });

  test('PAR-25: the winner gives up if a loser is lost', () => {
    const winner = autoheal({ self: 'b' });
    winner.send(become);
    expect(winner.since(() => winner.machine.nodeDown('c'))).toEqual([
      'aborted c down',
      'waits for Mnesia of a c',
    ]);
    expect(winner.since(() => winner.machine.nodeDown('a'))).toEqual([]);
  });

  test('PAR-22: the winner reports to a restarted leader only if autoheal is over', () => {
    const winner = autoheal({ self: 'b' });
    expect(winner.send({ type: 'report_autoheal_status' })).toEqual(['to a: autoheal_finished b']);
    winner.send(become);
    expect(winner.send({ type: 'report_autoheal_status' })).toEqual([]);
  });
});

describe('an autoheal loser', () => {
  test('PAR-22: a restarting loser ignores further messages until a node is lost', () => {
    const loser = autoheal({ self: 'c' });
    expect(loser.send({ type: 'winner_is', winner: 'b' })).toEqual(['restarting b', 'restarts for b']);
    expect(loser.send({ type: 'winner_is', winner: 'b' })).toEqual([]);
    expect(loser.since(() => loser.machine.maybeStart())).toEqual([]);
    expect(loser.since(() => loser.machine.nodeDown('b'))).toEqual(['aborted b down']);
    expect(loser.send({ type: 'winner_is', winner: 'b' })).toEqual(['restarting b', 'restarts for b']);
  });
});

describe('from 3.11 on', () => {
  const behaviour: MonitorBehaviour = { healsListedPartitionsOnly: true, waitingWinnerYields: true };

  test('PAR-34: a leader that lists no partition ignores a request, which 3.10 acts on', () => {
    const statuses = { b: { partitions: ['c'] }, c: { partitions: ['b'] } };
    expect(decision({ statuses })).toBeDefined();
    expect(decision({ statuses, behaviour })).toBeUndefined();
    expect(decision({ statuses, behaviour, partitions: ['c'] })).toBeDefined();
  });

  test('PAR-35: a waiting winner restarts for another winner, on which 3.10 crashes', () => {
    const hearOfRival = (facts: Facts): string[] => {
      const { send } = autoheal(facts);
      send({ type: 'become_winner', losers: ['c'] });
      return send({ type: 'winner_is', winner: 'b' });
    };
    expect(hearOfRival({})).toEqual(['crashes']);
    expect(hearOfRival({ behaviour })).toContain('restarts for b');
  });
});
