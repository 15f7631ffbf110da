name: s60837-05-stream-restart
description: "A stream on 3.12.13; fault of its writer's node: restart."
rabbitmq: 3.12.13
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
      via: rabbit3
      rate: 20/s
      stop: 68s
      confirms: true
  - name: audit
    consume:
      queue: events
      via:
        - rabbit3
        - rabbit2
      prefetch: 100
      heartbeat: 5s
      arguments:
        x-stream-offset: first
      track_offset: true
chaos:
  - at: 7607ms
    rabbitmqctl: stop
    on: rabbit1
  - at: 42607ms
    start: rabbit1
settle: 15s
