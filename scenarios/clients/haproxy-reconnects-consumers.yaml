# yaml-language-server: $schema=../scenario.schema.json
name: haproxy-reconnects-consumers
description: >-
  A node is killed, and two consumers lose their connections. The first was connected directly and knows no other node,
  so it stays disconnected. The second was connected through HAProxy, which cannot move a connection but routes the next
  one to a healthy node, so it recovers (CLI-14, CLI-17). The restarted node has no clients, because only new
  connections go there.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
exchanges:
  - { name: news, type: fanout, durable: true }
queues:
  - { name: ha.direct, durable: true, declare_on: rabbit2 }
  - { name: ha.behind, durable: true, declare_on: rabbit2 }
bindings:
  - { source: news, destination: ha.direct }
  - { source: news, destination: ha.behind }
proxies:
  - { name: haproxy, balance: roundrobin, check: inter 5000 rise 2 fall 3 }

workloads:
  - { name: sender, publish: { exchange: news, via: rabbit2, rate: 20/s, start: 2s, stop: 60s, confirms: true } }
  - { name: direct, consume: { queue: ha.direct, via: rabbit1, prefetch: 10, start: 1s } }
  - { name: behind, consume: { queue: ha.behind, via: haproxy, prefetch: 10, start: 1s } }

chaos:
  - { at: 10s, kill: rabbit1 }
  - { at: 45s, start: rabbit1 }
settle: 30s

expect:
  messages: { confirmed_lost: 0, unconfirmed_lost: 0 }
  queues:
    ha.behind: { drained: 0 }
  at:
    - { time: 12s, clients: { direct: disconnected, behind: connected } }
    - { time: 44s, clients: { direct: disconnected, behind: connected }, queues: { ha.behind: { messages_ready: 0 }, ha.direct: { messages_ready: 680 } } }
    - { time: end, clients: { direct: connected, behind: connected } }
  timeline:
    - { event: proxy_session, proxy: haproxy, server: rabbit1, client: client-behind, count: 1 }
    - { event: proxy_session, proxy: haproxy, server: rabbit2, client: client-behind, count: 1, after: 10s, before: 12s }
    - { event: proxy_server_down, server: rabbit1, count: 1, after: 20s, before: 26s }
    - { event: proxy_server_up, server: rabbit1, count: 1, after: 55s }
    - { event: connection_opened, workload: behind, count: 2 }
