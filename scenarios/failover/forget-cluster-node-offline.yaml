# yaml-language-server: $schema=../scenario.schema.json
name: forget-cluster-node-offline
description: >-
  All nodes are stopped, and the last one, which leads the queue, is permanently lost. Any other node would wait for it
  on boot, and `force_boot` would erase the mirror's replica (HAZ-7). Running `rabbitmqctl forget_cluster_node --offline
  rabbit1` on a *stopped* mirror node makes that mirror the leader (CLU-20). The queue keeps the five messages from
  before the mirror stopped, and loses the two that only the lost node had.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha-nodes, pattern: "Queue1", definition: { ha-mode: nodes, ha-params: [rabbit1, rabbit2], ha-sync-mode: automatic } }
queues:
  - { name: Queue1, durable: true, declare_on: rabbit1 }

workloads:
  - { name: early, publish: { routing_key: Queue1, via: rabbit1, messages: 5, start: 1s, confirms: true } }
  - { name: late, publish: { routing_key: Queue1, via: rabbit1, messages: 2, start: 12s, confirms: true } }
  - { name: receiver, consume: { queue: Queue1, via: rabbit3, start: 46s } }

chaos:
  - { at: 3s, rabbitmqctl: "stop", on: rabbit3 }
  - { at: 7s, rabbitmqctl: "stop", on: rabbit2 }
  - { at: 15s, rabbitmqctl: "stop", on: rabbit1 } # never comes back
  - { at: 20s, rabbitmqctl: "forget_cluster_node --offline rabbit1", on: rabbit2 }
  - { at: 28s, start: rabbit2 }
  - { at: 36s, start: rabbit3 }
settle: 15s

expect:
  not_recovered: 2 # both publishers only know rabbit1
  messages: { published: 7, confirmed: 7, delivered: 5, confirmed_lost: 2, duplicated: 0, drained: 0 }
  workloads:
    early: { confirmed_lost: 0 }
    late: { confirmed: 2, confirmed_lost: 2 }
  at:
    - { time: 35s, nodes: { rabbit2: running }, members: { rabbit2: [rabbit2, rabbit3] }, queues: { Queue1: { state: running, master: rabbit2, messages_ready: 5 } } }
    - time: end
      nodes: { rabbit1: down, rabbit2: running, rabbit3: running }
      members: { rabbit2: [rabbit2, rabbit3], rabbit3: [rabbit2, rabbit3] }
      queues: { Queue1: { state: running, master: rabbit2, mirrors: [] } }
  timeline:
    - { event: operator, command: "forget_cluster_node --offline rabbit1", on: rabbit2, exit: 0, count: 1 }
    - { event: waiting_for_tables, node: rabbit2, never: true }
