name: t21-haproxy-leastconn-redispatch
description: "HAProxy with leastconn and redispatch during a graceful restart of one node."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
proxies:
  - { name: lb, balance: leastconn, check: inter 3000 rise 2 fall 3, options: [option redispatch] }
workloads:
  - { name: pub1, publish: { exchange: "", routing_key: ha.q, via: lb, rate: 40/s, start: 1s, stop: 32s, confirms: true, republish_unconfirmed: true, heartbeat: 5s } }
  - { name: pub2, publish: { exchange: "", routing_key: ha.q, via: lb, rate: 40/s, start: 1100ms, stop: 32s, confirms: true, republish_unconfirmed: true, heartbeat: 5s } }
  - { name: con1, consume: { queue: ha.q, via: lb, prefetch: 20, ack: manual, processing_time: 5ms, start: 1200ms, heartbeat: 5s } }
chaos:
  - { at: 8s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 20s, rabbitmqctl: start_app, on: rabbit1 }
settle: 12s
