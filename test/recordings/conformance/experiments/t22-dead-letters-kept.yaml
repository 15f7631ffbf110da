name: t22-dead-letters-kept
description: "At-least-once dead-lettering retains messages while the target's node is down, and retries after 3 min."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
queues:
  - name: qq
    durable: true
    declare_on: rabbit1
    arguments: { x-queue-type: quorum, x-message-ttl: 1000, x-overflow: reject-publish, x-dead-letter-exchange: "", x-dead-letter-routing-key: parked, x-dead-letter-strategy: at-least-once }
  - { name: parked, durable: true, declare_on: rabbit3 }
workloads:
  - { name: pub1, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 11s, confirms: true } }
chaos:
  - { at: 6s, kill: rabbit3 }
  - { at: 20s, start: rabbit3 }
  - { at: 100s, amqp: { queue.declare: { queue: parked, passive: true } }, via: rabbit1 }
settle: 100s
