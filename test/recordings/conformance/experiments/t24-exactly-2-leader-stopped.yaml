name: t24-exactly-2-leader-stopped
description: "With ha-mode exactly 2 and manual sync, the leader shuts down before a replacement mirror is synchronised."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
policies:
  - { name: ha-two, pattern: "^ha\\.", definition: { ha-mode: exactly, ha-params: 2 } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub, publish: { routing_key: ha.q, via: rabbit3, rate: 30/s, start: 1s, stop: 32s, confirms: true, mandatory: true } }
chaos:
  - { at: 8s, kill: rabbit2 }
  - { at: 14s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 22s, rabbitmqctl: start_app, on: rabbit1 }
  - { at: 34s, start: rabbit2 }
settle: 12s
