# A channel knows a stream by name, and hears of its deletion only when the last replica is deleted.
name: k6-stream-redeclared-while-a-node-is-down
rabbitmq: "4.2"
nodes: [ash, elm, oak]
queues:
  - { name: events, declare_on: ash, arguments: { x-queue-type: stream } }
workloads:
  - { name: shop, publish: { routing_key: events, via: ash, rate: 5/s, messages: 120, confirms: true } }
  - { name: audit, consume: { queue: events, via: ash, start: 56s, stop: 60s, prefetch: 50, arguments: { x-stream-offset: first } } }
chaos:
  - { at: 3s, kill: oak }
  - { at: 8s, via: ash, amqp: { queue.delete: { queue: events } } }
  - { at: 10s, via: ash, amqp: { queue.declare: { queue: events, durable: true, arguments: { x-queue-type: stream } } } }
  - { at: 25s, start: oak }
settle: 3s
