# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-52-taken-for-a-repeat
description: >-
  HAZ4-Q-52. The connection between a publisher's node and its stream's writer drops briefly. Events in flight are lost,
  but later ones arrive. When the writer's node is killed 4 s later, the channel resends all unconfirmed events to the
  new writer, which has already seen a higher sequence number, treats the lost events as duplicates and confirms them
  (S4-3). A publisher that republishes after 2 s without a confirm loses nothing.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
links:
  - { between: [rabbit1, rabbit3], latency: 20ms }
queues:
  - { name: other, declare_on: rabbit2, arguments: { x-queue-type: stream } } # the writer's node also leads the coordinator
  - { name: events, declare_on: rabbit1, arguments: { x-queue-type: stream } }

workloads:
  - name: shop
    publish:
      { routing_key: events, via: rabbit3, rate: 500/s, start: 1s, stop: 15s, confirms: true, republish_unconfirmed: true, confirm_timeout: 1m }
  - { name: ledger, consume: { queue: events, via: rabbit2, prefetch: 500, arguments: { x-stream-offset: first } } }

chaos:
  - { at: 8s, reset: [rabbit1, rabbit3] }
  - { at: 12s, kill: rabbit1 }
settle: 5s
matrix:
  workloads.shop.publish.confirm_timeout: [1m, 2s]

expect:
  hazard: { id: HAZ4-Q-52, rule: S4-3, outcome: lost, cells: { workloads.shop.publish.confirm_timeout: 1m } }
  other_damage: any
