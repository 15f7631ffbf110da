/**
 * Keys of `rabbitmq.conf` that came after 4.3.5, by their first series, in the notation of `rabbitmq-keys.ts`. They
 * were read in the schemas of 4.3.9 and 4.4.2.
 */
export const recentKeys = {
  '4.3': `
1..: management.polling_consumer.max_messages mqtt.max_{topic_filters,user_properties}_per_packet
0..: listeners.startup_delay
integer: channel_interceptor.priorities.*
infinity|0..: mqtt.retained_message_store.{max_messages,max_size_bytes}
infinity|integer: channel_tx_message_max
bytes: management.polling_consumer.max_payload_bytes
true|false: event_exchange.runtime_parameters.include_value
notify_consumer|close_channel: consumer_timeout_response
`,
  '4.4': `
text: quorum_queue.member_placement_tag
1..:
  {policies,runtime_parameters.global}.max_name_length auth_http.{max_get_query_size,pool_size} stomp.max_prefetch_count
  sole_connection.{default_timeout,leader_wait_retry_timeout,tick_interval}
infinity|0..: stomp.max_connections
bytes: policies.max_definition_size runtime_parameters.global.max_value_size
integer|address: {management,prometheus}.listeners.{ssl,tcp}.*
true|false|on|off: {auth_oauth2,auth_oauth2.oauth_providers.*}.discovery.{verify_https_endpoints,verify_issuer}
wildcard|regex: {auth_oauth2,auth_oauth2.resource_servers.*}.scope_pattern_syntax
`,
};
