name: lost-in-flight-instead-of-refused
rabbitmq: "4.2"
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 3s
cluster_partition_handling: ignore
links:
  - between: all
    clients:
      latency: 100us
exchanges:
  - name: everywhere
    type: fanout
policies:
  - name: mirrors
    pattern: ^ha[.]
    definition:
      ha-mode: all
      ha-sync-mode: manual
      ha-sync-batch-size: 4096
      message-ttl: 15000
      max-length: 0
      max-length-bytes: 500
      overflow: reject-publish-dlx
queues:
  - name: ha.a
    durable: true
    arguments:
      x-queue-type: quorum
      x-delivery-limit: 2
    declare_on: rabbit3
  - name: ha.b
    durable: true
    arguments: {}
    declare_on: rabbit3
  - name: plain
    durable: false
    arguments: {}
    declare_on: rabbit3
bindings:
  - source: everywhere
    destination: plain
workloads:
  - name: shop-0
    publish:
      routing_key:
        - ha.a
        - ha.b
        - plain
        - nowhere
      exchange: ""
      via: rabbit3
      rate: 1/s
      start: 2.3s
      stop: 19.7s
      confirms: false
      persistent: false
      mandatory: true
      body: 10B
      expiration: 3s
      priority:
        - 3
        - 0
        - 9
      reconnect: 1.5s
  - name: poll
    get:
      queue: ha.a
      via:
        - rabbit2
      every: 0.35s
      ack: manual
chaos:
  - at: 2.7s
    nemesis:
      kinds:
        - partition
        - cut_one_way
        - delay
        - drop
        - kill
        - cut_clients
      every: 0.8s
      lasting:
        - 0.5s
        - 1s
      until: 11.6s
  - at: 2s
    move_clients:
      to: rabbit1
seed: 4
