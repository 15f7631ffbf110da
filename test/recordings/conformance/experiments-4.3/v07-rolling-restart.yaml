name: v07-rolling-restart
description: "A rolling restart with a quorum queue, a classic queue and clients that fail over."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit1 }
workloads:
  - { name: qpub, publish: { exchange: "", routing_key: qq, via: [rabbit1, rabbit2, rabbit3], rate: 20/s, start: 1s, stop: 70s, confirms: true, republish_unconfirmed: true } }
  - { name: qcon, consume: { queue: qq, via: [rabbit3, rabbit2, rabbit1], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: cpub, publish: { exchange: "", routing_key: cq, via: [rabbit1, rabbit2, rabbit3], rate: 20/s, start: 1s, stop: 70s, confirms: true, mandatory: true } }
  - { name: ccon, consume: { queue: cq, via: [rabbit3, rabbit2, rabbit1], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 5s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 15s, rabbitmqctl: start_app, on: rabbit1 }
  - { at: 27s, rabbitmqctl: stop_app, on: rabbit2 }
  - { at: 37s, rabbitmqctl: start_app, on: rabbit2 }
  - { at: 49s, rabbitmqctl: stop_app, on: rabbit3 }
  - { at: 59s, rabbitmqctl: start_app, on: rabbit3 }
settle: 6s
