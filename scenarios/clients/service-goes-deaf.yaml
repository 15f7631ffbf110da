# yaml-language-server: $schema=../scenario.schema.json
# Reported by a user: https://github.com/rackerlabs/genestack/pull/695
name: service-goes-deaf
description: >-
  A service receives its replies from a queue that expires after a minute without consumers (`x-expires`). The queue's
  node restarts, which takes 15 s. The service is connected to another node, so only its consumer is cancelled, and it
  does not notice (C4-11). A minute later the queue is deleted (BRK-17), and from then on every reply is returned as
  unroutable. The service looks healthy but never recovers (rackerlabs/genestack pull request 695). A service that
  resubscribes after a cancellation keeps working.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: answers-deaf, declare_on: rabbit1, arguments: { x-expires: 60000 } }
  - { name: answers, declare_on: rabbit1, arguments: { x-expires: 60000 } }

workloads:
  - { name: conductor, publish: { routing_key: [answers-deaf, answers], via: rabbit3, rate: 2/s, start: 1s, stop: 180s, confirms: true, mandatory: true } }
  - { name: deaf, consume: { queue: answers-deaf, via: rabbit2, resubscribe: false } }
  - { name: listening, consume: { queue: answers, via: rabbit2 } }

chaos:
  - { at: 20s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 35s, start: rabbit1 }
settle: 10s

expect:
  messages: { returned: "> 75", confirmed_lost: "> 50" }
  workloads: { deaf: { delivered: "< 25" }, listening: { delivered: "> 150" } }
  at:
    - { time: before_drain, clients: { deaf: cancelled, listening: connected }, queues: { answers-deaf: absent } }
  timeline:
    - { event: connection_lost, never: true }
  not_recovered: any
