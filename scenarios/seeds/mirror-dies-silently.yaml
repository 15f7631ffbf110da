# yaml-language-server: $schema=../scenario.schema.json
name: mirror-dies-silently
description: >-
  A mirror's node loses its power, and no node notices for a net_ticktime. The leader serves its consumers as before.
  But no publisher gets a confirm, because the mirror is still on the list (MIR-30, HAZ-45), and declaring a queue hangs
  (HAZ-46). After the detection all waiting publishes are confirmed at once. Only time is lost, and no message.

nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s # 60 s by default, and then the wait is as long
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: sender, publish: { routing_key: ha.q, via: rabbit1, rate: 20/s, messages: 340, start: 1s, confirms: true } }
  - { name: receiver, consume: { queue: ha.q, via: rabbit2, prefetch: 10, processing_time: 1ms, start: 1s } }

chaos:
  - { at: 8s, power_off: rabbit3 }
  - { at: 9s, amqp: { queue.declare: { queue: another, durable: true } }, via: rabbit1 }
settle: 15s

expect:
  messages:
    published: 340
    confirmed: 340
    confirmed_lost: 0
    delivered: 340
    duplicated: 0
    redelivered: 0
    drained: 0
  availability:
    longest_without_confirm: { min: 4.8, max: 6.6 } # 1 to 1.25 net_ticktime
    # The leader keeps delivering. It may stop for the moment between two detections, when it asks the other mirror
    # whether that mirror is synchronised, and the mirror waits for a transaction with the dead node (MIR-28, CLU-9).
    longest_without_delivery: { max: 1.7 }
  at:
    - { time: 12s, nodes: { rabbit3: down }, running: { rabbit1: [rabbit1, rabbit2, rabbit3] }, queues: { ha.q: { synchronised_mirrors: [rabbit2, rabbit3] } } }
    - { time: end, running: { rabbit1: [rabbit1, rabbit2], rabbit2: [rabbit1, rabbit2] }, queues: { ha.q: { state: running, master: rabbit1, mirrors: [rabbit2] } } }
  timeline:
    - { event: nodedown, peer: rabbit3, count: 2, after: 12.8s, before: 14.4s }
    - { event: amqp_reply, method: queue.declare, node: rabbit1, code: 200, count: 1, after: 12.8s, before: 15s }
    - { event: queue_promoted, never: true }
