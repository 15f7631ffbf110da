/**
 * Keys of `rabbitmq.conf` that the simulator does not model, with their allowed values: keys of the broker and of the
 * plugins in its package. Each group of keys begins with the kind of their values (`value-kind.ts`). `a.{b,c}` stands
 * for `a.b` and `a.c`, and `*` for a name that the user chooses.
 */

/** Keys that both 3.10 and 4.3 have. */
export const lasting = `
text:
  default_pass default_user default_vhost load_definitions motd_file password_hashing_module
  total_memory_available_override_value
  {auth_backends,auth_ldap.servers,auth_ldap.ssl_options.versions,auth_mechanisms,auth_oauth2.algorithms,auth_oauth2.signing_keys}.*
  {cluster_formation.aws.instance_tags,cluster_formation.classic_config.nodes,cluster_formation.consul.ssl_options.ciphers}.*
  {cluster_formation.consul.ssl_options.versions,cluster_formation.consul.svc_meta,cluster_formation.consul.svc_tags}.*
  {cluster_formation.etcd.endpoints,cluster_formation.etcd.ssl_options.ciphers,cluster_formation.etcd.ssl_options.versions}.*
  {cluster_formation.proxy.proxy_exclusions,definitions.tls.ciphers,definitions.tls.versions,log.syslog.ssl_options.versions,loopback_users}.*
  {management.cors.allow_origins,management.listener.ssl_opts.versions,management.ssl.ciphers,management.ssl.versions,prometheus.ssl.ciphers}.*
  {prometheus.ssl.versions,ssl_options.ciphers,ssl_options.versions,trust_store.providers,trust_store.ssl_options.versions}.*
  {web_mqtt.ssl.ciphers,web_mqtt.ssl.versions,web_stomp.ssl.ciphers,web_stomp.ssl.versions}.*
  {auth_backends.*,auth_cache.cached_backend}.{authn,authz} auth_cache.{cache_module,cached_backend}
  auth_http.{resource_path,topic_path,user_path,vhost_path}
  auth_ldap.{dn_lookup_attribute,dn_lookup_base,group_lookup_base,user_bind_pattern,user_dn_pattern}
  {auth_ldap.dn_lookup_bind,auth_ldap.other_bind}.{password,user_dn}
  auth_ldap.ssl_options.{cacertfile,cert,certfile,dh,dhfile,keyfile,password,psk_identity,sni}
  {auth_ldap.ssl_options.key,cluster_formation.consul.ssl_options.key}.{DSAPrivateKey,PrivateKeyInfo,RSAPrivateKey}
  {cluster_formation.etcd.ssl_options.key,log.syslog.ssl_options.key}.{DSAPrivateKey,PrivateKeyInfo,RSAPrivateKey}
  {management.listener.ssl_opts.key,ssl_options.key,trust_store.ssl_options.key}.{DSAPrivateKey,PrivateKeyInfo,RSAPrivateKey}
  auth_oauth2.{additional_scopes_key,default_key,jwks_url,resource_server_id} auth_oauth2.https.cacertfile
  cluster_formation.aws.{access_key_id,region,secret_key}
  cluster_formation.consul.{acl_token,cluster_name,domain_suffix,host,lock_prefix,scheme,svc,svc_addr,svc_addr_nic}
  {cluster_formation.consul.ssl_options,log.syslog.ssl_options}.{cacertfile,cert,certfile,dh,dhfile,keyfile,password,psk_identity}
  {management.listener.ssl_opts,ssl_options,trust_store.ssl_options}.{cacertfile,cert,certfile,dh,dhfile,keyfile,password,psk_identity}
  cluster_formation.dns.hostname cluster_formation.etcd.{cluster_name,host,key_prefix,password,scheme,username}
  cluster_formation.etcd.ssl_options.{cacertfile,cert,certfile,keyfile,password,psk_identity}
  cluster_formation.k8s.{cert_path,host,hostname_suffix,namespace_path,scheme,service_name,token_path} cluster_formation.peer_discovery_backend
  cluster_formation.proxy.{http_proxy,https_proxy} credential_validator.{regexp,validation_backend} default_permissions.{configure,read,write}
  definitions.https.url definitions.import_backend definitions.local.path definitions.tls.{cacertfile,cert,certfile,dh,keyfile,password}
  distribution.listener.interface erlang.K event_exchange.vhost
  {log.channel,log.connection,log.federation,log.mirroring,log.queue,log.ra,log.upgrade}.file
  {log.channel.rotation,log.connection.rotation,log.default.rotation,log.federation.rotation,log.file.rotation,log.mirroring.rotation}.date
  {log.queue.rotation,log.ra.rotation,log.upgrade.rotation}.date
  log.console.color_esc_seqs.{alert,critical,debug,emergency,error,info,notice,warning}
  {log.console.formatter.json,log.exchange.formatter.json,log.file.formatter.json,log.syslog.formatter.json}.{field_map,verbosity_map}
  {log.console.formatter.plaintext,log.exchange.formatter.plaintext,log.file.formatter.plaintext,log.syslog.formatter.plaintext}.format
  log.{dir,file} {log.exchange.formatter,log.file.formatter,log.syslog.formatter}.time_format log.journald.fields log.syslog.{host,identity,ip}
  {management.csp,management.hsts}.policy management.headers.{content_type_options,frame_options,xss_protection}
  management.{http_log_dir,load_definitions,path_prefix} {management.listener,management.tcp,prometheus.tcp,web_mqtt.tcp,web_stomp.tcp}.ip
  {management.ssl,prometheus.ssl,web_mqtt.ssl,web_stomp.ssl}.{cacertfile,certfile,ip,keyfile,password}
  management_agent.filter_aggregated_queue_metrics_pattern mqtt.{exchange,retained_message_store,vhost} product.{name,version}
  prometheus.{filter_aggregated_queue_metrics_pattern,path} raft.data_dir stomp.{default_pass,default_topic_exchange,default_user,default_vhost}
  stream.{advertised_host,advertised_tls_host} trust_store.{directory,url} {web_mqtt,web_stomp}.ws_path
true|false:
  background_gc_enabled hipe_compile proxy_protocol reverse_dns_lookups ssl_allow_poodle_attack auth_cache.cache_refusals
  {auth_ldap.ssl_options,log.syslog.ssl_options}.{client_renegotiation,fail_if_no_peer_cert,honor_cipher_order,honor_ecc_order,log_alert}
  management.listener.ssl_opts.{client_renegotiation,fail_if_no_peer_cert,honor_cipher_order,honor_ecc_order,log_alert}
  {auth_ldap.ssl_options,log.syslog.ssl_options,management.listener.ssl_opts}.{reuse_sessions,secure_renegotiate} auth_ldap.{use_ssl,use_starttls}
  auth_oauth2.https.fail_if_no_peer_cert aws.prefer_imdsv2 cluster_formation.aws.{use_autoscaling_group,use_private_ip}
  cluster_formation.consul.{include_nodes_with_warnings,svc_addr_auto,svc_addr_use_nodename,use_longname}
  cluster_formation.consul.ssl_options.{fail_if_no_peer_cert,log_alert,reuse_sessions,secure_renegotiate}
  cluster_formation.etcd.ssl_options.{log_alert,reuse_sessions,secure_renegotiate} cluster_formation.node_cleanup.only_log_warning
  default_user_tags.* definitions.skip_if_unchanged definitions.tls.{fail_if_no_peer_cert,log_alert,reuse_session,reuse_sessions,secure_renegotiate}
  {log.channel.rotation,log.connection.rotation,log.default.rotation,log.federation.rotation,log.file.rotation,log.mirroring.rotation}.compress
  {log.queue.rotation,log.ra.rotation,log.upgrade.rotation,management.listener.server,management.tcp,prometheus.tcp,web_mqtt.ws_opts}.compress
  web_stomp.ws_opts.compress log.{console,exchange,journald,syslog} log.syslog.multiline_mode
  management.{disable_basic_auth,disable_stats,enable_queue_totals} management.listener.ssl
  {management.ssl,prometheus.ssl}.{client_renegotiation,compress,fail_if_no_peer_cert,honor_cipher_order,honor_ecc_order,reuse_sessions}
  {management.ssl,prometheus.ssl}.secure_renegotiate management_agent.disable_metrics_collector
  mqtt.{allow_anonymous,proxy_protocol,sparkplug,ssl_cert_login}
  {mqtt.tcp_listen_options,stomp.tcp_listen_options}.{delay_send,dontroute,exit_on_close,keepalive,nodelay,send_timeout_close}
  {stream.tcp_listen_options,tcp_listen_options}.{delay_send,dontroute,exit_on_close,keepalive,nodelay,send_timeout_close}
  {mqtt.tcp_listen_options.linger,stomp.tcp_listen_options.linger,stream.tcp_listen_options.linger,tcp_listen_options.linger}.on
  prometheus.return_per_object_metrics quorum_queue.compute_checksums
  ssl_options.{bypass_pem_cache,client_renegotiation,fail_if_no_peer_cert,honor_cipher_order,honor_ecc_order}
  ssl_options.{log_alert,reuse_sessions,secure_renegotiate}
  stomp.{default_nack_requeue,hide_server_info,implicit_connect,proxy_protocol,ssl_cert_login} stream.ssl_cert_login
  trust_store.ssl_options.{client_renegotiation,fail_if_no_peer_cert,honor_cipher_order,log_alert,reuse_sessions}
  trust_store.ssl_options.secure_renegotiate web_mqtt.proxy_protocol
  {web_mqtt.ssl,web_stomp.ssl}.{client_renegotiation,honor_cipher_order,honor_ecc_order,reuse_sessions,secure_renegotiate}
  web_stomp.{proxy_protocol,use_http_auth}
integer:
  background_gc_target_interval collect_statistics_interval memory_monitor_interval ssl_handshake_timeout
  auth_http.{connection_timeout,request_timeout} auth_ldap.{connection_pool_size,port} auth_oauth2.https.depth
  {log.channel.rotation,log.connection.rotation,log.default.rotation,log.federation.rotation,log.file.rotation}.{count,size}
  {log.mirroring.rotation,log.queue.rotation,log.ra.rotation,log.upgrade.rotation}.{count,size}
  {log.syslog,management.listener,management.tcp,prometheus.tcp,web_stomp}.port management.sample_retention_policies.*.*
  {management.ssl,prometheus.ssl,web_mqtt.ssl,web_mqtt.tcp,web_stomp.ssl,web_stomp.tcp}.{backlog,port}
  {mqtt.num_acceptors,num_acceptors,stomp.num_acceptors,stream.num_acceptors,web_mqtt.num_acceptors,web_stomp.num_acceptors}.{ssl,tcp}
  mqtt.{prefetch,retained_message_store_dets_sync_interval}
  mqtt.tcp_listen_options.{backlog,buffer,fd,high_msgq_watermark,high_watermark,low_msgq_watermark,low_watermark,priority}
  stomp.tcp_listen_options.{backlog,buffer,fd,high_msgq_watermark,high_watermark,low_msgq_watermark,low_watermark,priority}
  {stream.tcp_listen_options,tcp_listen_options}.{backlog,buffer,fd,high_msgq_watermark,high_watermark,low_msgq_watermark,low_watermark,priority}
  {mqtt.tcp_listen_options,stomp.tcp_listen_options,stream.tcp_listen_options,tcp_listen_options}.{recbuf,send_timeout,sndbuf,tos}
  stream.{advertised_port,advertised_tls_port,credits_required_for_unblocking,frame_max,heartbeat} stream.initial_credits
  sysmon_handler.thresholds.{busy_ports,busy_processes} trust_store.refresh_interval
  {web_mqtt.cowboy_opts,web_stomp.cowboy_opts}.{idle_timeout,max_empty_lines,max_header_name_length,max_header_value_length,max_headers}
  {web_mqtt.cowboy_opts,web_stomp.cowboy_opts}.{max_keepalive,max_request_line_length}
0..:
  default_worker_pool_size delegate_count ssl_cert_login_san_index auth_cache.cache_ttl
  cluster_formation.consul.{deregister_after,lock_timeout,lock_wait_time,svc_ttl} cluster_formation.etcd.{lock_timeout,lock_wait_time,node_ttl,port}
  cluster_formation.k8s.port cluster_formation.node_cleanup.interval credential_validator.min_length management.cors.max_age
  management.{db_cache_multiplier,login_session_timeout} management.http.max_body_size
  {management.listener.server,management.ssl,management.tcp}.{idle_timeout,inactivity_timeout,max_keepalive,request_timeout,shutdown_timeout}
  {prometheus.ssl,prometheus.tcp}.{idle_timeout,inactivity_timeout,max_keepalive,request_timeout,shutdown_timeout} {mqtt,stomp}.login_timeout
  {mqtt.tcp_listen_options.linger,stomp.tcp_listen_options.linger,stream.tcp_listen_options.linger,tcp_listen_options.linger}.timeout
  web_stomp.cowboy_opts.timeout {web_mqtt.ws_opts,web_stomp.ws_opts}.{idle_timeout,max_frame_size}
none:
  loopback_users ssl_options tcp_listen_options auth_ldap.{servers,ssl_options} cluster_formation.aws.instance_tags
  cluster_formation.consul.{ssl_options,svc_meta,svc_tags} cluster_formation.etcd.{endpoints,ssl_options}
  {listeners,mqtt.listeners,stomp.listeners,stream.listeners}.{ssl,tcp} management.cors.allow_origins management.listener.ssl_opts
  {mqtt,stomp,stream}.tcp_listen_options trust_store.ssl_options
1..:
  message_store_shutdown_timeout classic_queue.default_version
  cluster_formation.{discovery_retry_interval,internal_lock_retries,lock_retry_limit,lock_retry_timeout} cluster_formation.target_cluster_size_hint
  distribution.listener.port_range.{max,min} raft.{snapshot_chunk_size,wal_hibernate_after,wal_max_batch_size,wal_max_entries,wal_max_size_bytes}
0..255:
  {auth_ldap.ssl_options,cluster_formation.consul.ssl_options,cluster_formation.etcd.ssl_options,definitions.tls,log.syslog.ssl_options}.depth
  {management.listener.ssl_opts,management.ssl,prometheus.ssl,ssl_options,trust_store.ssl_options,web_mqtt.ssl,web_stomp.ssl}.depth
debug|info|notice|warning|error|critical|alert|emergency|none:
  {log.channel,log.connection,log.console,log.default,log.exchange,log.federation,log.journald,log.mirroring,log.queue,log.ra,log.syslog}.level
  log.upgrade.level
true|false|peer|best_effort:
  {auth_ldap.ssl_options,auth_oauth2.https,cluster_formation.consul.ssl_options,cluster_formation.etcd.ssl_options,definitions.tls}.crl_check
  {log.syslog.ssl_options,management.listener.ssl_opts,ssl_options,trust_store.ssl_options,web_mqtt.ssl,web_stomp.ssl}.crl_check
verify_peer|verify_none:
  {auth_ldap.ssl_options,cluster_formation.consul.ssl_options,cluster_formation.etcd.ssl_options,definitions.tls,log.syslog.ssl_options}.verify
  {management.listener.ssl_opts,management.ssl,prometheus.ssl,ssl_options,trust_store.ssl_options}.verify auth_oauth2.https.peer_verification
integer|address:
  {listeners.ssl,listeners.tcp,mqtt.listeners.ssl,mqtt.listeners.tcp,stomp.listeners.ssl,stomp.listeners.tcp,stream.listeners.ssl}.*
  stream.listeners.tcp.*
on|off:
  {log.console.formatter,log.exchange.formatter,log.file.formatter,log.syslog.formatter}.single_line log.console.use_colors
  sysmon_handler.triggers.{distribution_port,port}
1..65534:
  cluster_formation.consul.{port,svc_port} {mqtt.tcp_listen_options,stomp.tcp_listen_options,stream.tcp_listen_options,tcp_listen_options}.port
lc|uc|lc3|uc3|lc4|uc4:
  {log.console.formatter,log.exchange.formatter,log.file.formatter,log.syslog.formatter}.level_format
none|address: {web_mqtt.ssl,web_mqtt.tcp,web_stomp.ssl,web_stomp.tcp}.listener
plaintext|json: {log.console,log.exchange,log.file,log.syslog}.formatter
bytes: frame_max initial_frame_max queue_index_embed_msgs_below
infinity|integer: handshake_timeout {web_mqtt,web_stomp}.max_connections
as_user|anon: auth_ldap.{dn_lookup_bind,other_bind}
emergency|alert|critical|error|warning|notice|info|debug: {definitions.tls,ssl_options}.log_level
integer|infinity: auth_ldap.{idle_timeout,timeout}
off|duration: sysmon_handler.triggers.process.{garbage_collection,long_scheduled_execution}
wildcard|none: {auth_ldap.ssl_options,auth_oauth2.https}.hostname_verification
=debug|debug|info|!=info|notice|<=notice|<warning|warning|error|critical|alert|emergency|none: log.file.level
basic|detailed|none: management.rates_mode
binary|text: web_stomp.ws_frame
classic|quorum: mqtt.durable_queue_type
distinguished_name|common_name|subject_alternative_name|subject_alt_name: ssl_cert_login_from
dns|ip|email|uri|other_name: ssl_cert_login_san_type
fraction: vm_memory_high_watermark_paging_ratio
get|post: auth_http.http_method
hostname|ip: cluster_formation.k8s.address_type
kern|kernel|user|mail|daemon|auth|syslog|lpr|news|uucp|cron|authpriv|ftp|ntp|audit|alert|clock|local0|local1|local2|local3|local4|local5|local6|local7:
  log.syslog.facility
none|coarse|fine: collect_statistics
off|bytes: sysmon_handler.triggers.process.heap_size
off|integer: socket_writer.gc_threshold
rfc3164|rfc5424: log.syslog.protocol
rfc3339_space|rfc3339_T|epoch_usecs|epoch_secs|lager_default: log.console.formatter.time_format
rss|erlang|allocated|legacy: vm_memory_calculation_strategy
sha|sha224|sha256|sha384|sha512: definitions.hashing.algorithm
stdout|stderr: log.console.stdio
stop_node|continue|transient|persistent: vhost_restart_strategy
true|false|network|network_unsafe: auth_ldap.log
udp|tcp|tls|ssl: log.syslog.transport
undefined|infinity|integer: mqtt.subscription_ttl
`;

/** Keys that 3.10 has, and that 4.3 does not have or reads with other values. */
export const upTo3 = `
text:
  amqp1_0.{default_user,default_vhost}
  {auth_ldap.ssl_options.cacerts,cluster_formation.consul.ssl_options.cacerts,cluster_formation.etcd.ssl_options.cacerts}.*
  {definitions.tls.cacerts,log.syslog.ssl_options.cacerts,management.listener.ssl_opts.cacerts,ssl_options.cacerts}.*
  trust_store.ssl_options.cacerts.* cluster_formation.etcd.ssl_options.{dh,dhfile} cluster_formation.randomized_startup_delay_range.{max,min}
  management.{uaa_client_id,uaa_location} mqtt.{default_pass,default_user}
true|false:
  amqp1_0.protocol_strict_mode cluster_formation.etcd.ssl_options.fail_if_no_peer_cert management.enable_uaa
1..: raft.segment_max_entries
unlimited|1..: cluster_formation.discovery_retry_limit
integer: web_mqtt.cowboy_opts.timeout
disc|disk|ram: cluster_formation.node_type
infinity|integer: connection_max
`;

/** Keys that 4.3 has and 3.10 does not have. */
export const newIn4 = `
text:
  anonymous_login_pass anonymous_login_user default_queue_type
  {amqp10_client.ssl_options,amqp_client.ssl_options}.{cacertfile,cert,certfile,keyfile,password,psk_identity,sni}
  {amqp10_client.ssl_options.cacerts,amqp10_client.ssl_options.versions,amqp_client.ssl_options.cacerts,amqp_client.ssl_options.versions}.*
  {auth_http.ssl_options.ciphers,auth_http.ssl_options.versions,auth_ldap.ssl_options.ciphers,auth_oauth2.discovery_endpoint_params}.*
  {auth_oauth2.oauth_providers.*.algorithms,auth_oauth2.oauth_providers.*.discovery_endpoint_params,auth_oauth2.oauth_providers.*.signing_keys}.*
  {auth_oauth2.preferred_username_claims,auth_oauth2.resource_servers.*.preferred_username_claims,auth_oauth2.resource_servers.*.scope_aliases}.*
  {auth_oauth2.scope_aliases,cluster_formation.aws.ec2_instance_states,cluster_formation.aws.hostname_path,cluster_tags}.*
  {http_dispatch.auth_backends,management.oauth_authorization_endpoint_params}.*
  {management.oauth_resource_servers.*.oauth_authorization_endpoint_params,management.oauth_resource_servers.*.oauth_token_endpoint_params}.*
  {management.oauth_token_endpoint_params,node_tags,trust_store.ssl_options.ciphers,web_mqtt.allow_origins,web_stomp.allow_origins}.*
  {amqp10_client.ssl_options.key,amqp_client.ssl_options.key,auth_http.ssl_options.key}.{DSAPrivateKey,PrivateKeyInfo,RSAPrivateKey}
  auth_http.ssl_options.{cacertfile,cert,certfile,dh,dhfile,keyfile,password,psk_identity,sni}
  auth_ldap.queries.{resource_access,tags,topic_access,vhost_access}
  auth_oauth2.{authorization_endpoint,default_oauth_provider,discovery_endpoint_path,end_session_endpoint,issuer}
  auth_oauth2.{jwks_uri,resource_server_type,scope_prefix,token_endpoint}
  auth_oauth2.oauth_providers.*.{authorization_endpoint,default_key,discovery_endpoint_path,end_session_endpoint,issuer,jwks_uri}
  auth_oauth2.oauth_providers.*.token_endpoint auth_oauth2.oauth_providers.*.https.cacertfile
  auth_oauth2.resource_servers.*.{additional_scopes_key,id,oauth_provider_id,resource_server_type,scope_prefix}
  {auth_oauth2.resource_servers.*.scope_aliases.*,auth_oauth2.scope_aliases.*}.{alias,scope} cluster_formation.aws.hostname_path
  cluster_formation.consul.svc_id cluster_formation.k8s.seed_node cluster_formation.k8s.tls.{cacertfile,certfile,keyfile}
  default_limits.vhosts.*.pattern default_policies.operator.*.{apply_to,queue_pattern,vhost_pattern}
  default_policies.operator.*.classic_queues.{ha_mode,ha_params,ha_sync_mode} default_users.*.{configure,password,read,tags,vhost_pattern,write}
  http_dispatch.access_log_dir http_dispatch.auth_backends.*.{authn,authz} log.user.file log.user.rotation.date
  management.{credential_encryption_secret,oauth_client_id,oauth_client_secret,oauth_metadata_url}
  management.{oauth_provider_url,oauth_response_type,oauth_scopes} management.headers.referrer_policy
  management.oauth_resource_servers.*.{id,label,oauth_client_id,oauth_client_secret,oauth_metadata_url,oauth_provider_url}
  management.oauth_resource_servers.*.{oauth_response_type,oauth_scopes} shovel.operating_mode shovel.topology.predeclared
  ssl_options.crl_sources.*.path stream.{data_dir,read_ahead,read_ahead_limit} tracing.{dir,password,username} {web_mqtt.hsts,web_stomp.hsts}.policy
true|false:
  prevent_startup_if_node_was_reset {amqp10_client.ssl_options,amqp_client.ssl_options}.{log_alert,reuse_sessions,secure_renegotiate}
  auth_http.authorization_failure_disclosure
  auth_http.ssl_options.{client_renegotiation,fail_if_no_peer_cert,honor_cipher_order,honor_ecc_order,log_alert}
  auth_http.ssl_options.{reuse_sessions,secure_renegotiate} {auth_oauth2,auth_oauth2.resource_servers.*}.{require_exp,verify_aud}
  cluster_formation.k8s.tls.fail_if_no_peer_cert
  {cluster_formation.registration,exchange_types.local_random,prometheus.authentication,queue_types.classic,queue_types.quorum}.enabled
  queue_types.stream.enabled {deprecated_features.permit,message_interceptors.*.*,mqtt.message_interceptors.*.*}.* log.summarize_process_state
  log.user.rotation.compress management.definitions.require_json_extension management.http.hide_allow_header
  management.{oauth_disable_basic_auth,oauth_enabled,require_auth_for_api_reference}
  {management.oauth_resource_servers.*,management.restrictions.operator_policy_changes}.disabled
  management.restrictions.quorum_queue_replica_operations.disabled mqtt.disconnect_on_unauthorized
  quorum_queue.{compress_mem_tables,segment_compute_checksums,wal_compute_checksums}
  quorum_queue.continuous_membership_reconciliation.{auto_remove,enabled} quorum_queue.property_equivalence.relaxed_checks_on_redeclaration
  {web_mqtt,web_stomp}.use_file_handle_cache
1..:
  consumer_disconnected_timeout default_limits.vhosts.*.{max_connections,max_queues} default_policies.operator.*.classic_queues.queue_version
  default_policies.operator.*.{delivery_limit,max_in_memory_length,max_length}
  {federation.exchanges.shutdown,federation.queues.shutdown}.{link_batch_size,timeout} metadata_store.khepri.snapshot_interval
  mqtt.{max_packet_size_authenticated,max_packet_size_unauthenticated}
  quorum_queue.{commands_soft_limit,initial_cluster_size,max_append_entries_rpc_batch_size,segment_max_size_bytes}
  quorum_queue.{snapshot_chunk_size,wal_max_batch_size,wal_max_entries,wal_max_size_bytes}
  raft.adaptive_failure_detector.{heartbeat_interval,poll_interval} stomp.max_frame_size_unauthenticated stream.replication.port_range.{max,min}
0..:
  {federation.exchanges,federation.queues}.connection_close_timeout {federation.exchanges.shutdown,federation.queues.shutdown}.throttle_delay
  management.delegate_count mqtt.{mailbox_soft_limit,ssl_cert_login_san_index,topic_alias_maximum}
  quorum_queue.continuous_membership_reconciliation.{interval,target_group_size,trigger_interval} runtime_parameters.limits.* stomp.max_frame_size
  stream.max_uncompressed_sub_entry_batch_size trust_store.https_request_timeout
infinity|0..:
  cluster_exchange_limit vhost_max {management.ssl,management.tcp,mqtt,prometheus.ssl,prometheus.tcp}.max_connections
  stream.{max_connections,max_super_stream_partitions}
integer:
  auth_oauth2.oauth_providers.*.https.depth cluster_formation.k8s.ordinal_start log.user.rotation.{count,size} metadata_store.khepri.default_timeout
  shovel.delete_after_duration_floor shovel.local.max_credit ssl_options.crl_sources.*.timeout stream.initial_frame_max
verify_peer|verify_none:
  {amqp10_client.ssl_options,amqp_client.ssl_options,auth_http.ssl_options,auth_oauth2.https,auth_oauth2.oauth_providers.*.https}.verify
  cluster_formation.k8s.tls.verify
infinity|integer:
  channel_max_per_node cluster_queue_limit consumer_max_per_channel max_connections ranch_connection_max
none: {amqp10_client,amqp_client,auth_http}.ssl_options {web_mqtt,web_stomp}.allow_origins
true|false|peer|best_effort:
  {amqp10_client.ssl_options,amqp_client.ssl_options,auth_http.ssl_options,auth_oauth2.oauth_providers.*.https}.crl_check
0..255: {amqp10_client.ssl_options,amqp_client.ssl_options,auth_http.ssl_options}.depth
1..65535: session_max_per_connection quorum_queue.segment_max_entries
bytes: default_policies.operator.*.{max_in_memory_bytes,max_length_bytes}
duration: default_policies.operator.*.{expires,message_ttl}
float: raft.adaptive_failure_detector.{detection_threshold,scaling_factor}
sp_initiated|idp_initiated: {management,management.oauth_resource_servers.*}.oauth_initiated_logon_type
wildcard|none: {auth_http.ssl_options,auth_oauth2.oauth_providers.*.https}.hostname_verification
1..4294967295: link_max_per_session
amqp_0_9_1|amqp_1_0: event_exchange.protocol
debug|info|notice|warning|error|critical|alert|emergency|none: log.user.level
distinguished_name|subject_alternative_name: mqtt.ssl_cert_client_id_from
dns|ip|email|uri|other_name: mqtt.ssl_cert_login_san_type
http|dir: ssl_options.crl_sources.*
inet6|inet|ipv6|ipv4: stream.replication.address_family
integer|infinity: mqtt.max_session_expiry_interval_seconds
none|address: prometheus.tcp.listener
unlimited|integer: log.error_logger_format_depth
`;
