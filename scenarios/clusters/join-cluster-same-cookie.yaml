# yaml-language-server: $schema=../scenario.schema.json
name: join-cluster-same-cookie
description: >-
  Node rabbit3 joins the cluster of rabbit1 and rabbit2, whose Erlang cookie it shares, with `stop_app`, `join_cluster`
  and `start_app`. Joining resets the node, so the queue that it had as a standalone node is lost, with its two messages
  (CLU-2, HAZ-17).
rabbitmq: "3.10"
nodes:
  rabbit1: { cookie: CLUSTERCOOKIE }
  rabbit2: { cookie: CLUSTERCOOKIE }
  rabbit3: { cookie: CLUSTERCOOKIE, clustered: false }

workloads:
  - { name: sender, publish: { routing_key: own, via: rabbit3, messages: 2, start: 1s, stop: 2s, confirms: true } }

chaos:
  - { at: 500ms, amqp: { queue.declare: { queue: own, durable: true } }, via: rabbit3 }
  - { at: 3s, rabbitmqctl: "stop_app", on: rabbit3 }
  - { at: 6s, rabbitmqctl: "join_cluster rabbit@rabbit1", on: rabbit3 }
  - { at: 14s, rabbitmqctl: "start_app", on: rabbit3 }
settle: 10s

expect:
  messages: { published: 2, confirmed: 2, confirmed_lost: 2, drained: 0 }
  at:
    - { time: 2s, members: { rabbit1: [rabbit1, rabbit2], rabbit3: [rabbit3] } }
    - time: end
      nodes: { rabbit1: running, rabbit2: running, rabbit3: running }
      members: { rabbit1: [rabbit1, rabbit2, rabbit3], rabbit2: [rabbit1, rabbit2, rabbit3], rabbit3: [rabbit1, rabbit2, rabbit3] }
      running: { rabbit1: [rabbit1, rabbit2, rabbit3], rabbit2: [rabbit1, rabbit2, rabbit3], rabbit3: [rabbit1, rabbit2, rabbit3] }
      queues: { own: absent }
  timeline:
    - { event: operator, on: rabbit3, exit: 0, count: 3 }
    - { event: message_lost, queue: own, hazard: HAZ-17, count: 2 }
