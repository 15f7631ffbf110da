# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-81-memory-alarm-never-clears
description: >-
  HAZ-81. The default WAL of 512 MiB does not fit below the watermark of a node with 1 GiB. The first alarm forces a
  roll-over and clears. Publishers refill the memory within 20 s, so the second alarm forces none (MEM-7) and stays,
  although the consumer has emptied the queue. With a WAL of 64 MiB, there is no alarm.

rabbitmq: "3.10"
nodes: [rabbit1]
memory: 1GiB
queues:
  - { name: scans, type: quorum }

workloads:
  - { name: scanner, publish: { routing_key: scans, body: 4MB, rate: 6/s, messages: 300, confirms: true } }
  - { name: archive, consume: { queue: scans, prefetch: 10 } }

settle: 70s
matrix:
  config.raft.wal_max_size_bytes: [536870912, 67108864]

expect:
  hazard:
    id: HAZ-81
    rule: MEM-7
    cells: { config.raft.wal_max_size_bytes: 536870912 }
    shows:
      messages: { confirmed: { max: 250 } }
  other_damage: any
