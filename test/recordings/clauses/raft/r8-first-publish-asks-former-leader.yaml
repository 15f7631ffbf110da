name: r8-first-publish-asks-former-leader
rabbitmq: "4.2.5"
nodes: [ash, elm, oak]
queues: [{ name: jobs, type: quorum, declare_on: ash }]
workloads:
  - { name: seed, publish: { routing_key: jobs, via: elm, start: 20s, messages: 1, confirms: true } }
  - { name: looper, service: { queue: jobs, via: elm, prefetch: 1, processing_time: 500ms, stop: 40s, publish: { routing_key: jobs } } }
chaos:
  - { at: 4s, freeze: ash, for: 40s }
settle: 8s
