name: s78917-01-stream-power-off
description: "A stream on 3.12.13; fault of its writer's node: power-off."
rabbitmq: 3.12.13
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
queues:
  - name: events
    type: stream
    declare_on: rabbit2
workloads:
  - name: shop
    publish:
      routing_key: events
      via: rabbit1
      rate: 20/s
      stop: 61s
      confirms: true
  - name: audit
    consume:
      queue: events
      via:
        - rabbit1
        - rabbit3
      prefetch: 100
      heartbeat: 5s
      arguments:
        x-stream-offset: first
chaos:
  - at: 7716ms
    for: 28s
    power_off: rabbit2
settle: 15s
