name: deleted-with-subscription
description: A durable STOMP subscriber returns while its exchange is missing, and the plugin deletes its queue (SP-11).
rabbitmq: '4.2'
nodes: [rabbit1]
exchanges: [{ name: scores, type: topic }]
workloads:
  - { name: arena, publish: { protocol: stomp, destination: /exchange/scores/final, receipts: true, rate: 2/s, start: 3s, stop: 6s } }
  - { name: board, consume: { protocol: stomp, destination: /exchange/scores/final, durable: true, ack: client } }
chaos:
  - { at: 1s, restart_client: board, downtime: 8s }
  - { at: 7s, amqp: { exchange.delete: { exchange: scores } } }
  - { at: 11s, amqp: { exchange.declare: { exchange: scores, type: topic, durable: true } } }
