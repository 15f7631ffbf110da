# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-87-wal-fills-the-volume
description: >-
  HAZ-87. A backlog of 520 MB would fit on this volume of 700 MB. But a full WAL needs twice its size while it is copied
  to segments (DSK-6), and the disk alarm does not stop the copy, so the volume fills up and the node fails, unless its
  first WAL happens to be small (MEM-5). With a WAL of 32 MiB, the backlog fits.

rabbitmq: "4.3"
nodes: [rabbit1]
disk: { size: 700MB }
queues:
  - { name: invoices, type: quorum }

workloads:
  - { name: billing, publish: { routing_key: invoices, body: 4MB, rate: 5/s, messages: 130, confirms: true } }

settle: 60s
matrix:
  config.quorum_queue.wal_max_size_bytes: [536870912, 33554432]

expect:
  hazard:
    id: HAZ-87
    rule: DSK-6
    cells: { config.quorum_queue.wal_max_size_bytes: 536870912 }
    sometimes: true
    shows:
      messages: { unreachable: { min: 1 } }
  other_damage: any
