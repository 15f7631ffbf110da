name: s78917-11-stream-replace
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
    declare_on: rabbit1
  - name: mails
    durable: true
    declare_on: rabbit2
workloads:
  - name: shop
    publish:
      routing_key:
        - events
        - mails
      via: rabbit2
      rate: 20/s
      stop: 103s
      confirms: true
  - name: audit
    consume:
      queue: events
      via:
        - rabbit2
        - rabbit3
      prefetch: 100
      heartbeat: 5s
      arguments:
        x-stream-offset: first
      track_offset: true
  - name: mailer
    consume:
      queue: mails
      via: rabbit2
chaos:
  - at: 7778ms
    rabbitmqctl: stop_app
    on: rabbit1
  - at: 17778ms
    rabbitmqctl: reset
    on: rabbit1
  - at: 27778ms
    rabbitmq-streams: delete_replica events rabbit@rabbit1
    on: rabbit2
  - at: 37778ms
    rabbitmqctl: join_cluster rabbit@rabbit2
    on: rabbit1
  - at: 47778ms
    rabbitmqctl: start_app
    on: rabbit1
  - at: 62778ms
    rabbitmq-streams: add_replica events rabbit@rabbit1
    on: rabbit2
  - at: 77778ms
    kill: rabbit3
settle: 15s
