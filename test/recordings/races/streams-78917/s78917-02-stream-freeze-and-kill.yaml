name: s78917-02-stream-freeze-and-kill
description: "A stream on 3.13.7; fault of its writer's node: freeze-and-kill."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
queues:
  - name: events
    type: stream
    declare_on: rabbit1
workloads:
  - name: shop
    publish:
      routing_key: events
      via: rabbit2
      rate: 20/s
      stop: 64s
      confirms: true
  - name: audit
    consume:
      queue: events
      via:
        - rabbit1
        - rabbit2
      prefetch: 100
      heartbeat: 5s
      arguments:
        x-stream-offset: first
chaos:
  - at: 7500ms
    freeze: rabbit1
  - at: 9500ms
    kill: rabbit1
settle: 15s
