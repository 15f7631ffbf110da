# yaml-language-server: $schema=../scenario.schema.json
name: one-message-fills-the-disk
description: >-
  A consumer of a quorum queue never acknowledges one message. All others are consumed immediately, but the Raft log
  cannot be truncated past that message. Eventually the disks fill up and publishers are blocked on every node. Since 4.3, the
  log is compacted and disk usage stays low.

rabbitmq: "4.0"
nodes: [rabbit1, rabbit2, rabbit3]
disks: { rabbit1: { free: 200MB }, rabbit2: { free: 200MB }, rabbit3: { free: 200MB } }
# The default WAL alone would fill disks of this size. The setting has a new name in 4.3.
config: { raft.wal_max_size_bytes: 8000000, quorum_queue.wal_max_size_bytes: 8000000 }
queues:
  - { name: jobs, type: quorum }

workloads:
  - { name: first, publish: { routing_key: jobs, messages: 1, confirms: true } }
  - { name: stuck, consume: { queue: jobs, prefetch: 1, ack: never } }
  - { name: app, publish: { routing_key: jobs, via: rabbit1, rate: 50/s, body: 100kB, start: 3s, stop: 70s, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: rabbit2, start: 2s, prefetch: 50 } }
matrix:
  rabbitmq: ["4.0", "4.3"]

expect:
  any_of:
    - timeline: [{ event: alarm_set, resource: disk, after: 20s }]
      availability: { longest_without_confirm: "> 20" }
    - timeline: [{ event: alarm_set, never: true }]
      messages: { confirmed: "= published" }
  all_reached: false
  other_damage: any
# Reported by a user: https://github.com/rabbitmq/rabbitmq-server/issues/13113
