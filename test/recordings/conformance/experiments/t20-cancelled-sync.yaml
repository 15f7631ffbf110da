name: t20-cancelled-sync
description: "A slow mirror synchronisation is cancelled, then the queue is drained (MIR-28, MIR-29, HAZ-63)."
nodes: [rabbit1, rabbit2]
config:
  mirroring_sync_max_throughput: 40000
  mirroring_sync_batch_size: 20
policies:
  - { name: ha, pattern: "^ha\\.", definition: { ha-mode: nodes, ha-params: [rabbit1] } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: load, publish: { routing_key: ha.q, via: rabbit1, rate: 500/s, messages: 1000, body: 1kB, start: 500ms, confirms: true } }
  - { name: con1, consume: { queue: ha.q, via: rabbit1, prefetch: 50, start: 18s, stop: 24s } }
chaos:
  - { at: 5s, rabbitmqctl: "set_policy ha '^ha\\.' '{\"ha-mode\":\"all\"}'", on: rabbit1 }
  - { at: 8s, rabbitmqctl: "sync_queue ha.q", on: rabbit1 }
  - { at: 13s, rabbitmqctl: "cancel_sync_queue ha.q", on: rabbit1 }
settle: 4s
