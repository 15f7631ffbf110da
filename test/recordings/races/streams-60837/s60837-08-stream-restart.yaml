name: s60837-08-stream-restart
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
    declare_on: rabbit3
workloads:
  - name: shop
    publish:
      routing_key: events
      via: rabbit1
      rate: 20/s
      stop: 58s
      confirms: true
  - name: audit
    consume:
      queue: events
      via:
        - rabbit3
        - rabbit1
      prefetch: 100
      heartbeat: 5s
      arguments:
        x-stream-offset: first
chaos:
  - at: 7818ms
    rabbitmqctl: stop
    on: rabbit3
  - at: 32818ms
    start: rabbit3
settle: 15s
