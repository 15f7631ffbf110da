name: s78917-05-stream-restart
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
      stop: 64s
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
      track_offset: true
chaos:
  - at: 7441ms
    rabbitmqctl: stop
    on: rabbit1
  - at: 38441ms
    start: rabbit1
settle: 15s
