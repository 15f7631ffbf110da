name: s60837-01-stream-kill
description: "A stream on 3.12.13; fault of its writer's node: kill."
rabbitmq: 3.12.13
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
queues:
  - name: events
    type: stream
    declare_on: rabbit3
workloads:
  - name: shop
    publish:
      routing_key: events
      via: rabbit2
      rate: 20/s
      stop: 59s
      confirms: true
  - name: audit
    consume:
      queue: events
      via:
        - rabbit2
        - rabbit1
      prefetch: 100
      heartbeat: 5s
      arguments:
        x-stream-offset: first
chaos:
  - at: 7585ms
    for: 26s
    kill: rabbit3
settle: 15s
