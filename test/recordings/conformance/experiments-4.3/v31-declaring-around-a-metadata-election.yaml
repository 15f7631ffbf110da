name: v31-declaring-around-a-metadata-election
description: "Queues are declared every second around an election in the metadata store."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
chaos:
  - { at: 2s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 9s }
  - { at: 7s, amqp: { queue.declare: { queue: q7, durable: true } }, via: rabbit3 }
  - { at: 8s, amqp: { queue.declare: { queue: q8, durable: true } }, via: rabbit3 }
  - { at: 9s, amqp: { queue.declare: { queue: q9, durable: true } }, via: rabbit3 }
  - { at: 10s, amqp: { queue.declare: { queue: q10, durable: true } }, via: rabbit3 }
settle: 34s
