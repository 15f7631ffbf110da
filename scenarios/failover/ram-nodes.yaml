# yaml-language-server: $schema=../scenario.schema.json
name: ram-nodes
description: >-
  Two of three nodes are RAM nodes, which keep the metadata in memory only and fetch it from another node at boot
  (CLU-5). The disc node stops first, and a queue is declared while it is away. Then all nodes stop. A RAM node that is
  started alone gives up at once, because no node can give it the tables. The disc node does not wait, because no other
  node has the tables on disc. So the cluster comes back as the disc node knew it. The later queue is gone, with ten
  confirmed messages (HAZ-11). RAM nodes keep messages on disc too, so the other queue has all its messages.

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
