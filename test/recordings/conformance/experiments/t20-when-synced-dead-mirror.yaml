name: t20-when-synced-dead-mirror
description: "With ha-promote-on-failure when-synced, the leader and the only synchronised mirror die together (MIR-17, HAZ-4)."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: manual, ha-promote-on-failure: when-synced } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { routing_key: ha.q, via: rabbit3, rate: 50/s, start: 1s, stop: 4s, confirms: true } }
  - { name: pub2, publish: { routing_key: ha.q, via: rabbit1, rate: 20/s, start: 14s, stop: 16s, confirms: true } }
chaos:
  - { at: 5s, rabbitmqctl: "stop_app", on: rabbit3 }
  - { at: 9s, rabbitmqctl: "start_app", on: rabbit3 }
  - { at: 18s, kill: [rabbit1, rabbit2] }
  - { at: 22s, amqp: { queue.declare: { queue: ha.q, passive: true } }, via: rabbit3 }
settle: 4s
