// Promise: nodes of several versions can form a cluster. `upgrade` and `start` change a node's version on its disk. A
// node is refused for the same reasons as a real node.
import { describe, expect, test } from 'vitest';
import { complaintsAbout, selectEvents, simulateResult } from '../../../language/one-run.ts';

const three = 'rabbitmq: "3.13"\nnodes: [rabbit1, rabbit2, rabbit3]\n';
const mirrored = `${three}queues: [{ name: q, declare_on: rabbit2 }]
policies: [{ name: ha, pattern: "^q", definition: { ha-mode: all } }]\n`;

/** The outputs of commands, by the text of the command. */
function answers(text: string): ReadonlyMap<string, string> {
  const seen = selectEvents(simulateResult(text), 'operator');
  return new Map(
    seen.map(({ command, exit, output }) => [String(command), `${String(exit)} ${String(output)}`]),
  );
}

describe('the step upgrade', () => {
  test('upgrade stops one node after the other, and starts each with the new version', () => {
    const result = simulateResult(`${three}chaos:
  - { at: 1s, upgrade: [rabbit1, rabbit2], to: "4.2", pause: 3s, then: list_feature_flags name state, in: 1s }
settle: 3s
`);
    const started = selectEvents(result, 'operator', { command: 'start as 4.2' });
    expect(started.map(({ on, output }) => `${String(on)} ${String(output)}`)).toEqual([
      'rabbit1 started as RabbitMQ 4.2.9',
      'rabbit2 started as RabbitMQ 4.2.9',
    ]);
    expect(started[1]!.time - started[0]!.time).toBeGreaterThan(3);
    const [flags] = selectEvents(result, 'operator', { command: 'list_feature_flags name state' });
    // The last node still has the old version, which does not know the flags of 4.x.
    expect(flags?.['output']).toMatch(/^message_containers\tenabled$/m);
    expect(flags?.['output']).toMatch(/^rabbitmq_4\.0\.0\tunsupported$/m);
  });

  test('upgrade needs a version that can be simulated', () => {
    expect(complaintsAbout(`${three}chaos: [{ at: 1s, upgrade: rabbit1 }]\n`).join()).toContain(
      'upgrade needs a target version',
    );
    expect(complaintsAbout(`${three}chaos: [{ at: 1s, upgrade: rabbit1, to: "9.9" }]\n`).join()).toContain(
      'not a supported version',
    );
    expect(complaintsAbout(`${three}chaos: [{ at: 1s, upgrade: rabbit1, to: 5 }]\n`)).toHaveLength(1);
  });
});

describe('metadata_store', () => {
  const complaints = (store: string, version: string, nodes = '[rabbit1, rabbit2]'): string =>
    complaintsAbout(`rabbitmq: "${version}"\nmetadata_store: ${store}\nnodes: ${nodes}\n`).join();

  test('metadata_store must fit the versions of the nodes', () => {
    expect(complaints('mnesia', '4.3')).toMatchInlineSnapshot(
      `"3: RabbitMQ 4.3 only supports Khepri as its metadata store"`,
    );
    expect(complaints('khepri', '3.10')).toMatchInlineSnapshot(
      `"3: RabbitMQ 3.10 only supports Mnesia as its metadata store"`,
    );
    for (const version of ['3.13', '4.0', '4.2'])
      expect([complaints('mnesia', version), complaints('khepri', version)]).toEqual(['', '']);
    expect(complaints('mnesia', '4.3', '[rabbit1, { name: rabbit2, rabbitmq: "4.2" }]')).toBe('');
  });

  test('cluster_partition_handling has no effect with Khepri, and a note says so', () => {
    const notes = (store: string): readonly string[] =>
      simulateResult(
        `rabbitmq: "4.2"\nmetadata_store: ${store}\ncluster_partition_handling: autoheal\nnodes: [rabbit1, rabbit2]\n`,
      ).notes.map(({ kind }) => kind);
    expect(notes('khepri')).toContain('setting_without_effect');
    expect(notes('mnesia')).not.toContain('setting_without_effect');
  });
});

test('each node can have its own version from the start', () => {
  const result =
    simulateResult(`nodes: [{ name: rabbit1, rabbitmq: "3.13" }, { name: rabbit2, rabbitmq: "4.2" }]
chaos:
  - { at: 1s, rabbitmq-diagnostics: server_version, on: rabbit1 }
  - { at: 1s, rabbitmq-diagnostics: server_version, on: rabbit2 }
settle: 3s
`);
  const outputs = selectEvents(result, 'operator').map(({ output }) => String(output));
  expect(outputs.toSorted()).toEqual([expect.stringContaining('3.13.7'), expect.stringContaining('4.2.9')]);
});

describe('reasons that keep an upgraded node from booting', () => {
  test('U-2: 4.2 does not boot with a missing required feature flag, and the old version starts again', () => {
    const told =
      answers(`${three}feature_flags: [quorum_queue, implicit_default_bindings, virtual_host_metadata, maintenance_mode_status, user_limits, stream_queue, classic_mirrored_queue_version, feature_flags_v2, direct_exchange_routing_v2, listener_records_in_ets, tracking_records_in_ets, classic_queue_type_delivery_support, stream_single_active_consumer]
chaos:
  - { at: 1s, upgrade: rabbit1, to: "4.2" }
  - { at: 10s, upgrade: rabbit1, to: "3.13" }
  - { at: 20s, rabbitmqctl: enable_feature_flag all, on: rabbit2 }
`);
    expect(told.get('start as 4.2')).toContain(
      '1 BOOT FAILED\ndisabled_required_feature_flag,restart_streams',
    );
    expect(told.get('start as 3.13')).toContain('0 started');
  });

  test('U-7: 4.2 does not boot while a policy has mirrors', () => {
    const result = simulateResult(`${mirrored}chaos:
  - { at: 1s, upgrade: rabbit1, to: "4.2" }
  - { at: 12s, rabbitmqctl: remove_classic_queue_mirroring_from_policies, on: rabbit2 }
  - { at: 15s, upgrade: rabbit1, to: "4.2" }
  - { at: 25s, rabbitmqctl: "set_policy again ^x '{\\"ha-mode\\":\\"all\\"}'", on: rabbit2 }
settle: 5s
`);
    const exits = selectEvents(result, 'operator', { command: 'start as 4.2' }).map(({ exit }) => exit);
    expect(exits).toEqual([1, 0]);
    expect(String(selectEvents(result, 'operator', { exit: 1 })[0]?.['output'])).toContain(
      'failed_to_deny_deprecated_features,[classic_queue_mirroring]',
    );
    expect(String(selectEvents(result, 'operator').at(-1)?.['output'])).toContain(
      'Classic mirrored queues are deprecated.',
    );
    expect(result.queues['q']).toMatchObject({ mirrors: [] });
  });

  test('U-12: 3.13 does not boot from a disk that 4.2 has used', () => {
    const result = simulateResult(`${three}chaos:
  - { at: 1s, upgrade: rabbit1, to: "4.2" }
  - { at: 10s, upgrade: rabbit1, to: "3.13", give_up: 20s }
  - { at: 40s, kill: rabbit1 }
  - { at: 41s, start: rabbit1, to: "4.2" }
settle: 10s
`);
    expect(result.nodes['rabbit1']).toMatchObject({ state: 'running' });
    expect(selectEvents(result, 'operator', { command: 'start as 3.13' })).toEqual([]);
  });
});

test("U-61: the version of the client's node decides whether the client may connect", () => {
  const { timeline } = simulateResult(`rabbitmq: "4.0"
nodes: [rabbit1, { name: rabbit2, rabbitmq: "4.2" }, rabbit3]
queues: [{ name: orders, declare_on: rabbit1 }]
workloads:
  - { name: old, publish: { routing_key: orders, via: rabbit1, frame_max: 4096B, rate: 1/s, messages: 2 } }
  - { name: new, publish: { routing_key: orders, via: rabbit2, frame_max: 4096B, rate: 1/s, messages: 2 } }
settle: 5s\n`);
  const opened = timeline.filter(({ event }) => event === 'connection_opened');
  expect(opened.map(({ workload }) => workload)).toEqual(['old']);
});

test('U-21: feature flags can only be enabled while all nodes run', () => {
  const told = answers(`${three}chaos:
  - { at: 1s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 4s, rabbitmqctl: enable_feature_flag all, on: rabbit1 }
settle: 3s
`);
  expect(told.get('enable_feature_flag all')).toBe(
    '69 Enabling all feature flags ...\nError:\nmissing_clustered_nodes',
  );
});

describe('queues in an upgrade', () => {
  const classic = `${three}queues:
  - { name: old, declare_on: rabbit1 }
  - { name: v2, declare_on: rabbit1, arguments: { x-queue-version: 2 } }
workloads: [{ name: till, publish: { routing_key: [old, v2], via: rabbit1, rate: 100/s, messages: 100, confirms: true } }]
chaos:
`;
  const causes = (chaos: string): unknown =>
    simulateResult(`${classic}${chaos}settle: 10s\n`).causes.map(({ hazard, rule, messages }) => ({
      hazard,
      rule,
      messages,
    }));

  test('U-41: a killed node that starts as 4.2 loses its busy classic queues, but not those of version 2', () => {
    const lost = [{ hazard: 'U-HAZ-37', rule: 'U-41', messages: 50 }];
    expect(causes('  - { at: 4s, kill: rabbit1 }\n  - { at: 5s, start: rabbit1, to: "4.2" }\n')).toEqual(
      lost,
    );
  });

  test('U-41: a queue that was idle for twelve seconds before a kill survives the start as 4.2', () => {
    const idle = '  - { at: 14s, kill: rabbit1 }\n  - { at: 15s, start: rabbit1, to: "4.2" }\n';
    expect(causes(idle)).toEqual([]);
    const late = '  - { at: 13s, amqp: { basic.publish: { routing_key: old, persistent: true } } }\n';
    expect(causes(late + idle)).toMatchObject([{ hazard: 'U-HAZ-37', messages: 1 }]);
  });

  test('U-41: classic queues survive the upgrade after a clean stop, or after a start as the old version', () => {
    expect(causes('  - { at: 4s, upgrade: rabbit1, to: "4.2" }\n')).toEqual([]);
    const between = `  - { at: 4s, kill: rabbit1 }
  - { at: 5s, start: rabbit1 }
  - { at: 12s, upgrade: rabbit1, to: "4.2" }
`;
    expect(causes(between)).toEqual([]);
  });

  const quorum = `${three}queues: [{ name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }]
workloads: [{ name: till, publish: { routing_key: orders, via: [rabbit1, rabbit2], rate: 20/s, stop: 45s, confirms: true } }]
chaos:
`;

  const forgotten = `  - { at: 1s, upgrade: [rabbit1, rabbit2], to: "4.2", pause: 3s }
  - { at: 18s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 22s, rabbitmqctl: forget_cluster_node rabbit3, on: rabbit1 }
  - { at: 35s, rabbitmqctl: enable_feature_flag all, on: rabbit1 }
settle: 3s
`;
  /** The cluster above with a consumer of its queue. */
  const addClerk = (where: string): string =>
    quorum.replace('}]\nchaos', `}, { name: clerk, consume: { queue: orders, ${where} } }]\nchaos`);

  test('U-35: enabling flags after a node was forgotten makes old quorum queues confirm and drop messages', () => {
    const result = simulateResult(`${quorum}${forgotten}`);
    expect(result.messages.confirmed_lost).toBeGreaterThan(100);
    expect(result.causes[0]).toMatchObject({ hazard: 'U-HAZ-1', rule: 'U-35' });
  });

  test('U-35: the first consumer of a quorum queue that drops messages gets an error, later ones get no answer', () => {
    const result = simulateResult(
      `${addClerk('via: rabbit2, start: 42s')}${forgotten.replace('3s\n', '30s\n')}`,
    );
    expect(selectEvents(result, 'connection_lost', { workload: 'clerk' })).toMatchObject([{ code: 541 }]);
    expect(selectEvents(result, 'connection_opened', { workload: 'clerk' })).toHaveLength(2);
  });

  test('U-36: an old member of a quorum queue applies nothing beside a leader of 4.0, until its node is upgraded', () => {
    const { availability, messages, rules } =
      simulateResult(`${addClerk('via: rabbit3')}  - { at: 1s, upgrade: [rabbit1, rabbit2], to: "4.0", pause: 1s }
  - { at: 20s, rolling_restart: [rabbit3] }
  - { at: 50s, upgrade: rabbit3, to: "4.0" }
settle: 10s
`);
    expect(availability.longest_without_delivery).toBeGreaterThan(20);
    expect(messages).toMatchObject({ confirmed_lost: 0, delivered_unique: messages.published });
    expect(rules).toContain('U-36');
  });

  test('U-32: no message is lost if feature flags are enabled after the upgrade of all nodes', () => {
    const result =
      simulateResult(`${quorum}  - { at: 1s, upgrade: [rabbit1, rabbit2, rabbit3], to: "4.2", pause: 1s, then: enable_feature_flag all, in: 10s }
settle: 3s
`);
    expect(result.messages.confirmed_lost).toBe(0);
    expect(result.rules).toContain('U-32');
  });

  test('U-32: the only member of a quorum queue has nobody to wait for', () => {
    const { messages, rules } = simulateResult(`rabbitmq: "3.13"
nodes: [rabbit1]
queues: [{ name: orders, type: quorum }]
workloads: [{ name: shop, publish: { routing_key: orders, rate: 5/s, stop: 30s, confirms: true } }]
chaos: [{ at: 1s, upgrade: rabbit1, to: "4.2", then: enable_feature_flag all, in: 1s }]
settle: 3s
`);
    expect(messages.confirmed).toBeGreaterThan(100);
    expect(messages.confirmed_lost).toBe(0);
    expect(rules).toContain('U-32');
  });

  test('U-29: a node of 4.3 leaves a cluster of 3.13 without users and queues', () => {
    const result = simulateResult(`${quorum}  - { at: 5s, upgrade: rabbit3, to: "4.3" }
  - { at: 30s, rabbitmqctl: list_users, on: rabbit1 }
settle: 3s
`);
    expect(result.queues).toEqual({});
    expect(selectEvents(result, 'operator', { command: 'list_users' })).toMatchObject([
      { output: 'Listing users ...' },
    ]);
  });
});

test('a new node of 4.2 takes over the feature flags of a 3.13 cluster that it joins (U-5)', () => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: { rabbit1: {}, rabbit2: {}, new: { clustered: false, rabbitmq: "4.2" } }
chaos:
  - { at: 5s, rabbitmqctl: stop_app, on: new }
  - { at: 8s, rabbitmqctl: join_cluster rabbit@rabbit1, on: new }
  - { at: 11s, rabbitmqctl: start_app, on: new }
settle: 20s
expect: { at: [{ time: end, nodes: { new: running } }] }
`);
  expect(result.failures).toEqual([]);
});
