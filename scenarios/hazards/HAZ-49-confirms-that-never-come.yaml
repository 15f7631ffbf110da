# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-49-confirms-that-never-come
description: >-
  HAZ-49. Channels on rabbit3 send every message to the leader on rabbit1 and the mirror on rabbit2. While their
  link to rabbit2 is down, the mirror only receives the leader's copies. When it is restored, the direct copies all
  arrive at once, just as the leader's node is killed. The promoted mirror discards them as duplicates without
  confirming them (MIR-37). The messages are safe, but their publishers wait forever unless they time out and
  republish.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
links:
  - { between: all, latency: 200us }
policies:
  - { name: place, pattern: "^ha\\.", definition: { ha-mode: nodes, ha-params: [rabbit1, rabbit2], ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, count: 12, publish: { routing_key: ha.q, via: rabbit3, rate: 100/s, messages: 400, start: 3s, confirms: true, republish_unconfirmed: true, confirm_timeout: never } }

chaos:
  # TCP retransmits 3 s after the link fails, just as it is restored. The kill comes 0.1 s earlier, because a promotion
  # takes that long.
  - { at: 4s, cut: [rabbit2, rabbit3], for: 3s }
  - { at: 6900ms, kill: rabbit1 }
settle: 12s
matrix:
  workloads.till.publish.confirm_timeout: [never, 5s]

expect:
  hazard:
    id: HAZ-49
    rule: MIR-37
    sometimes: true
    cells: { workloads.till.publish.confirm_timeout: never }
    shows:
      messages: { confirmed: "< published", nacked: 0, unconfirmed_lost: 0 }
  other_damage: any
