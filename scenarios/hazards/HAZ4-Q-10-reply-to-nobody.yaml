# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-10-reply-to-nobody
description: >-
  HAZ4-Q-10. A shop requests prices using direct reply-to, and loses its connection while the server is processing the
  requests. RabbitMQ confirms each of the server's replies although nobody receives them (B4-12). Only a timeout tells
  the shop to retry.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2]
queues:
  - { name: prices, type: quorum, declare_on: rabbit1 }

workloads:
  - { name: shop, rpc: { queue: prices, via: rabbit2, rate: 20/s, messages: 200, start: 1s, timeout: 2s, direct_reply_to: true } }
  - { name: server, rpc: { role: server, queue: prices, via: rabbit1, confirms: true, prefetch: 20, processing_time: 40ms } }

chaos:
  - { at: 5s, freeze_client: server, for: 500ms }
  - { at: 5200ms, kill_client: shop }
settle: 10s

expect:
  hazard: { id: HAZ4-Q-10, shows: { messages: { unroutable: "> 0" } } }
  workloads:
    shop: { calls: 200, calls_failed: { min: 3, max: 10 } }
  other_damage: any
