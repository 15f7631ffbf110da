name: n8-leader-placed-across-a-split-brain
rabbitmq: "3.13"
nodes: [ash, elm]
net_ticktime: 4s
cluster_partition_handling: ignore
queues: [{ name: notes, declare_on: ash }]
workloads:
  - { name: archive, consume: { queue: scans, via: elm, start: 35s, declare: { durable: true, arguments: { x-queue-master-locator: min-masters } } } }
  - { name: camera, publish: { routing_key: scans, via: ash, start: 38s, rate: 10/s, messages: 40, confirms: true } }
  - { name: reader, consume: { queue: scans, via: ash, start: 36s, reconnect: never } }
chaos:
  - { at: 2s, partition: [[ash], [elm]], for: 12s }
  - { at: 30s, amqp: { queue.declare: { queue: scans, durable: true, arguments: { x-queue-master-locator: min-masters } } }, via: ash }
settle: 15s
