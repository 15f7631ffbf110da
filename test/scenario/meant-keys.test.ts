// An unknown key gets a helpful hint: the key for RabbitMQ's name, or the place where the key belongs.
import { expect, test } from 'vitest';
import { reported } from './a-file.ts';

const head = 'name: t\nnodes: [a, b]\n';

const cases: readonly (readonly [line: string, hint: string])[] = [
  ['partition_handling: autoheal', 'did you mean "cluster_partition_handling"?'],
  ['netTicktime: 8s', 'did you mean "net_ticktime"?'],
  ['policy: []', 'did you mean "policies"?'],
  ['queue_master_locator: random', 'move it under config'],
  ['consumer_timeout: 1m', 'write config: { consumer_timeout: 60000 }'],
  ['queues: [{ name: q, x-max-length: 5 }]', 'move it under arguments'],
  [
    'policies: [{ name: p, pattern: q, definition: { ha-mode: all }, ha-sync-mode: automatic }]',
    'move it under definition',
  ],
  [
    'policies: [{ name: p, pattern: q, applyTo: queues, definition: { ha-mode: all } }]',
    'did you mean "apply-to"?',
  ],
  ['workloads: [{ name: p, publish: { rate: 1/s }, routing_key: q }]', 'move it under publish'],
  [
    'workloads: [{ name: p, publish: { rate: 1/s, count: 3 } }]',
    'write messages: 3 (the number of messages to publish), or move it up one level, next to publish (the number of publishers)',
  ],
  [
    'workloads: [{ name: p, publish: { rate: 1/s, settle: 3s } }]',
    'move it to the top level of the scenario',
  ],
  [
    'chaos: [{ at: 1s, stop_app: a }]',
    'write rabbitmqctl: stop_app, on: a (runs a "rabbitmqctl" command, written as you would type it)',
  ],
  ['chaos: [{ at: 1s, queue.declare: { queue: q } }]', 'move it under amqp'],
  ['expect: { messages: { longest_without_confirm: 3 } }', 'move it under expect.availability'],
  ['expect: { timeline: [{ event: paused }] }', 'did you mean "node_paused"?'],
  [
    'cluster_partition_handling: pause_if_all_down',
    'it needs its nodes: write cluster_partition_handling: { pause_if_all_down: { nodes: [NODE], recover: autoheal } }',
  ],
  [
    'chaos: [{ at: 1s, fail: a }]',
    'write kill: a (the broker crashes), or power_off: a (its host goes down)',
  ],
  ['description: 12', 'add quotes to make it a string'],
  ['chaos: { at: 1s, kill: a }', 'write chaos: [{ at: 1s, kill: a }]'],
  ['queues: [orders]', 'write queues: [{ name: orders }]'],
  ['queues: orders', 'write queues: [{ name: orders }]'],
  ['clients: []', 'did you mean "workloads"?'],
  ['chaos: [{ at: 1s, partition: [a, b] }]', 'write [[a], [b]]'],
  ['partition_strategy: autoheal', 'did you mean "cluster_partition_handling"?'],
  [
    'duration: 5m',
    'a run lasts as long as its clients and steps: set "stop" on the publishers, and "for" on faults',
  ],
  ['chaos: [{ at: 1s, netsplit: a }]', 'did you mean "partition" (creates a network partition)?'],
  [
    'chaos: [{ at: 1s, cut: [a, b], for: 1s, every: 5s, times: 3 }]',
    'did you mean "repeat" (with "every": how many times the step runs in all, up to 1,000)?',
  ],
  ['chaos: [{ at: 1s, heal: [a, b] }]', 'write [[a, b]]'],
  [
    'workloads: [{ name: w, get: { queue: "q-{n}", every: 1s } }]',
    '{n} stands for the client number, and is only valid in a workload with a count',
  ],
  ['queues: { orders: { durable: true } }', 'write queues: [{ name: orders, durable: true }]'],
  ['chaos: [{ at: 1s, cut_one_way: "a, b" }]', 'write [a, b]'],
  [
    'workloads: [{ name: p, publish: { rate: 1/s, queue: q } }]',
    'did you mean "routing_key" (with the default exchange, the name of the queue)?',
  ],
  ['policies: [{ name: p, pattern: "*", definition: { max-length: 1 } }]', 'use ".*" to match every name'],
  ['queues: [{ name: q, type: quorum, replicas: 3 }]', 'write arguments: { x-quorum-initial-group-size: 3 }'],
  [
    'chaos: [{ at: 1s, stop: a }]',
    'write rabbitmqctl: stop, on: a (a graceful stop), or rolling_restart: a (a graceful stop and start)',
  ],
  ['chaos: [{ at: 1s, reboot: a }]', 'did you mean "rolling_restart" (a graceful stop and start)?'],
  [
    'queues: [{ name: q }]\nworkloads: [{ name: p, publish: { exchange: q, routing_key: q, via: a, rate: 1/s } }]',
    '"q" is a queue: omit the exchange and use it as the routing_key',
  ],
  ['chaos:\n  - at: 1s\n    kill: a\n    expect: { lost: 0 }', 'move it to the top level of the scenario'],
  [
    'queues:\n  - name: q\n    type: quorum\n    name: r',
    'if this begins another item of the list, it lacks its dash: write "- name:", aligned with the dash above',
  ],
  ['seed: "12"', 'remove the quotes to make it a number'],
];

test.each(cases)('the error for this line has a helpful hint: %s', (line, hint) => {
  expect(reported(`${head}${line}\n`)[0]?.split(' | ')[1]).toBe(hint);
});

test.each([
  'memory_limit: 256MB',
  'memory: 1GiB',
  'disk: 1GiB',
  'oom_kill: true',
  'limits: { events: 1000 }',
])('the top-level key of the brokers is not offered for a client, a queue or a proxy with %s', (pair) => {
  const problems = reported(`${head}queues: [{ name: q, ${pair} }]
proxies: [{ name: lb, ${pair} }]
workloads: [{ name: w, consume: { queue: q, ${pair} } }]\n`);
  expect(problems.filter((each) => each.includes('unknown key'))).toHaveLength(3);
  expect(problems.join()).not.toContain('top level');
});

test.each(['3.11', '3.12', '3.13'])(
  'a setting that is not modelled cites no other release than %s',
  (release) => {
    const config = 'config: { deprecated_features.permit.management_metrics_collection: true }';
    const [problem] = reported(`${head}rabbitmq: "${release}"\n${config}\n`);
    expect(problem!.replaceAll(release, '')).not.toMatch(/\d\.\d/);
  },
);

test('a list in which all elements have the wrong form is one error', () => {
  expect(reported(`${head}chaos: [{ at: 1s, partition: [a, b] }]\n`)).toHaveLength(1);
});

test('a list of nodes with settings gets a hint to write a map', () => {
  const [problem] = reported('name: t\nnodes: [{ a: { cluster: west } }, b]\n');
  expect(problem?.split(' | ')[1]).toContain('to give nodes settings, use a map');
});

test('an option that takes settings is listed with the other options', () => {
  expect(reported(`${head}cluster_partition_handling: majority\n`)[0]).toMatchInlineSnapshot(
    `"3:29 expected one of ignore, pause_minority, autoheal or { pause_if_all_down: ... }, not "majority" | about "cluster_partition_handling" (the network partition handling strategy), as in cluster_partition_handling: ignore"`,
  );
});

test('a package.json is one error', () => {
  expect(reported('{ "name": "shop", "version": "1.0.0", "scripts": {} }')).toEqual([
    expect.stringContaining('this is not a scenario'),
  ]);
});

test.each([
  ['settle: "1,5s"', '1.5s'],
  ['settle: 10S', '10s'],
  ['rabbitmq: 3.13.7-debian', '"3.13.7"'],
])('the error for a misspelled quantity suggests the right form: %s', (line, meant) => {
  expect(reported(`${head}${line}\n`)[0]).toMatch(new RegExp(`: write ${meant}$`));
});

test('a rate with a comma for thousands gets no suggestion', () => {
  const [said] = reported(`${head}workloads: [{ name: p, publish: { via: a, rate: "1,000/s" } }]\n`);
  expect(said).toMatch(/not "1,000\/s"$/);
});

test.each(['queues:\n  - name: q\n    type: quorum\n    type: stream', 'queues: [{ name: q, name: r }]'])(
  'a duplicate key that cannot begin another item gets no hint about a dash: %j',
  (lines) => {
    expect(reported(`${head}${lines}\n`)).toEqual([expect.stringMatching(/duplicate key$/)]);
  },
);
