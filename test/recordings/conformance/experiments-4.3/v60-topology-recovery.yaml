name: v60-topology-recovery
description: "Consumers fail over and redeclare quorum, classic and exclusive queues while their node is down."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
workloads:
  - { name: jobs, consume: { queue: jobs, via: [rabbit1, rabbit2, rabbit3], declare: { durable: true, arguments: { x-queue-type: quorum } }, prefetch: 10, ack: manual, processing_time: 10ms, start: 1s } }
  - { name: tasks, consume: { queue: tasks, via: [rabbit1, rabbit2, rabbit3], declare: { durable: true }, prefetch: 10, ack: manual, processing_time: 10ms, start: 1s } }
  - { name: mine, consume: { queue: mine, via: [rabbit1, rabbit2, rabbit3], declare: { exclusive: true, durable: false }, prefetch: 10, ack: manual, start: 1s, reconnect: 2s } }
  - { name: j, publish: { exchange: "", routing_key: jobs, via: rabbit3, rate: 10/s, start: 2s, stop: 48s, confirms: true, mandatory: true, body: 20kB } }
  - { name: t, publish: { exchange: "", routing_key: tasks, via: rabbit3, rate: 10/s, start: 2s, stop: 48s, confirms: true, mandatory: true, expiration: 2s } }
  - { name: m, publish: { exchange: "", routing_key: mine, via: rabbit3, rate: 10/s, start: 2s, stop: 48s, confirms: true, mandatory: true } }
chaos:
  - { at: 10s, kill: rabbit1 }
  - { at: 35s, start: rabbit1 }
settle: 15s
