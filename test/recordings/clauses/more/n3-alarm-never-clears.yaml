name: n3-alarm-never-clears
rabbitmq: "3.13"
nodes: [ash, elm]
net_ticktime: 4s
cluster_partition_handling: ignore
queues: [{ name: scans, declare_on: ash }]
workloads:
  - { name: camera, publish: { routing_key: scans, via: ash, start: 32s, rate: 10/s, messages: 40, confirms: true } }
  - { name: archive, consume: { queue: scans, via: ash } }
chaos:
  - { at: 2s, partition: [[ash], [elm]], for: 12s }
  - { at: 9s, rabbitmqctl: set_vm_memory_high_watermark 0.0001, on: elm }
  - { at: 26s, rabbitmqctl: set_vm_memory_high_watermark 0.4, on: elm }
settle: 25s
