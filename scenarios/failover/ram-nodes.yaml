# yaml-language-server: $schema=../scenario.schema.json
name: ram-nodes
description: >-
  Two of three nodes are RAM nodes, which keep metadata in memory only and fetch it from a peer on boot (CLU-5). The
  disc node stops first, a queue is declared while it is down, and then the others stop. A RAM node that is started
  alone fails immediately, because no peer can supply the tables. The disc node boots without waiting, because no other
  node has them on disk, so the cluster comes back as the disc node last saw it. The new queue is gone, with 10
  confirmed messages (HAZ-11). RAM nodes do store messages on disk, so the other queue is intact.
rabbitmq: "3.10"
nodes: { rabbit1: { type: disc }, rabbit2: { type: ram }, rabbit3: { type: ram } }
queues:
  - { name: early, durable: true, declare_on: rabbit2 }

workloads:
  - { name: before, publish: { routing_key: early, via: rabbit2, rate: 20/s, messages: 20, start: 500ms, confirms: true } }
  - { name: meanwhile, publish: { routing_key: late, via: rabbit2, rate: 20/s, messages: 10, start: 14s, confirms: true } }

chaos:
  - { at: 4s, rabbitmqctl: "stop", on: rabbit1 }
  - { at: 12s, amqp: { queue.declare: { queue: late, durable: true } }, via: rabbit2 }
  - { at: 18s, rabbitmqctl: "stop", on: rabbit3 }
  - { at: 26s, rabbitmqctl: "stop", on: rabbit2 }
  - { at: 36s, start: rabbit2 }
  - { at: 56s, start: rabbit1 }
  - { at: 70s, start: rabbit2 }
  - { at: 70s, start: rabbit3 }
settle: 20s

expect:
  not_recovered: 1   # queue "late" is gone, so its publisher reaches no queue any more
  messages:
    confirmed: 30
    confirmed_lost: 10
    drained: 20
  at:
    - { time: 55s, nodes: { rabbit1: down, rabbit2: down, rabbit3: down } }
    - time: end
      nodes: { rabbit1: running, rabbit2: running, rabbit3: running }
      queues: { early: { state: running, master: rabbit2 }, late: absent }
  timeline:
    - { event: node_started, node: rabbit2, after: 36s, before: 56s, never: true }
    - { event: node_started, node: rabbit1, after: 56s, before: 70s }
    - { event: message_lost, hazard: HAZ-11, queue: late, count: 10 }
