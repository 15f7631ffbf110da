name: u23-full-stop-and-start-as-4.2
description: "A full-stop upgrade from 3.13 to 4.2 with mirrored, unmirrored and quorum queues."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.one, declare_on: rabbit1 }
  - { name: ha.three, declare_on: rabbit3 }
  - { name: cq1, declare_on: rabbit1 }
  - { name: cq2, declare_on: rabbit2 }
  - { name: cq3, declare_on: rabbit3 }
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: store, publish: { exchange: "", routing_key: [ha.one, ha.three, cq1, cq2, cq3, qq], via: rabbit1, rate: 400/s, messages: 600, start: 500ms, confirms: true } }
  - { name: live, publish: { exchange: "", routing_key: [ha.one, qq, cq1], via: [rabbit1, rabbit2, rabbit3], rate: 15/s, start: 3s, stop: 44s, confirms: true, mandatory: true } }
chaos:
  - { at: 4s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 7s, rabbitmqctl: stop, on: rabbit2 }
  - { at: 10s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 14s, start: rabbit1, to: '4.2' }
  - { at: 20s, start: rabbit2, to: '4.2' }
  - { at: 30s, start: rabbit3, to: '4.2' }
  - { at: 27s, rabbitmqctl: status, on: rabbit1 }
  - { at: 38s, rabbitmqctl: list_queues name type pid state messages, on: rabbit1 }
  - { at: 40s, rabbitmqctl: list_policies, on: rabbit1 }
settle: 5s
