name: s78917-04-stream-freeze-and-kill
description: "A stream on 4.2.5; fault of its writer's node: freeze-and-kill."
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
      stop: 66s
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
  - name: mailer
    consume:
      queue: mails
      via: rabbit1
chaos:
  - at: 7731ms
    freeze: rabbit3
  - at: 9731ms
    kill: rabbit3
settle: 15s
