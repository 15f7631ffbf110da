# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-37-wedged-mirror-repeats-a-channel
description: >-
  HAZ-37. A full `reject-publish` queue rejects messages from a channel without confirms, and the leader does not tell
  its mirror. The mirror has the direct copies and waits forever for the leader's, which holds up all later publishes
  from that channel (MIR-38). When the leader's node is killed, the mirror enqueues all of them, including those that
  were rejected or already processed. With confirms, the leader notifies its mirrors of each rejection.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic, max-length: 50, overflow: reject-publish } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: ha.q, via: rabbit2, rate: 50/s, messages: 100, start: 1s, confirms: false } }
  - { name: worker, consume: { queue: ha.q, via: rabbit2, start: 2200ms, prefetch: 10 } }

chaos:
  - { at: 6s, kill: rabbit1 }
settle: 10s
matrix:
  workloads.till.publish.confirms: [false, true]

expect:
  hazard:
    id: HAZ-37
    rule: MIR-38
    outcome: duplicated
    cells: { workloads.till.publish.confirms: false }
  other_damage: any
