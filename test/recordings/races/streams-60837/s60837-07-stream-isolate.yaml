name: s60837-07-stream-isolate
description: "A stream on 4.1.3; fault of its writer's node: isolate."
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
      stop: 58s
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
  - name: mailer
    consume:
      queue: mails
      via: rabbit2
chaos:
  - at: 7119ms
    for: 25s
    partition:
      - - rabbit1
      - - rabbit2
        - rabbit3
settle: 15s
