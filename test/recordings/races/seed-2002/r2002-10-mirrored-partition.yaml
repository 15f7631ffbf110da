name: r2002-10-mirrored-partition
description: "A mirrored queue on 3 nodes of 3.13.7, ignore; fault: partition, just above detection."
rabbitmq: 3.13.7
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
    declare_on: rabbit2
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      rate: 5/s
      stop: 20s
      confirms: true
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
    partition:
      - - rabbit2
      - - rabbit1
        - rabbit3
    for: 11s
settle: 20s
