name: w04-tools
description: "Output of the CLI tools on 4.0."
rabbitmq: "4.0"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: plain, declare_on: rabbit1 }
  - { name: safe, type: quorum, declare_on: rabbit1 }
chaos:
  - { at: 5s, rabbitmqctl: "set_policy ha . '{\"ha-mode\":\"all\"}'", on: rabbit1 }
  - { at: 8s, rabbitmqctl: list_deprecated_features, on: rabbit1 }
  - { at: 14s, rabbitmq-queues: check_if_node_is_mirror_sync_critical, on: rabbit1 }
  - { at: 17s, rabbitmq-queues: check_if_node_is_quorum_critical, on: rabbit1 }
  - { at: 20s, rabbitmq-queues: quorum_status safe, on: rabbit1 }
  - { at: 23s, rabbitmq-queues: shrink rabbit@rabbit3, on: rabbit1 }
  - { at: 26s, rabbitmq-queues: grow rabbit@rabbit3 all, on: rabbit1 }
  - { at: 32s, rabbitmqctl: list_queues name type state, on: rabbit2 }
  - { at: 35s, rabbitmqctl: change_cluster_node_type ram, on: rabbit3 }
  - { at: 38s, rabbitmqctl: force_boot, on: rabbit3 }
  - { at: 41s, rabbitmq-upgrade: drain, on: rabbit2 }
  - { at: 46s, rabbitmq-upgrade: revive, on: rabbit2 }
  - { at: 50s, rabbitmq-diagnostics: check_running, on: rabbit2 }
settle: 5s
