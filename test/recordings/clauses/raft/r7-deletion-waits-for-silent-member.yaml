name: r7-deletion-waits-for-silent-member
rabbitmq: "4.2.5"
nodes: [ash, elm, oak]
queues: [{ name: scratch, type: quorum, declare_on: ash }]
workloads:
  - { name: probe, publish: { routing_key: scratch, via: ash, start: 25s, rate: 2/s, stop: 55s, confirms: true, mandatory: true } }
chaos:
  - { at: 3s, freeze: oak, for: 47s }
  - { at: 5s, amqp: { queue.delete: { queue: scratch } }, via: ash }
settle: 5s
