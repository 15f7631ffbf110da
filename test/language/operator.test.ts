// Commands of RabbitMQ's tools from typical runbooks, tested through whole scenarios.
import { expect, test } from 'vitest';
import { complaintsAbout, selectEvents, simulateResult, threeNodes } from './one-run.ts';

const outputs = (text: string): readonly { readonly exit: unknown; readonly said: string }[] =>
  selectEvents(simulateResult(text), 'operator').map(({ exit, output }) => ({
    exit,
    said: String(output).split('\n').slice(1).join('\n'),
  }));

test('delete_queue --if-empty deletes an empty classic queue, but no quorum queue, and exits with 0', () => {
  const text = `nodes: [rabbit1]
queues: [{ name: empty, arguments: { x-queue-type: quorum } }, { name: classic }]
chaos:
  - { at: 1s, rabbitmqctl: delete_queue empty --if-empty, on: rabbit1 }
  - { at: 2s, rabbitmqctl: delete_queue classic --if-empty, on: rabbit1 }
settle: 2s
expect: { at: [{ time: end, queues: { empty: { state: running }, classic: absent } }] }
`;
  const [kept, deleted] = outputs(text);
  expect(kept).toMatchObject({
    exit: 0,
    said: expect.stringMatching(/not_implemented.*if-empty/) as unknown,
  });
  expect(deleted).toMatchObject({ exit: 0 });
  expect(simulateResult(text).failures).toEqual([]);
});

test('update_cluster_nodes lets a node find its cluster after all its peers were replaced', () => {
  const replaced = (update: string): string => `nodes:
  rabbit1: {}
  rabbit2: {}
  rabbit3: { clustered: false }
chaos:
  - { at: 1s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 3s, rabbitmqctl: stop_app, on: rabbit3 }
  - { at: 5s, rabbitmqctl: join_cluster rabbit@rabbit2, on: rabbit3 }
  - { at: 7s, rabbitmqctl: start_app, on: rabbit3 }
  - { at: 20s, rabbitmqctl: stop_app, on: rabbit2 }
  - { at: 22s, rabbitmqctl: forget_cluster_node rabbit@rabbit2, on: rabbit3 }
  ${update}
  - { at: 26s, rabbitmqctl: start_app, on: rabbit1 }
settle: 30s
expect: { at: [{ time: end, running: { rabbit1: [rabbit1, rabbit3] } }] }
`;
  const update = '- { at: 24s, rabbitmqctl: update_cluster_nodes rabbit@rabbit3, on: rabbit1 }';
  expect(simulateResult(replaced(update)).failures).toEqual([]);
  expect(simulateResult(replaced('')).failures).toHaveLength(1);
});

test('update_cluster_nodes fails on a running node, and for a peer that cannot help', () => {
  const update = (at: number, seed: string): string =>
    `  - { at: ${at}s, rabbitmqctl: update_cluster_nodes rabbit@${seed}, on: rabbit3 }\n`;
  const found = outputs(`${threeNodes}chaos:
${update(1, 'rabbit1')}  - { at: 2s, rabbitmqctl: stop_app, on: rabbit3 }
  - { at: 4s, rabbitmqctl: forget_cluster_node rabbit@rabbit3, on: rabbit1 }
  - { at: 5s, rabbitmqctl: stop_app, on: rabbit2 }
${update(7, 'rabbit1')}${update(9, 'rabbit2')}${update(11, 'rabbit3')}settle: 3s
`).filter(({ exit }) => exit !== 0);
  expect(found.map(({ exit }) => exit)).toEqual([64, 69, 69, 70]);
  expect(found[1]?.said).toContain('inconsistent_cluster');
  expect(found[2]?.said).toContain('mnesia_not_running');
});

test('node_health_check reports an alarm and a partition', () => {
  const check = (at: number): string =>
    `{ at: ${at}s, rabbitmq-diagnostics: node_health_check, on: rabbit1 }`;
  const found = outputs(`${threeNodes}chaos:
  - ${check(1)}
  - { at: 2s, rabbitmqctl: set_vm_memory_high_watermark 0, on: rabbit1 }
  - ${check(10)}
  - { at: 12s, rabbitmqctl: set_vm_memory_high_watermark 0.4, on: rabbit1 }
  - { at: 20s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s }
  - ${check(50)}
settle: 3s
`).filter(({ said }) => said.includes('Checking health'));
  expect(found.map(({ exit }) => exit)).toEqual([0, 70, 70]);
  expect(found[1]?.said).toContain('{resource_limit,memory,rabbit@rabbit1}');
  expect(found[2]?.said).toContain('cluster partition in effect: [rabbit@rabbit2,rabbit@rabbit3]');
});

// The commands that `rabbitmq-diagnostics help` of 3.10.8 lists.
const diagnostics =
  `autocomplete help version wait cluster_status list_user_limits list_users list_permissions list_topic_permissions
list_user_permissions list_user_topic_permissions list_vhosts alarms check_alarms check_certificate_expiration
check_if_node_is_mirror_sync_critical check_if_node_is_quorum_critical check_local_alarms check_port_connectivity check_port_listener
check_protocol_listener check_running check_virtual_hosts cipher_suites consume_event_stream discover_peers erlang_version is_booting
is_running list_bindings list_channels list_ciphers list_connections list_consumers list_exchanges list_hashes list_network_interfaces
list_node_auth_attempt_stats list_queues list_unresponsive_queues listeners log_tail log_tail_stream maybe_stuck memory_breakdown observer
ping quorum_status remote_shell report runtime_thread_stats schema_info server_version status stream_status tls_versions
list_global_parameters list_parameters list_operator_policies list_policies list_vhost_limits certificates command_line_arguments
disable_auth_attempt_source_tracking enable_auth_attempt_source_tracking environment erlang_cookie_hash erlang_cookie_sources
log_location os_env reset_node_auth_attempt_metrics resolve_hostname resolver_info list_feature_flags reclaim_quorum_memory
node_health_check`.split(/\s+/);

test('every command of rabbitmq-diagnostics is accepted, or refused as not modelled', () => {
  const steps = diagnostics.map((name) => `  - { at: 1s, rabbitmq-diagnostics: ${name}, on: rabbit1 }\n`);
  for (const [index, step] of steps.entries())
    for (const complaint of complaintsAbout(`${threeNodes}chaos:\n${step}`))
      expect(complaint).toBe(
        `6: "rabbitmq-diagnostics ${diagnostics[index]}" is a valid RabbitMQ command, but it is not modelled`,
      );
});
