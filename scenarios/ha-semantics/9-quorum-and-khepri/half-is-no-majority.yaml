# yaml-language-server: $schema=../../scenario.schema.json
name: half-is-no-majority
description: >-
  With two nodes, neither a quorum queue nor Khepri survives the loss of one: confirms wait for its return, and
  declarations fail.
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2]
queues:
  - { name: orders, type: quorum, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 2/s, stop: 10s, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit2, for: 20s }
  - { at: 6s, amqp: { queue.declare: { queue: invoices, durable: true } }, via: rabbit1 }
timings: { answer: 15s }    # how long that client waits
settle: 25s
expect:
  lost: 0
  outage: "> 19s"
  timeline: [{ event: amqp_reply, fails: true }]
