name: t22-dead-letter-quorum-target-down
description: "At-least-once dead-lettering into a single-member quorum queue whose node is killed and restarted."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
queues:
  - name: qq
    durable: true
    declare_on: rabbit1
    arguments: { x-queue-type: quorum, x-message-ttl: 1000, x-overflow: reject-publish, x-dead-letter-exchange: "", x-dead-letter-routing-key: parked, x-dead-letter-strategy: at-least-once }
  - { name: parked, durable: true, declare_on: rabbit3, arguments: { x-queue-type: quorum, x-quorum-initial-group-size: 1 } }
workloads:
  - { name: pub1, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 11s, confirms: true } }
chaos:
  - { at: 6s, kill: rabbit3 }
  - { at: 20s, start: rabbit3 }
settle: 35s
