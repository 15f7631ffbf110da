name: s60837-04-stream-freeze-and-kill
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
      stop: 64s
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
      via: rabbit3
chaos:
  - at: 7044ms
    freeze: rabbit2
  - at: 9044ms
    kill: rabbit2
settle: 15s
