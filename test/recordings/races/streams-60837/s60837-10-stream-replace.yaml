name: s60837-10-stream-replace
description: "A stream on 3.13.7; fault of its writer's node: replace."
rabbitmq: 3.13.7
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
      stop: 103s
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
  - at: 7937ms
    rabbitmqctl: stop_app
    on: rabbit2
  - at: 17937ms
    rabbitmqctl: reset
    on: rabbit2
  - at: 27937ms
    rabbitmq-streams: delete_replica events rabbit@rabbit2
    on: rabbit1
  - at: 37937ms
    rabbitmqctl: join_cluster rabbit@rabbit1
    on: rabbit2
  - at: 47937ms
    rabbitmqctl: start_app
    on: rabbit2
  - at: 62937ms
    rabbitmq-streams: add_replica events rabbit@rabbit2
    on: rabbit1
  - at: 77937ms
    kill: rabbit3
settle: 15s
