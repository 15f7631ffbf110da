/**
 * Keys of `rabbitmq.conf` from release notes and the manual, by their first series, in the notation of
 * `rabbitmq-keys.ts`. Their schemas were not read, so any value passes.
 */
export const announcedKeys = {
  '4.3': `
text:
  channel_tx_message_max listeners.startup_delay channel_interceptor.priorities.*
  mqtt.retained_message_store.{max_messages,max_size_bytes} mqtt.max_{topic_filters,user_properties}_per_packet
  management.polling_consumer.{max_messages,max_payload_bytes} event_exchange.runtime_parameters.include_value
`,
  '4.4': `
text:
  auth_oauth2.discovery.{verify_issuer,verify_https_endpoints} {auth_oauth2,auth_oauth2.resource_servers.*}.scope_pattern_syntax
  stomp.max_connections quorum_queue.member_placement_tag
  policies.{max_name_length,max_definition_size} runtime_parameters.global.{max_name_length,max_value_size}
`,
};
