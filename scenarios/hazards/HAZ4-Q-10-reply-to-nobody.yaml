# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-10-reply-to-nobody
description: >-
  HAZ4-Q-10. A shop asks for prices and has the answers sent straight to its channel (direct reply-to). The shop's
  connection breaks while the server works on its calls. The server answers, and RabbitMQ confirms each answer although
  no client receives it (B4-12). Only a timeout tells the shop to ask again.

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
  hazard: { id: HAZ4-Q-10, rule: B4-12, outcome: lost }
  workloads:
    shop: { calls: 200, calls_failed: { min: 3, max: 10 } }
