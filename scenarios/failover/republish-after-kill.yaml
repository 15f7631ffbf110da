# yaml-language-server: $schema=../scenario.schema.json
name: republish-after-kill
description: >-
  A publisher is connected to the leader's node when that node is killed. It fails over to the next node and
  republishes all unconfirmed messages. Nothing is lost, but those that had already reached a mirror are
  duplicated (HAZ-32). How many depends on what was in flight, so compare several seeds. The consumer discards the
  duplicates.
rabbitmq: "3.10"
seeds: 10
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - name: shop
    publish: { routing_key: ha.q, via: [rabbit1, rabbit2, rabbit3], rate: 500/s, messages: 3000, start: 1s,
               confirms: true, republish_unconfirmed: true, reconnect: 500ms }
  - { name: warehouse, consume: { queue: ha.q, via: rabbit3, prefetch: 100, start: 1s, dedupe: true } }

chaos:
  - { at: 4s, kill: rabbit1 }
settle: 15s

expect:
  accept: extra_duplicates # at this rate, a real crash also loses a few acknowledgements
  messages:
    published: 3000
    publishes: { min: 3000, max: 3100 } # at most the messages in flight are republished
    confirmed: 3000
    confirmed_lost: 0
    unconfirmed_lost: 0
    delivered: { min: 3000, max: 3300 }
    delivered_unique: 3000
    duplicated: 0 # the consumer deduplicates
    drained: 0
  timeline:
    - { event: connection_lost, workload: shop, node: rabbit1, count: 1 }
    - { event: queue_promoted, node: [rabbit2, rabbit3], synchronised: true, count: 1, after: 4s, before: 4600ms }
