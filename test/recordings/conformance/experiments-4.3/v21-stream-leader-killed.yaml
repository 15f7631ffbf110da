name: v21-stream-leader-killed
description: "A stream's leader is killed and restarted, with AMQP 0-9-1 clients on other nodes."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: st, declare_on: rabbit1, arguments: { x-queue-type: stream } }
workloads:
  - { name: pub, publish: { exchange: "", routing_key: st, via: rabbit2, rate: 20/s, start: 1s, stop: 34s, confirms: true } }
  - { name: con, consume: { queue: st, via: rabbit3, prefetch: 50, ack: manual, start: 1s, arguments: { x-stream-offset: first } } }
chaos:
  - { at: 8s, kill: rabbit1 }
  - { at: 14s, start: rabbit1 }
settle: 8s
