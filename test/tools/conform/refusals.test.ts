// Features of the scenario language that a real cluster cannot reproduce give an error at their line, before anything
// is started.

import { describe, expect, test } from 'vitest';
import { refuseUndoable } from '../../../sim/tools/conform/refusals.ts';
import { ScenarioError } from '../../../sim/scenario/problem.ts';
import { scenarioWith } from './scenario.ts';

function listProblems(more: string, nodes?: string): readonly string[] {
  try {
    refuseUndoable(scenarioWith(more, nodes));
    return [];
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return error.problems.map(({ line, message }) => `${line}: ${message}`);
  }
}

test('a real cluster accepts several clusters, virtual hosts, users, proxies, links and every kind of client', () => {
  const more = `vhosts: [{ name: shop }]
users: [{ name: clerk }]
permissions: [{ user: clerk, vhost: shop, configure: "", write: "", read: "" }]
queues: [{ name: q, cluster: [east, west] }, { name: r, vhost: shop }]
proxies: [{ name: lb, servers: [east1] }]
parameters: [{ component: shovel, name: s, value: { src-uri: "amqp://", src-queue: q, dest-uri: "amqp://west1", dest-queue: q } }]
workloads:
  - { name: a, service: { queue: q, via: lb, publish: { routing_key: q, transaction: true } } }
  - { name: b, rpc: { role: client, queue: q, via: west1 } }
  - { name: c, publish: { routing_key: q, via: west1, messages: 2, transaction: 2 } }
  - { name: d, consume: { queue: r, vhost: shop, user: clerk, via: east1, watchdog: 5s, track_offset: true } }
chaos:
  - { at: 1s, amqp: { tx.select: {} }, via: east1 }
  - { at: 1s, kill: lb }
settle: 1s
`;
  expect(listProblems(more, '{ east1: { cluster: east }, west1: { cluster: west } }')).toEqual([]);
});

test('a real cluster accepts every fault that the laboratory can make', () => {
  const faults = [
    'partition: [[rabbit1], [rabbit2, rabbit3]], for: 2s',
    'cut: [rabbit1, rabbit2]',
    'cut_one_way: [rabbit1, rabbit2]',
    'drop: { between: [rabbit1, rabbit2], loss: 5% }',
    'throttle: { between: [rabbit1, rabbit2], bandwidth: 1Mbit }',
    'drop: { from: rabbit1, to: rabbit2, loss: 5% }, for: 1s, every: 2s, repeat: 2',
    'throttle: { from: rabbit1, to: rabbit2, bandwidth: 1Mbit }',
    'heal: all',
    'reset: [rabbit1, rabbit2]',
    'cut_clients: rabbit1, for: 1s',
    'kill: rabbit1',
    'start: rabbit1',
    'power_off: rabbit2',
    'freeze: rabbit3, for: 1s',
    'unfreeze: rabbit3',
    'rabbitmqctl: "stop_app", on: rabbit1',
    'amqp: { queue.declare: { queue: q } }, via: rabbit1',
    'rolling_restart: [rabbit1], downtime: 1s, pause: 1s',
    'fill_disk: rabbit1, for: 1s',
  ];
  const rows = faults.map((fault, at) => `  - { at: ${at + 1}s, ${fault} }`);
  expect(listProblems(`chaos:\n${rows.join('\n')}\nsettle: 1s\n`)).toEqual([]);
});

describe('features that a real cluster cannot reproduce', () => {
  test.each([
    [
      'chaos:\n  - { at: 1s, delay: { between: [rabbit1, rabbit2], latency: 5ms } }\n',
      '4: ',
      'requires netem',
    ],
    [
      'chaos:\n  - { at: 1s, crash_queue: { queue: q, on: rabbit1 } }\nqueues: [{ name: q }]\n',
      '4: ',
      'crash_queue',
    ],
    ['chaos:\n  - { at: 1s, suspend: { process: rabbit_node_monitor, on: rabbit1 } }\n', '4: ', 'suspend'],
    ['chaos:\n  - { at: 1s, slow_disk: { node: rabbit1, fsync: 1s } }\n', '4: ', 'slow_disk'],
    [
      'chaos:\n  - { at: 1s, nemesis: { kinds: [kill], every: 5s, lasting: [1s, 2s], until: 9s } }\n',
      '4: ',
      'nemesis',
    ],
    ['chaos:\n  - { after: { event: nodedown }, kill: rabbit1 }\n', '4: ', '"after"'],
    ['settle: 1s\nlinks: [{ between: all, latency: 5ms }]\n', '4: ', 'latency'],
    [
      'workloads:\n  - { name: a, publish: { routing_key: q, via: rabbit1, rate: 9000/s } }\n',
      '1: ',
      'messages per second',
    ],
    [
      'queues: [{ name: q }]\nworkloads:\n  - { name: a, consume: { queue: q, via: rabbit1, client: java } }\n',
      '5: ',
      'java',
    ],
    ['settle: 40m\n', '1: ', 'real time'],
    ['proxies:\n  - { name: a.b }\n', '4: ', 'not a valid host name'],
  ])('a real cluster refuses %s', (more, line, words) => {
    const [problem = ''] = listProblems(more);
    expect(problem.startsWith(line)).toBe(true);
    expect(problem).toContain('not possible on a real cluster');
    expect(problem).toContain(words);
  });

  test.each(['localhost', 'a.b', '_a'])('a real cluster refuses a node called %s', (name) => {
    expect(listProblems('', `[${name}]`).join()).toContain('is not a valid host name');
  });

  test('a real cluster refuses two nodes whose names differ only in upper and lower case', () => {
    expect(listProblems('', '[Rabbit, rabbit]').join()).toContain('is not a valid host name');
  });

  test('a real cluster reports all problems of a scenario at once', () => {
    const more =
      'chaos:\n  - { at: 1s, slow_disk: { node: rabbit1, fsync: 1s } }\nlinks: [{ between: all, latency: 5ms }]\n';
    expect(listProblems(more)).toHaveLength(2);
  });
});

test('a partition that names a client is refused once, even if it repeats', () => {
  const more = `workloads: [{ name: shop, publish: { routing_key: q, messages: 1 } }]
chaos: [{ at: 1s, partition: [rabbit1, shop], for: 1s, every: 2s, repeat: 3 }]
`;
  expect(listProblems(more)).toEqual([expect.stringContaining('all real clients share one host')]);
});
