# yaml-language-server: $schema=../scenario.schema.json
name: haproxy-stop-app
description: >-
  HAProxy balances three nodes round-robin, with `check inter 5000 rise 2 fall 3`. A client publishes through the proxy,
  `stop_app` is run on the node that it used, and a second message is published. A later consumer receives both, because
  the queue is mirrored and new connections go to a node that is up. Until the third failed health check, the proxy
  still picks the stopped node: it tries four times in 3 s and then drops the client, whose next attempt reaches another
  node (CLI-14, CLI-15).
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
proxies:
  - { name: haproxy, balance: roundrobin, check: inter 5000 rise 2 fall 3 }

workloads:
  - { name: sender, publish: { routing_key: ha.q, via: haproxy, rate: 0.1/s, messages: 2, start: 1s, confirms: true } }
  - { name: receiver, consume: { queue: ha.q, via: haproxy, start: 60s } }

chaos:
  - { at: 5s, rabbitmqctl: stop_app, on: rabbit1 }
settle: 60s

expect:
  # The sender does not republish, so a message that is in flight at the stop would stay unconfirmed.
  unconfirmed: "<= 1"
  messages: { published: 2, confirmed: 2, confirmed_lost: 0, delivered: 2, duplicated: 0, drained: 0 }
  at:
    - { time: 50s, clients: { sender: connected }, queues: { ha.q: { master: [rabbit2, rabbit3], messages_ready: 2 } } }
  timeline:
    - { event: proxy_session, server: rabbit1, client: client-sender, count: 1, before: 2s }
    - { event: connection_lost, workload: sender, code: 320, count: 1 }
    - { event: proxy_server_down, server: rabbit1, count: 1, after: 15s, before: 22s }
    - { event: connection_opened, workload: sender, node: haproxy, count: 2 }
    - { event: connection_opened, workload: receiver, node: haproxy, count: 1, after: 60s, before: 61s }
