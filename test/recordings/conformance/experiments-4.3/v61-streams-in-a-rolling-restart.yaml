name: v61-streams-in-a-rolling-restart
description: "A stream during a rolling restart, with consumers starting at first, last and next."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: st, declare_on: rabbit1, arguments: { x-queue-type: stream } }
workloads:
  - { name: sure, publish: { exchange: "", routing_key: st, via: rabbit3, rate: 20/s, start: 1s, stop: 50s, confirms: true } }
  - { name: unsure, publish: { exchange: "", routing_key: st, via: rabbit3, rate: 20/s, start: 1s, stop: 50s } }
  - { name: moves, publish: { exchange: "", routing_key: st, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, start: 1s, stop: 50s, confirms: true, republish_unconfirmed: true } }
  - { name: first3, consume: { queue: st, via: rabbit3, prefetch: 100, ack: manual, start: 2s, arguments: { x-stream-offset: first } } }
  - { name: next2, consume: { queue: st, via: rabbit2, prefetch: 100, ack: manual, start: 2s, arguments: { x-stream-offset: next } } }
chaos:
  - { at: 8s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 18s, rabbitmqctl: start_app, on: rabbit1 }
  - { at: 30s, rabbitmqctl: stop_app, on: rabbit2 }
  - { at: 40s, rabbitmqctl: start_app, on: rabbit2 }
settle: 15s
