name: u34-required-flag-missing
description: "A node is refused by 4.2 for a missing feature flag, returns to 3.13, then upgrades."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
feature_flags: [quorum_queue, implicit_default_bindings, virtual_host_metadata, maintenance_mode_status, user_limits, stream_queue, classic_mirrored_queue_version, feature_flags_v2, direct_exchange_routing_v2, listener_records_in_ets, tracking_records_in_ets, classic_queue_type_delivery_support, stream_single_active_consumer]
queues:
  - { name: cq, declare_on: rabbit1 }
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: store, publish: { exchange: "", routing_key: [cq, qq], via: rabbit2, rate: 200/s, messages: 200, start: 500ms, confirms: true } }
chaos:
  - { at: 2s, rabbitmqctl: list_feature_flags name state, on: rabbit1 }
  - { at: 4s, upgrade: [rabbit1], to: '4.2', give_up: 15s }
  - { at: 11s, upgrade: [rabbit1], to: '3.13', give_up: 15s }
  - { at: 20s, rabbitmqctl: enable_feature_flag all, on: rabbit2 }
  - { at: 24s, upgrade: [rabbit1], to: '4.2', give_up: 15s }
  - { at: 31s, rabbitmqctl: list_queues name state messages, on: rabbit1 }
settle: 3s
