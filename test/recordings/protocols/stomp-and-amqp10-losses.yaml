name: stomp-and-amqp10-losses
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2]
exchanges: [{ name: events, type: fanout }]
queues:
  - { name: away, declare_on: rabbit2 }
  - { name: settled, declare_on: rabbit1 }
  - { name: cumulative, declare_on: rabbit1 }
workloads:
  - { name: refused, publish: { protocol: stomp, destination: /amq/queue/away, receipts: true, rate: 2/s, stop: 12s } }
  - { name: detached, publish: { protocol: amqp10, address: /exchanges/events, rate: 2/s, stop: 12s } }
  - { name: shop, publish: { routing_key: [settled, cumulative], confirms: true, rate: 40/s, stop: 4s } }
  - { name: hasty, consume: { protocol: amqp10, address: /queues/settled, settled: true, processing_time: 300ms } }
  - name: eager
    consume:
      protocol: stomp
      destination: /amq/queue/cumulative
      ack: client
      concurrency: 20
      processing_time: { median: 3s, p99: 20s }
chaos:
  - { at: 3100ms, kill_client: [hasty, eager] }
  - { at: 5100ms, amqp: { exchange.delete: { exchange: events } }, via: rabbit1 }
  - { at: 8100ms, kill: rabbit2, for: 5s }
