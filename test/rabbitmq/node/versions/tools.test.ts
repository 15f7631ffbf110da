// Promise: the operator's tools are those of the scenario's version. For 4.3, their texts are those of a real cluster
// of 4.3.6.
import { expect, test } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { selectEvents, simulateResult } from '../../../language/one-run.ts';

const cluster = `nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: q }, { name: qq, arguments: { x-queue-type: quorum } }]
`;

interface Step {
  readonly on?: string;
  readonly tool?: string;
}

/** Runs commands one after the other. Returns the exit code and the output of each, without the output's first line. */
function said(
  version: string,
  commands: readonly (string | readonly [command: string, step: Step])[],
): readonly (readonly [exit: unknown, lines: readonly string[]])[] {
  const rows = commands.map((each, index) => {
    const [command, { on = 'rabbit1', tool = 'rabbitmqctl' }] = typeof each === 'string' ? [each, {}] : each;
    return `  - { at: ${1 + 10 * index}s, ${tool}: ${JSON.stringify(command)}, on: ${on} }\n`;
  });
  const result: RunResult = simulateResult(
    `rabbitmq: "${version}"\n${cluster}chaos:\n${rows.join('')}settle: 60s\n`,
  );
  return selectEvents(result, 'operator').map(({ exit, output }) => [
    exit,
    String(output).split('\n').slice(1),
  ]);
}

const diagnostics = { tool: 'rabbitmq-diagnostics' };
const queues = { tool: 'rabbitmq-queues' };

test('cluster_status prints the sections of its version', () => {
  const titles = (version: string): readonly string[] =>
    said(version, ['cluster_status'])[0]![1].filter((line) => /^[A-Z][A-Za-z ]+$/.test(line));
  expect(titles('3.10')).not.toContain('Cluster Tags');
  expect(titles('4.3')).toEqual([
    'Basics',
    'Cluster Tags',
    'Disk Nodes',
    'Running Nodes',
    'Versions',
    'Maintenance status',
    'Alarms',
    'Network Partitions',
    'Listeners',
  ]);
});

test('K-37: cluster_status of 4.3 shows no partition after a cut', () => {
  const result = simulateResult(`rabbitmq: "4.3"
net_ticktime: 8s
${cluster}chaos:
  - { at: 1s, partition: [[rabbit1], [rabbit2, rabbit3]] }
  - { at: 30s, rabbitmqctl: cluster_status --formatter json, on: rabbit1 }
settle: 5s
expect: { at: [{ time: 30s, partitions: {} }] }
`);
  expect(result.failures).toEqual([]);
  const [status] = selectEvents(result, 'operator');
  const { disk_nodes, running_nodes, partitions } = JSON.parse(String(status?.['output'])) as Readonly<
    Record<string, unknown>
  >;
  expect({ disk_nodes, running_nodes, partitions }).toEqual({
    disk_nodes: ['rabbit@rabbit1', 'rabbit@rabbit2', 'rabbit@rabbit3'],
    running_nodes: ['rabbit@rabbit1'],
    partitions: {},
  });
});

test('4.3 has no commands for mirrors, or they do nothing', () => {
  const commands = [
    'sync_queue q',
    'change_cluster_node_type ram',
    ['check_if_node_is_mirror_sync_critical', queues],
    ['await_online_synchronized_mirror', { tool: 'rabbitmq-upgrade' }],
  ] as const;
  expect(said('4.3', commands)).toEqual([
    [64, ["Command 'sync_queue' not found. ", '']],
    [64, ["Command 'change_cluster_node_type' not found. ", '']],
    [0, ['ok']],
    [64, ["Command 'await_online_synchronized_mirror' not found. ", '']],
  ]);
  expect(said('3.10', commands).map(([exit]) => exit)).toEqual([69, 64, 0, 0]);
});

test('in 4.3, force_reset and join_cluster --ram are refused, and force_boot does nothing', () => {
  const on3 = { on: 'rabbit3' };
  expect(
    said('4.3', [
      ['stop_app', on3],
      ['force_reset', on3],
      ['force_boot', on3],
      ['update_cluster_nodes rabbit1', on3],
      ['join_cluster --ram rabbit1', on3],
    ]).map(([exit]) => exit),
  ).toEqual([0, 69, 0, 0, 64]);
});

test('K-36: metadata_store_status lists the members, and the quorum check includes the metadata store', () => {
  const [status, , checked, fewer, silent] = said('4.3', [
    ['metadata_store_status --formatter json', diagnostics],
    ['stop_app', { on: 'rabbit3' }],
    ['check_if_node_is_quorum_critical', queues],
    ['metadata_store_status', diagnostics],
    ['check_if_metadata_store_is_initialized', { ...diagnostics, on: 'rabbit3' }],
  ]);
  expect(status![1].filter((line) => line.includes('"Raft State":"leader"'))).toHaveLength(1);
  expect(checked).toEqual([
    69,
    [
      "queue 'qq' in vhost '/' will become unavailable if node rabbit@rabbit1 stops",
      'rabbitmq_metadata will become unavailable if node rabbit@rabbit1 stops',
    ],
  ]);
  expect(fewer![1].filter((line) => line.includes('voter'))).toHaveLength(2);
  expect(silent![0]).toBe(69);
});

test('list_deprecated_features shows which features the configuration permits', () => {
  const listed = (config: string): unknown => {
    const result = simulateResult(`rabbitmq: "4.3"
${config}nodes: [rabbit1]
chaos: [{ at: 1s, rabbitmqctl: list_deprecated_features --formatter json name state, on: rabbit1 }]
settle: 3s
`);
    return JSON.parse(String(selectEvents(result, 'operator')[0]?.['output']));
  };
  expect(listed('')).toContainEqual({ name: 'global_qos', state: 'denied' });
  expect(listed('config: { deprecated_features.permit.global_qos: true }\n')).toContainEqual({
    name: 'global_qos',
    state: 'permitted',
  });
  expect(said('3.10', ['list_deprecated_features'])[0]?.[0]).toBe(64);
});

test.each(['3.10', '4.3'])(
  'RabbitMQ %s adds a user once, lists it, and refuses commands for unknown users',
  (version) => {
    expect(
      said(version, [
        'add_user shop secret',
        'add_user shop secret',
        'set_user_tags shop monitoring',
        'list_users',
        'set_permissions shop ^o .* .*',
        'set_permissions nobody .* .* .*',
        'list_user_permissions shop',
        'change_password nobody secret',
        'delete_user shop',
        'list_users',
      ]).slice(1),
    ).toEqual([
      [70, ['Error:', 'User "shop" already exists']],
      [0, []],
      [0, ['user\ttags', 'guest\t[administrator]', 'shop\t[monitoring]']],
      [0, []],
      [67, ['Error:', 'User nobody does not exist']],
      [0, ['vhost\tconfigure\twrite\tread', '/\t^o\t.*\t.*']],
      [67, ['Error:', 'User "nobody" does not exist']],
      [0, []],
      [0, ['user\ttags', 'guest\t[administrator]']],
    ]);
  },
);

test('K-4: add_user fails without a majority', () => {
  const result = simulateResult(`rabbitmq: "4.3"
${cluster}chaos:
  - { at: 1s, kill: [rabbit2, rabbit3] }
  - { at: 3s, rabbitmqctl: add_user shop secret, on: rabbit1 }
settle: 50s
`);
  const [refused] = selectEvents(result, 'operator');
  expect(refused).toMatchObject({ exit: 75 });
  expect(refused?.time).toBeGreaterThan(33);
});

test('a deleted user loses the connection and cannot connect again', () => {
  const result = simulateResult(`nodes: [rabbit1, rabbit2]
users: [{ name: shop }]
permissions: [{ user: shop, configure: ".*", write: ".*", read: ".*" }]
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { user: shop, via: rabbit2, routing_key: q, rate: 10/s, stop: 20s } }
  - { name: later, publish: { user: new, routing_key: q, rate: 10/s, start: 1s, stop: 20s } }
chaos:
  - { at: 5s, rabbitmqctl: delete_user shop, on: rabbit1 }
  - { at: 8s, rabbitmqctl: add_user new secret, on: rabbit1 }
  - { at: 10s, rabbitmqctl: 'set_permissions new ".*" ".*" ".*"', on: rabbit2 }
settle: 5s
expect: { at: [{ time: 7s, clients: { later: disconnected } }, { time: 15s, clients: { shop: disconnected, later: connected } }] }
`);
  expect(selectEvents(result, 'connection_lost', { workload: 'shop' })).toMatchObject([
    { code: 320, text: "CONNECTION_FORCED - user 'shop' is deleted" },
  ]);
  expect(result.failures).toEqual([]);
});

test('C4-12: list_queues omits a queue on a killed node, and shows one on a stopped node as down', () => {
  const listed = (end: string): unknown =>
    selectEvents(
      simulateResult(`rabbitmq: "4.3"
${cluster}chaos:
  - { at: 1s, ${end} }
  - { at: 20s, rabbitmqctl: list_queues -q name state, on: rabbit2 }
settle: 5s
`),
      'operator',
      { on: 'rabbit2' },
    )[0]?.['output'];
  expect(listed('rabbitmqctl: stop, on: rabbit1')).toBe('name\tstate\nq\tdown\nqq\trunning');
  expect(listed('kill: rabbit1')).toBe('name\tstate\nqq\trunning');
});

test('4.3 refuses commands for missing queues, nodes and users with its own texts', () => {
  const refusals = said('4.3', [
    'delete_queue nope',
    'purge_queue nope',
    'forget_cluster_node nope',
    ['quorum_status nope', queues],
    ['quorum_status q', queues],
    'set_user_limits nobody \'{"max-connections":2}\'',
  ]);
  expect(refusals).toEqual([
    [64, ['Error:', 'No such queue was found']],
    [65, ['Object (queue, stream, exchange, etc) was not found']],
    [69, ['Error:', '{:not_a_cluster_node, ~c"The node selected is not in the cluster."}']],
    [65, ["queue 'nope' was not found in virtual host '/'"]],
    [69, ['Error:', '{:unsupported, :rabbit_classic_queue}']],
    [69, ['Error:', '{:no_such_user, "nobody"}']],
  ]);
});

test('4.3 refuses invalid patterns, JSON and numbers with its own texts', () => {
  const answers = said('4.3', [
    `set_policy p "^q(" '{"max-length":5}'`,
    `set_policy p ^q '{"max-length":5'`,
    `set_parameter shovel s '{"uri":'`,
    'set_permissions guest "[a" .* .*',
    'set_disk_free_limit much',
    'purge_queue q --fast',
    'delete_queue qq --if-empty',
  ]);
  expect(answers.map(([exit]) => exit)).toEqual([69, 69, 69, 69, 65, 64, 69]);
  const texts = answers.map(([, lines]) => lines.join('\n').split('\nArguments')[0]!);
  expect(texts[0]).toContain(`but is invalid: {"missing closing parenthesis",\n${' '.repeat(54)}3}`);
  expect(texts[1]).toContain(
    `document: {error,\n${' '.repeat(35)}{failed_to_decode_json,\n${' '.repeat(39)}<<"{\\"max-length\\":5">>}}`,
  );
  expect(texts[2]).toContain('document: {error,{failed_to_decode_json,<<"{\\"uri\\":">>}}');
  expect(texts[3]).toContain('{:invalid_regexp, ~c"[a", {~c"missing terminating ] for character class", 2}}');
  expect(texts[5]).toContain('--fast : ');
  expect(texts[6]).toContain("{:amqp_error, :not_implemented, ~c\"cannot delete queue 'qq' in vhost '/'.");
});

test('in 4.3, members of quorum queues can only be added or removed on running nodes', () => {
  const result = simulateResult(`rabbitmq: "4.3"
${cluster}chaos:
  - { at: 1s, kill: rabbit3 }
  - { at: 10s, rabbitmq-queues: shrink rabbit3, on: rabbit1 }
  - { at: 15s, rabbitmq-queues: grow rabbit3 all, on: rabbit1 }
  - { at: 20s, rabbitmq-queues: add_member qq rabbit9, on: rabbit1 }
  - { at: 25s, rabbitmq-queues: grow rabbit2 all, on: rabbit1 }
  - { at: 30s, rabbitmq-queues: delete_member qq rabbit3, on: rabbit1 }
  - { at: 40s, rabbitmq-queues: shrink rabbit2, on: rabbit1 }
  - { at: 50s, rabbitmq-queues: shrink rabbit1, on: rabbit1 }
settle: 10s
`);
  const notHere = (node: string): string => `Error: node rabbit@${node} is not a member of the cluster`;
  expect(
    selectEvents(result, 'operator').map(({ exit, output }) => [
      exit,
      String(output).split('\nArguments')[0],
    ]),
  ).toEqual([
    [69, 'Shrinking queues on rabbit@rabbit3...\nError:\n{:node_not_running, :"rabbit@rabbit3"}'],
    [64, notHere('rabbit3')],
    [64, notHere('rabbit9')],
    [0, 'Growing all queues on rabbit@rabbit2...'],
    [0, 'Removing a replica of queue qq on node rabbit@rabbit3...'],
    [0, 'Shrinking queues on rabbit@rabbit2...\nvhost\tname\tsize\tresult\n/\tqq\t1\tok'],
    [
      0,
      'Shrinking queues on rabbit@rabbit1...\nvhost\tname\tsize\tresult\n/\tqq\t1\terror: the last node cannot be removed',
    ],
  ]);
});

test('K-4: forget_cluster_node and delete_queue time out without a majority', () => {
  const result = simulateResult(`rabbitmq: "4.3"
nodes: [rabbit1, rabbit2]
queues: [{ name: q, declare_on: rabbit1 }, { name: qq, arguments: { x-queue-type: quorum } }]
chaos:
  - { at: 1s, kill: rabbit2 }
  - { at: 5s, rabbitmqctl: forget_cluster_node rabbit2, on: rabbit1 }
  - { at: 100s, rabbitmqctl: delete_queue q, on: rabbit1 }
settle: 60s
`);
  expect(selectEvents(result, 'operator').map(({ exit }) => exit)).toEqual([75, 69]);
});

test('in 4.3, start_app during a delayed stop_app exits with 0, but the application stays stopped', () => {
  const result = simulateResult(`rabbitmq: "4.3"
net_ticktime: 10s
nodes: [rabbit1, rabbit2]
queues: [{ name: q, declare_on: rabbit1 }]
chaos:
  - { at: 5s, freeze: rabbit2, for: 50s }
  - { at: 5s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 8s, rabbitmqctl: start_app, on: rabbit1 }
  - { at: 70s, rabbitmq-diagnostics: check_running, on: rabbit1 }
settle: 10s
`);
  const [stopped, started, checked] = ['stop_app', 'start_app', 'check_running'].map(
    (command) => selectEvents(result, 'operator', { command })[0],
  );
  expect(started?.time).toBe(stopped?.time);
  expect(started).toMatchObject({
    exit: 0,
    output: expect.stringMatching(/\n\{\d{5}, :normal\}$/) as string,
  });
  expect(checked).toMatchObject({ exit: 69 });
});

test('Q4-12: revive does not start a quorum queue again if no other node took it over', () => {
  const statesOn = (version: string, nodes: string): readonly unknown[] => {
    const result = simulateResult(`rabbitmq: "${version}"
nodes: ${nodes}
queues: [{ name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }]
chaos:
  - { at: 1s, rabbitmq-upgrade: drain, on: rabbit1 }
  - { at: 70s, rabbitmq-upgrade: revive, on: rabbit1 }
  - { at: 90s, rabbitmq-queues: quorum_status qq --formatter json, on: rabbit1 }
settle: 10s
`);
    const output = String(selectEvents(result, 'operator').at(-1)?.['output']);
    const states = (JSON.parse(output) as Record<string, string>[]).map((row) => row['Raft State']!);
    return states.toSorted((a, b) => (a < b ? -1 : 1));
  };
  expect(statesOn('4.3', '[rabbit1, rabbit2]')).toEqual(['noproc', 'pre_vote']);
  expect(statesOn('4.3', '[rabbit1, rabbit2, rabbit3]')).toEqual(['follower', 'follower', 'leader']);
  expect(statesOn('3.10', '[rabbit1, rabbit2]')).toEqual(['noproc', 'pre_vote']);
});

test('4.3 accepts policies for queues of one type, and settings for streams', () => {
  const set = (name: string, kind: string): string =>
    `set_policy ${name} ^s '{"max-age":"1D"}' --apply-to ${kind}`;
  const [taken, refused] = said('4.3', [set('short', 'streams'), set('odd', 'trees')]);
  expect(taken![0]).toBe(0);
  expect(refused![1].join(' ')).toContain("apply-to 'trees' unrecognised; should be one of: 'queues'");
});
