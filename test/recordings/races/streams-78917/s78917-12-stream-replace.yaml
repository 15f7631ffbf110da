name: s78917-12-stream-replace
description: "A stream on 4.2.5; fault of its writer's node: replace."
rabbitmq: 4.2.5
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
      track_offset: true
chaos:
  - at: 7918ms
    rabbitmqctl: stop_app
    on: rabbit2
  - at: 17918ms
    rabbitmqctl: reset
    on: rabbit2
  - at: 27918ms
    rabbitmq-streams: delete_replica events rabbit@rabbit2
    on: rabbit1
  - at: 37918ms
    rabbitmqctl: join_cluster rabbit@rabbit1
    on: rabbit2
  - at: 47918ms
    rabbitmqctl: start_app
    on: rabbit2
  - at: 62918ms
    rabbitmq-streams: add_replica events rabbit@rabbit2
    on: rabbit1
  - at: 77918ms
    kill: rabbit3
settle: 15s
