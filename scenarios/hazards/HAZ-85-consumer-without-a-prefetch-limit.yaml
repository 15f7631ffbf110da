# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-85-consumer-without-a-prefetch-limit
description: >-
  HAZ-85. A classic queue keeps its backlog on disk, but not its unacknowledged messages (MEM-15). A slow consumer without
  a prefetch limit is sent everything, so the backlog fills the memory and an alarm blocks the publisher. With a prefetch
  of 10, the same backlog takes almost no memory.

rabbitmq: "4.2"
nodes: [rabbit1]
memory: 1GiB
queues:
  - { name: images, durable: true }

workloads:
  - { name: uploader, publish: { routing_key: images, body: 2MB, rate: 10/s, messages: 400, confirms: true } }
  - { name: resizer, consume: { queue: images, processing_time: 5s } }

settle: 60s
matrix:
  workloads.resizer.consume.prefetch: [0, 10]

expect:
  hazard:
    id: HAZ-85
    rule: MEM-15
    cells: { workloads.resizer.consume.prefetch: 0 }
    shows:
      messages: { confirmed: { max: 350 } }
  other_damage: any
