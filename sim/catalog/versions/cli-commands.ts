/** The commands and options of RabbitMQ's CLI tools in any version, whether or not the model has them. */

/** `fault`: takes something down. `change`: alters the setup or its messages. `repair`: ends a fault. */
export type StepPurpose = 'fault' | 'change' | 'query' | 'health_check' | 'repair';

/** Names are separated by white space. */
export const CLI_COMMANDS = {
  rabbitmqctl: {
    fault: `force_reset reset shutdown stop stop_app`,
    repair: `force_boot force_standalone_khepri_boot restart_vhost resume_listeners start_app`,
    health_check: `authenticate_user await_online_nodes await_startup node_health_check ping wait`,
    query: `autocomplete cluster_status decode encode environment export_definitions federation_status
      hash_password help list_amqp10_connections list_bindings list_channels list_ciphers
      list_connections list_consumers list_deprecated_features list_exchanges list_feature_flags
      list_global_parameters list_hashes list_mqtt_connections list_node_auth_attempt_stats
      list_operator_policies list_parameters list_permissions list_policies list_queues
      list_stomp_connections list_topic_permissions list_unresponsive_queues list_user_limits
      list_user_permissions list_user_topic_permissions list_users list_vhost_limits list_vhosts
      report shovel_status status version`,
    change: `activate_free_disk_space_monitoring add_user add_vhost cancel_sync_queue
      change_cluster_node_type change_password clear_global_parameter clear_operator_policy
      clear_parameter clear_password clear_permissions clear_policy clear_topic_permissions
      clear_user_limits clear_vhost_limits close_all_connections close_all_user_connections
      close_connection deactivate_free_disk_space_monitoring decommission_mqtt_node delete_queue
      delete_shovel delete_user delete_vhost disable_feature_flag disable_vhost_deletion_protection
      enable_feature_flag enable_vhost_deletion_protection eval eval_file exec force_gc
      forget_cluster_node hipe_compile import_definitions join_cluster purge_queue reconcile_vhosts
      remote_shell remove_classic_queue_mirroring_from_policies rename_cluster_node reset_stats_db
      restart_federation_link restart_shovel rotate_logs set_cluster_name set_disk_free_limit
      set_global_parameter set_log_level set_operator_policy set_parameter set_permissions
      set_permissions_globally set_policy set_topic_permissions set_user_limits set_user_tags
      set_vhost_limits set_vhost_tags set_vm_memory_high_watermark suspend_listeners sync_queue
      trace_off trace_on update_cluster_nodes update_vhost_metadata`,
  },
  'rabbitmq-queues': {
    health_check: `check_if_cluster_has_classic_queue_mirroring_policy
      check_if_new_quorum_queue_replicas_have_finished_initial_sync
      check_if_node_is_mirror_sync_critical check_if_node_is_quorum_critical`,
    query: `help list_operator_policies_with_classic_queue_mirroring
      list_policies_with_classic_queue_mirroring peek quorum_status`,
    change: `add_member delete_member force_checkpoint grow grow_to_count rebalance reclaim_quorum_memory
      shrink transfer_leadership`,
  },
  'rabbitmq-streams': {
    query: `coordinator_status help list_stream_connections list_stream_consumer_groups
      list_stream_consumers list_stream_group_consumers list_stream_publishers list_stream_tracking
      stream_status`,
    change: `add_replica add_super_stream delete_replica delete_super_stream grow restart_stream
      set_stream_retention_policy shrink transfer_leadership`,
  },
  'rabbitmq-upgrade': {
    repair: `revive`,
    health_check: `await_online_quorum_plus_one await_online_synchronized_mirror has_reached_target_cluster_size`,
    query: `help`,
    change: `drain post_upgrade`,
  },
  'rabbitmq-diagnostics': {
    health_check: `check_alarms check_certificate_expiration check_for_quorum_queues_without_an_elected_leader
      check_if_any_deprecated_features_are_used check_if_cluster_has_classic_queue_mirroring_policy
      check_if_metadata_store_is_initialized check_if_metadata_store_is_initialized_with_data
      check_if_node_is_mirror_sync_critical check_if_node_is_quorum_critical check_local_alarms
      check_port_connectivity check_port_listener check_protocol_listener check_running
      check_virtual_hosts is_booting is_running node_health_check ping wait`,
    query: `alarms autocomplete certificates cipher_suites cluster_status command_line_arguments
      consume_event_stream discover_peers environment erlang_cookie_hash erlang_cookie_sources
      erlang_version help list_bindings list_channels list_ciphers list_connections list_consumers
      list_deprecated_features list_exchanges list_feature_flags list_global_parameters list_hashes
      list_network_interfaces list_node_auth_attempt_stats list_operator_policies list_parameters
      list_permissions list_policies list_policies_that_match list_queues list_topic_permissions
      list_unresponsive_queues list_user_limits list_user_permissions list_user_topic_permissions
      list_users list_vhost_limits list_vhosts listeners log_location log_tail log_tail_stream
      maybe_stuck memory_breakdown message_size_stats metadata_store_status observer os_env
      quorum_status report resolve_hostname resolver_info runtime_thread_stats schema_info
      server_version status stream_status tls_versions version`,
    change: `disable_auth_attempt_source_tracking enable_auth_attempt_source_tracking reclaim_quorum_memory
      remote_shell reset_node_auth_attempt_metrics`,
  },
  'rabbitmq-plugins': {
    health_check: `is_enabled`,
    query: `directories help list`,
    change: `disable enable set`,
  },
} satisfies Record<string, Partial<Record<StepPurpose, string>>>;

export type CliTool = keyof typeof CLI_COMMANDS;

/** Commands that the model has for fewer versions than RabbitMQ does. */
export const PARTLY_MODELLED: Readonly<Partial<Record<CliTool, readonly string[]>>> = {
  rabbitmqctl: ['eval', 'rename_cluster_node'],
  'rabbitmq-queues': ['transfer_leadership'],
  'rabbitmq-plugins': ['enable', 'disable'],
};

/** Commands of which the model prints only some sections. */
export const ABRIDGED_COMMANDS: readonly string[] = ['status', 'cluster_status'];

/** The options of a command, separated by white space. `=` marks one that takes a value. */
export type OptionTable = Readonly<Partial<Record<'modelled' | 'harmless' | 'not_modelled', string>>>;

/** The options that the model does not act on, by command. The others are in the usage of its commands. */
export const CLI_OPTIONS: Readonly<Record<string, OptionTable>> = {
  add_member: { not_modelled: '--membership=' },
  add_user: { harmless: '--pre-hashed-password' },
  add_vhost: { harmless: '--description= --tags=', not_modelled: '--default-queue-type=' },
  check_port_connectivity: { harmless: '--address=' },
  delete_queue: { not_modelled: '--force' },
  grow: { not_modelled: '--membership=' },
  import_definitions: { harmless: '--format=', not_modelled: '--skip-if-unchanged' },
  status: { not_modelled: '--unit=' },
  stop: { not_modelled: '--idempotent' },
  stream_status: { not_modelled: '--tracking' },
};

/** The first version whose `--apply-to` takes a type of queue. */
export const APPLY_TO_TYPES_SINCE = '3.12';

/** The first version that takes this `apply-to` of a policy; undefined if that makes no difference. */
export function findApplyToRelease(applyTo: string): string | undefined {
  return ['classic_queues', 'quorum_queues', 'streams'].includes(applyTo) ? APPLY_TO_TYPES_SINCE : undefined;
}
