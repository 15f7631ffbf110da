name: r2002-11-mirrored-freeze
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
      ha-mode: all
      ha-sync-mode: automatic
queues:
  - name: jobs
    declare_on: rabbit3
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      rate: 5/s
      stop: 30s
      confirms: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      prefetch: 10
chaos:
  - at: 4s
    freeze: rabbit3
    for: 21s
settle: 20s
