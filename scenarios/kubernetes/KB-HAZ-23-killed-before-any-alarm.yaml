# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-23-killed-before-any-alarm
description: >-
  KB-HAZ-23. A node does not know the limit of its container (MEM-2). Without the cluster operator, it takes its watermark
  from the 16 GiB of the worker node, so the pod is OOM-killed at 1 GiB before any alarm. If it is told that it has
  800 MiB, an alarm blocks the publisher instead.

rabbitmq: "4.2"
nodes: { kind: StatefulSet, replicas: 1, resources: { limits: { memory: 1Gi } } }
memory: 16GiB
oom_kill: true
queues:
  - { name: images, durable: true }

workloads:
  - { name: uploader, publish: { routing_key: images, body: 4MB, rate: 10/s, messages: 300, confirms: true, max_in_flight: 2 } }
  - { name: resizer, consume: { queue: images, prefetch: 300, processing_time: 1s } }

settle: 3m
matrix:
  config.total_memory_available_override_value: [16GiB, 800MiB]

expect:
  hazard:
    id: KB-HAZ-23
    rule: MEM-2
    cells: { config.total_memory_available_override_value: 16GiB }
    shows:
      timeline:
        - { event: node_killed }
  other_damage: any
