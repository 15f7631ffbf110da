# yaml-language-server: $schema=../scenario.schema.json
name: republish-after-timeout
description: >-
  A publisher waits one second for a confirm and then publishes again. One mirror is frozen for 4 seconds, too short for
  any node to notice. The leader has every message and delivers it, but the confirm waits for the mirror (MIR-30,
  HAZ-45). So each message is written several times, and no copy carries the redelivered flag (HAZ-32, CLI-19). Only a
  consumer that remembers ids can tell the copies from new messages.

nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 16s
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - name: hasty
    publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, messages: 25, start: 8500ms,
               confirms: true, confirm_timeout: 1s, republish_unconfirmed: true }
  - { name: worker, consume: { queue: ha.q, via: rabbit2, prefetch: 10, processing_time: 1ms, start: 1s } }

chaos:
  - { at: 8s, freeze: rabbit3, for: 4s }
settle: 15s

expect:
  messages:
    published: 25
    publishes: { min: 75, max: 125 } # written at 8.5 to 9, and again after each second until the mirror wakes at 12
    confirmed: 25
    confirmed_lost: 0
    delivered: publishes # every copy is a message of its own
    delivered_unique: 25
    duplicated: 25
    redelivered: 0
    drained: 0
  timeline:
    - { event: nodedown, never: true }
    - { event: message_duplicated, hazard: HAZ-32, count: { min: 25 } }
