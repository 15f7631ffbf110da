name: s78917-09-stream-replace
description: "A stream on 3.12.13; fault of its writer's node: replace."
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
      via: rabbit2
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
chaos:
  - at: 7706ms
    rabbitmqctl: stop_app
    on: rabbit1
  - at: 17706ms
    rabbitmqctl: reset
    on: rabbit1
  - at: 27706ms
    rabbitmq-streams: delete_replica events rabbit@rabbit1
    on: rabbit2
  - at: 37706ms
    rabbitmqctl: join_cluster rabbit@rabbit2
    on: rabbit1
  - at: 47706ms
    rabbitmqctl: start_app
    on: rabbit1
  - at: 62706ms
    rabbitmq-streams: add_replica events rabbit@rabbit1
    on: rabbit2
  - at: 77706ms
    kill: rabbit3
settle: 15s
