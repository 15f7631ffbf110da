/**
 * Names of the commands of RabbitMQ's tools. `sim/model/world/rabbitmq/node/operator/` defines their effects and
 * arguments.
 */
import { readWords } from '../../model/world/rabbitmq/node/operator/command-line-words.ts';
import { type ToolName, getTools } from '../../model/world/rabbitmq/node/operator/tools.ts';
import { getVersion, versions } from '../../model/catalog/versions/versions.ts';
import { splitWords } from './text/shell-words.ts';

const listSimulatedCommands = (tool: ToolName): readonly string[] => [
  ...new Set(versions.flatMap((version) => [...getTools(version)[tool].keys()])),
];

/** Commands of RabbitMQ that the simulator does not model, from all versions. */
export const otherCommands: Readonly<Record<ToolName, readonly string[]>> = {
  rabbitmqctl: (
    'activate_free_disk_space_monitoring authenticate_user autocomplete await_startup ' +
    'clear_global_parameter clear_password ' +
    'close_all_user_connections ' +
    'close_connection deactivate_free_disk_space_monitoring decode disable_feature_flag ' +
    'encode environment eval eval_file exec export_definitions force_gc ' +
    'hash_password help hipe_compile list_channels list_ciphers list_connections ' +
    'list_consumers list_global_parameters list_hashes list_node_auth_attempt_stats ' +
    'list_parameters list_unresponsive_queues ' +
    'list_user_topic_permissions ' +
    'node_health_check ping remote_shell rename_cluster_node report reset_stats_db restart_vhost ' +
    'rotate_logs set_cluster_name set_global_parameter set_log_level ' +
    'set_permissions_globally set_vhost_tags shutdown ' +
    'status trace_off trace_on update_vhost_metadata version wait ' +
    'disable_vhost_deletion_protection enable_vhost_deletion_protection reconcile_vhosts'
  ).split(' '),
  'rabbitmq-queues': (
    'peek reclaim_quorum_memory check_if_new_quorum_queue_replicas_have_finished_initial_sync force_checkpoint ' +
    'grow_to_count transfer_leadership'
  ).split(' '),
  'rabbitmq-streams': ['coordinator_status', 'grow', 'shrink', 'transfer_leadership'],
  'rabbitmq-upgrade': ['has_reached_target_cluster_size'],
  'rabbitmq-diagnostics': (
    'autocomplete certificates check_certificate_expiration cipher_suites command_line_arguments consume_event_stream ' +
    'disable_auth_attempt_source_tracking discover_peers enable_auth_attempt_source_tracking environment erlang_cookie_hash ' +
    'erlang_cookie_sources help list_channels list_ciphers list_connections list_consumers list_feature_flags ' +
    'list_global_parameters list_hashes list_network_interfaces list_node_auth_attempt_stats list_operator_policies ' +
    'list_parameters list_unresponsive_queues list_user_topic_permissions ' +
    'log_location log_tail log_tail_stream maybe_stuck memory_breakdown observer os_env reclaim_quorum_memory remote_shell ' +
    'report reset_node_auth_attempt_metrics resolve_hostname resolver_info runtime_thread_stats schema_info status ' +
    'stream_status tls_versions version wait ' +
    'check_for_quorum_queues_without_an_elected_leader check_if_any_deprecated_features_are_used ' +
    'list_policies_that_match message_size_stats'
  ).split(' '),
};

/** Commands that a chaos row may run. If the node's version does not have the command, it fails. */
export const simulatedCommands = Object.fromEntries(
  Object.keys(otherCommands).map((tool) => [tool, listSimulatedCommands(tool as ToolName)]),
) as Readonly<Record<ToolName, readonly string[]>>;

/** Whether an unmodelled command has no effect on messages, so that a scenario can leave it out. */
export function onlyLooks(tool: ToolName, command: string): boolean {
  return (
    tool === 'rabbitmq-diagnostics' ||
    /^(?:list_|(?:environment|node_health_check|ping|report|status|version)$)/.test(command)
  );
}

export const otherQueueColumns: readonly string[] = (
  'exclusive_consumer_pid exclusive_consumer_tag messages_ready_ram ' +
  'messages_unacknowledged_ram messages_ram messages_persistent message_bytes message_bytes_ready ' +
  'message_bytes_unacknowledged message_bytes_ram message_bytes_persistent head_message_timestamp disk_reads disk_writes ' +
  'consumer_utilisation consumer_capacity memory open_files mirror_pids synchronised_mirror_pids'
).split(' ');

/** Options that may precede the command of any tool, and take the next word as their value. */
const optionsWithValue = new Set(
  '-n --node -t --timeout -p --vhost --formatter --printer --erlang-cookie'.split(' '),
);

/** Moves the command's name before its options. A leading name of the tool is dropped, because users paste lines. */
export function moveCommandFirst(tool: ToolName, words: readonly string[]): readonly string[] {
  const rest = words[0] === tool ? words.slice(1) : words;
  let at = 0;
  for (let word = rest[at]; word?.startsWith('-') === true; word = rest[at])
    at += optionsWithValue.has(word) ? 2 : 1;
  const command = rest[at];
  return command === undefined ? [] : [command, ...rest.slice(0, at), ...rest.slice(at + 1)];
}

/** File that a command line of `rabbitmqctl` imports, as written there; null if there is none. */
export function findImportedFile(command: string): string | null {
  const split = splitWords(command);
  const [name, ...rest] = 'error' in split ? [] : moveCommandFirst('rabbitmqctl', split.words);
  if (name !== 'import_definitions') return null;
  const words = readWords(rest, getTools(getVersion()).rabbitmqctl.get(name)!);
  return 'problem' in words ? null : (words.arguments[0] ?? null);
}
