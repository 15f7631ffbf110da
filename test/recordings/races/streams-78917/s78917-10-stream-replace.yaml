name: s78917-10-stream-replace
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
  - name: mails
    durable: true
    declare_on: rabbit3
workloads:
  - name: shop
    publish:
      routing_key:
        - events
        - mails
      via: rabbit3
      rate: 20/s
      stop: 103s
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
  - name: mailer
    consume:
      queue: mails
      via: rabbit3
chaos:
  - at: 7536ms
    rabbitmqctl: stop_app
    on: rabbit2
  - at: 17536ms
    rabbitmqctl: reset
    on: rabbit2
  - at: 27536ms
    rabbitmq-streams: delete_replica events rabbit@rabbit2
    on: rabbit3
  - at: 37536ms
    rabbitmqctl: join_cluster rabbit@rabbit3
    on: rabbit2
  - at: 47536ms
    rabbitmqctl: start_app
    on: rabbit2
  - at: 62536ms
    rabbitmq-streams: add_replica events rabbit@rabbit2
    on: rabbit3
  - at: 77536ms
    kill: rabbit1
settle: 15s
