name: reset-member-of-a-full-queue
rabbitmq: "4.1"
nodes: &a3
  - rabbit1
  - rabbit2
net_ticktime: 1s
cluster_partition_handling: ignore
links:
  - between: all
    latency:
      median: 1ms
      p99: 30ms
    jitter: 0us
    loss: 0%
exchanges:
  - name: everywhere
    type: fanout
policies:
  - name: mirrors
    pattern: ^ha[.]
    definition:
      ha-mode: all
      ha-promote-on-shutdown: always
      ha-promote-on-failure: always
      ha-sync-batch-size: 4096
queues:
  - name: ha.a
    durable: true
    arguments:
      x-queue-type: quorum
      x-delivery-limit: 4
    declare_on: rabbit1
  - name: ha.b
    durable: true
    arguments: &a1 {}
    declare_on: rabbit1
  - name: plain
    durable: true
    arguments: *a1
    declare_on: rabbit2
bindings:
  - source: everywhere
    destination: ha.a
  - source: amq.topic
    destination: ha.a
    routing_key: t.#
  - source: amq.topic
    destination: ha.b
    routing_key: t.#
  - source: amq.topic
    destination: plain
    routing_key: t.#
workloads:
  - name: shop-0
    publish:
      protocol: amqp10
      via: &a2
        - lb
      rate: 8/s
      start: 0.8s
      stop: 8.4s
      address: /exchanges/amq.topic/t.a
      reconnect: 100ms
      heartbeat: 1s
      republish_unconfirmed: false
      watchdog: 3s
      max_in_flight: 1
      persistent: true
  - name: shop-1
    publish:
      protocol: mqtt5
      via: *a2
      rate: 8/s
      start: 0.4s
      stop: 16s
      topic: t/a
      reconnect: never
      clean_session: true
      keepalive: 1s
      reconnect_when_refused: false
      session_expiry: 2s
      qos: 0
      retain: false
  - name: house-0
    consume:
      protocol: amqp10
      via:
        - rabbit2
      address: /queues/plain
      fail: 20%
      outcome: rejected
      stop: 13.8s
      processing_time: 20ms
      watchdog: 4s
  - name: house-1
    consume:
      protocol: amqp10
      via: *a2
      address: /queues/ha.b
      start: 2.6s
      stop: 10.5s
      processing_time: 20ms
      reconnect: 1s
      heartbeat: 1s
      credit: 10
      settled: true
chaos:
  - at: 2.6s
    amqp:
      queue.unbind:
        queue: ha.a
        exchange: everywhere
        routing_key: ""
    via: rabbit2
  - at: 9.8s
    rabbitmqctl: stop_app
    on: rabbit2
  - at: 10.05s
    rabbitmqctl: reset
    on: rabbit2
  - at: 10.3s
    rabbitmqctl: join_cluster rabbit@rabbit1
    on: rabbit2
  - at: 10.55s
    rabbitmqctl: start_app
    on: rabbit2
  - at: 9.3s
    amqp:
      basic.get:
        queue: ha.a
    via: rabbit1
  - at: 7.2s
    amqp:
      basic.get:
        queue: ha.a
    via: rabbit2
settle: 5s
limits:
  events: 100000
config:
  mqtt.durable_queue_type: classic
proxies:
  - name: lb
    servers: *a3
seed: 2
