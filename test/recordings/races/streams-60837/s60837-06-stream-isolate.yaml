name: s60837-06-stream-isolate
description: "A stream on 3.13.7; fault of its writer's node: isolate."
rabbitmq: 3.13.7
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
      stop: 68s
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
  - name: mailer
    consume:
      queue: mails
      via: rabbit2
chaos:
  - at: 7434ms
    for: 35s
    partition:
      - - rabbit3
      - - rabbit2
        - rabbit1
settle: 15s
