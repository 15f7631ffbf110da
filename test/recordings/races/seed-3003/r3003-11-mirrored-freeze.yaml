name: r3003-11-mirrored-freeze
description: "A mirrored queue on 3 nodes of 3.10.8, ignore; fault: freeze, above detection."
rabbitmq: 3.10.8
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 8s
cluster_partition_handling: ignore
policies:
  - name: mirror
    pattern: ^jobs$
    definition:
      ha-mode: exactly
      ha-params: 2
      ha-sync-mode: automatic
queues:
  - name: jobs
    declare_on: rabbit1
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      rate: 5/s
      stop: 34s
      confirms: true
      republish_unconfirmed: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      prefetch: 10
chaos:
  - at: 4s
    freeze: rabbit2
    for: 25s
settle: 20s
