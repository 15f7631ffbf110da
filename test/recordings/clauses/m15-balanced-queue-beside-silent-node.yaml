name: m15-balanced-queue-beside-silent-node
rabbitmq: "4.2"
nodes: [ash, elm, oak]
queues: [{ name: one, declare_on: ash }, { name: two, declare_on: elm }]
workloads:
  - { name: early, publish: { routing_key: scans, via: ash, rate: 5/s, messages: 10, confirms: true, start: 7s } }
  - { name: late, publish: { routing_key: scans, via: ash, rate: 10/s, messages: 20, confirms: true, start: 20s } }
  - { name: archive, consume: { queue: scans, via: ash, start: 30s, stop: 33s } }
chaos:
  - { at: 2s, freeze: oak, for: 24s }
  - { at: 3s, amqp: { queue.declare: { queue: scans, durable: true, arguments: { x-queue-leader-locator: balanced } } }, via: ash }
settle: 2s
