# yaml-language-server: $schema=../scenario.schema.json
name: poller-quits-on-maintenance
description: >-
  Three nodes behind a load balancer are patched one by one. A worker polls with `basic.get` and treats a closed
  connection as fatal. Maintenance mode closes its connection, so messages wait although their queue stays available.
  Nothing is lost, and reconnecting fixes it.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
proxies: [{ name: lb }]
queues: [{ name: letters, type: quorum }]

workloads:
  - { name: office, publish: { routing_key: letters, via: lb, rate: 2/s, stop: 70s, confirms: true, republish_unconfirmed: true } }
  - { name: courier, consume: { queue: letters, via: lb, poll: 200ms, reconnect: never } }

chaos:
  - { at: 10s, rabbitmq-upgrade: drain, on: rabbit1 }
  - { at: 20s, rabbitmq-upgrade: revive, on: rabbit1 }
  - { at: 30s, rabbitmq-upgrade: drain, on: rabbit2 }
  - { at: 40s, rabbitmq-upgrade: revive, on: rabbit2 }
  - { at: 50s, rabbitmq-upgrade: drain, on: rabbit3 }
  - { at: 60s, rabbitmq-upgrade: revive, on: rabbit3 }

expect:
  lost: 0
  stuck: { min: 30 }
  not_recovered: any
