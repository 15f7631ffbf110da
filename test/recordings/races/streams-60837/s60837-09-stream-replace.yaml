name: s60837-09-stream-replace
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
    declare_on: rabbit3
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
        - rabbit3
        - rabbit2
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
  - at: 7895ms
    rabbitmqctl: stop_app
    on: rabbit3
  - at: 17895ms
    rabbitmqctl: reset
    on: rabbit3
  - at: 27895ms
    rabbitmq-streams: delete_replica events rabbit@rabbit3
    on: rabbit2
  - at: 37895ms
    rabbitmqctl: join_cluster rabbit@rabbit2
    on: rabbit3
  - at: 47895ms
    rabbitmqctl: start_app
    on: rabbit3
  - at: 62895ms
    rabbitmq-streams: add_replica events rabbit@rabbit3
    on: rabbit2
  - at: 77895ms
    kill: rabbit1
settle: 15s
