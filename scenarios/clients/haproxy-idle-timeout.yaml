# yaml-language-server: $schema=../scenario.schema.json
name: haproxy-idle-timeout
description: >-
  HAProxy has `timeout client 30s`, and its clients have the usual heartbeat of a minute. A client sends a heartbeat
  every half minute, so the consumer of a quiet queue is silent just as long as the proxy allows. The proxy cuts this
  consumer again and again, although nothing is broken, and both sides see an abrupt end. A heartbeat of 20 s keeps the
  other consumer connected all the time (CLI-18).

nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: quiet, durable: true, declare_on: rabbit1 }
proxies:
  - { name: lb, check: inter 5000 rise 2 fall 3, options: [timeout client 30s, timeout server 30s] }

workloads:
  - { name: default, consume: { queue: quiet, via: lb, start: 1s, stop: 200s, heartbeat: 60s } }
  - { name: lively, consume: { queue: quiet, via: lb, start: 1s, stop: 200s, heartbeat: 20s } }
settle: 5s

expect:
  timeline:
    - { event: connection_lost, workload: default, count: { min: 5, max: 7 } }
    - { event: connection_lost, workload: lively, never: true }
    - { event: proxy_server_down, never: true }
