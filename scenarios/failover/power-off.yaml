# yaml-language-server: $schema=../scenario.schema.json
name: power-off
description: >-
  The leader's node loses its power. No socket closes, so the peers learn of the loss from a missing tick, 1 to 1.25
  net_ticktime later (NET-3, NET-9). Until then the queue confirms and delivers nothing (HAZ-45). Then a mirror takes
  over. The acks that went to the dead node are forgotten, so the consumer gets finished messages again (MIR-41).

nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: load, publish: { routing_key: ha.q, via: rabbit2, rate: 100/s, messages: 100, start: 1s, confirms: true } }
  - { name: slow, consume: { queue: ha.q, via: rabbit3, prefetch: 10, processing_time: 100ms, start: 3s } }
  # These messages are published during the silence. Both mirrors keep the direct copies from the channel.
  - { name: patient, publish: { routing_key: ha.q, via: rabbit2, rate: 10/s, messages: 20, start: 9s, confirms: true } }

chaos:
  - { at: 8050ms, power_off: rabbit1 }
settle: 20s

expect:
  messages:
    published: 120
    confirmed: 120
    confirmed_lost: 0
    delivered: 130
    delivered_unique: 120
    duplicated: 10
    delivered_after_ack: 10 # the consumer had finished them during the silence
    redelivered: 70 # 10 repeats, 40 that waited, and 20 that no leader had seen
    drained: 0
  workloads:
    patient: { published: 20, confirmed: 20 }
  at:
    - { time: 12s, nodes: { rabbit1: down } }
    # The other nodes still take the dead node for a running member.
    - { time: 12s, running: { rabbit2: [rabbit1, rabbit2, rabbit3], rabbit3: [rabbit1, rabbit2, rabbit3] } }
    - time: end
      running: { rabbit2: [rabbit2, rabbit3], rabbit3: [rabbit2, rabbit3] }
      queues: { ha.q: { state: running, master: [rabbit2, rabbit3] } }
  timeline:
    - { event: nodedown, peer: rabbit1, count: 2, after: 12850ms, before: 14450ms }
    - { event: queue_promoted, node: [rabbit2, rabbit3], synchronised: true, count: 1, after: 12900ms, before: 14950ms }
    - { event: connection_lost, workload: slow, never: true }
