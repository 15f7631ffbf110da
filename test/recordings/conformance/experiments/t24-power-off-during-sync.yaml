name: t24-power-off-during-sync
description: "The leader loses power while a new mirror synchronises over a 10 Mbit/s link."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
links: [{ between: all, bandwidth: 10Mbit }]
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: load, publish: { routing_key: ha.q, via: rabbit1, rate: 1000/s, messages: 6000, body: 5kB, start: 500ms, confirms: true } }
  - { name: pub, publish: { routing_key: ha.q, via: rabbit3, rate: 20/s, start: 1s, stop: 32s, confirms: true } }
chaos:
  - { at: 8s, rabbitmqctl: "set_policy ha ^ha '{\"ha-mode\": \"nodes\", \"ha-params\": [\"rabbit1\", \"rabbit2\"], \"ha-sync-mode\": \"automatic\"}'", on: rabbit1 }
  - { at: 20s, power_off: rabbit1 }
  - { at: 36s, start: rabbit1 }
settle: 14s
