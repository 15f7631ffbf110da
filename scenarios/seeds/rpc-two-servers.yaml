# yaml-language-server: $schema=../scenario.schema.json
name: rpc-two-servers
description: >-
  Three clients call two servers over a queue, with `reply_to` and `correlation_id`. Each client has an exclusive queue
  for its replies, and the servers share the requests. One server's connection is cut while it works, so its requests go
  to the other server. Their callers wait longer, but each call is answered once and nothing is lost. Requests that the
  dead server had already answered are answered a second time. The caller recognises such a reply as late by its
  correlation id.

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
    - { time: end, clients: { caller: connected, server: connected }, queues: { rpc: { messages_ready: 0 } } }
