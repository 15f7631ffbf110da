name: s60837-11-stream-replace
description: "A stream on 4.1.3; fault of its writer's node: replace."
rabbitmq: 4.1.3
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
      stop: 103s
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
  - at: 7440ms
    rabbitmqctl: stop_app
    on: rabbit3
  - at: 17440ms
    rabbitmqctl: reset
    on: rabbit3
  - at: 27440ms
    rabbitmq-streams: delete_replica events rabbit@rabbit3
    on: rabbit1
  - at: 37440ms
    rabbitmqctl: join_cluster rabbit@rabbit1
    on: rabbit3
  - at: 47440ms
    rabbitmqctl: start_app
    on: rabbit3
  - at: 62440ms
    rabbitmq-streams: add_replica events rabbit@rabbit3
    on: rabbit1
  - at: 77440ms
    kill: rabbit2
settle: 15s
