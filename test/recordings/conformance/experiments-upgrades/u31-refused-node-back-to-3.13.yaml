name: u31-refused-node-back-to-3.13
description: "A node that 4.2 refused because of a mirroring policy returns to 3.13, then upgrades."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.one, declare_on: rabbit1 }
  - { name: cq, declare_on: rabbit1 }
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: store, publish: { exchange: "", routing_key: [ha.one, cq, qq], via: rabbit2, rate: 300/s, messages: 300, start: 500ms, confirms: true } }
chaos:
  - { at: 4s, upgrade: [rabbit1], to: '4.2', give_up: 15s }
  - { at: 12s, upgrade: [rabbit1], to: '3.13', give_up: 20s }
  - { at: 34s, rabbitmqctl: remove_classic_queue_mirroring_from_policies, on: rabbit2 }
  - { at: 36s, kill: rabbit1 }
  - { at: 37s, start: rabbit1, to: '4.2' }
  - { at: 45s, rabbitmqctl: list_queues name type state messages, on: rabbit2 }
settle: 4s
