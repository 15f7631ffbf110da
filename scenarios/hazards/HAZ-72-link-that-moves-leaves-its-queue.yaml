# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-72-link-that-moves-leaves-its-queue
description: >-
  HAZ-72. The node that runs an exchange federation link is killed, and another node takes over. The cluster name is not
  set, so each node uses its own name (BRK-58). The link therefore creates a new upstream queue, while the old one stays
  bound and grows without limit. With `cluster_name` set, the link reuses its queue.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
exchanges: [{ name: news, type: topic }, { name: copy, type: topic }]
queues: [{ name: reader, declare_on: rabbit2 }]
bindings: [{ source: copy, destination: reader, routing_key: "#" }]
policies: [{ name: fed, pattern: "^copy$", apply-to: exchanges, definition: { federation-upstream: head } }]
parameters: [{ component: federation-upstream, name: head, value: { uri: ["amqp://rabbit2", "amqp://rabbit3"], exchange: news } }]

workloads:
  - { name: editor, publish: { exchange: news, routing_key: world, via: rabbit3, rate: 20/s, messages: 200, start: 2s, stop: 15s, confirms: true } }

chaos:
  - { at: 5s, kill: rabbit1 }
settle: 5s
matrix:
  config: [{}, { cluster_name: shop }]

expect:
  hazard:
    id: HAZ-72
    rule: BRK-58
    cells: { config: {} }
    shows:
      messages: { drained_deliveries: { min: 300 } }
  other_damage: any
