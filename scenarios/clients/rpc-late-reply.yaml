# yaml-language-server: $schema=../scenario.schema.json
name: rpc-late-reply
description: >-
  The only RPC server freezes for 10 s, and its callers time out after 5 s. Their requests are still in the
  queue, so the server processes them anyway and replies when nobody is waiting. One caller also loses its
  connection and gets no reply at all: its exclusive reply queue is gone, so the broker silently drops the
  message (BRK-10).
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
queues:
  - { name: rpc, durable: true, declare_on: rabbit1 }

workloads:
  - { name: patient, rpc: { role: client, queue: rpc, via: rabbit1, rate: 10/s, messages: 290, start: 1s, stop: 40s, timeout: 5s } }
  - { name: torn, rpc: { role: client, queue: rpc, via: rabbit2, rate: 10/s, messages: 290, start: 1s, stop: 40s, timeout: 5s } }
  - { name: server, rpc: { role: server, queue: rpc, via: rabbit1, prefetch: 5, processing_time: 2ms } }

chaos:
  - { at: 10s, freeze_client: server, for: 10s }
  - { at: 12s, kill_client: torn }
settle: 15s

expect:
  messages: { unroutable: { min: 15, max: 30 } }
  workloads:
    patient: { calls: 290, calls_timed_out: { min: 45, max: 55 }, late_replies: calls_timed_out }
    torn: { calls: 290, calls_failed: { min: 15, max: 25 }, calls_timed_out: { min: 15, max: 45 } }
