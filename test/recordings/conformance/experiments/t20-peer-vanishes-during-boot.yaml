name: t20-peer-vanishes-during-boot
description: "With two nodes, one loses power while the other is booting (CLU-12, CLU-13)."
nodes: [rabbit1, rabbit2]
net_ticktime: 5s
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { routing_key: ha.q, via: rabbit1, rate: 20/s, start: 500ms, stop: 6s, confirms: true } }
chaos:
  - { at: 3s, kill: rabbit2 }
  - { at: 6s, start: rabbit2 }
  - { at: 9200ms, power_off: rabbit1 }
  - { at: 30s, start: rabbit1 }
settle: 20s
