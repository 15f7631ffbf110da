name: r1001-12-mirrored-partial
description: "A mirrored queue on 3 nodes of 3.13.7, ignore; fault: partial, above detection."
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
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 5/s
      stop: 32s
      confirms: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 5/s
      stop: 32s
      confirms: true
chaos:
  - at: 4s
    cut:
      - rabbit3
      - rabbit1
    for: 23s
settle: 20s
