name: s60837-12-stream-replace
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
    declare_on: rabbit3
  - name: mails
    durable: true
    declare_on: rabbit1
workloads:
  - name: shop
    publish:
      routing_key:
        - events
        - mails
      via: rabbit1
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
      via: rabbit1
chaos:
  - at: 7072ms
    rabbitmqctl: stop_app
    on: rabbit3
  - at: 17072ms
    rabbitmqctl: reset
    on: rabbit3
  - at: 27072ms
    rabbitmq-streams: delete_replica events rabbit@rabbit3
    on: rabbit1
  - at: 37072ms
    rabbitmqctl: join_cluster rabbit@rabbit1
    on: rabbit3
  - at: 47072ms
    rabbitmqctl: start_app
    on: rabbit3
  - at: 62072ms
    rabbitmq-streams: add_replica events rabbit@rabbit3
    on: rabbit1
  - at: 77072ms
    kill: rabbit2
settle: 15s
