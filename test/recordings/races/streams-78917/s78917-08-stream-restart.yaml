name: s78917-08-stream-restart
description: "A stream on 4.2.5; fault of its writer's node: restart."
rabbitmq: 4.2.5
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
      stop: 62s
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
      track_offset: true
chaos:
  - at: 7537ms
    rabbitmqctl: stop
    on: rabbit1
  - at: 36537ms
    start: rabbit1
settle: 15s
