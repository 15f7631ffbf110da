# yaml-language-server: $schema=../scenario.schema.json
name: double-failover
description: >-
  The leader of a quorum queue is killed, and then its successor, whichever node that is. The first node is back before
  the second one dies, so the queue keeps its majority. Use it as a template for a regression check.
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, type: quorum }
workloads:
  - name: shop
    publish: { routing_key: orders, via: [rabbit1, rabbit2, rabbit3], rate: 5/s, stop: 50s, confirms: true }
  - name: warehouse
    consume: { queue: orders, via: [rabbit1, rabbit2, rabbit3], prefetch: 10 }
chaos:
  - { at: 10s, kill: { leader_of: orders }, for: 10s }
  - { at: 35s, kill: { leader_of: orders }, for: 10s }
expect:
  lost: 0
  stuck: 0
  duplicates: "<= 10" # the prefetch
  outage: "< 10s"
  ends: healthy
  unconfirmed: any
