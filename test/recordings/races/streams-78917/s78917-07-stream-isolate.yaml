name: s78917-07-stream-isolate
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
    declare_on: rabbit3
workloads:
  - name: shop
    publish:
      routing_key:
        - events
        - mails
      via: rabbit3
      rate: 20/s
      stop: 60s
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
  - name: mailer
    consume:
      queue: mails
      via: rabbit3
chaos:
  - at: 7736ms
    for: 27s
    partition:
      - - rabbit1
      - - rabbit3
        - rabbit2
settle: 15s
