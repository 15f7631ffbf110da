# The leader shuts down while its mirror is unsynchronised, so later messages are nacked.
name: no-mirror-after-shutdown
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
queues:
  - { name: orders, declare_on: rabbit1, backlog: { messages: 10, synchronised: false } }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 5/s, stop: 10s, confirms: true } }
chaos:
  - { at: 4s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 12s, start: rabbit1 }
