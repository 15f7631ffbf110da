name: rejected-by-a-full-queue
rabbitmq: "4.0"
nodes: &a3
  - rabbit1
net_ticktime: 3s
cluster_partition_handling: ignore
links:
  - between: all
    bandwidth: 1Gbit
exchanges:
  - name: everywhere
    type: fanout
policies:
  - name: mirrors
    pattern: ^ha[.]
    definition:
      ha-mode: all
      ha-sync-mode: automatic
      ha-promote-on-shutdown: when-synced
      ha-promote-on-failure: when-synced
      ha-sync-batch-size: 1
      max-length: 50
      max-length-bytes: 20000
      overflow: reject-publish-dlx
      dead-letter-exchange: ""
      dead-letter-routing-key: nowhere
queues:
  - name: ha.a
    durable: true
    arguments:
      x-queue-type: quorum
      x-delivery-limit: 1
    declare_on: rabbit1
  - name: ha.b
    durable: true
    arguments: &a1 {}
    declare_on: rabbit1
  - name: plain
    durable: true
    arguments: *a1
    declare_on: rabbit1
bindings:
  - source: everywhere
    destination: plain
workloads:
  - name: shop-0
    publish:
      protocol: amqp10
      via: &a2
        - lb
      rate: 8/s
      start: 1.3s
      stop: 18.6s
      address: /queues/ha.b
      reconnect: 1s
      heartbeat: 5s
      republish_unconfirmed: true
      watchdog: 3s
      max_in_flight: 20
  - name: house-0
    consume:
      protocol: stomp
      via: *a2
      destination: /amq/queue/plain
      start: 3.5s
      stop: 19.9s
      processing_time: 20ms
      reconnect: never
      heartbeat: 1s
chaos:
  - at: 7.15s
    for: 6s
    slow_disk:
      node: rabbit1
      fsync: 0.5s
  - at: 11.2s
    crash_queue:
      queue: ha.b
      on: rabbit1
settle: 5s
limits:
  events: 100000
config:
  mqtt.durable_queue_type: classic
proxies:
  - name: lb
    servers: *a3
seed: 1
