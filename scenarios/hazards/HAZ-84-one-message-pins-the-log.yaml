# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-84-one-message-pins-the-log
description: >-
  HAZ-84. One consumer hangs on its first message while another keeps the queue empty. The queue cannot delete any
  segment after that message (DSK-7), so the disk fills long before the default consumer_timeout of 30 min. A timeout of
  one minute requeues the message in time.

rabbitmq: "4.2"
nodes: [rabbit1]
disk: { size: 1GB }
config: { raft.wal_max_size_bytes: 33554432 }
queues:
  - { name: videos, type: quorum }

workloads:
  - { name: camera, publish: { routing_key: videos, body: 4MB, rate: 1/s, messages: 300, confirms: true } }
  - { name: hung, consume: { queue: videos, prefetch: 1, processing_time: 1h } }
  - { name: encoder, consume: { queue: videos, prefetch: 10, start: 2s } }

settle: 320s
matrix:
  config.consumer_timeout: [1800000, 60000]

expect:
  hazard:
    id: HAZ-84
    rule: DSK-7
    cells: { config.consumer_timeout: 1800000 }
    shows:
      messages: { confirmed: { max: 260 } }
  other_damage: any
