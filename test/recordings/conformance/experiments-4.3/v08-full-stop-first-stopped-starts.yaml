name: v08-full-stop-first-stopped-starts
description: "A full cluster stop; the first node to stop starts first."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit1 }
workloads:
  - { name: qpub, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 100/s, messages: 200, start: 500ms, confirms: true } }
  - { name: cpub, publish: { exchange: "", routing_key: cq, via: rabbit1, rate: 100/s, messages: 200, start: 500ms, confirms: true } }
  - { name: poll, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 10/s, start: 30s, stop: 74s, confirms: true } }
chaos:
  - { at: 4s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 11s, rabbitmqctl: stop, on: rabbit2 }
  - { at: 18s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 30s, start: rabbit1 }
  - { at: 42s, start: rabbit2 }
  - { at: 54s, start: rabbit3 }
settle: 8s
