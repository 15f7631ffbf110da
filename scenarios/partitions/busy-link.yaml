# yaml-language-server: $schema=../scenario.schema.json
name: busy-link
description: >-
  Messages of a megabyte fill a link during a cut that no node notices. The leader and one consumer are on rabbit1, and
  the other consumer is on rabbit2. The link between the two nodes breaks for 35 s, far less than detection takes. The
  leader hands every second message to rabbit2's channel, up to 200 (BRK-27), and they wait in the output queue of its
  VM. At 128 MB the VM suspends the leader (NET-14). Until TCP tries again, the publisher gets no confirm and the near
  consumer gets no message, although it does not use that link. With `body: 100kB` the 200 messages fit, and the near
  consumer misses nothing.

nodes: [rabbit1, rabbit2]
net_ticktime: 60s
queues:
  - { name: orders, durable: true, declare_on: rabbit1 }

workloads:
  - { name: near, consume: { queue: orders, via: rabbit1, ack: auto } }
  - { name: far, consume: { queue: orders, via: rabbit2, ack: auto } }
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 20/s, start: 2s, stop: 50s, confirms: true, body: 1MB } }

chaos:
  - { at: 10s, partition: [[rabbit1], [rabbit2]], for: 35s }
settle: 30s

expect:
  messages: { confirmed_lost: 0, unconfirmed_lost: 0 }
  availability: { longest_without_confirm: { min: 20 }, longest_without_delivery: { min: 20 } }
  timeline:
    - { event: busy_dist_port, node: rabbit1, peer: rabbit2, after: 20s, before: 30s }
    - { event: nodedown, never: true }
