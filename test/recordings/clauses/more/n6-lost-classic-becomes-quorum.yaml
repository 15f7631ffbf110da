name: n6-lost-classic-becomes-quorum
rabbitmq: "3.13"
nodes: [ash, elm, oak]
queues: [{ name: scans, declare_on: oak }]
workloads:
  - { name: camera, publish: { routing_key: scans, via: ash, rate: 5/s, messages: 120, confirms: true, reconnect: never } }
  - { name: archive, consume: { queue: scans, via: ash, start: 12s, declare: { type: quorum, durable: true } } }
chaos:
  - { at: 4s, kill: oak }
  - { at: 8s, amqp: { queue.delete: { queue: scans } }, via: ash }
settle: 20s
