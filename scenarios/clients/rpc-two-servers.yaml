# yaml-language-server: $schema=../scenario.schema.json
name: rpc-two-servers
description: >-
  Three RPC clients call two servers through a shared queue, using `reply_to`, `correlation_id` and an
  exclusive reply queue each. One server loses its connection while it is busy, and its requests are
  redelivered to the other. Those calls take longer, but each completes once and nothing is lost. Requests that
  the first server had already answered get a second reply, which the caller recognises as late by its
  correlation ID.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha-all, pattern: "^rpc", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: rpc, durable: true, declare_on: rabbit1 }

workloads:
  - { name: caller, count: 3, rpc: { role: client, queue: rpc, via: rabbit1, rate: 20/s, messages: 600, start: 1s, stop: 40s, timeout: 10s } }
  - { name: server, count: 2, rpc: { role: server, queue: rpc, via: [rabbit2, rabbit3], prefetch: 10, processing_time: 10ms } }

chaos:
  - { at: 10s, kill_client: server.1 }
settle: 15s

expect:
  messages: { unconfirmed_lost: 0, drained: 0 }
  workloads:
    caller: { calls: 1800, calls_answered: 1800, calls_timed_out: 0, calls_failed: 0, late_replies: { max: 10 } }
    server.1: { published: { min: 500 } }
    server.2: { published: { min: 500 } }
  at:
    - { time: 5s, queues: { rpc: { messages_ready: { max: 40 } } } }
    - { time: before_drain, clients: { caller: connected, server: connected }, queues: { rpc: { messages_ready: 0 } } }
