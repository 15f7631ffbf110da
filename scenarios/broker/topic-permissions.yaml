# yaml-language-server: $schema=../scenario.schema.json
name: topic-permissions
description: >-
  Topic permissions restrict the routing keys that a user may use on a topic exchange, in addition to the permissions on
  the exchange itself. The sensor may publish keys that start with its own name, and bind public keys. A user without
  topic permissions may use any key. Publishing with a forbidden key drops the message and closes the channel with 403.
  Permission changes apply to new connections.
rabbitmq: "3.10"
nodes: [rabbit1]
users: [{ name: sensor }, { name: other }]
permissions:
  - { user: sensor, configure: ".*", write: ".*", read: ".*" }
  - { user: other, configure: ".*", write: ".*", read: ".*" }
topic_permissions:
  - { user: sensor, exchange: measurements, write: "^{username}\\.", read: "^public" }
exchanges: [{ name: measurements, type: topic }, { name: plain, type: direct }]
queues: [{ name: all }, { name: plain }]
bindings:
  - { source: measurements, destination: all, routing_key: "#" }
  - { source: plain, destination: plain, routing_key: x }

workloads:
  - { name: own, publish: { user: sensor, exchange: measurements, routing_key: sensor.heat, messages: 10, confirms: true } }
  - { name: foreign, publish: { user: sensor, exchange: measurements, routing_key: other.heat, messages: 10, confirms: true, reconnect: never } }
  - { name: free, publish: { user: other, exchange: measurements, routing_key: sensor.heat, messages: 10, confirms: true } }
  - { name: no-topic, publish: { user: sensor, exchange: plain, routing_key: x, messages: 10, confirms: true } }
  - { name: reader, consume: { user: sensor, queue: mine, declare: {}, bind: [{ exchange: measurements, routing_key: public.heat }] } }
  - { name: spy, consume: { user: sensor, queue: theirs, declare: {}, bind: [{ exchange: measurements, routing_key: "#" }], reconnect: never } }
  - { name: later, publish: { user: sensor, exchange: measurements, routing_key: other.heat, messages: 10, confirms: true, start: 5s } }

chaos:
  - { at: 2s, rabbitmqctl: list_topic_permissions, on: rabbit1 }
  - { at: 3s, rabbitmqctl: clear_topic_permissions sensor measurements, on: rabbit1 }
settle: 3s

expect:
  workloads:
    own: { confirmed: 10, drained: 10 }
    foreign: { confirmed: 0, unconfirmed_lost: 10 }
    free: { confirmed: 10, drained: 10 }
    no-topic: { confirmed: 10, drained: 10 }
    later: { confirmed: 10, drained: 10 }
  at: [{ time: 1s, clients: { reader: connected } }]
  timeline:
    - { event: channel_closed, workload: foreign, code: 403, text: "ACCESS_REFUSED - access to topic 'other.heat' in exchange topic 'measurements' in vhost '/' refused for user 'sensor'", count: 1 }
    - { event: channel_closed, workload: spy, code: 403, text: "ACCESS_REFUSED - access to topic '#' in exchange topic 'measurements' in vhost '/' refused for user 'sensor'", count: 1 }
    - { event: operator, command: list_topic_permissions, output: "Listing topic permissions for vhost \"/\" ...\nuser\texchange\twrite\tread\nsensor\tmeasurements\t^{username}\\.\t^public", count: 1 }
  other_damage: any
