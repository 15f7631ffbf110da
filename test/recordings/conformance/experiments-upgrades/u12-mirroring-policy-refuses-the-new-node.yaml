name: u12-mirroring-policy-refuses-the-new-node
description: "A mirroring policy stops the first 4.2 node from starting, until it is removed."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.one, declare_on: rabbit1 }
  - { name: ha.two, declare_on: rabbit2 }
  - { name: ha.live, declare_on: rabbit1 }
  - { name: qq, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
workloads:
  - { name: store1, publish: { exchange: "", routing_key: ha.one, via: rabbit2, rate: 100/s, messages: 200, start: 500ms, confirms: true } }
  - { name: store2, publish: { exchange: "", routing_key: ha.two, via: rabbit2, rate: 100/s, messages: 200, start: 500ms, confirms: true } }
  - { name: hpub, publish: { exchange: "", routing_key: ha.live, via: [rabbit2, rabbit3, rabbit1], rate: 20/s, start: 1s, stop: 56s, confirms: true } }
  - { name: hcon, consume: { queue: ha.live, via: [rabbit3, rabbit2, rabbit1], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: qpub, publish: { exchange: "", routing_key: qq, via: [rabbit2, rabbit3, rabbit1], rate: 20/s, start: 1s, stop: 56s, confirms: true } }
  - { name: qcon, consume: { queue: qq, via: [rabbit3, rabbit2, rabbit1], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 5s, upgrade: [rabbit1], to: '4.2', give_up: 15s }
  - { at: 18s, rabbitmqctl: list_queues name pid slave_pids messages, on: rabbit2 }
  - { at: 20s, rabbitmqctl: remove_classic_queue_mirroring_from_policies, on: rabbit2 }
  - { at: 22s, rabbitmqctl: list_queues name pid slave_pids messages, on: rabbit2 }
  - { at: 24s, upgrade: [rabbit1], to: '4.2', give_up: 15s }
  - { at: 31s, rabbitmqctl: "set_policy again ^x '{\"ha-mode\":\"all\"}'", on: rabbit2 }
  - { at: 33s, upgrade: [rabbit2, rabbit3], to: '4.2', pause: 4s }
  - { at: 53s, rabbitmqctl: list_queues name pid messages, on: rabbit1 }
  - { at: 55s, rabbitmqctl: list_policies, on: rabbit1 }
settle: 4s
