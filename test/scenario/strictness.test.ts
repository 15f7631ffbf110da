import { expect, test } from 'vitest';
import { printScenarioError, ScenarioError } from '../../sim/scenario/problem.ts';
import { base, loaded, problems, reported } from './a-file.ts';

const cases: readonly (readonly [promise: string, addition: string, reported: readonly string[]])[] = [
  [
    'an unknown key is pointed at, with the key that was probably meant',
    'cluster_partition_handlin: autoheal\n',
    ['5:1 unknown key "cluster_partition_handlin" | did you mean "cluster_partition_handling"?'],
  ],
  [
    'a bare number is refused where a unit is needed',
    'settle: 60\n',
    ['5:9 expected a time such as 250ms, 8s, 2m or 1h, but 60 has no unit'],
  ],
  [
    'each quantity has units of its own',
    'workloads:\n  - { name: p, publish: { routing_key: q, rate: 5s, body: 100, start: 3/s } }\nlinks: [{ loss: 0.1, bandwidth: 5MB }]\n',
    [
      '6:49 expected a rate such as 100/s or 0.5/s, not "5s"',
      '6:59 expected a size such as 100B, 4kB or 1MB, but 100 has no unit',
      '6:71 expected a time such as 250ms, 8s, 2m or 1h, not "3/s"',
      '7:17 expected a percentage such as 5% or 0.1%, but 0.1 has no unit',
      '7:33 expected a bandwidth in bits per second such as 30Mbit or 1Gbit, not "5MB"',
    ],
  ],
  [
    'a node that nothing declares is an error wherever a node may stand',
    'cluster_partition_handling: { pause_if_all_down: { nodes: [rabit1], recover: ignore } }\nchaos:\n  - { at: 1s, partition: [[rabbit1], [rabbit4]] }\n  - { at: 2s, rabbitmqctl: stop_app, on: r }\n',
    [
      '5:60 unknown node "rabit1" | did you mean "rabbit1"?',
      '7:39 unknown node "rabbit4" | did you mean "rabbit1"?',
      '8:42 unknown node "r"',
    ],
  ],
  [
    'queues, exchanges and clients have to be declared too',
    'bindings: [{ source: orders, destination: p }]\nworkloads:\n  - { name: w, consume: { queue: qq, via: lb } }\n  - { name: s, publish: { exchange: x, rate: 1/s } }\nchaos: [{ at: 1s, kill_client: v }]\n',
    [
      '5:22 unknown exchange "orders"',
      '5:43 unknown queue "p"',
      '7:34 unknown queue "qq"',
      '7:43 unknown node or proxy "lb"',
      '8:37 unknown exchange "x"',
      '9:32 unknown workload "v"',
    ],
  ],
  [
    'nothing can be started, thawed or healed before it was stopped, frozen or cut',
    'chaos:\n  - { at: 5s, start: rabbit2 }\n  - { at: 7s, kill: rabbit2 }\n  - { at: 1s, heal: all }\n  - { at: 2s, unfreeze: rabbit1 }\n',
    [
      '6:22 no earlier step stops rabbit2 before 5s',
      '8:21 no earlier step disrupts a link before 1s',
      '9:25 no earlier step freezes rabbit1 before 2s',
    ],
  ],
  [
    'a time before the one it needs is an error',
    'workloads: [{ name: p, publish: { rate: 1/s, start: 5s, stop: 2s } }]\nexpect:\n  at: [{ time: 60s, partitions: {} }]\n  timeline: [{ event: nodedown, after: 5s, before: 4s }]\n',
    [
      '5:63 stop (2s) is earlier than start (5s)',
      '7:16 the run ends at 22s | use "end" or "before_drain", or increase settle',
      '8:52 "before" is earlier than "after" (5s)',
    ],
  ],
  [
    'a row has one action, a time, and only what the action takes',
    'chaos:\n  - { kill: rabbit1 }\n  - { at: 1s }\n  - { at: 1s, kill: rabbit1, freeze: rabbit1 }\n  - { at: 1s, kill: rabbit1, for: 2s }\n  - { at: 1s, kill: rabbit1, via: rabbit2 }\n',
    [
      '6:5 this step needs a time: add "at" or "after"',
      '7:5 this step has no action | add one, such as partition, cut, cut_one_way, delay, drop, throttle, heal, reset, cut_clients, kill',
      '8:30 a step has only one action, and this one already has kill | move it to a separate step',
      '10:30 kill does not accept "via"',
    ],
  ],
  [
    'events and their fields are known',
    'chaos: [{ after: { event: node_pausd }, kill: rabbit1 }]\nexpect: { timeline: [{ event: autoheal_winner, node: rabbit1 }, { event: nodedown, node: [rabbit1, rabit2] }] }\n',
    [
      '5:27 "node_pausd" is not a valid value | did you mean "node_paused"?',
      '6:48 the autoheal_winner event has no field "node" | its fields are winner, losers',
      '6:100 unknown node "rabit2" | did you mean "rabbit2"?',
    ],
  ],
  [
    'figures, their comparisons and states are known',
    'expect:\n  messages: { confirmed_los: 0, delivered: "<= publishd", acked: { min: 5, max: 1 }, drained: { }, lost: "5s" }\n  at: [{ time: end, nodes: { rabbit1: runing }, queues: { q: { state: [down, runing] } } }]\n',
    [
      '6:15 unknown key "confirmed_los" | did you mean "confirmed_lost"?',
      '6:44 expected a number or a metric name, not "publishd" | did you mean "published"?',
      '6:81 max must not be less than min',
      '6:95 expected min, max or both',
      '6:100 unknown key "lost" | it applies to the whole run: write it directly under "expect"',
      '7:39 expected one of running, paused, stopped, down, frozen, booting or a list, not "runing" | did you mean "running"?',
      '7:78 "runing" is not one of running, syncing, down, stopped, crashed | did you mean "running"?',
    ],
  ],
  [
    'a command line has to be one of the tool’s',
    'chaos:\n  - { at: 1s, rabbitmqctl: stop_ap }\n  - { at: 1s, rabbitmqctl: "set_policy \'a" }\n  - { at: 1s, rabbitmqctl: "eval 1" }\n  - { at: 1s, rabbitmqctl: list_connections }\n',
    [
      '6:28 unknown rabbitmqctl command "stop_ap" | did you mean "stop_app"?',
      "7:28 unclosed quote (')",
      '8:28 "rabbitmqctl eval" is a valid RabbitMQ command, but it is not modelled',
      '9:28 "rabbitmqctl list_connections" is a valid RabbitMQ command, but it is not modelled | it does not affect messages, so you can remove this step',
    ],
  ],
  [
    'a key of rabbitmq.conf is simulated, RabbitMQ’s own, written elsewhere, or unknown',
    'config:\n  heartbeat: 30\n  frame_max: 4096\n  cluster_partition_handling.pause_if_all_down.recover: ignore\n  queue_master_locatr: random\n  channel_max: 2k\n',
    [
      '7:3 "frame_max" is valid in RabbitMQ, but is not modelled | pass --allow-unmodelled to ignore it',
      '8:3 "cluster_partition_handling.pause_if_all_down.recover" does not belong under config | put it into the top-level config, next to cluster_partition_handling: pause_if_all_down',
      '9:3 unknown rabbitmq.conf setting "queue_master_locatr" | did you mean "queue_master_locator"?',
      '10:16 channel_max: expected an integer (0 for unlimited), not "2k"',
    ],
  ],
  [
    'a setting without a key in rabbitmq.conf stands in advanced_config',
    'config:\n  channel_operation_timeout: 9000\n  quorum_tick_interval: 1000\n  default_policies.operator.a.expires: 1h\nadvanced_config:\n  channel_operation_timeout: 9s\n  quorum_tick_interval: 1000\n  quorum_tick: 1\n  consumer_timeout: 5000\n',
    [
      '6:3 "channel_operation_timeout" is not a rabbitmq.conf setting | it is an advanced.config setting: move it under advanced_config',
      '7:3 "quorum_tick_interval" is not a rabbitmq.conf setting | it is an advanced.config setting: move it under advanced_config',
      '8:3 "default_policies.operator.a.expires" is not modelled | pass --allow-unmodelled to ignore it',
      '10:30 channel_operation_timeout: expected an integer number of milliseconds, not "9s"',
      '11:3 "quorum_tick_interval" is valid in RabbitMQ, but is not modelled | pass --allow-unmodelled to ignore it',
      '12:3 unknown advanced.config setting "quorum_tick" | did you mean "quorum_tick_interval"?',
      '13:3 "consumer_timeout" is a rabbitmq.conf setting | move it under config',
    ],
  ],
  [
    'a policy is validated as RabbitMQ does, its pattern included',
    'policies:\n  - { name: a, pattern: "(a", definition: { ha-mode: exactly, ha_sync_mode: automatic } }\n  - { name: a, pattern: "", definition: { ha-mode: nodes, ha-params: [rabbit9] } }\n',
    [
      '6:25 invalid pattern: a ( without its ) (at character 1)',
      '6:43 ha-mode exactly requires ha-params, with the number of replicas',
      '6:63 unknown policy key "ha_sync_mode" | did you mean "ha-sync-mode"?',
      '7:13 duplicate policy "a"',
      '7:71 unknown node "rabbit9" | did you mean "rabbit1"?',
    ],
  ],
];

test.each(cases)('%s', (_, addition, expected) => {
  expect(reported(base + addition)).toEqual(expected);
});

test('an error in a value hides the errors that would follow from it', () => {
  expect(reported(`${base}workloads:\n  - { name: p, publish: { routing_key: q, rate: 50 } }\n`))
    .toMatchInlineSnapshot(`
    [
      "6:49 expected a rate such as 100/s or 0.5/s, but 50 has no unit",
    ]
  `);
  expect(reported(`${base}chaos:\n  - { at: 5s, kil: rabbit1 }\n  - { at: 6s, start: rabbit1 }\n`)).toEqual([
    '6:15 unknown key "kil" | did you mean "kill"?',
  ]);
});

test('an error in a list element does not change the lines of later errors', () => {
  const rows = '  - { at: 5s, after: 3 }\n  - 5\n  - { at: 5s, kill: rabbit9 }\n';
  expect(reported(`${base}chaos:\n${rows}`)).toEqual([
    '6:22 expected a map, not 3 | for example, after: { event: node_killed, plus: 5s }',
    '7:5 expected a map, not 5 | for example, chaos: [{ at: 20s, kill: rabbit1, for: 30s }]',
    '8:21 unknown node "rabbit9" | did you mean "rabbit1"?',
  ]);
});

test('a misspelled word gets a suggestion where a time may stand, too', () => {
  expect(reported(`${base}workloads:\n  - { name: c, consume: { queue: q, reconnect: nevr } }\n`))
    .toMatchInlineSnapshot(`
    [
      "6:48 expected a time such as 250ms, 8s, 2m or 1h, not "nevr" | did you mean "never"?",
    ]
  `);
});

test('the clients of a workload with a count have the names w.1 to w.3', () => {
  const text = (name: string): string =>
    `${base}workloads: [{ name: w, count: 3, publish: { rate: 1/s } }]\nchaos: [{ at: 1s, kill_client: ${name} }]\n`;
  expect(loaded(text('w.3')).chaos[0]?.action).toEqual({ verb: 'kill_client', workloads: ['w.3'] });
  expect(reported(text('w.4'))).toEqual(['6:32 unknown workload "w.4"']);
  const clash =
    'workloads: [{ name: w, count: 2, publish: { rate: 1/s } }, { name: w.2, publish: { rate: 1/s } }]\n';
  expect(reported(base + clash)).toMatchInlineSnapshot(`
    [
      "5:68 "w.2" clashes with the name of a numbered client of another workload",
    ]
  `);
});

test('a short and a full name of the same node are an error', () => {
  expect(reported('name: t\nnodes: { a: , rabbit@a: }\n')[0]).toMatch(
    /^2:8 the same node is listed under both/,
  );
  expect(reported('name: t\nnodes: [a, rabbit@a]\n')).toEqual(['2:12 duplicate node "a"']);
});

test('at most twenty problems are reported', () => {
  const keys = Array.from({ length: 50 }, (_, index) => `key${index}: 1\n`).join('');
  expect(problems(base + keys)).toHaveLength(20);
});

test('an error of a scenario shows file, line, column, the line itself, a caret and a hint', () => {
  const error = new ScenarioError(problems(`${base}net_ticktme: 5s\n`));
  expect(printScenarioError(error, { colour: false })).toBe(
    [
      'test.yaml:5:1: unknown key "net_ticktme"',
      '5 | net_ticktme: 5s',
      '  | ^',
      '    did you mean "net_ticktime"?',
      '',
    ].join('\n'),
  );
  expect(printScenarioError(error, { colour: true })).toContain('\u001b[');
});

test('an error shortens a long line around its caret, and removes control characters', () => {
  const long = `description: "${'x'.repeat(300)}\u001b[31m", `;
  const [printed, line, caret] = printScenarioError(
    new ScenarioError(problems(`{ ${long} name: t, nodes: [a], sed: 1 }`)),
    { colour: false },
  ).split('\n');
  expect(printed).toContain('unknown key "sed"');
  expect(line).not.toContain('\u001b');
  expect(line?.length).toBeLessThan(120);
  expect(line?.slice(caret?.indexOf('^'))).toMatch(/^sed/);
});

test('a cluster needs a node of type disc', () => {
  const within = (nodes: string): string => base.replace('[rabbit1, rabbit2, rabbit3]', nodes);
  expect(reported(within('{ rabbit1: { type: ram }, rabbit2: { type: ram } }'))).toMatchInlineSnapshot(`
    [
      "2:27 a cluster needs at least one disc node",
      "2:51 a cluster needs at least one disc node",
    ]
  `);
  expect(reported(within('{ rabbit1: , rabbit2: { type: ram, clustered: false } }'))).toHaveLength(1);
  expect(loaded(within('{ rabbit1: , rabbit2: { type: ram } }')).nodes.map(({ type }) => type)).toEqual([
    'disc',
    'ram',
  ]);
});
